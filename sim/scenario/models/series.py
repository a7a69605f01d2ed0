"""Time series of coded values: their knots (dated points) and interpolation."""

from collections.abc import Mapping
from datetime import date
from typing import NamedTuple

from sim.scenario.models.common import Coded, first_day_of

MAX_KNOTS = 400
"""Maximum number of dates in a series: yearly values for four centuries, or monthly ones for thirty-three years."""


class Knot(NamedTuple):
    """A value on a day, with the half-width of its uncertainty range."""

    day: int
    value: float
    spread: float


def number(quantity: float | Coded) -> float:
    """Return the value of a quantity."""
    return quantity.value if isinstance(quantity, Coded) else float(quantity)


def spread(quantity: float | Coded) -> float:
    """Return half the width of a quantity's range, or 0 if it has none."""
    if isinstance(quantity, Coded) and quantity.range:
        low, high = quantity.range
        return (high - low) / 2.0
    return 0.0


def knots(series: float | Coded | Mapping[str, float | Coded], first_day: int) -> tuple[Knot, ...]:
    """Return the knots of a series in date order. An undated number becomes one knot on the first day."""
    if not isinstance(series, Mapping):
        return (Knot(first_day, number(series), spread(series)),)
    dated = [Knot(first_day_of(moment).toordinal(), number(one), spread(one)) for moment, one in series.items()]
    return tuple(sorted(dated))


def with_initial_value(course: tuple[Knot, ...], first_day: int, value: float) -> tuple[Knot, ...]:
    """Return the series with `value` on the first day, dropping the knots up to that day."""
    return (Knot(first_day, value, 0.0), *(knot for knot in course if knot.day > first_day))


def value_on(course: tuple[Knot, ...], day: int) -> float:
    """Return the value on a day, linear between knots and constant outside them, as in `sim.rules.dynamics.trends`."""
    before = course[0]
    for after in course[1:]:
        if before.day >= day:
            break
        if after.day > day:
            return before.value + (day - before.day) / (after.day - before.day) * (after.value - before.value)
        before = after
    return before.value


def numbers_in(series: float | Coded | Mapping[str, float | Coded]) -> list[tuple[tuple[str | int, ...], float]]:
    """Return every number in a series, including range bounds, with its relative path."""
    if isinstance(series, Mapping):
        return [((moment, *path), one) for moment, quantity in series.items() for path, one in numbers_in(quantity)]
    if not isinstance(series, Coded):
        return [((), float(series))]
    found: list[tuple[tuple[str | int, ...], float]] = [(("value",), series.value)]
    for index, bound in enumerate(series.range or ()):
        found.append((("range", index), bound))
    return found


def ordinal(day: date | None, otherwise: int) -> int:
    """Return the ordinal of a date, or `otherwise` for None."""
    return otherwise if day is None else day.toordinal()
