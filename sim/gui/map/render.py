"""Render the map image: sea, land by status, hill shading, border glow, patterns, rivers, lakes and lines.

Rendering takes tenths of a second, so it runs in a worker thread (`worker.py`) and covers more than the window. In the meantime,
frames show the previous image shifted and scaled.
"""

from collections.abc import Iterator
from functools import lru_cache
from typing import NamedTuple

import numpy as np
import pygame

from sim.gui.map import lighting, line_drawing, patterns
from sim.gui.map.atlas import LEVEL, Atlas, atlas
from sim.gui.map.base_layer import BaseLayer
from sim.gui.map.camera import Camera
from sim.gui.map.pixel_paths import visible_shapes
from sim.gui.map.projected_atlas import Plane, plane_of
from sim.gui.map.projections import Projection
from sim.gui.map.relief import Relief, relief_of
from sim.gui.map.territory_styles import Colour
from sim.gui.map.worker import raise_if_cancelled
from sim.scenario.models.maps import Regions

SEA: Colour = (16, 29, 44)
INSIDE = 0.71
"""Brightness of a status colour in a country's interior; the border glow adds the rest."""
FINER_UP_TO = 4_600_000
"""Largest image, in pixels, that is supersampled 2x."""
TINTS = (1.0, 1.10, 0.92, 1.05, 0.96, 1.15, 0.89)
"""Neighbours with one status differ by a shade."""
NOWHERE = -1
BAND = 256
"""Rows or columns of a picture that are worked on at a time."""


class Picture(NamedTuple):
    """A rendered map image with its camera and base layer."""

    camera: Camera
    ground: BaseLayer
    surface: pygame.Surface
    pieces: np.ndarray
    """The piece under each pixel (column, row); `NOWHERE` for the sea."""
    step: int = 1
    """Image pixels per entry of `pieces`."""

    def thinned(self, step: int) -> "Picture":
        """Return the picture with `pieces` subsampled, which saves memory and is still enough for hit testing."""
        return self if step <= 1 else self._replace(pieces=self.pieces[::step, ::step].copy(), step=step)


class Scene(NamedTuple):
    """The map data that is constant during a game."""

    atlas: Atlas
    plane: Plane
    relief: Relief


@lru_cache(maxsize=2)
def scene_of(kind: Projection, regions: Regions = ()) -> Scene:
    """Return the atlas, plane and relief for a projection. Cached, and shared by the main map and the small maps."""
    held = atlas(regions)
    return Scene(held, plane_of(held, kind), relief_of(kind.name, kind))


def picture(scene: Scene, ground: BaseLayer, camera: Camera, density: float = 1.0, finest: int = 2) -> Picture:
    """Render a camera's view. Line widths and patterns scale with `density`, in device pixels per logical pixel."""
    size = (camera.wide, camera.high)
    finer = min(finest, 2 if size[0] * size[1] <= FINER_UP_TO else 1)
    colours = land_colours(ground)
    pieces = _pieces(scene, camera)
    surface = _filled(scene, colours, pieces, camera, finer)
    for band, part in bands(surface, camera):
        band.blit(scene.relief.seen(part), (0, 0), special_flags=pygame.BLEND_RGB_MULT)
    lighting.add_glow(surface, pieces, ground, colours, density)
    _patterned(surface, pieces, ground, camera, density)
    for band, part in bands(surface, camera):
        line_drawing.draw(band, scene, ground, part, finer, density)
    return Picture(camera, ground, surface, pieces)


def land_colours(ground: BaseLayer) -> np.ndarray:
    """The colour of each piece, as a float row of three."""
    tints = {state: TINTS[number % len(TINTS)] for number, state in enumerate(sorted(set(ground.owners)))}
    tints |= dict.fromkeys(ground.wholes, 1.0)
    looks = dict(ground.looks)
    rows = [np.array(looks.get(owner, ground.plain).colour, float) * tints[owner] for owner in ground.owners]
    return np.clip(np.array(rows), 0, 255)


