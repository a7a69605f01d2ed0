"""Position bases that have no coordinates: at a town in the base's name, or else in a ring around the host's capital.

`sim.scenario.geography.base_sites` finds the town. A marker that would cover the capital is moved outwards, within the country,
so that both stay readable.
"""

import math
from functools import lru_cache

import numpy as np

from sim.gui.map.atlas import atlas
from sim.gui.map.marker_data import Place
from sim.scenario.geography.base_sites import SAME, main_site, towns_in
from sim.scenario.models.maps import Regions

SLOTS = ((1.4, -1.0), (-1.5, -0.9), (1.7, 0.9), (-1.7, 1.0), (0.2, -1.6), (2.6, -0.2), (-2.7, 0.1), (0.9, -0.5), (-0.9, -0.5))
"""Offsets from a capital for base markers, in degrees."""
APART = 1.1
"""Distance of a marker from the capital, in degrees, if the country is large enough."""
SHORE = 1.0
"""How far a town may be outside the drawn land, in degrees. Coasts are simplified and small islands are omitted."""


def rings_of(owners: tuple[str, ...], state: str, regions: Regions = ()) -> list[np.ndarray]:
    """The rings of all pieces of a state, in degrees."""
    held = atlas(regions)
    return [held.lines.points[held.rings.line(ring)] for ring in range(len(held.rings)) if owners[held.ring_piece[ring]] == state]


def inside(rings: list[np.ndarray], x: float, y: float) -> bool:
    """Return whether a point is inside the rings, by ray casting."""
    crossings = 0
    for ring in rings:
        low, high = ring[:-1], ring[1:]
        span = (low[:, 1] > y) != (high[:, 1] > y)
        if span.any():
            a, b = low[span], high[span]
            crossings += int((a[:, 0] + (y - a[:, 1]) / (b[:, 1] - a[:, 1]) * (b[:, 0] - a[:, 0]) > x).sum())
    return crossings % 2 == 1


@lru_cache(maxsize=256)
def base_slots(owners: tuple[str, ...], state: str, capital: Place, regions: Regions = ()) -> tuple[Place, ...]:
    """Return candidate base locations around a capital, those inside the country first."""
    rings = rings_of(owners, state, regions)
    places = tuple((capital[0] + dx, capital[1] + dy) for dx, dy in SLOTS)
    return tuple(sorted(places, key=lambda place: not inside(rings, *place)))


@lru_cache(maxsize=256)
def base_place(owners: tuple[str, ...], state: str, capital: Place, name: str, regions: Regions = ()) -> Place | None:
    """Return a base's location from its name, or None if it names no town in the host country clear of the capital."""
    rings = rings_of(owners, state, regions)
    there = [place for place in towns_in(name) if belongs(rings, place) and math.dist(place, capital) > 0.1]
    if not there:
        return None
    place = main_site(there, capital)
    far = math.dist(place, capital)
    for reach in (APART, (APART + far) / 2):
        moved = (
            capital[0] + (place[0] - capital[0]) / far * reach,
            capital[1] + (place[1] - capital[1]) / far * reach,
        )
        if far < reach and inside(rings, *moved):
            return moved
    return place if far >= SAME else None


def belongs(rings: list[np.ndarray], place: Place) -> bool:
    """Return whether a town is inside a country or within `SHORE` of its simplified border."""
    if inside(rings, *place):
        return True
    return any(float(np.hypot(ring[:, 0] - place[0], ring[:, 1] - place[1]).min()) < SHORE for ring in rings)
