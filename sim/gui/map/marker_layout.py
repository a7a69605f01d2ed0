"""Lay out map markers and their labels without overlaps, for the battle map and for cards.

A marker stays at its location. Overlapping markers are pushed apart by at most their own size, keeping their relative direction.
Labels never displace a marker.
"""

import math
from collections.abc import Sequence
from functools import lru_cache
from typing import NamedTuple

import numpy as np

from sim.gui.kit.boxes import Box

ROUNDS = 60
"""Maximum iterations for separating markers and for placing labels."""
GAP = 5.0
"""Gap between a marker and its label."""
FAR = 46.0
"""Gap between a marker and its label if there is no space closer."""
LEVEL = 16.0
"""Distance from the top of a label to the centre of its first line, which is aligned with the marker."""
COSTS = np.array([0, 4, 12, 16, 20, 24, 28, 32, *(150 + 4 * way for way in range(8))], np.float64)
"""Cost of each candidate position from `around`, best first. The last eight are far from the marker."""
COVERED = 1000.0
"""Fixed cost of any overlap, on top of its area. It exceeds the cost of any position without overlap."""
TURNED = 60.0
"""Cost of moving a label from its previous position."""

TURNED_AWAY = 6.0
"""Weight of a pixel of deviation from the preferred direction, relative to a pixel of distance."""


class LabelPosition(NamedTuple):
    """The position of a label."""

    side: str
    """The side of the marker: right, left, below or above."""
    way: int
    """Index into the candidates from `around`."""
    box: Box


def shared(one: Box, other: Box) -> float:
    """The area that two boxes share."""
    wide, high = min(one.right, other.right) - max(one.x, other.x), min(one.bottom, other.bottom) - max(one.y, other.y)
    return max(0.0, wide) * max(0.0, high)


def separate_markers(signs: Sequence[Box], free: Box) -> list[Box]:
    """Push overlapping markers apart, keeping their relative direction: one south of a town stays south of it."""
    boxes = [sign.within(free) for sign in signs]
    for _ in range(ROUNDS):
        moved = False
        for a, one in enumerate(signs):
            for b, other in enumerate(signs[:a]):
                x = min(boxes[a].right, boxes[b].right) - max(boxes[a].x, boxes[b].x)
                y = min(boxes[a].bottom, boxes[b].bottom) - max(boxes[a].y, boxes[b].y)
                if x <= 0.01 or y <= 0.01:
                    continue
                moved = True
                east, south = one.centre[0] - other.centre[0], one.centre[1] - other.centre[1]
                if abs(east) > abs(south):
                    step = (math.copysign(x / 2 + 0.5, east), 0.0)
                else:
                    step = (0.0, math.copysign(y / 2 + 0.5, south or 1.0))
                boxes[a] = boxes[a]._replace(x=boxes[a].x + step[0], y=boxes[a].y + step[1]).within(free)
                boxes[b] = boxes[b]._replace(x=boxes[b].x - step[0], y=boxes[b].y - step[1]).within(free)
        if not moved:
            break
    return boxes


def around(sign: Box, size: tuple[float, float], free: Box) -> list[LabelPosition]:
    """Return the candidate label positions for a marker, best first."""
    (wide, high), (x, y) = size, sign.centre
    low, up, middle = y - min(LEVEL, high / 2), y + min(LEVEL, high / 2) - high, y - high / 2
    found = []
    for gap in (GAP, FAR):
        right, left = sign.right + gap, sign.x - gap - wide
        found += [("right", right, low), ("left", left, low), ("right", right, up), ("left", left, up)]
        found += [("right", right, middle), ("left", left, middle)]
        found += [("below", x - wide / 2, sign.bottom + gap), ("above", x - wide / 2, sign.y - gap - high)]
    return [LabelPosition(side, way, Box(at, top, wide, high).within(free)) for way, (side, at, top) in enumerate(found)]


@lru_cache(maxsize=64)
def place_marker_labels(
    signs: tuple[Box, ...], sizes: tuple[tuple[float, float], ...], free: Box, before: tuple[int, ...] = ()
) -> tuple[LabelPosition, ...]:  # fmt: skip
    """Place each label next to its marker, avoiding overlaps where possible.

    `before` holds each label's previous `way`, which is preferred. Labels are optimised in pairs until no pair improves.
    """
    if not signs:
        return ()
    ways = [around(sign, size, free) for sign, size in zip(signs, sizes, strict=True)]
    boxes = np.array([[one.box for one in row] for row in ways])
    count, each = boxes.shape[:2]
    own = covering(boxes[:, :, None], np.array(signs)[None, None]).sum(axis=2) + COSTS
    if before:
        own += np.where(np.arange(each) == np.array(before)[:, None], 0.0, TURNED)
    both = covering(boxes[:, :, None, None], boxes[None, None])  # axes: label, position, other label, position
    chosen = own.argmin(axis=1)
    for _ in range(ROUNDS):
        last = chosen.copy()
        for a in range(count):
            for b in range(a + 1, count):
                others = [other for other in range(count) if other not in (a, b)]
                one, other = (own[place] + both[place][:, others, chosen[others]].sum(axis=1) for place in (a, b))
                costs = one[:, None] + other[None] + both[a, :, b]
                if costs.min() < costs[chosen[a], chosen[b]] - 1e-6:
                    chosen[a], chosen[b] = divmod(int(costs.argmin()), each)
        if (chosen == last).all():
            break
    return tuple(row[int(way)] for row, way in zip(ways, chosen, strict=True))


def covering(one: np.ndarray, other: np.ndarray) -> np.ndarray:
    """Return the overlap cost of boxes, given as (left, top, width, height) on the last axis."""
    start = np.maximum(one[..., :2], other[..., :2])
    end = np.minimum(one[..., :2] + one[..., 2:], other[..., :2] + other[..., 2:])
    area = np.clip(end - start, 0.0, None).prod(axis=-1)
    return area + np.where(area > 0.0, COVERED, 0.0)


@lru_cache(64)
def clear_of(
    taken: tuple[Box, ...], size: tuple[float, float], near: tuple[float, float], free: Box, way: tuple[float, float] = (0.0, 0.0)
) -> Box:
    """Return the box of `size` that overlaps `taken` least and is closest to `near`.

    `way` is the preferred direction from `near` as a unit vector, or (0, 0) for none. Cached, because a static battle map is
    drawn sixty times a second.
    """
    steps = np.indices((17, 13)).reshape(2, -1).T / (16, 12)
    corners = (free.x, free.y) + np.maximum(0.0, (free.w - size[0], free.h - size[1])) * steps
    boxes, offsets = np.array(taken).reshape(-1, 4), corners + np.divide(size, 2) - near
    sides = np.minimum(corners[:, None] + size, boxes[:, :2] + boxes[:, 2:]) - np.maximum(corners[:, None], boxes[:, :2])
    covered, far = sides.clip(0.0).prod(axis=-1).sum(axis=-1), np.hypot(*offsets.T)
    aside = TURNED_AWAY * (far - offsets @ way) if any(way) else 0.0
    x, y = corners[np.argmin(20.0 * covered + far + aside)].tolist()
    return Box(x, y, *size)
