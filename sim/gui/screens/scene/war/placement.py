"""Find room on the map of a fight for the names of towns and countries, and for the tags of forces."""

from collections.abc import Hashable, Sequence
from itertools import product

import numpy as np

from sim.gui.kit.boxes import Box
from sim.gui.map.marker_layout import COVERED

DIRECTIONS = np.array([(1, 0), (-1, 0), (1, -1), (-1, -1), (1, 1), (-1, 1), (0, -1), (0, 1)], dtype=float)
GAPS, WAYS = np.repeat([0.0, 14.0, 32.0, 54.0, 80.0], len(DIRECTIONS)), np.tile(DIRECTIONS, (5, 1))
HEADINGS = WAYS / np.hypot(*WAYS.T)[:, None]
ON_ROAD, ON_ARROW, MOVED = 14.0, 40.0, 16.0
"""What it costs a box to cover a road or an arrow, and to change its side, in pixels of distance from its point."""
MISLEADING = 60.0
"""What it costs a box to be nearer to another town than to its own point."""
WRONG_SIDE = 200.0
"""What it costs the tag of a force to be on its enemy's side of the line."""
ASIDE = 100.0
"""How far the name of a country keeps from roads and towns if it can, to leave room for the tags."""


def squares(points: np.ndarray, side: float) -> np.ndarray:
    """Return a square around each point, as rows of (left, top, width, height)."""
    return np.column_stack([points - side / 2, np.full(points.shape, side)])


class Placement:
    """Places boxes within `free`, clear of those that are `taken` and if possible of the `roads` and `arrows`."""

    def __init__(self, free: Box, roads: np.ndarray) -> None:
        self.free, self.roads, self.arrows = free, squares(roads, 8.0), np.empty((0, 4))
        self.taken: list[Box] = []
        self._chosen: dict[Hashable, int] = {}

    def begin(self, taken: list[Box]) -> None:
        """Begin a frame, with the boxes that never move."""
        self.taken, self.arrows = [*taken], self.arrows[:0]

    def avoid(self, points: np.ndarray, wide: float) -> None:
        """Note an arrow by some points along it."""
        self.arrows = np.concatenate([self.arrows, squares(points, wide)])

    def beside(
        self,
        key: Hashable,
        at: np.ndarray,
        size: tuple[float, float],
        gap: float,
        toward: np.ndarray,
        others: Sequence[np.ndarray] = (),
        is_sided: bool = False,
    ) -> Box:
        """Return and reserve a box near a point, if possible `toward` a direction and on the side that its `key` last had.

        It avoids being nearer to one of some `others`, to which it would seem to belong. If it `is_sided`, it goes against
        that direction only where nothing else is free.
        """
        half, free = np.array(size) / 2, self.free
        corners = at + (WAYS - 1.0) * half + HEADINGS * (gap + GAPS)[:, None]
        corners = np.minimum(np.maximum(corners, free[:2]), (free.right - size[0], free.bottom - size[1]))
        x, y, w, h = np.concatenate([self.roads, self.arrows, np.array(self.taken)]).T
        across, down = (  # one pass over all obstacles, because this runs for each tag in each frame
            np.maximum(0.0, np.minimum(own + side + 2.0, start + extent) - np.maximum(own - 2.0, start))
            for own, side, start, extent in ((corners[:, :1], size[0], x, w), (corners[:, 1:], size[1], y, h))
        )
        area, roads, taken = across * down, len(self.roads), len(x) - len(self.taken)
        covered = area[:, taken:].sum(axis=1)
        cost = covered + COVERED * (covered > 0.0) + GAPS + 6.0 * np.abs(WAYS[:, 1]) - HEADINGS @ toward
        cost += ON_ROAD * area[:, :roads].any(axis=1) + ON_ARROW * area[:, roads:taken].any(axis=1)
        cost += WRONG_SIDE * is_sided * (HEADINGS @ toward < 0.0)
        if others:
            apart = np.hypot(*np.maximum(0.0, np.abs((corners + half)[:, None] - np.array([at, *others])) - half).T)
            cost += MISLEADING * (apart.argmin(axis=0) > 0)
        if key in self._chosen:
            cost[self._chosen[key]] -= MOVED
        best = self._chosen[key] = int(cost.argmin())
        self.taken.append(box := Box(float(corners[best, 0]), float(corners[best, 1]), *size))
        return box

    def on_land(self, land: np.ndarray, map_box: Box, wide: float) -> Box | None:
        """Return and reserve a box for a line of text that lies wholly on some `land`, a mask of the map by column and row."""
        free, high = self.free, 24.0
        x, y = np.reshape(
            np.meshgrid(np.arange(free.x, map_box.right - wide - high, 16), np.arange(free.y, free.bottom - high, 16)), (2, -1)
        )
        fits = (x + wide < free.right) | (y > free.bottom - 2 * high)  # the panels at the right end above the last lines
        scale = (land.shape[0] - 1) / map_box.w
        for across, down in product(np.linspace(0.0, wide, 7), (0.0, high)):
            fits &= land[((x + across - map_box.x) * scale).astype(int), ((y + down - map_box.y) * scale).astype(int)]
        centres = np.column_stack([x + wide / 2, y + high / 2])[fits]
        marks = np.concatenate([self.roads, np.array(self.taken)])
        apart = np.abs(centres[:, None] - marks[:, :2] - marks[:, 2:] / 2) - (marks[:, 2:] + (wide, high)) / 2
        room = np.minimum(ASIDE, apart.max(axis=2).min(axis=1))
        if not (room > ASIDE / 3).any():
            return None
        left, top = (centres[(10.0 * room - np.hypot(*(centres - free.centre).T)).argmax()] - (wide / 2, high / 2)).tolist()
        self.taken.append(box := Box(left, top, wide, high))
        return box
