"""Coded values: a number with its uncertainty range and source."""

from collections.abc import Iterable
from datetime import date
from typing import NamedTuple


class Coded(NamedTuple):
    """A number with its range and source."""

    value: float
    low: float
    high: float
    source: str


Series = dict[date, Coded]


class SumTerm(NamedTuple):
    """A named term of a sum."""

    name: str
    amount: float


def plain_sum(numbers: Iterable[float]) -> float:
    """Add numbers in order with plain floating-point arithmetic.

    Since Python 3.12, `sum` uses compensated summation, so a value on a rounding boundary could round differently between
    versions. The generated files must not depend on the Python version.
    """
    total = 0.0
    for number in numbers:
        total += number
    return total


def coded(value: float, half_range: float, source: str, least: float = 0.0, most: float = 1.0) -> Coded:
    """Return the value clipped to `least`..`most` and rounded to two decimals, with a range of ± `half_range`."""
    held = min(most, max(least, value))
    low, high = max(least, held - half_range), min(most, held + half_range)
    return Coded(round(held, 2), round(low, 2), round(high, 2), source)


def summed(terms: Iterable[SumTerm], half_range: float, least: float, most: float) -> Coded:
    """Return the sum of the terms, with their names and amounts as its source. Terms that round to zero are omitted."""
    told = [term for term in terms if abs(term.amount) >= 0.005]
    source = "; ".join(f"{term.name} {term.amount:+.2f}" for term in told) or "nothing known between them"
    return coded(plain_sum(term.amount for term in told), half_range, source, least, most)


def without_repeats(series: Series) -> Series:
    """Return the series without redundant knots: those inside a constant stretch or in a constant tail."""
    kept: Series = {}
    days = sorted(series)
    for index, day in enumerate(days):
        before = series[days[index - 1]].value if index else None
        after = series[days[index + 1]].value if index + 1 < len(days) else series[day].value
        if before != series[day].value or after != series[day].value:
            kept[day] = series[day]
    return kept
