"""The outcomes of a comparison with their titles, in natural units, ranked by how much they change."""

from collections.abc import Callable, Iterator, Mapping
from typing import Any, NamedTuple

from sim.experiments.batch.answers.parts import OwnQuestion
from sim.experiments.batch.measures import ENDING, QUESTION
from sim.experiments.comparison.differences import MEMBER
from sim.experiments.formatting.numbers import fixed, format_difference, humanise, percentage
from sim.narration.names import sentence_case

SHARE, INDEX, COUNT = "share", "index", "count"
COUNTS = ("count", "states", "members", "times", "appeals")
"""Units that are small numbers of things. They share a scale, and their titles already say what is counted."""
KINDS = ("statistics", "measures")
NOTABLE = 0.05
"""The part of its scale by which an outcome must change to be named in the main result."""
MISSION = ("granted_force", "defence_upheld", "defence_adopted", "rapid_force_deployed")
"""The outcomes that the project exists to study. The main result names each one that differs clearly, however little."""


class Outcome(NamedTuple):
    """An outcome in both scenarios, and the paired difference with its 95 % interval."""

    title: str
    unit: str
    first: float
    second: float
    value: float
    low: float | None
    high: float | None
    is_measure: bool = False
    """Whether the scenario defines it, which makes it a question that its author asked."""
    name: str = ""
    pairs: int = 0
    given: Mapping[str, Any] | None = None
    """For an outcome with a condition: the `condition`, and the `n` and `value` of the `first` and `second` scenario alone."""

    @classmethod
    def of(cls, title: str, unit: str, entry: Mapping[str, Any], is_measure: bool = False, name: str = "") -> "Outcome":
        """Return the outcome for an entry of a stored comparison."""
        first, second = entry["first"], entry["second"]
        # A scenario's author may write any unit, so `share` and `index` count only for values that fit them.
        if unit == "1" or (unit in (SHARE, INDEX) and max(abs(first), abs(second)) > 1.0):
            unit = ""
        unit = COUNT if unit in COUNTS else unit
        numbers = first, second, entry["value"], entry["low"], entry["high"]
        return cls(sentence_case(title), unit, *numbers, is_measure, name, entry.get("n", 0), entry.get("given"))

    @property
    def label(self) -> str:
        """The title, with the number of pairs if a condition limits them."""
        return self.title if self.given is None else f"{self.title} (in {self.pairs:,} pair{'s' * (self.pairs != 1)})"

    @property
    def is_clear(self) -> bool:
        """Whether the interval excludes 0."""
        return self.low is not None and self.high is not None and (self.low > 0 or self.high < 0)

    @property
    def scale(self) -> float:
        """What a difference is measured against: the whole range of a share or index, else the larger mean, at least 1."""
        return max(abs(self.first), abs(self.second), 1.0)

    @property
    def size(self) -> float:
        """The difference as a part of the scale."""
        return abs(self.value) / self.scale

    def level(self, value: float) -> str:
        """Format a mean, such as `96 %` or `18.3 days`."""
        if self.unit == SHARE:
            is_alike = percentage(self.first) == percentage(self.second) and self.is_clear
            return f"{fixed(100 * value, 1) if is_alike else percentage(value)} %"
        return f"{fixed(value, self._decimals)} {'' if self.unit in (INDEX, COUNT) else self.unit}".rstrip()

    def difference(self) -> str:
        """Format the difference with its interval, such as `+96 points [+94, +97]`."""
        return format_difference(self.unit, self.value, self.low, self.high, self._decimals)

    def sentence(self) -> str:
        """Return the title with the values before and after."""
        mean = " in an average run" if self.unit == COUNT else ""
        return f"{self.title}: from {self.level(self.first)} to {self.level(self.second)}{mean}"

    @property
    def _decimals(self) -> int:
        if self.unit == INDEX:
            return 3
        return 0 if self.scale >= 100 else 1 if self.scale >= 10 else 2


