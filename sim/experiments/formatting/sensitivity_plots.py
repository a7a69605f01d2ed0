"""Inline SVG charts of a sensitivity analysis: effects against a noise floor, and an outcome along one parameter."""

import math
from collections.abc import Sequence
from typing import NamedTuple

from sim.experiments.formatting.numbers import fixed
from sim.experiments.formatting.svg import element, inline, text

ROW, NAMES, PLOT, VALUES, AXIS = 20, 220, 420, 170, 24
"""The effect plot: height of a row; widths of the labels, the plot and the numbers; height of the axis."""
WIDTH, HEIGHT, LEFT, RIGHT, TOP, BOTTOM = 240, 130, 46, 10, 10, 34
"""The response plot and its margins."""


class EffectRow(NamedTuple):
    """A parameter's effect with its interval, which may be unbounded."""

    name: str
    value: float
    low: float
    high: float
    is_clear: bool


def effect_plot(label: str, rows: Sequence[EffectRow], axis: tuple[float, float], floor: float) -> str:
    """Return effects as dots with intervals on one scale from `axis[0]` to `axis[1]`, with sizes up to `floor` shaded."""
    least, most = axis
    bottom, decimals = ROW * len(rows) + 6, max(0, 2 - math.floor(math.log10(most)))

    def x(value: float) -> float:
        return NAMES + (min(max(value, least), most) - least) / (most - least) * PLOT

    parts = [element("rect", x=x(-floor), y=0, width=x(floor) - x(-floor), height=bottom, class_="band")] if floor else []
    for quarter in range(5):
        tick = least + (most - least) * quarter / 4
        parts.append(element("line", x1=x(tick), y1=0, x2=x(tick), y2=bottom + 3, class_="axis"))
        parts.append(text(f"{tick:.3g}", x=x(tick), y=bottom + 15, text_anchor="middle", class_="year"))
    for index, row in enumerate(rows):
        y, look = ROW * index + 13, "clear" if row.is_clear else "unclear"
        numbers = "{} [{}, {}]".format(*(fixed(value, decimals) for value in (row.value, row.low, row.high)))
        parts += [
            text(row.name, x=0, y=y + 4, class_="name"),
            element("line", x1=x(row.low), y1=y, x2=x(row.high), y2=y, class_=look),
            element("circle", cx=x(row.value), cy=y, r=4, class_=look),
            text(numbers, x=NAMES + PLOT + 14, y=y + 4, class_="value"),
        ]
    clear = ", ".join(row.name for row in rows if row.is_clear) or "none"
    return inline("forest", NAMES + PLOT + VALUES, bottom + AXIS, f"{label}. Clear: {clear}", "".join(parts))


def response_plot(outcome: str, parameter: str, steps: Sequence[Sequence[float]], scale: tuple[float, float]) -> str:
    """Return an outcome along a parameter. Each step is (value, mean, lower end of the band, upper end), in order of value."""
    first, last = steps[0][0], steps[-1][0]
    least, most = scale

    def point(value: float, height: float) -> str:
        x = LEFT + (value - first) / (last - first or 1.0) * (WIDTH - LEFT - RIGHT)
        y = HEIGHT - BOTTOM - (height - least) / (most - least or 1.0) * (HEIGHT - TOP - BOTTOM)
        return f"{x:.1f},{y:.1f}"

    band = [*(point(step[0], step[3]) for step in steps), *(point(step[0], step[2]) for step in reversed(steps))]
    ground = HEIGHT - BOTTOM
    parts = [
        element("line", x1=LEFT, y1=ground, x2=WIDTH - RIGHT, y2=ground, class_="axis"),
        element("line", x1=LEFT, y1=TOP, x2=LEFT, y2=ground, class_="axis"),
        element("polygon", points=" ".join(band), class_="band"),
        element("polyline", points=" ".join(point(step[0], step[1]) for step in steps), class_="line"),
        text(f"{most:.3g}", x=LEFT - 4, y=TOP + 3, text_anchor="end", class_="year"),
        text(f"{least:.3g}", x=LEFT - 4, y=ground + 3, text_anchor="end", class_="year"),
        text(f"{first:.3g}", x=LEFT, y=ground + 13, class_="year"),
        text(f"{last:.3g}", x=WIDTH - RIGHT, y=ground + 13, text_anchor="end", class_="year"),
        text(parameter, x=(LEFT + WIDTH - RIGHT) / 2, y=HEIGHT - 6, text_anchor="middle", class_="value"),
    ]
    label = f"{outcome}: from {steps[0][1]:.3g} to {steps[-1][1]:.3g} as {parameter} goes from {first:.3g} to {last:.3g}"
    return inline("course", WIDTH, HEIGHT, label, "".join(parts))
