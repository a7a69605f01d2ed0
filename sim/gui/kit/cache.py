"""A least-recently-used cache of rendered surfaces, limited by size in bytes."""

from collections.abc import Callable, Hashable
from functools import cache

import pygame
from cachetools import LRUCache

USUAL, CURVES = 12 << 20, 4 << 20
"""Cache budgets in bytes at scale 1: for general surfaces, and for chart curves, which change every day.

One screen needs about 5 MB; a larger cache would only fill up with text and curves from past months.
"""
MOST = 2
"""Upper limit on the budget multiplier at larger scales. Without it, twice the scale would take four times the memory."""


class SurfaceCache:
    """Surfaces keyed by their content; `budget` is in bytes."""

    def __init__(self, budget: int = USUAL) -> None:
        self.usual = budget
        self.entries = _store(budget)

    def get(self, key: Hashable, draw: Callable[[], pygame.Surface]) -> pygame.Surface:
        """Return the surface for `key`, calling `draw` on a cache miss."""
        try:
            return self.entries[key]
        except KeyError:
            pass
        surface = self.entries[key] = draw()
        return surface

    def suit(self, density: float) -> None:
        """Adjust the budget to `density`, in device pixels per logical pixel. A new budget empties the cache."""
        budget = round(self.usual * min(MOST, max(1.0, density) ** 2))
        if budget != self.entries.maxsize:
            self.entries = _store(budget)

    def clear(self) -> None:
        """Empty the cache, for example after a change of scale or palette."""
        self.entries.clear()


@cache
def shared_surface_caches() -> tuple[SurfaceCache, SurfaceCache]:
    """Return the process-wide caches for general surfaces and for curves. A key must fully describe its surface."""
    return SurfaceCache(), SurfaceCache(CURVES)


def _store(budget: int) -> "LRUCache[Hashable, pygame.Surface]":
    """Return an empty store. A surface that exceeds the budget, as a picture on a large screen may, counts as filling it."""
    return LRUCache(budget, lambda surface: min(budget, surface.get_pitch() * surface.get_height()))
