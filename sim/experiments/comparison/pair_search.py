"""Search a pair of runs for the earlier difference that explains a later one.

A path is a list of steps, of which the first is a part of the change. An earlier difference explains a quantity only if the gap
between the runs opened with it and has lasted. Coming first is not enough: after the runs part, much differs by chance.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from datetime import date
from typing import NamedTuple

from sim.experiments.comparison.causes import QUANTITIES, Step
from sim.experiments.comparison.chain import Pair, unmatched
from sim.experiments.comparison.influences import Reach, TheChange
from sim.experiments.comparison.milestones import COURSE, EVENT, GENERATED_MARK, HELP, MEMBERSHIP, MOVED, Milestone
from sim.experiments.comparison.run_record import RunRecord
from sim.experiments.formatting.numbers import fixed, humanise
from sim.narration.names import sentence_case
from sim.narration.phrases import with_article

Path = tuple[str, ...]
CALL = re.compile(r"\b([a-z_]+)\(\s*([\w-]+(?:\s*,\s*[\w-]+)*)\s*\)")
LEAST_GAP = 0.03
"""The smallest difference in a quantity that counts: absolute up to 1, and relative above."""
LEAST_SHOWN = 0.002
"""The same where a quantity is known to matter, as in a condition that fails."""
LEAST_PART = 0.25
"""The part of a gap that an earlier difference must have opened."""
OF_A_COURSE = ("on_course", "hardness", "turn", "loyalty")
UNWORDED = {*OF_A_COURSE, "recorded_leader", "member", "status", "disputed", "flag", "present", "in_force", "at_war", "base_open"}
"""Quantities that need no step of their own, because the difference that sets one says the same."""
SET_BY = {**dict.fromkeys(OF_A_COURSE, COURSE), "member": MEMBERSHIP, "status": MEMBERSHIP}
"""The kind of milestone that logs each change of a quantity."""
CONDITION = "Its condition"
"""The start of a step that matters only at the end of a path."""
DIRECTED = ("grievance", "grievance_with", "opinion", "dependence", "debt")
QUANTITY_NAMES = {"engaged": "share of forces tied down", "active_military": "armed forces", "grievance_with": "grievance"}


class Term(NamedTuple):
    """A quantity of the scenario language, such as `affinity(RUS, USA)`."""

    word: str
    ids: tuple[str, ...]
    sign: int = 0
    """1 if a higher value favours what is being explained, -1 if a lower one does, and 0 if either may."""

    @property
    def text(self) -> str:
        """The quantity as an expression."""
        return f"{self.word}({', '.join(self.ids)})"


class Influence(NamedTuple):
    """A milestone that only one run has, or an event that both have with different effects."""

    milestone: Milestone
    side: int
    reach: Reach
    is_redefined: bool = False


def terms_in(expression: str) -> list[Term]:
    """Return the quantities that an expression reads."""
    return [Term(word, tuple(one.strip() for one in ids.split(","))) for word, ids in dict.fromkeys(CALL.findall(expression))]


def shortest(paths: Iterable[Path | None]) -> Path | None:
    """Return the first of the shortest paths, or None if there is none."""
    return min(filter(None, paths), key=len, default=None)


def extend(path: Path | None, step: str, plain: str | None = None, size: str = "") -> Path | None:
    """Return a path with one more `Step`, or None if there is no path. `plain` is by default the step itself."""
    return None if path is None else (*path, Step(sentence_case(step), step if plain is None else plain, size))


def resting_on(path: Path | None, size: str) -> Path | None:
    """Return a path whose last step has an assumed size, unless that step is the change itself or has one already."""
    if path and isinstance(last := path[-1], Step):
        return (*path[:-1], Step(last, last.plain, last.size or size))
    return path


class PairSearch:
    """The differences between two runs with one seed.

    Args:
        change: What was changed.
        seed: The seed of both runs, which are simulated here.
        explain: Returns the path to a milestone that only the run on one side has: 0 is the baseline.
    """

    def __init__(self, change: TheChange, seed: int, explain: Callable[["PairSearch", Milestone, int], Path | None]) -> None:
        self.change, self._explain = change, explain
        self.runs = [RunRecord(reader, seed) for reader in change.readers]
        alone = [(one, int(side)) for one, side in unmatched(Pair(seed, self.runs[0].milestones, self.runs[1].milestones))]
        self.alone = sorted(alone, key=lambda one: (one[0].day, one[1]))
        influences = [Influence(one, side, change.reach_of(one, side)) for one, side in self.alone if one.category != MOVED]
        for name in sorted(change.with_other_effects & self.runs[0].events.keys() & self.runs[1].events.keys()):
            influences.append(Influence(self.runs[1].events[name], 1, change.reach_of_event(name), is_redefined=True))
        self._influences = sorted(influences, key=lambda one: (one.milestone.day, one.side), reverse=True)
        self._paths: dict[tuple[object, ...], Path | None] = {}

    def path_to(self, milestone: Milestone, side: int) -> Path | None:
        """Return the steps from the change to a milestone that only one run has, without that milestone; None if not found."""
        key = (milestone.key, milestone.day, side)
        if key not in self._paths:
            self._paths[key] = None  # nothing explains itself
            self._paths[key] = self._explain(self, milestone, side)
        return self._paths[key]

    def path_through(self, milestone: Milestone, side: int) -> Path | None:
        """Return the path to a milestone, with the milestone as its last step."""
        path = self.path_to(milestone, side)
        if (
            milestone.key[0] == EVENT
            and milestone.event in self.change.events
            and path == (self.change.describe(milestone.event),)
        ):
            return path
        path = path[:-1] if path and path[-1].startswith(CONDITION) else path
        days = [run.events[milestone.event].day for run in self.runs if milestone.event in run.events]
        if milestone.key[0] == EVENT and len(set(days)) > 1:
            step = f"moved from {date.fromordinal(days[0])} to {date.fromordinal(days[1])}: {milestone.title}"
            return extend(path, step, f"“{milestone.title}” comes {'later' if days[1] > days[0] else 'earlier'}")
        plain = milestone.text.replace(GENERATED_MARK, "")
        if milestone.key[0] == EVENT and not self.runs[side].names.words("events", milestone.event):  # only bookkeeping
            return extend(path, milestone.text if side else f"does not happen: {milestone.text}", "")
        if milestone.key[0] == HELP and not side:
            return extend(path, f"does not happen: {milestone.text}", f"the council no longer grants {milestone.key[2]}")
        if side:
            return extend(path, milestone.text, plain)
        return extend(path, f"does not happen: {milestone.text}", f"“{plain}” does not happen")

    def is_alone(self, milestone: Milestone) -> bool:
        """Return whether the other run has nothing like a milestone at about its time."""
        return any(one is milestone for one, _ in self.alone)

    def edited(self, words: Sequence[str], ids: Sequence[str] = ()) -> Path | None:
        """Return the path that consists of a fitting edit; see `TheChange.edit`."""
        text = self.change.edit(words, ids)
        return None if text is None else (text,)

    def recent(self, day: int, days: int, fits: Callable[[Influence], bool]) -> Path | None:
        """Return the shortest path through a fitting difference of a day or the `days` before it.

        What the change has brought goes before what it has removed, and otherwise the later before the earlier.
        """
        fitting = [one for one in self._before(day) if one.milestone.day >= day - days and fits(one)]
        return shortest(map(self._through, sorted(fitting, key=lambda one: -one.side)))

    def gap(self, term: Term, day: int) -> float:
        """Return a quantity's value after the change minus its value before, at the start of a day."""
        text = f'{term.text} == "member"' if term.word == "status" else term.text
        first, second = (run.value(text, day) for run in self.runs)
        return 0.0 if first is None or second is None else second - first

    def through_terms(self, terms: Iterable[Term], day: int, side: int) -> Path | None:
        """Return the shortest path through the quantities that differ most in the direction of the run on `side`."""
        sizes = {}
        for term in terms:
            gap = self.gap(term, day)
            if gap and gap * term.sign * (1 if side else -1) >= 0.0:
                sizes[term] = abs(gap) / max(1.0, *(abs(run.value(term.text, day) or 0.0) for run in self.runs))
        least = max(LEAST_GAP, LEAST_PART * max(sizes.values(), default=0.0))
        return shortest(
            self.through_term(term, day) for term in sorted(sizes, key=sizes.__getitem__)[::-1] if sizes[term] >= least
        )

    def through_term(self, term: Term, day: int) -> Path | None:
        """Return the path through the difference that opened a quantity's gap, as it is at the start of a day."""
        gap = self.gap(term, day)
        if abs(gap) < LEAST_SHOWN:
            return None
        opening = [one for one in self._before(day - 1) if self._has_opened(one, term, day, gap)]
        opening = [one for one in opening if one.milestone.key[0] == SET_BY.get(term.word)] or opening
        path = shortest(map(self._through, opening)) or self.edited([term.word], term.ids)
        if term.word in UNWORDED:
            return path
        values = [run.value(term.text, day) or 0.0 for run in self.runs]
        is_count = max(map(abs, values)) >= 100.0 or all(value.is_integer() for value in values)
        decimals = 0 if is_count else 2 if abs(gap) >= 0.01 else 3
        first, second = (fixed(value, decimals) for value in values)
        name = QUANTITY_NAMES.get(term.word, humanise(term.word))
        owners = (" towards " if term.word in DIRECTED else " and ").join(map(self.name, term.ids))
        plain = QUANTITIES[term.word][gap > 0.0].format(*map(self.name, term.ids)) if term.word in QUANTITIES else ""
        return extend(path, f"{name} of {owners}: {second} instead of {first}", plain)

    def name(self, key: str) -> str:
        """Return the name of a state or organisation within a sentence, or any other id as it is."""
        for names in (run.names for run in self.runs):
            if names.knows("states", key):
                return with_article(names.text("states", names.state(key)))
        return key

    def _has_opened(self, influence: Influence, term: Term, day: int, gap: float) -> bool:
        reach, since = influence.reach, influence.milestone.day
        is_drift = any(word == term.word and ids <= {*term.ids} for word, ids in reach.series)
        if is_drift and influence.milestone.key[0] == COURSE and term.word == "affinity":
            is_drift = not {*term.ids}.isdisjoint(self.runs[0].start.scenario.patrons or ())
        if not is_drift and not reach.ids.issuperset(term.ids):
            return False
        before = self.gap(term, since)
        after = min(day, since + (1 if term.word in UNWORDED else reach.days))
        checks = [day] if is_drift else [after, *(one for one in self.runs[0].checkpoints if after < one < day)]
        gaps = (self.gap(term, check) for check in checks)
        return all(min(later / gap, (later - before) / gap) >= LEAST_PART for later in gaps)

    def _before(self, day: int) -> Iterator[Influence]:
        return (one for one in self._influences if one.milestone.day <= day)

    def _through(self, influence: Influence) -> Path | None:
        if influence.is_redefined:
            return (self.change.describe(influence.milestone.event),)
        return self.path_through(influence.milestone, influence.side)
