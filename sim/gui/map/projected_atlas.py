"""The atlas projected onto a plane: rings to fill and lines to draw, clipped to the projection's domain.

A conic projection cannot show what is behind its apex, so rings that leave the domain are clipped once at game start.
"""

from itertools import pairwise
from typing import NamedTuple

import numpy as np

from sim.gui.map.atlas import Atlas
from sim.gui.map.projections import CUT, Domain, Projection
from sim.scenario.geography.map_lines import Polylines


class Figures(NamedTuple):
    """Projected rings or lines, each with its bounding box (left, bottom, right, top).

    Single precision resolves half a metre on the ground, a thousandth of a pixel at maximum zoom.
    """

    points: np.ndarray
    start: np.ndarray
    boxes: np.ndarray
    label: np.ndarray
    """For a ring, its piece index; for a line, its index in the atlas."""

    def line(self, number: int) -> np.ndarray:
        """The points of one figure."""
        return self.points[self.start[number] : self.start[number + 1]]

    def __len__(self) -> int:
        """How many figures."""
        return len(self.start) - 1


class Plane(NamedTuple):
    """Everything of the atlas that a projection shows."""

    kind: Projection
    rings: Figures
    """Largest first, so that an enclave is filled after what surrounds it."""
    borders: Figures
    lakes: Figures
    rivers: Figures
    grid: Figures
    """Meridians and parallels, ten degrees apart."""


def plane_of(held: Atlas, kind: Projection) -> Plane:
    """The atlas on the plane of a projection."""
    return Plane(
        kind,
        rings_of(held, kind),
        _figures(_of(held.lines, kind, _runs), kind),
        _figures(_of(held.lakes, kind, _clipped), kind),
        _figures(_of(held.rivers, kind, _runs), kind),
        _figures([(place, line) for place, line in enumerate(_graticule(kind.domain))], kind),
    )


def rings_of(held: Atlas, kind: Projection) -> Figures:
    """The rings of the atlas on the plane of a projection, the largest first."""
    outlines = [held.lines.points[held.rings.line(ring)] for ring in range(len(held.rings))]
    rings = _figures([(piece, part) for turn in _turns(kind.domain) for piece, ring in zip(held.ring_piece, outlines, strict=True)
                      for part in _clipped(ring + (turn, 0.0) if turn else ring, kind.domain)], kind)  # fmt: skip
    return _largest_first(rings)


def _turns(domain: Domain) -> tuple[float, ...]:
    """Return the degrees by which the atlas is moved east to cover a domain. One that crosses the atlas' cut needs two copies."""
    return (0.0, 360.0) if domain.east > CUT + 360.0 else (0.0,)


def _of(courses: Polylines, kind: Projection, cut) -> list:
    """All parts of all lines that lie in the domain."""
    found = []
    for turn in _turns(kind.domain):
        points = courses.points + (turn, 0.0) if turn else courses.points
        inside = np.add.reduceat(_inside(points, kind.domain), courses.start[:-1], dtype=np.int64)
        for place, (count, (begin, end)) in enumerate(zip(inside.tolist(), pairwise(courses.start.tolist()), strict=True)):
            line = points[begin:end]
            # Only a few of the thousands of lines cross an edge. A ring needs four points.
            found += [(place, part) for part in ([line] if 4 <= count == len(line) else cut(line, kind.domain))]
    return found


def _inside(points: np.ndarray, domain: Domain) -> np.ndarray:
    """Which points lie in a domain."""
    return (points[:, 0] >= domain.west) & (points[:, 0] <= domain.east) & (points[:, 1] >= domain.south)


def _figures(parts: list[tuple[int, np.ndarray]], kind: Projection) -> Figures:
    """Project parts given in degrees."""
    length = np.array([len(part) for _, part in parts], int)
    start = np.concatenate([[0], np.cumsum(length)])
    degrees = np.concatenate([part for _, part in parts]) if parts else np.zeros((0, 2))
    points = np.column_stack(kind.forward(degrees[:, 0], degrees[:, 1])).astype(np.float32)
    if parts:
        low = np.minimum.reduceat(points, start[:-1])
        high = np.maximum.reduceat(points, start[:-1])
    else:
        low = high = np.zeros((0, 2), np.float32)
    return Figures(points, start, np.column_stack([low, high]), np.array([label for label, _ in parts], int))


