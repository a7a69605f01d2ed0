"""Convert projected shapes to pixels, dropping invisible shapes and consecutive duplicate pixels.

Filling a polygon costs edges times rows even off screen, so rings that extend far beyond the window are clipped first.
"""

from collections.abc import Iterator
from itertools import pairwise

import numpy as np

from sim.gui.map.camera import Camera
from sim.gui.map.projected_atlas import Figures, cut_off
from sim.gui.map.worker import raise_if_cancelled

BEYOND = 16
"""Pixels around the window that are still drawn."""


def visible_shapes(
    figures: Figures, camera: Camera, finer: int, filled: bool, wanted: np.ndarray | None = None
) -> Iterator[tuple[int, list]]:  # fmt: skip
    """Yield the label and pixel coordinates of each visible shape, in order, supersampled by `finer`.

    `filled` shapes are clipped as polygons; lines are split into their visible runs. `wanted` is an optional mask by label.
    """
    seen = in_sight(figures, camera)
    if wanted is not None:
        seen = seen[wanted[figures.label[seen]]]
    if not len(seen):
        return
    length = figures.start[seen + 1] - figures.start[seen]
    begin = np.concatenate([[0], np.cumsum(length)])
    places = np.repeat(figures.start[seen] - begin[:-1], length) + np.arange(begin[-1])
    x, y = camera.to_screen(*figures.points.take(places, axis=0).T)
    pixels = np.column_stack([x * finer, y * finer])
    wide, high = camera.wide * finer, camera.high * finer
    outside = _outside(pixels, wide, high, finer)
    far = np.logical_or.reduceat(outside, begin[:-1])
    rounded, fresh = _rounded(pixels)
    fresh[begin[:-1]] = True
    near = fresh & np.repeat(~far, length)  # convert thousands of small shapes at once, then slice
    listed = _listed(rounded, near)
    counted = pairwise([0, *np.add.reduceat(near, begin[:-1], dtype=np.int64).cumsum().tolist()])
    labels = figures.label[seen].tolist()
    for label, (first, end), (start, stop), is_far in zip(labels, pairwise(begin.tolist()), counted, far.tolist(), strict=True):
        raise_if_cancelled()
        part = slice(first, end)
        if not is_far:
            yield label, listed[start:stop]
        elif filled:
            yield label, _cut(pixels[part], wide, high, finer)
        else:
            for run in _runs(outside[part]):
                yield label, _listed(rounded[part][run], fresh[part][run])


def _rounded(pixels: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
    """Return the points rounded to pixels, and a mask of those that differ from the previous point."""
    whole = np.round(pixels).astype(np.int64)
    fresh = np.ones(len(whole), bool)
    fresh[1:] = (whole[1:, 0] != whole[:-1, 0]) | (whole[1:, 1] != whole[:-1, 1])
    return whole, fresh


def _listed(pixels: np.ndarray, wanted: np.ndarray) -> list[tuple[int, int]]:
    """Return the selected pixels as a list of tuples for pygame."""
    return [*zip(*pixels.compress(wanted, axis=0).T.tolist(), strict=True)]


def in_sight(figures: Figures, camera: Camera) -> np.ndarray:
    """Return the indices of the shapes that overlap the window and are at least half a pixel in size."""
    left, bottom = camera.to_screen(figures.boxes[:, 0], figures.boxes[:, 1])
    right, top = camera.to_screen(figures.boxes[:, 2], figures.boxes[:, 3])
    meets = (right > -BEYOND) & (left < camera.wide + BEYOND) & (bottom > -BEYOND) & (top < camera.high + BEYOND)
    return np.flatnonzero(meets & ((right - left > 0.5) | (bottom - top > 0.5)))


def _outside(pixels: np.ndarray, wide: int, high: int, finer: int) -> np.ndarray:
    """Which pixels lie well out of the window."""
    room = BEYOND * finer
    x, y = pixels[:, 0], pixels[:, 1]
    return (x < -room) | (x > wide + room) | (y < -room) | (y > high + room)


def _cut(ring: np.ndarray, wide: int, high: int, finer: int) -> list:
    """A ring cut to a little more than the window."""
    room = BEYOND * finer
    for axis, bound, sign in ((0, -room, 1.0), (0, wide + room, -1.0), (1, -room, 1.0), (1, high + room, -1.0)):
        ring = cut_off(ring, axis, bound, sign)
        if len(ring) < 4:
            return []
    return _listed(*_rounded(ring))


def _runs(outside: np.ndarray) -> Iterator[slice]:
    """The stretches of a line in sight, each with one point beyond at both ends."""
    if outside.all():
        return
    seen = np.zeros(len(outside) + 4, bool)
    seen[2:-2] = ~outside
    near = seen[:-2] | seen[1:-1] | seen[2:]
    near[0] = near[-1] = False
    edges = (near[1:] != near[:-1]).nonzero()[0].tolist()
    for begin, end in zip(edges[::2], edges[1::2], strict=True):
        if end - begin > 1:
            yield slice(begin, end)
