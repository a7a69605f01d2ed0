"""The shipped atlas: territories (pieces) with shared borders, lakes and rivers.

`assets/README.md` describes how it is built. Coordinates are in degrees. Longitudes run from -169 to 191, because the map's only
cut is in the Bering Strait.
"""

import zipfile
from functools import cache
from pathlib import Path
from typing import NamedTuple

import numpy as np

from sim.scenario.geography.map_lines import Polylines, courses
from sim.scenario.reader.discovery import scenario_folder

SEA = -1
"""The piece index on the sea side of a coast."""


class AtlasError(RuntimeError):
    """The map's file is missing or damaged."""


class Atlas(NamedTuple):
    """The world's territories (pieces), borders, lakes and rivers."""

    pieces: tuple[str, ...]
    """Ids: a country's A3 code, or the ISO 3166-2 code of a region or a name after it (`UA-CRIMEA`)."""
    owners: tuple[str, ...]
    """Internationally recognised owner of each piece, an A3 code."""
    names: tuple[str, ...]
    """English name of each piece."""
    lines: Polylines
    """Every stretch of border and coast, once."""
    sides: np.ndarray
    """For each line, the pieces on its left and right; `SEA` if there is none."""
    rings: Polylines
    """The closed rings of all pieces, stored as indices into `lines.points` instead of coordinate pairs."""
    ring_piece: np.ndarray
    """The piece of each ring."""
    lakes: Polylines
    rivers: Polylines

    def place(self, piece: str) -> int:
        """Return the index of a piece. Raises KeyError for an unknown id."""
        try:
            return self.pieces.index(piece)
        except ValueError:
            raise KeyError(piece) from None


@cache
def shipped_atlas() -> Atlas:
    """Return the shipped atlas. Raises AtlasError when its file is missing or damaged."""
    return load(scenario_folder().parent / "assets" / "map" / "world.npz")


def load(path: Path) -> Atlas:
    """Read an atlas. Raises AtlasError with the remedy when the file is missing or damaged."""
    try:
        with np.load(path, allow_pickle=False) as held:
            return _built({name: held[name] for name in held.files})
    except (OSError, ValueError, KeyError, EOFError, zipfile.BadZipFile) as error:
        raise AtlasError(f"the map {path.name} cannot be read ({error}): install article4 again") from None


def _built(held: dict[str, np.ndarray]) -> Atlas:
    """The atlas from the arrays of its file."""
    step = float(held["step"])
    lines = courses(held, "line", step)
    return Atlas(
        pieces=tuple(held["piece"].tolist()),
        owners=tuple(held["owner"].tolist()),
        names=tuple(held["name"].tolist()),
        lines=lines,
        sides=held["side"].astype(int),
        rings=_rings(lines, held["ring_length"], held["ring_line"]),
        ring_piece=held["ring_piece"].astype(int),
        lakes=courses(held, "lake", step),
        rivers=courses(held, "river", step),
    )


def _rings(lines: Polylines, lengths: np.ndarray, parts: np.ndarray) -> Polylines:
    """Build rings of point indices. A negative part is a line traversed backwards; the last point repeats the first."""
    places, start, at = [], [0], 0
    for length in lengths:
        total = start[-1]
        for part in parts[at : at + length]:
            line = int(part) if part >= 0 else ~int(part)
            walk = np.arange(lines.start[line], lines.start[line + 1])
            if part < 0:
                walk = walk[::-1]
            skip = 1 if total > start[-1] else 0
            places.append(walk[skip:])
            total += len(walk) - skip
        at += length
        start.append(total)
    return Polylines(np.concatenate(places), np.array(start))
