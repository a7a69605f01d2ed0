"""Render map labels as letter-spaced text over a soft dark halo, readable on any background."""

from functools import lru_cache

import numpy as np
import pygame

from sim.gui.kit import fonts
from sim.gui.kit.theme import SMALLEST_TEXT
from sim.gui.map.base_layer import THE_UNION
from sim.gui.map.labels import Label

MAIN, OTHER = (232, 240, 248), (150, 164, 178)
"""Text colours for the scenario's states and for other countries."""
GOLD = (250, 216, 140)
"""Text colour for the name of a union."""
HALO = (8, 14, 22)


def lettered(label: Label, density: float, factor: float) -> pygame.Surface:
    """Render a country label. `density` is device pixels per logical pixel; `factor` is the text size setting."""
    pixels = max(7, round(max(label.size, SMALLEST_TEXT) * factor * density))
    reach = max(1, round((1.0 + label.size / 26) * density))
    colour = GOLD if label.state == THE_UNION else MAIN if label.main else OTHER
    return _written(label.text, pixels, colour, round(label.space * density), reach)


@lru_cache(maxsize=24)
def _written(text: str, pixels: int, colour: tuple[int, int, int], spacing: int, reach: int) -> pygame.Surface:
    """Render haloed text. Cached, because consecutive map images share most of their labels."""
    face, shade = (fonts.render_text(text, pixels, "medium", ink, spacing) for ink in (colour, HALO))
    return haloed(face, shade, reach)


def haloed(face: pygame.Surface, shade: pygame.Surface, reach: int) -> pygame.Surface:
    """A text over its own blurred shadow."""
    size = (face.get_width() + 4 * reach, face.get_height() + 4 * reach)
    surface = pygame.Surface(size, pygame.SRCALPHA)
    for dx in range(-reach, reach + 1):
        for dy in range(-reach, reach + 1):
            if dx * dx + dy * dy <= reach * reach + 1:
                surface.blit(shade, (2 * reach + dx, 2 * reach + dy))
    soft = pygame.transform.gaussian_blur(surface.premul_alpha(), max(1, reach))
    soft.blit(face.convert_alpha().premul_alpha(), (2 * reach, 2 * reach), special_flags=pygame.BLEND_PREMULTIPLIED)
    return straight(soft)


def straight(surface: pygame.Surface) -> pygame.Surface:
    """Convert a premultiplied surface to straight alpha for an ordinary blit."""
    colours = pygame.surfarray.pixels3d(surface).astype(np.uint16)
    alpha = pygame.surfarray.pixels_alpha(surface).astype(np.uint16)[:, :, None]
    plain = np.minimum(255, colours * 255 // np.maximum(alpha, 1)).astype(np.uint8)
    found = surface.copy()
    pygame.surfarray.pixels3d(found)[:] = plain
    return found
