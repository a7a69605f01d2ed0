"""The roads of a fight on the screen, and the ground that an invader holds along them."""

from collections.abc import Callable, Sequence
from functools import lru_cache

import numpy as np
import pygame

from sim.game.battles.fight_day import Force
from sim.gui.kit.boxes import Box
from sim.gui.kit.theme import Colour
from sim.gui.map.arcs import point_along
from sim.gui.map.marker_data import Place
from sim.gui.map.marker_layout import separate_markers
from sim.gui.map.render import NOWHERE, Picture
from sim.gui.screens.scene.war_records import Geography
from sim.rules.vocab.theatre import CHALLENGER

SHORTEST_ROAD, CLEARANCE = 30.0, 17.0
"""The least length of a road from the border, and how far the line keeps from the centre of a town, in logical pixels."""
COARSE, BLEND, HATCH = 6, 9.0, 9
"""The pixels for each sample of the ground, those over which two salients merge, and those from stripe to stripe."""
POCKET = 9
"""The samples across the largest scrap of land that is drawn as occupied because it is cut off."""
LEVELS_A_PIXEL = 10.0
"""The distance from the line is scaled as an image with so many levels of grey to a pixel."""


def unit(vector: np.ndarray) -> np.ndarray:
    """Return a vector with the length 1. One without a length points down."""
    length = float(np.hypot(*vector))
    return vector / length if length > 1e-6 else np.array([0.0, 1.0])


class Roads:
    """Where each sector `starts` and where its town is, in logical pixels from the corner of the map."""

    def __init__(self, geography: Geography, project: Callable[[Place], np.ndarray], free: Box | None, is_front: bool) -> None:
        """Lay out the towns. Within `free`, those that would cover one another are moved apart."""
        self.geography, points = geography, [project(town.at) for town in geography.towns]
        if free is not None:
            wide, high = (52.0, 52.0) if is_front else (130.0, 76.0)
            boxes = separate_markers([Box(x - wide / 2, y - high / 2, wide, high) for x, y in np.array(points).tolist()], free)
            points = [np.array(box.centre) for box in boxes]
        self.towns = {town.index: point for town, point in zip(geography.towns, points, strict=True)}
        self.starts, middle = {}, np.mean(points, axis=0)
        for town, at in zip(geography.towns, points, strict=True):
            outward = project(town.entry) - project(town.at) if town.entry else np.zeros(2)
            length = max(SHORTEST_ROAD * (free is not None), float(np.linalg.norm(outward)))
            self.starts[town.index] = self.towns.get(town.behind, at + length * unit(outward + 8.0 * unit(at - middle)))
        self.is_close = free is not None

    def point(self, sector: int, along: float) -> np.ndarray:
        """Return the point at a share of a sector's road."""
        return self.starts[sector] + along * (self.towns[sector] - self.starts[sector])

    def heading(self, sector: int) -> np.ndarray:
        """Return the direction in which a sector's road leads inland."""
        return unit(self.towns[sector] - self.starts[sector])

    def position(self, force: Force, gained: np.ndarray) -> np.ndarray:
        """Return where a force stands. The model times a change of axis but has no route, so an invader's is by its own rear."""
        here = self.point(force.sector, force.along)
        if force.side != CHALLENGER or not force.crossed:
            return here + force.crossed * (self.towns[force.goal] - here)
        back, forth = self._way_out(force.sector), self._way_out(force.goal)
        turns = [*(index for index in back if index not in forth), *(index for index in forth[::-1] if index not in back)]
        way = [here, *(self.starts[index] for index in turns), self.point(force.goal, gained[force.goal])]
        return np.array(point_along(np.array(way), force.crossed))

    def _way_out(self, sector: int) -> list[int]:
        """Return the sectors from one to the border."""
        behind = next(town.behind for town in self.geography.towns if town.index == sector)
        return [sector, *(self._way_out(behind) if behind in self.towns else ())]

    def depth_field(self, gained: Sequence[float], x: np.ndarray, y: np.ndarray) -> np.ndarray:
        """Return how far points lie inside the occupied ground. The model knows only the roads, so its width is a convention."""
        extent = float(np.ptp([*self.towns.values(), *self.starts.values()], axis=0).max())
        width, total = max(4.0, 0.12 * extent), np.full(np.broadcast(x, y).shape, 1e-30)
        blend, clearance = (BLEND, CLEARANCE) if self.is_close else (1.0, 3.0)
        for town in (town for town in self.geography.towns if gained[town.index] > 0.0):
            start, heading, share = self.starts[town.index], self.heading(town.index), gained[town.index]
            reach = float((self.point(town.index, share) - start) @ heading) + clearance * (share >= 1.0)
            ahead = (x - start[0]) * heading[0] + (y - start[1]) * heading[1]
            aside = (x - start[0]) * heading[1] - (y - start[1]) * heading[0]
            head = reach - width
            spine = np.clip(ahead, min(head, -width if town.behind < 0 else 0.0), head)
            flare = np.minimum(0.25 * (head - spine), 0.5 * width) * (town.behind < 0)
            total += np.exp((width + flare - np.hypot(ahead - spine, aside)) / blend)
        depth = blend * np.log(total)
        for index, at in self.towns.items() if self.is_close else ():
            if gained[index] <= 0.0:
                depth = np.minimum(depth, np.hypot(x - at[0], y - at[1]) - clearance)
        return depth


