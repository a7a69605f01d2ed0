"""Lay out the markers of a fight without overlaps.

A marker stays at its location. Overlapping markers are pushed apart by at most their own size, keeping their relative direction.
"""

import math
from collections.abc import Sequence

from sim.gui.kit.boxes import Box

ROUNDS = 60
"""Maximum iterations for separating markers."""
COVERED = 1000.0
"""Fixed cost of any overlap, on top of its area. It exceeds the cost of any position without overlap."""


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
