"""Draw the map of an article as SVG, from the atlas that the window uses. It needs no window and no pygame."""

from collections.abc import Iterable

import numpy as np

from sim.game.article.page import Figure, escaped
from sim.game.article.roster import Roster
from sim.game.article.timeline import Timeline
from sim.game.article.words import long_date, say
from sim.game.core.snapshot import Snapshot
from sim.gui.map.atlas import SEA, Atlas
from sim.gui.map.blocs import united_in
from sim.gui.map.framing import gathered, homeland, suits_a_cone
from sim.gui.map.projections import Albers, Domain, NaturalEarth, Projection, nearest_turn
from sim.gui.map.territory import Territory
from sim.rules.vocab import kinds

WIDTH, HEIGHT = 800, 520
MARGIN = 1.14
NARROWEST = 0.3
"""The least width of the view, in Earth radii."""
SPECK = 12.0
"""A coloured state that is narrower than this, in pixels, gets a ring."""
WATER, LAND, BORDER = "#dce9f2", "#cfcfc8", "#ffffff"
FILLS = {"members": "#2e7040", "inactive": "#8fbf7f", "signatories": "#7a5fb0", "associates": "#4f8fc9", "former": "#d9913d"}
UNION, BESIDE_UNION, WASTELAND = "#b5332e", "#dfa8a3", "#8c7a55"
"""The scenario's union in its own article and in that of another organisation, and land that nobody governs."""


def article_map(timeline: Timeline) -> Figure | None:
    """Return the map of the members on the last day, or None if no state concerned has land in the atlas."""
    roster, ids = Roster(timeline), timeline.names.states
    territory = Territory(timeline.scenario.map, ids)
    snapshot, union = Snapshot(timeline.space, timeline.last_names), timeline.scenario.map.union
    atlas, owners = territory.atlas, territory.in_run(snapshot)[0]
    fills = FILLS | ({"members": UNION} if union == timeline.subject else {})
    groups = {
        "former": roster.former, "associates": roster.having(kinds.OBSERVER, kinds.PARTNER), "signatories": roster.signatories,
        "members": roster.members, "inactive": roster.inactive,
    }  # fmt: skip
    keys = {ids[state]: key for key, states in groups.items() for state in states if ids[state] in owners}
    rings: dict[str, list[np.ndarray]] = {}
    for number, piece in enumerate(atlas.ring_piece.tolist()):
        rings.setdefault(owners[piece], []).append(atlas.lines.points[atlas.rings.line(number)])
    shown = [*keys] or [ids[state] for state in roster.circle if ids[state] in rings]
    if not shown:
        return None
    view = View(np.concatenate([ring for state in shown for ring in homeland(timeline.scenario, state, rings[state])]))
    legend = [(fill, say(timeline.language, key)) for key, fill in fills.items() if key in keys.values()]
    shapes = [_shape(view.path(ring for state in rings if state not in keys for ring in rings[state]), LAND)]
    for fill, label, lands in (
        (WASTELAND, say(timeline.language, "wasteland"), timeline.scenario.map.wastelands),
        (BESIDE_UNION, timeline.names.words("organisations", union or ""), sorted(united_in(snapshot, union))),
    ):
        if path := view.path(ring for land in lands if land not in keys for ring in rings.get(land, ())):
            shapes.append(_shape(path, fill, label))
            legend.append((fill, label))
    for state, key in keys.items():
        shapes.append(_shape(view.path(rings[state]), fills[key], timeline.state(timeline.names.state(state))))
    borders = view.path(_borders(atlas, owners), "")
    shapes.append(f'<path d="{borders}" fill="none" stroke="{BORDER}" stroke-width="1.2"/>')
    shapes.append(_shape(view.path(map(atlas.lakes.line, range(len(atlas.lakes)))), WATER))
    for state, key in keys.items():
        points = view.pixels(max(rings[state], key=len))
        if np.ptp(points, axis=0).max() < SPECK:
            x, y = points.mean(axis=0)
            shapes.append(f'<circle cx="{x:.0f}" cy="{y:.0f}" r="9" fill="none" stroke="{fills[key]}" stroke-width="2.5"/>')
    caption = say(timeline.language, "map", date=long_date(timeline.language, timeline.last_day))
    svg = (
        f'<svg viewBox="0 0 {WIDTH} {HEIGHT}" role="img" aria-label="{escaped(caption)}" stroke-linejoin="round">'
        f'<rect width="{WIDTH}" height="{HEIGHT}" fill="{WATER}"/>{"".join(shapes)}</svg>'
    )
    return Figure(svg, caption, tuple(legend))


def _borders(atlas: Atlas, owners: tuple[str, ...]) -> list[np.ndarray]:
    sides = enumerate(atlas.sides.tolist())
    return [atlas.lines.line(line) for line, (left, right) in sides if SEA not in (left, right) and owners[left] != owners[right]]


def _shape(path: str, fill: str, title: str = "") -> str:
    """Return a filled shape. Its outline has the same colour, which hides the seams between the pieces of a state."""
    tooltip = f"<title>{escaped(title)}</title>" if title else ""
    return f'<path d="{path}" fill="{fill}" stroke="{fill}" stroke-width=".8">{tooltip}</path>'


class View:
    """A projection and a frame that show some points."""

    def __init__(self, points: np.ndarray) -> None:
        """Fit the view to longitudes and latitudes."""
        points = gathered(points)
        (west, south), (east, north) = points.min(axis=0), points.max(axis=0)
        middle, third = float(west + east) / 2, float(north - south) / 3
        self.middle, is_conic = middle, suits_a_cone(Domain(west, south, east, north))
        self.projection: Projection = Albers(middle, south + third, north - third) if is_conic else NaturalEarth(middle)
        plane = np.column_stack(self.projection.forward(points[:, 0], points[:, 1]))
        self.centre, (wide, tall) = (plane.min(axis=0) + plane.max(axis=0)) / 2, np.ptp(plane, axis=0) * MARGIN
        self.scale = WIDTH / max(wide, tall * WIDTH / HEIGHT, NARROWEST)

    def pixels(self, points: np.ndarray) -> np.ndarray:
        """Convert longitudes and latitudes to pixels. A line stays whole, on the side of the date line that is in view."""
        first = float(points[0, 0])
        plane = np.column_stack(self.projection.forward(points[:, 0] + (nearest_turn(first, self.middle) - first), points[:, 1]))
        return (plane - self.centre) * (self.scale, -self.scale) + (WIDTH / 2, HEIGHT / 2)

    def path(self, lines: Iterable[np.ndarray], end: str = "z") -> str:
        """Return the SVG path of lines, in whole pixels. What lies outside the frame is pressed onto a line just beyond it."""
        parts = []
        for line in lines:
            points = np.clip(np.rint(self.pixels(line)), -4, (WIDTH + 4, HEIGHT + 4)).astype(int)
            steps = np.diff(points, axis=0)
            if np.ptp(points, axis=0).min() >= (1 if end else 0) and steps.any():
                moves = " ".join(f"{x} {y}" for x, y in steps[steps.any(axis=1)].tolist()).replace(" -", "-")
                parts.append(f"M{points[0, 0]} {points[0, 1]}l{moves}{end}")
        return "".join(parts)