def land_at_stake(picture: Picture, roads: Roads, density: float) -> np.ndarray:
    """Return whether each pixel of a map, by row and column, has the holder and the owner of the towns that are fought over."""
    claims, limits = [*zip(picture.ground.holders, picture.ground.owners, strict=True)], np.array(picture.pieces.shape) - 1
    pieces = (picture.pieces[tuple(np.clip(at * density, 0, limits).astype(int))] for at in roads.towns.values())
    under = {claims[piece] for piece in pieces if piece != NOWHERE}
    own = {claim for claim in under if claim[0] == roads.geography.country}  # a coarse border may put a town on its wrong side
    return np.array([*(claim in (own or under) for claim in claims), False])[picture.pieces.T]


@lru_cache(8)
def _inks(colour: Colour, is_filled: bool, density: float) -> np.ndarray:
    """Return the premultiplied pixel for each level of distance from the line: between the stripes, and then on them."""
    depth = (np.arange(256) - 128) / LEVELS_A_PIXEL
    line = np.clip((2.0 if is_filled else 1.2) * density + 0.5 - np.abs(depth), 0.0, 1.0)
    layers = ((1.0, 0.36), (1.0, 0.6)) if is_filled else ((1.0, 0.12), (0.25, 0.12))
    alphas = [np.maximum(ink * line, fill * (depth > 0.0)) for ink, fill in layers]
    return (np.concatenate(alphas)[:, None] * (*colour[::-1], 255)).astype(np.uint8).view(np.uint32).ravel()


def _fill_pockets(depth: np.ndarray, land: np.ndarray, towns: np.ndarray) -> None:
    """Count as occupied the scraps of land without a town that lie between the occupied ground and the border."""
    image = pygame.surfarray.make_surface((land & (depth <= 0.0)).astype(np.uint8))
    image.set_colorkey(0)
    for scrap in pygame.mask.from_surface(image).get_bounding_rects():
        around = scrap.inflate(4, 4)
        if max(scrap.size) <= POCKET and image.get_rect().contains(around):
            part = depth[around.left : around.right, around.top : around.bottom]
            if part.max() > 0.0 and not any(scrap.collidepoint(at) for at in towns.tolist()):
                part[:] = 128 / LEVELS_A_PIXEL


def paint_ground(
    roads: Roads, gained: Sequence[float], land: np.ndarray, density: float, colour: Colour, is_filled: bool
) -> tuple[pygame.Surface, tuple[int, int]] | None:
    """Return a premultiplied image of the occupied ground, or only of its line, with its corner on the map; None without any."""
    step = round(COARSE * density) if roads.is_close else 2
    points = np.array([*roads.towns.values(), *roads.starts.values()]) * density
    margin = 0.35 * np.ptp(points, axis=0).max() + 20.0
    low, high = (np.clip(corner, 0, land.shape[::-1]).astype(int) for corner in (points.min(0) - margin, points.max(0) + margin))
    x, y = np.arange(low[0], high[0], step), np.arange(low[1], high[1], step)
    depth = roads.depth_field(gained, x[:, None] / density, y[None, :] / density) * density
    if roads.is_close and depth.size:
        _fill_pockets(depth, land[y][:, x].T, (np.array([*roads.towns.values()]) * density - low) / step)
    columns, rows = (np.flatnonzero((depth > -2.0 * step).any(axis=axis)) for axis in (1, 0))
    if min(len(columns), len(rows)) < 2:
        return None
    grey = np.clip(128 + LEVELS_A_PIXEL * depth[columns[0] : columns[-1] + 1, rows[0] : rows[-1] + 1], 0, 255).astype(np.uint32)
    left, top, right, bottom = int(x[columns[0]]), int(y[rows[0]]), int(x[columns[-1]]), int(y[rows[-1]])
    pygame.surfarray.blit_array(small := pygame.Surface(grey.shape, pygame.SRCALPHA, 32), grey)
    image, period = pygame.transform.smoothscale(small, (right - left, bottom - top)), round(HATCH * density)
    stripes = 256 * (np.arange(left + top, right + bottom - 1) % period < period // 3).astype(np.uint32)
    pixels = pygame.surfarray.pixels2d(image).T
    levels = pixels + np.lib.stride_tricks.sliding_window_view(stripes, right - left)
    pixels[:] = _inks(colour, is_filled, density).take(levels) * land[top:bottom, left:right]
    return image, (left, top)
