"""The outcomes of a comparison with their titles, in natural units, ranked by how much they change."""

import math
from collections.abc import Mapping
from typing import Any, NamedTuple

from sim.batch.measures import ENDING
from sim.presentation.numbers import fixed, humanise, percentage
from sim.report.names import sentence_case

SHARE, INDEX, COUNT = "share", "index", "count"
COUNTS = ("count", "states", "members", "times", "appeals")
"""Units that are small numbers of things. They share a scale, and their titles already say what is counted."""
KINDS = ("measures", "statistics")
NOTABLE = 0.05
"""The part of its scale by which an outcome must change to be named in the main result."""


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

    @classmethod
    def of(cls, title: str, unit: str, entry: Mapping[str, Any], is_measure: bool = False) -> "Outcome":
        """Return the outcome for an entry of a stored comparison."""
        first, second = entry["first"], entry["second"]
        # A scenario's author may write any unit, so `share` and `index` count only for values that fit them.
        if unit == "1" or (unit in (SHARE, INDEX) and max(abs(first), abs(second)) > 1.0):
            unit = ""
        unit = COUNT if unit in COUNTS else unit
        return cls(sentence_case(title), unit, first, second, entry["value"], entry["low"], entry["high"], is_measure)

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


def format_difference(unit: str, value: float, low: float | None, high: float | None, decimals: int) -> str:
    """Format a difference and its interval with signs. Shares are given in percentage points."""
    factor, word = (100.0, " points") if unit == SHARE else (1.0, "")
    if unit == SHARE:
        decimals = 1 if 0 < abs(value) < 0.03 else 0
    if low is None or high is None:
        return f"{_signed(factor * value, decimals)}{word}"
    if low > 0 or high < 0:  # an interval that excludes 0 must not be printed as touching it
        decimals = max(decimals, min(decimals + 2, -math.floor(math.log10(2 * factor * min(abs(low), abs(high))))))
    middle, start, end = (_signed(factor * number, decimals) for number in (value, low, high))
    return f"{middle}{word} [{start}, {end}]"


def _signed(value: float, decimals: int) -> str:
    return f"{'+' if round(value, decimals) > 0 else ''}{fixed(value, decimals)}"


def ranked_outcomes(other: Mapping[str, Any], titles: Mapping[str, Mapping[str, str]]) -> list[Outcome]:
    """Return a scenario's outcomes against the baseline: the clear ones first, led by notable changes of its own measures.

    Args:
        other: An item of `others` in `comparison.json`.
        titles: The titles in `consequences.json`.
    """
    entries = [(kind, entry) for kind in KINDS for entry in other[kind] if entry["value"] is not None]
    outcomes = [_outcome(kind, entry, titles) for kind, entry in entries]
    outcomes += [
        Outcome.of(f"{titles['states'].get(entry['state'], entry['state'])} is a member at the end", SHARE, entry)
        for entry in other["members"]
        if entry["value"] is not None
    ]
    outcomes += _endings(other).values()
    return sorted(outcomes, key=lambda one: (not one.is_clear, not (one.is_measure and one.size >= NOTABLE), -one.size))


def outcome_named(other: Mapping[str, Any], titles: Mapping[str, Mapping[str, str]], name: str) -> Outcome | None:
    """Return the measure, statistic or ending with this id, or None if it has no value. Arguments as for `ranked_outcomes`."""
    entries = ((kind, entry) for kind in KINDS for entry in other[kind] if entry["name"] == name and entry["value"] is not None)
    return next((_outcome(kind, entry, titles) for kind, entry in entries), _endings(other).get(name))


def _endings(other: Mapping[str, Any]) -> dict[str, Outcome]:
    """Return the compared endings by the names of their columns."""
    entries = (entry for entry in other.get("endings", ()) if entry["value"] is not None)
    return {f"{ENDING}_{entry['name']}": Outcome.of(f"Ending: {entry['meaning']}", SHARE, entry) for entry in entries}


def _outcome(kind: str, entry: Mapping[str, Any], titles: Mapping[str, Mapping[str, str]]) -> Outcome:
    unit = SHARE if entry.get("sort") == "share" else entry["unit"]
    return Outcome.of(titles[kind].get(entry["name"]) or humanise(entry["name"]), unit, entry, kind == "measures")
