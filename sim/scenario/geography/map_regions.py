"""The ids, names and outlines of the pieces of the shipped map, for use in checks.

Outlines are read only when a point must be located. Drawing the map is done in `sim.gui`.
"""

import math
import zipfile
from collections import defaultdict
from collections.abc import Iterable, Sequence
from functools import cache, lru_cache
from itertools import accumulate
from typing import Any, NamedTuple

import numpy as np

from sim.rules.vocab.theatre import KM_A_DEGREE
from sim.scenario.geography.atlas import SEA
from sim.scenario.models.maps import Regions
from sim.scenario.reader.discovery import scenario_folder

MAP = ("assets", "map", "world.npz")
"""Path of the map, relative to the parent of the scenario folder."""
UNREADABLE = (OSError, ValueError, KeyError, EOFError, zipfile.BadZipFile)


class Lands(NamedTuple):
    """The map's pieces in order: their ids, their English names and their default owners."""

    pieces: tuple[str, ...]
    names: tuple[str, ...]
    owners: tuple[str, ...]

    def known(self) -> set[str]:
        """Return every id that a scenario may use: a piece, or a country meaning all its pieces."""
        return {*self.pieces, *self.owners}

    def with_regions(self, regions: Regions) -> "Lands":
        """Return these pieces followed by the new ones that a scenario draws."""
        added = [region for region in regions if region.id not in self.pieces]
        return Lands(
            (*self.pieces, *(region.id for region in added)),
            (*self.names, *(region.name for region in added)),
            (*self.owners, *(region.owner for region in added)),
        )

    def name_of(self, piece: str) -> str | None:
        """Return the English name of a piece, or None if the id is unknown."""
        return self.names[self.pieces.index(piece)] if piece in self.pieces else None

    def called(self, name: str) -> str | None:
        """Return the piece with an English name, ignoring case, or None."""
        wanted = name.casefold()
        return next((piece for piece, one in zip(self.pieces, self.names, strict=True) if one.casefold() == wanted), None)


class Borders(NamedTuple):
    """All borders and coasts as polylines on a grid of `step` degrees, as in the map (`sim.scenario.geography.map_lines`)."""

    step: float
    firsts: Sequence[int]
    """The first point of each line, as interleaved east and north coordinates."""
    moves: Sequence[int]
    """The deltas between successive points, interleaved in the same way."""
    starts: list[int]
    """The offset of each line in `moves`, followed by the total length."""
    around: dict[int, set[int]]
    """The lines that bound each piece, by its index in `Lands.pieces`."""

    def enclose(self, pieces: list[int], latitude: float, longitude: float) -> bool:
        """Return whether a point is inside the given pieces, by counting the crossings of a ray cast to the east."""
        longitude += 360.0 if longitude < WEST_END else 0.0
        outline: set[int] = set()
        for piece in set(pieces):
            outline ^= self.around.get(piece, set())
        starts, ends = _segments_of(frozenset(outline))
        crosses = (starts[:, 1] > latitude) != (ends[:, 1] > latitude)
        (east, north), (to_east, to_north) = starts[crosses].T, ends[crosses].T
        return bool((east + (latitude - north) / (to_north - north) * (to_east - east) > longitude).sum() % 2)

    def lines_of(self, pieces: Iterable[int], *, is_coast: bool = False) -> set[int]:
        """Return the lines that bound any of some pieces, or only their coasts."""
        lines = {line for piece in pieces for line in self.around.get(piece, ())}
        return lines & self.around[SEA] if is_coast else lines

    def km_to(self, lines: Iterable[int], at: tuple[float, float]) -> float:
        """Return the distance from a longitude and latitude to the nearest of some lines."""
        return km_to_segments(_segments_of(frozenset(lines)), at)

    def points(self, line: int) -> np.ndarray:
        """Return the longitudes and latitudes of a line."""
        moves = [*self.firsts[2 * line : 2 * line + 2], *self.moves[self.starts[line] : self.starts[line + 1]]]
        return np.cumsum(np.reshape(moves, (-1, 2)), axis=0) * self.step


Segments = tuple[np.ndarray, np.ndarray]
"""The starts and the ends of straight lines, as longitudes and latitudes."""
WEST_END = -169.0
"""The longitude at which the map is cut. Points west of it wrap to the eastern end."""


@lru_cache(maxsize=128)
def _segments_of(lines: frozenset[int]) -> Segments:
    shipped = borders()
    return segments_in([shipped.points(line) for line in lines] if shipped else [])


def segments_in(lines: Sequence[np.ndarray]) -> Segments:
    """Return the segments of some polylines."""
    nothing = np.empty((0, 2))
    return np.concatenate([nothing, *(line[:-1] for line in lines)]), np.concatenate([nothing, *(line[1:] for line in lines)])


def km_to_segments(segments: Segments, at: tuple[float, float]) -> float:
    """Return the distance from a longitude and latitude to the nearest of some segments, on a map that is true at that point."""
    starts, ends = segments
    scale, offsets = (math.cos(math.radians(at[1])), 1.0), starts - at
    offsets[:, 0] = (offsets[:, 0] + 180.0) % 360.0 - 180.0
    offsets, steps = offsets * scale, (ends - starts) * scale
    along = np.clip(-(offsets * steps).sum(axis=1) / np.maximum((steps * steps).sum(axis=1), 1e-12), 0.0, 1.0)
    return KM_A_DEGREE * float(np.hypot(*(offsets + along[:, None] * steps).T).min())


@cache
def borders() -> Borders | None:
    """Return the borders of the shipped map, or None if the map cannot be read."""
    try:
        (step,), lengths, firsts, moves, sides = _read_arrays("step", "line_length", "line_first", "line_step", "side")
    except UNREADABLE:
        return None
    around: dict[int, set[int]] = defaultdict(set)
    for line, (left, right) in enumerate(zip(sides[::2], sides[1::2], strict=True)):
        if left != right:
            around[left].add(line)
            around[right].add(line)
    return Borders(step, firsts, moves, [*accumulate((2 * (points - 1) for points in lengths), initial=0)], around)


@cache
def lands() -> Lands | None:
    """Return the pieces of the shipped map, or None if the map cannot be read."""
    try:
        return Lands(*map(tuple, _read_arrays("piece", "name", "owner")))
    except UNREADABLE:
        return None


def _read_arrays(*names: str) -> list[list[Any]]:
    """Return the named arrays of the shipped map as flat lists."""
    with np.load(scenario_folder().parent.joinpath(*MAP)) as archive:
        return [archive[name].ravel().tolist() for name in names]