def _filled(scene: Scene, colours: np.ndarray, pieces: np.ndarray, camera: Camera, finer: int) -> pygame.Surface:
    """Render sea, land and lakes in flat colours, brightened to offset the hill shading."""
    lift = 255.0 / LEVEL
    sea = tuple(min(255, round(part * lift)) for part in SEA)
    land = np.clip(colours * INSIDE * lift, 0, 255).astype(int).tolist()
    surface = pygame.Surface((camera.wide, camera.high), 0, 32)
    pixels = np.array([surface.map_rgb(colour) for colour in (*land, sea)], np.uint32)  # the last is that of `NOWHERE`
    for place, (band, part) in enumerate(bands(surface, camera)):
        if finer == 1:  # the same polygons were filled for the pieces
            large = band
            pygame.surfarray.pixels2d(band).T[:] = pixels.take(pieces.T[place * BAND : place * BAND + part.high])
        else:
            large = pygame.Surface((part.wide * finer, part.high * finer), 0, 32)
            large.fill(sea)
            for piece, points in visible_shapes(scene.plane.rings, part, finer, filled=True):
                if len(points) > 2:
                    pygame.draw.polygon(large, land[piece], points)
        for _, points in visible_shapes(scene.plane.lakes, part, finer, filled=True):
            if len(points) > 2:
                pygame.draw.polygon(large, [tone + 7 for tone in sea], points)
        if finer > 1:
            pygame.transform.smoothscale(large, band.get_size(), band)
    return surface


def _pieces(scene: Scene, camera: Camera) -> np.ndarray:
    """The piece under each pixel."""
    found = np.empty((camera.wide, camera.high), np.int16)
    sheet = pygame.Surface((camera.wide, min(BAND, camera.high)), 0, 32)
    for place, (band, part) in enumerate(bands(sheet, camera)):
        band.fill(0)
        for piece, points in visible_shapes(scene.plane.rings, part, 1, filled=True):
            if len(points) > 2:
                pygame.draw.polygon(band, (0, (piece + 1) >> 8, (piece + 1) & 255), points)
        found[:, place * BAND : place * BAND + part.high] = pygame.surfarray.pixels2d(band) & 0xFFFF
    found -= 1
    return found


def bands(surface: pygame.Surface, camera: Camera) -> Iterator[tuple[pygame.Surface, Camera]]:
    """Yield horizontal bands of an image, each with its own camera, to limit temporary memory.

    If `surface` is only one band high, it is reused for every band.
    """
    for top in range(0, camera.high, BAND):
        raise_if_cancelled()
        high = min(BAND, camera.high - top)
        _, y = camera.to_plane(0.0, top + high / 2)
        room = top if surface.get_height() == camera.high else 0
        yield surface.subsurface((0, room, camera.wide, high)), camera._replace(y=y, high=high)


def _patterned(surface: pygame.Surface, pieces: np.ndarray, ground: BaseLayer, camera: Camera, density: float) -> None:
    """Overlay the status patterns, and stripe occupied territory in its controller's colour."""
    looks = dict(ground.looks)
    layers: dict[tuple[str, Colour], list[int]] = {}
    for piece, (owner, holder) in enumerate(zip(ground.owners, ground.holders, strict=True)):
        look = looks.get(owner, ground.plain)
        if look.pattern:
            layers.setdefault((look.pattern, patterns.INKS[look.pattern][0]), []).append(piece)
        if holder != owner:
            red, green, blue = (min(255, round(part * 0.95)) for part in looks.get(holder, ground.plain).colour)
            colour = (red, green, blue)
            layers.setdefault(("held", colour), []).append(piece)
    if not layers:
        return
    order = sorted(layers, key=lambda layer: (layer[0] == "held", layer))
    number_of = np.zeros(len(ground.owners) + 1, np.uint8)
    for number, layer in enumerate(order, 1):
        number_of[layers[layer]] = number
    numbers = number_of.take(pieces)
    canvas = pygame.surfarray.pixels3d(surface)
    left, top = (round(place) for place in camera.to_screen(0.0, 0.0))
    for number, (pattern, colour) in enumerate(order, 1):
        _lay(canvas, numbers == number, pattern, colour, (-left, -top), density)


def _lay(canvas: np.ndarray, mask: np.ndarray, pattern: str, colour: Colour, corner: tuple[int, int], density: float) -> None:
    """Lay one pattern over the pixels of a mask."""
    columns, rows = np.flatnonzero(mask.any(axis=1)), np.flatnonzero(mask.any(axis=0))
    if not len(columns):
        return
    ink_colour = np.array(colour, np.float32)
    for start in range(int(columns[0]), int(columns[-1]) + 1, BAND // 4):
        raise_if_cancelled()
        area = (slice(start, min(start + BAND // 4, int(columns[-1]) + 1)), slice(int(rows[0]), int(rows[-1]) + 1))
        part = canvas[area]
        cover = patterns.spread(pattern, density, corner[0] + start, corner[1] + int(rows[0]), part.shape[0], part.shape[1])
        inked = np.nonzero(mask[area] & (cover > 0.0))
        share = cover[inked][:, None]
        part[inked] = (part[inked] * (1 - share) + ink_colour * share).astype(np.uint8)
