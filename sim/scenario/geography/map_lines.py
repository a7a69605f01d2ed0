"""Decode the polylines of the map file, which are stored as lengths, first points and deltas on a grid."""

from collections.abc import Mapping
from typing import NamedTuple

import numpy as np


class Polylines(NamedTuple):
    """Polylines in one array of points: line n is `points[start[n]:start[n + 1]]`."""

    points: np.ndarray
    """Longitude and latitude, degrees."""
    start: np.ndarray

    def line(self, number: int) -> np.ndarray:
        """Return the points of one line."""
        return self.points[self.start[number] : self.start[number + 1]]

    def __len__(self) -> int:
        """Return the number of lines."""
        return len(self.start) - 1


def courses(held: Mapping[str, np.ndarray], name: str, step: float) -> Polylines:
    """Decode the polylines `name` from their lengths, first points and deltas, on a grid of `step` degrees."""
    length = held[f"{name}_length"].astype(int)
    start = np.concatenate([[0], np.cumsum(length)])
    change = np.insert(held[f"{name}_step"], start[:-1] - np.arange(len(length)), 0, axis=0).astype(np.int32)
    first = held[f"{name}_first"]
    last = first + np.add.reduceat(change, start[:-1], dtype=np.int32)
    change[start[:-1]] = first
    change[start[1:-1]] -= last[:-1]  # make each first point a delta from the end of the previous line
    return Polylines(np.cumsum(change, axis=0, dtype=np.int32) * step, start)