class StoredOutcome(NamedTuple):
    """An entry of `comparison.json` with its name and title. It has no value if no pair of runs has one."""

    name: str
    title: str
    unit: str
    kind: str
    entry: Mapping[str, Any]

    def outcome(self) -> Outcome | None:
        """Return the outcome, or None if it has no value."""
        if self.entry["value"] is None:
            return None
        return Outcome.of(self.title, self.unit, self.entry, self.kind == "measures", self.name)

    def without_value(self) -> str:
        """Return the sentence for an outcome that has no value."""
        if self.kind == "questions" and (side := only_side(self.entry)):
            other = "the baseline" if side == "second" else "this scenario"
            finding = f"{percentage(self.entry[side])} %; {other} does not answer this question"
            return str(OwnQuestion(sentence_case(self.title), finding))
        given, text = self.entry.get("given"), f"{sentence_case(self.title)}: no pair of runs has a value in both scenarios."
        if given is None:
            return text
        alone = Outcome.of(self.title, self.unit, {"first": 0.0, "second": 0.0, "value": 0.0, "low": None, "high": None})
        if given["second"]["n"] and not given["first"]["n"]:  # as for a crisis that only the variant has
            value, runs = alone.level(given["second"]["value"]), given["second"]["n"]
            return (
                f"{sentence_case(self.title)}: {value} in the {runs:,} runs in which {given['condition']}; the baseline has none."
            )
        return f"{text} {condition_sentence(given, 0, alone.level)}"


def only_side(question: Mapping[str, Any]) -> str:
    """Return `first` or `second` if only that scenario has answered a compared question, and otherwise ""."""
    return next((side for side in ("first", "second") if question["value"] is None and question[side] is not None), "")


def condition_sentence(entry_given: Mapping[str, Any], pairs: int, level: Callable[[float], str]) -> str:
    """Return in how many runs an outcome's condition holds, and its mean there as `level` formats it."""
    before, after = (
        f"{level(side['value'])} in {side['n']:,} run{'s' * (side['n'] != 1)}" if side["n"] else "in no run"
        for side in (entry_given["first"], entry_given["second"])
    )
    both = f"both runs of {pairs:,} pair{'s' * (pairs != 1)}" if pairs else "both runs of no pair"
    return f"Counted only if {entry_given['condition']}: in {both}. Each scenario alone: {before} before, {after} after."


def stored_outcomes(other: Mapping[str, Any], titles: Mapping[str, Mapping[str, str]]) -> Iterator[StoredOutcome]:
    """Yield a scenario's compared outcomes. Of two with the same name, `--outcome` means the earlier.

    Args:
        other: An item of `others` in `comparison.json`.
        titles: The titles in `consequences.json`.
    """

    def as_shown(entry: Mapping[str, Any]) -> Mapping[str, Any]:
        """Leave out a condition that every run meets."""
        return {**entry, "given": None} if entry.get("n") == other["runs"] else entry

    for kind in KINDS:
        for entry in map(as_shown, other[kind]):
            unit = SHARE if entry.get("sort") == "share" else entry["unit"]
            yield StoredOutcome(entry["name"], titles[kind].get(entry["name"]) or humanise(entry["name"]), unit, kind, entry)
    for entry in other.get("questions", ()):
        yield StoredOutcome(QUESTION + entry["name"], entry["meaning"], SHARE, "questions", entry)
    for entry in other["members"]:
        title = f"{titles['states'].get(entry['state'], entry['state'])} is a member at the end"
        yield StoredOutcome(MEMBER + entry["state"], title, SHARE, "members", entry)
    for entry in other.get("endings", ()):
        yield StoredOutcome(f"{ENDING}_{entry['name']}", f"Ending: {entry['meaning']}", SHARE, "endings", entry)
    for entry in map(as_shown, other.get("crises", ())):
        yield StoredOutcome(entry["name"], entry["meaning"], entry["unit"], "crises", entry)


def ranked_outcomes(other: Mapping[str, Any], titles: Mapping[str, Mapping[str, str]]) -> list[Outcome]:
    """Return a scenario's outcomes against the baseline: the clear ones first, led by notable changes of its own measures.

    The arguments are those of `stored_outcomes`.
    """
    outcomes = [outcome for one in stored_outcomes(other, titles) if (outcome := one.outcome()) is not None]
    return sorted(
        outcomes, key=lambda one: (not one.is_clear, not (one.is_measure and one.size >= NOTABLE), -one.size, not one.is_measure)
    )


def outcome_named(other: Mapping[str, Any], titles: Mapping[str, Mapping[str, str]], name: str) -> StoredOutcome | None:
    """Return the outcome with this name, or None if it was not compared. The arguments are those of `stored_outcomes`."""
    return next((one for one in stored_outcomes(other, titles) if one.name == name), None)
