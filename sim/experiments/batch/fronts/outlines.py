"""Cut the land around a front out of the atlas, as SVG paths that a result folder can store."""

import math
from collections.abc import Iterable, Iterator, Sequence

import numpy as np

from sim.rules.vocab.theatre import KM_A_DEGREE
from sim.scenario.geography.atlas import Atlas
from sim.scenario.geography.map_lines import Polylines

WIDTH, HEIGHT = 560, 400
"""The size of a map, in its own units."""
MARGIN = np.array([95.0, 65.0])
"""The room around the outermost places, for their labels."""
LEAST_WIDTH_KM = 330.0
"""On a larger scale the atlas's borders would look coarse."""
BLEED = 150
"""How far outside the map a line keeps its true course."""


def unwrapped(points: Sequence[Sequence[float]] | np.ndarray) -> np.ndarray:
    """Return longitudes and latitudes with the longitudes of the atlas, which run from -169 to 191."""
    longitude, latitude = np.array(points, dtype=float).T
    return np.column_stack([(longitude + 169.0) % 360.0 - 169.0, latitude])


class Frame:
    """An equirectangular projection in which some points fill the map."""

    def __init__(self, points: np.ndarray) -> None:
        low, high = points.min(axis=0), points.max(axis=0)
        self._centre = (low + high) / 2.0
        self._km = KM_A_DEGREE * np.array([max(0.05, round(math.cos(math.radians(self._centre[1])), 6)), -1.0])
        needed = np.abs((high - low) * self._km) / ((WIDTH, HEIGHT) - 2.0 * MARGIN)
        self.km_a_unit = max(LEAST_WIDTH_KM / WIDTH, float(needed.max()))

    def project(self, points: np.ndarray) -> np.ndarray:
        """Return the positions on the map of some longitudes and latitudes."""
        return (points - self._centre) * self._km / self.km_a_unit + (WIDTH / 2.0, HEIGHT / 2.0)

    def visible(self, lines: Polylines) -> Iterator[tuple[int, np.ndarray]]:
        """Yield the number and the positions of each line whose bounding box meets the map."""
        low, high = (self.project(extreme.reduceat(lines.points, lines.start[:-1])) for extreme in (np.minimum, np.maximum))
        is_met = (np.maximum(low, high) >= 0).all(axis=1) & (np.minimum(low, high) <= (WIDTH, HEIGHT)).all(axis=1)
        for number in np.flatnonzero(is_met).tolist():
            yield number, _clamped(self.project(lines.line(number)))


def _clamped(points: np.ndarray) -> np.ndarray:
    """Round a line and press its distant parts against a box around the map, where they need only their corners."""
    points = np.clip(points, -BLEED, (WIDTH + BLEED, HEIGHT + BLEED)).round().astype(int)
    points = points[np.append(True, np.diff(points, axis=0).any(axis=1))]
    is_kept = np.ones(len(points), dtype=bool)
    is_kept[1:-1] = ~((points[:-2] == points[1:-1]) & (points[1:-1] == points[2:])).any(axis=1)
    return points[is_kept]


def path_of(lines: Iterable[np.ndarray]) -> str:
    """Return lines of integer positions as the data of an SVG path."""
    return "".join(
        f"M{line[0, 0]} {line[0, 1]}l{' '.join(map(str, np.diff(line, axis=0).ravel().tolist()))}".replace(" -", "-")
        for line in lines
        if len(line) > 1
    )


def rings_by_holder(frame: Frame, atlas: Atlas, holders: Sequence[str]) -> dict[str, list[np.ndarray]]:
    """Return the outlines of each state's visible land, given the holder of each piece."""
    rings: dict[str, list[np.ndarray]] = {}
    for number, ring in frame.visible(Polylines(atlas.lines.points[atlas.rings.points], atlas.rings.start)):
        rings.setdefault(holders[atlas.ring_piece[number]], []).append(ring)
    return rings


def is_inside(points: np.ndarray, rings: Iterable[np.ndarray]) -> np.ndarray:
    """Return whether each point lies inside some closed rings, by the even-odd rule."""
    inside = np.zeros(len(points), dtype=bool)
    for ring in rings:
        for level in np.unique(points[:, 1]):
            edges = np.flatnonzero((ring[:-1, 1] > level) != (ring[1:, 1] > level))
            if len(edges):
                (x, y), (dx, dy), row = ring[edges].T, (ring[edges + 1] - ring[edges]).T, points[:, 1] == level
                inside[row] ^= np.searchsorted(np.sort(x + dx * (level - y) / dy), points[row, 0]) % 2 == 1
    return inside
