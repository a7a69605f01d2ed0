"""Find a marker position inside a country, close to a target and clear of borders and other markers.

A fixed offset from the capital would not work: one degree east of Yerevan is another state, as is half of any marker on a border.
Coordinates are degrees east and north.
"""

import math
from functools import lru_cache

import numpy as np

from sim.gui.map.atlas import atlas
from sim.gui.map.marker_data import Place
from sim.scenario.models.maps import Regions

REACHES = (0.5, 1.6, 5.0, 15.0, 60.0)
"""Successive search radii, in degrees of latitude."""
GRID = 19
"""Grid points per axis in each search."""
CLEAR = 0.22
"""Preferred distance from the border."""
APART = 0.9
"""Preferred distance between markers."""
LEVELS = ((CLEAR, APART), (CLEAR / 3, APART), (CLEAR / 3, APART / 3), (0.0, APART / 3), (0.0, 0.02), (0.0, 0.0))
"""(Border clearance, marker spacing) pairs to try for ever smaller countries, down to small islands."""


@lru_cache(maxsize=512)
def spot_in(owners: tuple[str, ...], land: str, near: Place, taken: tuple[Place, ...] = (), regions: Regions = ()) -> Place:
    """Return the point in `land` closest to `near` that is clear of the border and of `taken`, or `near` if there is none."""
    for clear, apart in LEVELS:
        for reach in REACHES:
            found = candidate_points(owners, land, near, reach, regions)
            fits = found[:, 2] >= clear
            for other in taken:
                fits &= far(found, other) >= apart
            if fits.any():
                best = found[fits][int(np.argmin(far(found[fits], near)))]
                return float(best[0]), float(best[1])
    return near


def far(places: np.ndarray, other: Place) -> np.ndarray:
    """Return the distances from `places` to `other`, in degrees of latitude."""
    return np.hypot((places[:, 0] - other[0]) * math.cos(math.radians(other[1])), places[:, 1] - other[1])


@lru_cache(maxsize=512)
def candidate_points(owners: tuple[str, ...], land: str, near: Place, reach: float, regions: Regions = ()) -> np.ndarray:
    """Return the grid points around `near` that are in `land`, each with its distance from the border, capped at `reach`."""
    x, y = near
    wide = reach / max(0.2, math.cos(math.radians(y)))
    across, along = np.meshgrid(np.linspace(x - wide, x + wide, GRID), np.linspace(y - reach, y + reach, GRID))
    places = np.concatenate([[near], np.column_stack([across.ravel(), along.ravel()])])
    places = places[owned(owners, land, places, regions)]
    edge = border_of(owners, land, regions)
    edge = edge[far(edge, near) <= 2.0 * reach]
    clear = np.full(len(places), reach)
    for part in range(0, len(edge), 512):
        gaps = np.hypot(
            (places[:, None, 0] - edge[None, part : part + 512, 0]) * math.cos(math.radians(y)),
            places[:, None, 1] - edge[None, part : part + 512, 1],
        )
        clear = np.minimum(clear, gaps.min(axis=1)) if len(places) else clear
    return np.column_stack([places, clear])


@lru_cache(maxsize=128)
def border_of(owners: tuple[str, ...], land: str, regions: Regions = ()) -> np.ndarray:
    """The points of all borders and coasts of a land."""
    held = atlas(regions)
    mine = np.array([*(owner == land for owner in owners), False])  # the last one is the sea (`atlas.SEA`)
    left, right = mine[held.sides[:, 0]], mine[held.sides[:, 1]]
    lines = [held.lines.line(int(line)) for line in np.flatnonzero(left != right)]
    return np.concatenate(lines) if lines else np.zeros((0, 2))


@lru_cache(maxsize=2)
def boxes(regions: Regions = ()) -> np.ndarray:
    """The box around each ring of the atlas: west, south, east, north."""
    held = atlas(regions)
    points, start = held.lines.points[held.rings.points], held.rings.start[:-1]
    return np.column_stack([np.minimum.reduceat(points, start), np.maximum.reduceat(points, start)])


def owned(owners: tuple[str, ...], land: str, places: np.ndarray, regions: Regions = ()) -> np.ndarray:
    """Return a mask of the points that are inside a country, by ray casting."""
    held, odd = atlas(regions), np.zeros(len(places), bool)
    (west, south), (east, north) = places.min(axis=0), places.max(axis=0)
    box = boxes(regions)
    near = (box[:, 0] <= east) & (box[:, 2] >= west) & (box[:, 1] <= north) & (box[:, 3] >= south)
    for ring in np.flatnonzero(near):
        if owners[held.ring_piece[ring]] == land:
            odd ^= enclosed(held.lines.points[held.rings.line(int(ring))], places)
    return odd


def enclosed(ring: np.ndarray, places: np.ndarray) -> np.ndarray:
    """Which places lie inside a closed ring."""
    found = np.zeros(len(places), bool)
    a, b = ring[:-1], ring[1:]
    level = (np.maximum(a[:, 1], b[:, 1]) >= places[:, 1].min()) & (np.minimum(a[:, 1], b[:, 1]) <= places[:, 1].max())
    a, b = a[level], b[level]
    for y in np.unique(places[:, 1]):  # places of a grid share their rows
        span = (a[:, 1] > y) != (b[:, 1] > y)
        p, q = a[span], b[span]
        crossings = np.sort(p[:, 0] + (y - p[:, 1]) / (q[:, 1] - p[:, 1]) * (q[:, 0] - p[:, 0]))
        row = places[:, 1] == y
        found[row] = (len(crossings) - np.searchsorted(crossings, places[row, 0], "right")) % 2 == 1
    return found


@lru_cache(maxsize=256)
def land_at(owners: tuple[str, ...], place: Place, regions: Regions = ()) -> str:
    """Return the owner of the land at a location, or an empty string for the sea."""
    return next((land for land in dict.fromkeys(owners) if owned(owners, land, np.array([place]), regions)[0]), "")
