"""Convert yearly values to a scenario series: a single number, or the breakpoints of a piecewise linear fit."""

from collections.abc import Iterable
from datetime import date
from typing import Any

import numpy as np

NEAR = 0.02
"""Default tolerance for simplifying a series, as a share of its largest value. No coding is more precise."""
Dated = dict[int | None, float]
"""Values by year. None stands for a row without a year."""
Figures = dict[str, Dated]
"""A state's values by quantity."""


def series_of(dated: Iterable[tuple[int | None, float]], span: tuple[date, date], near: float = NEAR) -> Any:
    """Return a number if the values are constant, otherwise numbers by year. Only the nearest years outside the span are used.

    No value deviates from the simplified line by more than `near`, a share of the largest value. If `near` is 1 or more, the mean
    is returned.
    """
    found = {year: value for year, value in dated if year is not None}
    rest = [value for year, value in dated if year is None] if isinstance(dated, list) else []
    if not found:
        return rest[-1]
    years = sorted(found)
    first = max((year for year in years if year <= span[0].year), default=years[0])
    last = min((year for year in years if year >= span[1].year), default=years[-1])
    points = [(year, found[year]) for year in years if first <= year <= last] or [(years[-1], found[years[-1]])]
    if near >= 1.0:
        return round(sum(value for _, value in points) / len(points), 3)
    kept = _bends(points, near * max(abs(value) for _, value in points))
    if len({value for _, value in kept}) == 1:
        return kept[0][1]
    return dict(kept)


def _bends(points: list[tuple[int, float]], near: float) -> list[tuple[int, float]]:
    """Simplify a polyline to within `near` (Ramer 1972, Douglas and Peucker 1973)."""
    if len(points) < 3:
        return points
    (begin, low), (end, high) = points[0], points[-1]
    off = [abs(value - (low + (high - low) * (year - begin) / (end - begin))) for year, value in points]
    farthest = max(range(len(points)), key=off.__getitem__)
    if off[farthest] <= near:
        return [points[0], points[-1]]
    return _bends(points[: farthest + 1], near)[:-1] + _bends(points[farthest:], near)


def at(series: Any, year: int | None) -> float:
    """Return a series's value in a year, or its last value if `year` is None."""
    if not isinstance(series, dict) or "value" in series:
        return float(series["value"] if isinstance(series, dict) else series)
    years = [*series]
    if year is None or year >= years[-1]:
        return float(series[years[-1]])
    return float(np.interp(year, years, [*series.values()]))
