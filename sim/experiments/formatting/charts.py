"""Small inline SVG charts, styled by the page: time series and forest plots with intervals."""

import math
import textwrap
from collections.abc import Sequence
from typing import NamedTuple

from sim.experiments.formatting.svg import element, inline, text

WIDTH, HEIGHT = 240, 96
LEFT, RIGHT, TOP, BOTTOM = 6, 40, 18, 16
ROW = 22
"""Height of a row of a forest plot."""
NAMES = 350
"""Width of the row labels."""
PLOT = 220
"""Width of the plot area."""
LEVELS, DIFFERENCES = 135, 180
"""Widths of the two columns of numbers."""
LABEL_LETTERS, LABEL_LINE = 56, 13


class Point(NamedTuple):
    """A value of a year with its interval."""

    year: int
    value: float
    low: float
    high: float


class IntervalRow(NamedTuple):
    """A difference with its interval."""

    name: str
    value: float
    low: float
    high: float
    words: str
    levels: str = ""
    """The values before and after."""
    is_clear: bool | None = None
    """Whether to draw it as a clear difference. By default, whether the interval excludes 0."""


class Panel(NamedTuple):
    """Rows of a forest plot that have the same unit, and therefore share an axis."""

    heading: str
    rows: Sequence[IntervalRow]
    reach: float = 0.0
    """The axis runs at least this far to each side of 0."""


def time_series_chart(title: str, points: Sequence[Point], top: float, last: str) -> str:
    """Return a time series with its interval band, scaled from 0 to `top`, with `last` as its end label."""
    first, end = points[0].year, max(points[-1].year, points[0].year + 1)

    def x(year: int) -> float:
        return LEFT + (year - first) / (end - first) * (WIDTH - LEFT - RIGHT)

    def y(value: float) -> float:
        return TOP + (1.0 - min(max(value / top, 0.0), 1.0)) * (HEIGHT - TOP - BOTTOM)

    line = " ".join(f"{x(point.year):.1f},{y(point.value):.1f}" for point in points)
    band = " ".join(
        [f"{x(point.year):.1f},{y(point.high):.1f}" for point in points]
        + [f"{x(point.year):.1f},{y(point.low):.1f}" for point in reversed(points)]
    )
    ground = y(0.0)
    parts = [
        text(title, x=LEFT, y=11, class_="name"),
        element("line", x1=LEFT, y1=ground, x2=WIDTH - RIGHT, y2=ground, class_="axis"),
        element("polygon", points=band, class_="band"),
        element("polyline", points=line, class_="line"),
        text(last, x=WIDTH - RIGHT + 4, y=y(points[-1].value) + 4, class_="value"),
        text(str(first), x=LEFT, y=HEIGHT - 4, class_="year"),
        text(str(end), x=WIDTH - RIGHT, y=HEIGHT - 4, text_anchor="end", class_="year"),
    ]
    return inline("course", WIDTH, HEIGHT, f"{title}: {last} in {end}", "".join(parts))


def forest_panels(title: str, panels: Sequence[Panel]) -> str:
    """Return a forest plot with one panel, and one labelled axis, for each unit. `title` is read by screen readers."""
    parts, top = [], 0
    for panel in panels:
        markup, top = _forest_panel(panel, top)
        parts.append(markup)
    if not parts:
        parts.append(text("No clear difference.", x=0, y=16, class_="name"))
    return inline("forest", NAMES + PLOT + LEVELS + DIFFERENCES, max(top, ROW), title, "".join(parts))


def _forest_panel(panel: Panel, top: int) -> tuple[str, int]:
    """Return a panel that begins at `top`, and where the next one begins."""
    reach = _round_up(max([panel.reach, *(abs(end) for row in panel.rows for end in (row.low, row.high))]))
    levels_end = NAMES + PLOT + LEVELS

    def x(value: float) -> float:
        return NAMES + PLOT / 2 + value / reach * (PLOT / 2 - 16)

    parts = [
        text(panel.heading, x=0, y=top + 16, class_="heading"),
        text("before and after", x=levels_end - 10, y=top + 16, text_anchor="end", class_="year"),
        text("difference [95 % interval]", x=levels_end, y=top + 16, class_="year"),
    ]
    y = top + ROW
    for row in panel.rows:
        lines = textwrap.wrap(row.name, LABEL_LETTERS, max_lines=4, placeholder="…") or [""]
        height = ROW + LABEL_LINE * (len(lines) - 1)
        middle = y + height / 2
        is_clear = (row.low > 0 or row.high < 0) if row.is_clear is None else row.is_clear
        look = "clear" if is_clear else "unclear"
        parts += [text(line, x=0, y=y + 15 + LABEL_LINE * index, class_="name") for index, line in enumerate(lines)]
        parts += [
            element("line", x1=0, y1=y, x2=levels_end + DIFFERENCES, y2=y, class_="axis"),
            element("line", x1=x(row.low), y1=middle, x2=x(row.high), y2=middle, class_=look),
            element("circle", cx=x(row.value), cy=middle, r=3.5, class_=look),
            text(row.levels, x=levels_end - 10, y=middle + 4, text_anchor="end", class_="value"),
            text(row.words, x=levels_end, y=middle + 4, class_="value"),
        ]
        y += height
    grid = []
    for tick in (-reach, -reach / 2, 0.0, reach / 2, reach):
        grid.append(element("line", x1=x(tick), y1=top + ROW, x2=x(tick), y2=y, class_="axis" if tick else "zero"))
        grid.append(text(f"{tick:+,g}" if tick else "0", x=x(tick), y=top + 16, text_anchor="middle", class_="year"))
    return "".join([*grid, *parts]), y + 14


def _round_up(value: float) -> float:
    """Return the smallest round number that is at least `value`, or 1 for 0."""
    if value <= 0.0:
        return 1.0
    power = 10.0 ** math.floor(math.log10(value))
    return next(step * power for step in (1, 2, 3, 4, 6, 8, 10) if step * power >= value * (1 - 1e-9))
