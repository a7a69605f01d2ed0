"""The interface scale, and the size of the layout, for a window of any size and density."""

import math

import pygame

from sim.gui.kit.theme import SCALES, Theme
from sim.gui.settings import Settings

LEAST_LAYOUT = (1060, 640)
"""The smallest size, in logical pixels, for which screens are laid out."""
FILLED_LAYOUT = (1280, 720)
"""The size for which a screen is laid out that asks one question and so fills any window."""
LEAST_SCALE = 0.5
"""The scale below which text is illegible. A window that is too small for it shows a part of the layout."""
NEARLY = 0.92
"""The fraction of a scale's nominal height that a window needs. A slightly large layout still fits; small text is tiring."""
LEGIBLE = (750, 0.85)
"""The window height from which 11-pixel small print fits, and the scale that gives it."""


def usual_scale(height: int) -> float:
    """Return the default interface scale for a window height in pixels; 1080 gives 1."""
    scale = max((one for one in SCALES if height / 1080 >= NEARLY * one), default=SCALES[0])
    return max(scale, LEGIBLE[1]) if height >= LEGIBLE[0] else scale


def fit_theme(settings: Settings, window: pygame.Surface, density: float, is_filled: bool = False) -> Theme:
    """Return the theme for the settings, scaled down if the window is small. `density` is in pixels per point.

    With `is_filled`, the scale is that at which `FILLED_LAYOUT` just fits the window.
    """
    width, height = (round(pixels / density) for pixels in window.get_size())
    fitting = max(LEAST_SCALE, min(width / LEAST_LAYOUT[0], height / LEAST_LAYOUT[1]))
    scale = min(settings.scale if settings.scale > 0 else usual_scale(height), fitting)
    if is_filled:
        scale = max(LEAST_SCALE, min(width / FILLED_LAYOUT[0], height / FILLED_LAYOUT[1]))
    return Theme(scale * density, settings.text_factor, settings.palette, settings.reduced_motion)


def fit_canvas(window: pygame.Surface, density: float) -> pygame.Surface:
    """Return the surface to draw on: the window's, or a larger one if no layout fits the window."""
    least_width, least_height = (math.ceil(length * LEAST_SCALE * density) for length in LEAST_LAYOUT)
    size = max(least_width, window.get_width()), max(least_height, window.get_height())
    return window if size == window.get_size() else pygame.Surface(size, 0, window)
