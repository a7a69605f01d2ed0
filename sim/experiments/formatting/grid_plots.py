"""The two pictures of a grid: bars along the chain from appeal to outcome, and designs by their losses and their cost."""

import math
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from sim.experiments.formatting.svg import element, inline, text

WIDTH, HEIGHT, LEFT, RIGHT, TOP, BOTTOM = 520, 360, 42.0, 14.0, 30.0, 42.0
LETTER, LINE, RADIUS = 5.6, 12.0, 5.0
"""The width of a letter and the height of a line in the widest font that draws them, and the radius of a dot."""
COLUMN, BAR, STEP = 146.0, 90.0, 20.0
Box = tuple[float, float, float, float]


class Dot(NamedTuple):
    """A design: its number in the table, its cost, its share of losses with an interval, and its CSS class."""

    number: int
    name: str
    cost: float
    lost: float
    low: float
    high: float
    tone: str
    is_unbeaten: bool


def _ticks(most: float) -> list[float]:
    """Return three to six round values from 0 that include `most`."""
    unit = 10.0 ** math.floor(math.log10((most or 1.0) / 5.0))
    step = next(unit * factor for factor in (1.0, 2.0, 5.0, 10.0) if unit * factor * 5.0 >= most)
    return [step * index for index in range(max(1, math.ceil(most / step)) + 1)]


def frontier_plot(title: str, cost_title: str, dots: Sequence[Dot]) -> str:
    """Draw designs by cost and losses, with a line through those that no other beats."""
    costs, shares = _ticks(max(dot.cost for dot in dots)), _ticks(max(dot.high for dot in dots))

    def at(cost: float, lost: float) -> tuple[float, float]:
        return LEFT + (WIDTH - LEFT - RIGHT) * cost / costs[-1], HEIGHT - BOTTOM - (HEIGHT - TOP - BOTTOM) * lost / shares[-1]

    parts = [text(title, class_="name", x=0.0, y=12.0), text(cost_title, class_="value", x=LEFT, y=HEIGHT - 6.0)]
    for share in shares:
        y = at(0.0, share)[1]
        parts.append(element("line", class_="axis", x1=LEFT, x2=WIDTH - RIGHT, y1=y, y2=y))
        parts.append(text(f"{100 * share:g} %", class_="year", x=LEFT - 6.0, y=y + 3.0, text_anchor="end"))
    parts += [
        text(f"{cost:,g}", class_="year", x=at(cost, 0.0)[0], y=HEIGHT - BOTTOM + 14.0, text_anchor="middle") for cost in costs
    ]
    corners = sorted(at(dot.cost, dot.lost) for dot in dots if dot.is_unbeaten)
    parts.append(element("polyline", class_="frontier", points=" ".join(f"{x:.1f},{y:.1f}" for x, y in corners)))
    for dot in sorted(dots, key=lambda dot: (dot.tone != "beaten", dot.tone == "unchanged")):
        (x, y), low, high = at(dot.cost, dot.lost), at(0.0, dot.low)[1], at(0.0, dot.high)[1]
        parts += [
            element("line", class_=dot.tone, x1=x, x2=x, y1=low, y2=high),
            element("circle", class_=dot.tone, cx=x, cy=y, r=RADIUS),
        ]
    parts += _labels(dots, [at(dot.cost, dot.lost) for dot in dots])
    return inline(
        "designs", WIDTH, HEIGHT, f"{title}, against the cost of each design. The table has the figures.", "".join(parts)
    )


def _labels(dots: Sequence[Dot], centres: Sequence[tuple[float, float]]) -> Iterator[str]:
    """Yield each dot's name where there is room beside it, or else its number, or else nothing."""
    taken: list[Box] = [(x - RADIUS, y - RADIUS, x + RADIUS, y + RADIUS) for x, y in centres]
    for dot, (x, y) in sorted(
        zip(dots, centres, strict=True), key=lambda pair: (pair[0].tone != "unchanged", not pair[0].is_unbeaten)
    ):
        places = (
            (label, (left, y + shift - LINE / 2.0, left + LETTER * len(label), y + shift + LINE / 2.0), left > x)
            for label in ((dot.name,) if dot.tone != "beaten" or len(dots) < 10 else ()) + (str(dot.number),)
            for shift in (0.0, -LINE / 2.0, LINE / 2.0)
            for left in (x + RADIUS + 3.0, x - RADIUS - 3.0 - LETTER * len(label))
        )
        for label, box, is_right in places:
            if box[0] >= LEFT and box[2] <= WIDTH and not any(_overlap(box, other) for other in taken):
                taken.append(box)
                yield text(
                    label, class_="value", x=box[0 if is_right else 2], y=box[3] - 2.5, text_anchor="start" if is_right else "end"
                )
                break


def _overlap(first: Box, second: Box) -> bool:
    return first[0] < second[2] and second[0] < first[2] and first[1] < second[3] and second[1] < first[3]


def chain_plot(
    title: str, heads: Sequence[tuple[str, str]], lines: Sequence[tuple[str, int, Sequence[tuple[float, str, bool]]]]
) -> str:
    """Draw a table of bars. A line has its label, its place in its group, and each bar's length, text and whether it differs."""
    left = 12.0 + LETTER * max(len(label) for label, _, _ in lines)
    parts, y, width = [], 34.0, left + COLUMN * len(heads)
    for column, (name, caption) in enumerate(heads):
        parts += [
            text(name, class_="name", x=left + COLUMN * column, y=12.0),
            text(caption, class_="year", x=left + COLUMN * column, y=25.0),
        ]
    for label, place, bars in lines:
        if place == 0:
            parts.append(element("line", class_="axis", x1=0.0, x2=width, y1=y, y2=y))
            y += 5.0
        parts.append(text(label, class_="value", x=0.0, y=y + 11.0))
        for column, (length, level, differs) in enumerate(bars):
            x, size = left + COLUMN * column, max(1.0, BAR * length)
            parts.append(element("rect", class_="unbeaten" if place else "beaten", x=x, y=y + 2.0, width=size, height=11.0))
            parts.append(text(level + " *" * differs, class_="value", x=x + size + 5.0, y=y + 11.0))
        y += STEP
    has_marks = any(bar[2] for _, _, bars in lines for bar in bars)
    parts += [text("* differs from the first of its group by more than chance", class_="year", x=0.0, y=y + 10.0)] * has_marks
    return inline("chain", math.ceil(width), math.ceil(y + 16.0), title, "".join(parts))
