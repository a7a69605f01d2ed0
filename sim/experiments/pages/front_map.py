"""Draw a front as inline SVG: the land, the axes of attack, and for each place a pie of how often it falls."""

import math
from collections.abc import Iterator, Sequence
from itertools import product
from typing import NamedTuple

from rich.cells import cell_len

from sim.experiments.batch.answers.front import labelled
from sim.experiments.batch.answers.parts import Front, Town
from sim.experiments.batch.fronts.outlines import HEIGHT, WIDTH
from sim.experiments.formatting import svg
from sim.experiments.formatting.numbers import percentage
from sim.narration.names import sentence_case

Point = Sequence[float]
RADIUS = 9.0
LETTER, LINE = 7.2, 17.0
"""The size of a letter in a place's label."""
DIRECTIONS = ((1, 0), (-1, 0), (0, -1), (0, 1), (0.8, -0.7), (-0.8, -0.7), (0.8, 0.7), (-0.8, 0.7))
"""Where a label may stand beside its place, best first."""
NEAR, FAR = 17.0, 48.0
"""Its distance. A far label gets a line to its place."""


class Box(NamedTuple):
    """A rectangle, by its centre and its size."""

    x: float
    y: float
    width: float
    height: float

    def overlap(self, other: "Box") -> float:
        """Return the area that two boxes share."""
        width = min(self.width, other.width, (self.width + other.width) / 2 - abs(self.x - other.x))
        height = min(self.height, other.height, (self.height + other.height) / 2 - abs(self.y - other.y))
        return max(0.0, width) * max(0.0, height)


def town_name(town: Town) -> str:
    """Return a place's name as it stands alone."""
    return sentence_case(town.name.removeprefix("the "))


def draw_front(front: Front) -> str:
    """Return the map of a front, which the page's style sheet colours."""
    paths, countries = front.map["paths"], front.map["countries"]
    parts = [svg.element("rect", class_="sea" if paths else "country", width=WIDTH, height=HEIGHT)]
    parts += [svg.element("path", class_=layer, d=path) for layer, path in paths.items() if path]
    parts += [svg.text(one["name"], class_="state", x=one["at"][0], y=one["at"][1] + 4) for one in countries]
    taken = [Box(*one["at"], width=10.0 * cell_len(one["name"]), height=LINE) for one in countries]
    taken.append(Box(75, HEIGHT - 20, 150, 40))  # the scale
    for town in front.towns:
        end, behind = town.place["at"], town.place["behind"]
        if start := front.towns[behind].place["at"] if behind >= 0 else town.place["attacked_from"]:
            share = 1.0 if behind < 0 else _lost(front.towns[behind])
            parts.append(_arrow(start, end, share) if town.place["is_sought"] else _road(start, end))
            taken += [Box(*_between(start, end, step / 16), 6, 6) for step in range(17)]
    taken += [Box(*town.place["at"], width=3 * RADIUS, height=3 * RADIUS) for town in front.towns]
    parts += [*_labels(labelled(front.towns), taken), *map(_pie, front.towns)]
    parts += [_scale(front.map["km_a_unit"])] if front.map["km_a_unit"] else []
    return svg.inline("map", WIDTH, HEIGHT, f"Map of the front. {front.sentence}", "".join(parts))


def _lost(town: Town) -> float:
    return 1.0 if town.place["starts_lost"] else town.falls


def _between(start: Point, end: Point, share: float) -> tuple[float, float]:
    return start[0] + share * (end[0] - start[0]), start[1] + share * (end[1] - start[1])


def _road(start: Point, end: Point, css_class: str = "road") -> str:
    return svg.element("line", class_=css_class, x1=start[0], y1=start[1], x2=end[0], y2=end[1])


def _arrow(start: Point, end: Point, share: float) -> str:
    """Return a tapering arrow up to a place, which is the bolder the more often its road is open to the attacker."""
    tip, half = math.dist(start, end) - RADIUS - 3.0, 1.0 + 2.6 * share
    neck = tip - 7.0 - 1.6 * half
    side = [(0.0, half / 2.5), (neck, half), (neck - 1.0, 2.5 + 1.6 * half)]
    points = " ".join(f"{x:.1f},{y:.1f}" for x, y in (*side, (tip, 0.0), *((x, -y) for x, y in reversed(side))))
    angle = math.degrees(math.atan2(end[1] - start[1], end[0] - start[0]))
    turned = f"translate({start[0]} {start[1]}) rotate({angle:.0f})"
    return svg.element("polygon", class_="attack", points=points, transform=turned, opacity=0.5 + 0.4 * share)


def _pie(town: Town) -> str:
    x, y = town.place["at"]
    ring = svg.element("circle", class_="landing", r=RADIUS + 4.0) * town.place["is_landing"]
    share = f"{100 * _lost(town):.1f} 100"
    part = svg.element("circle", class_="fallen", r=RADIUS / 2, stroke_width=RADIUS, pathLength=100, stroke_dasharray=share)
    disc, rim = (svg.element("circle", class_=name, r=RADIUS) for name in ("disc", "rim"))
    return svg.element("g", ring + disc + part + rim, transform=f"translate({x} {y}) rotate(-90)")


def _labels(towns: Sequence[Town], taken: list[Box]) -> Iterator[str]:
    """Yield each place's name and share where it covers least of the boxes `taken`, and add its own box to those."""
    whole = Box(WIDTH / 2, HEIGHT / 2, WIDTH - 8, HEIGHT - 8)
    for town in towns:
        share = "(occupied)" if town.place["starts_lost"] else f"{percentage(town.falls)} %"
        label, (x, y) = f"{'★ ' * town.place['is_capital']}{town_name(town)} {share}", town.place["at"]
        width, choices = LETTER * cell_len(label), []
        for gap, (east, south) in product((NEAR, FAR), DIRECTIONS):
            near = x + gap * east, y + gap * south
            box = Box(near[0] + round(east) * width / 2, near[1] + round(south) * LINE / 2, width, LINE)
            cost = sum(map(box.overlap, taken)) + 9 * (width * LINE - box.overlap(whole)) + 3 * gap
            choices.append((round(cost), len(choices), box, near, round(east), gap))
        *_, box, near, east, gap = min(choices)
        taken.append(box)
        yield _road((x, y), near, "leader") * (gap == FAR)
        yield svg.text(label, class_="town", x=near[0], y=box.y + 5.0, text_anchor=("end", "middle", "start")[east + 1])


def _scale(km_a_unit: float) -> str:
    km = max(one for one in (step * 10**power for power in range(5) for step in (1, 2, 5)) if one <= 120 * km_a_unit)
    bar = svg.element("path", class_="leader", d=f"M14 {HEIGHT - 18}v5h{km / km_a_unit:.0f}v-5")
    return bar + svg.text(f"{km:,} km", x=19, y=HEIGHT - 18)
