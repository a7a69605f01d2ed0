"""What lands there are to be drawn: the ids and names of the pieces of the shipped map.

Their shapes are read only where a capital must be looked for, so that a check stays quick; and without NumPy, which takes longer
to load than all passes take. How the map is drawn is the business of `sim.play`.
"""

import zipfile
from collections import defaultdict
from collections.abc import Sequence
from functools import cache
from itertools import accumulate, pairwise
from pathlib import Path
from typing import NamedTuple

from sim.scenario.find import scenario_folder
from sim.system.arrays import arrays_in

MAP = ("assets", "map", "world.npz")
"""Where the map lies beside the scenarios."""
UNREADABLE = (OSError, ValueError, KeyError, EOFError, zipfile.BadZipFile)


class Lands(NamedTuple):
    """The pieces of the map in its order: their ids, their English names, and the countries that own them by default."""

    pieces: tuple[str, ...]
    names: tuple[str, ...]
    owners: tuple[str, ...]

    def known(self) -> set[str]:
        """Every id that a scenario may name: a piece, or a country that stands for all its pieces."""
        return {*self.pieces, *self.owners}

    def name_of(self, piece: str) -> str | None:
        """The English name of a piece or country; None for what is none."""
        return self.names[self.pieces.index(piece)] if piece in self.pieces else None

    def called(self, name: str) -> str | None:
        """The piece of an English name, whatever its case; None when none is called so."""
        wanted = name.casefold()
        return next((piece for piece, one in zip(self.pieces, self.names, strict=True) if one.casefold() == wanted), None)


class Borders(NamedTuple):
    """All borders and coasts as lines, as the map's file has them (`sim.scenario.map_lines`): on a grid of `step` degrees."""

    step: float
    firsts: Sequence[int]
    """Where each line begins: east, north, east, north."""
    moves: Sequence[int]
    """How they go on from point to point, in the same order."""
    starts: list[int]
    """Where the moves of each line begin, and where the last end."""
    around: dict[int, set[int]]
    """The lines around each piece, by its place in `Lands.pieces`."""

    def enclose(self, pieces: list[int], latitude: float, longitude: float) -> bool:
        """Whether a point lies on the land of some pieces: a line from it to the east leaves that land an odd number of times."""
        longitude += 360.0 if longitude < WEST_END else 0.0
        outline: set[int] = set()
        for piece in set(pieces):
            outline ^= self.around.get(piece, set())
        return bool(sum(at > longitude for line in outline for at in self._crossings(line, latitude)) % 2)

    def _crossings(self, line: int, latitude: float) -> list[float]:
        """The longitudes at which a line crosses a latitude."""
        norths = self._course(line, 1)
        if not min(norths) * self.step <= latitude < max(norths) * self.step:
            return []
        points = [(east * self.step, north * self.step) for east, north in zip(self._course(line, 0), norths, strict=True)]
        return [
            east + (latitude - north) / (to_north - north) * (to_east - east)
            for (east, north), (to_east, to_north) in pairwise(points)
            if (north > latitude) != (to_north > latitude)
        ]

    def _course(self, line: int, axis: int) -> list[int]:
        """How far to the east (0) or to the north (1) each point of a line lies."""
        moves = self.moves[self.starts[line] + axis : self.starts[line + 1] : 2]
        return [*accumulate(moves, initial=self.firsts[2 * line + axis])]


WEST_END = -169.0
"""The longitude at which the map is cut; what lies west of it stands at its eastern end."""


@cache
def borders() -> Borders | None:
    """The borders of the shipped map; None when the installation has no map that can be read."""
    try:
        (step,), lengths, firsts, moves, sides = arrays_in(_file(), "step", "line_length", "line_first", "line_step", "side")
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
    """The lands of the shipped map; None when the installation has no map that can be read."""
    try:
        return Lands(*map(tuple, arrays_in(_file(), "piece", "name", "owner")))
    except UNREADABLE:
        return None


def _file() -> Path:
    """The file of the shipped map."""
    return scenario_folder().parent.joinpath(*MAP)