def _largest_first(rings: Figures) -> Figures:
    """Sort rings by bounding-box area, largest first."""
    size = (rings.boxes[:, 2] - rings.boxes[:, 0]) * (rings.boxes[:, 3] - rings.boxes[:, 1])
    order = np.argsort(-size, kind="stable")
    parts = [rings.line(place) for place in order]
    start = np.concatenate([[0], np.cumsum([len(part) for part in parts])])
    return Figures(np.concatenate(parts), start, rings.boxes[order], rings.label[order])


def _runs(points: np.ndarray, domain: Domain) -> list[np.ndarray]:
    """The stretches of a line that lie in a domain."""
    inside = _inside(points, domain)
    if inside.all():
        return [points]
    if not inside.any():
        return []
    cuts = np.flatnonzero(np.diff(inside)) + 1
    parts = np.split(np.arange(len(points)), cuts)
    return [points[part] for part in parts if inside[part[0]] and len(part) > 1]


def _clipped(ring: np.ndarray, domain: Domain) -> list[np.ndarray]:
    """A ring cut off at the domain's edges; nothing when it lies outside."""
    for axis, bound, sign in ((0, domain.west, 1.0), (0, domain.east, -1.0), (1, domain.south, 1.0)):
        ring = cut_off(ring, axis, bound, sign)
        if len(ring) < 4:
            return []
    return [_along_meridians(ring, domain) if len(_turns(domain)) > 1 else ring]


def _along_meridians(ring: np.ndarray, domain: Domain) -> np.ndarray:
    """Add a point for each degree of the sides that lie on the map's left or right edge, which the projection bends."""
    on_edge = np.minimum(np.abs(ring[:, 0] - domain.west), np.abs(ring[:, 0] - domain.east)) < 1e-6
    for side in np.flatnonzero(on_edge[:-1] & on_edge[1:])[::-1].tolist():
        steps = int(abs(ring[side + 1, 1] - ring[side, 1])) + 2
        ring = np.concatenate([ring[:side], np.linspace(ring[side], ring[side + 1], steps), ring[side + 2 :]])
    return ring


def cut_off(ring: np.ndarray, axis: int, bound: float, sign: float) -> np.ndarray:
    """Clip a closed ring to a half-plane (Sutherland-Hodgman). `sign` 1 keeps the side above `bound`."""
    along = ring[:, axis]
    inside = along >= bound if sign > 0 else along <= bound
    within = np.count_nonzero(inside)
    if within in (0, len(ring)):
        return ring[:within]
    (crossing,) = (inside[:-1] != inside[1:]).nonzero()
    before, after = ring.take(crossing, axis=0), ring.take(crossing + 1, axis=0)
    height = before[:, axis] - bound
    crossed = before + (after - before) * (height / (height - (after[:, axis] - bound)))[:, None]
    parts = []
    for number, (begin, end) in enumerate(pairwise([0, *(crossing + 1).tolist(), len(ring)])):
        if inside[begin]:
            parts.append(ring[begin:end])
        parts.append(crossed[number : number + 1])
    joined = np.concatenate(parts)
    return joined if joined[0].tolist() == joined[-1].tolist() else np.concatenate([joined, joined[:1]])


def _graticule(domain: Domain) -> list[np.ndarray]:
    """Meridians and parallels in degrees."""
    west, south, east, north = domain
    along, up = np.arange(west, east + 0.5, 1.0), np.arange(max(south, -80.0), min(north, 85.0) + 0.5, 1.0)
    parallels = [np.column_stack([along, np.full(len(along), latitude)]) for latitude in range(-80, 90, 10) if latitude >= south]
    shown = [longitude for longitude in range(-160, 421, 10) if west < longitude < east]
    meridians = [np.column_stack([np.full(len(up), longitude), up]) for longitude in shown]
    return parallels + meridians
