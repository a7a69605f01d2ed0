"""The game's single window on each video driver, including high-density (HiDPI) screens.

Sizes and mouse positions come from the system in points; the game draws in pixels. `density` is the ratio of the two.

Drivers that scale windows get a `pygame.Window`: `pygame.display` cannot request high density on Cocoa or Wayland, and on
Windows it crops updates to the size in points. X11, where a point is a pixel, keeps `pygame.display` for its partial updates.
"""

import os
from collections.abc import Sequence

import pygame

from sim.utils.asset_paths import asset

TITLE = "Article 4"
SMALLEST = (800, 600)
"""The smallest size, in points, at which a window opens."""
TITLE_BAR = 40
"""Points of the desktop's height that are left for the window's frame."""
SCALING_DRIVERS = ("cocoa", "wayland", "windows")
"""Drivers that enlarge a blurred picture unless the window requests high density."""
REPEAT = (350, 40)
"""Key repeat delay and interval, in milliseconds."""
MOUSE_EVENTS = (pygame.MOUSEMOTION, pygame.MOUSEBUTTONDOWN, pygame.MOUSEBUTTONUP)

_window: pygame.Window | None = None
"""The open window under one of `SCALING_DRIVERS`. Under other drivers `pygame.display` holds it."""


def open_window(size: tuple[int, int], headless: bool, full: bool) -> pygame.Surface:
    """Open the window, or switch the open one to or from full screen.

    Args:
        size: Width and height in points; reduced to fit the desktop.
        headless: Accept a driver that shows nothing, and use exactly `size`.
        full: Fill the screen.

    Returns:
        The surface to draw on.

    Raises:
        pygame.error: There is no display.
    """
    global _window
    os.environ.setdefault("SDL_WINDOWS_DPI_SCALING", "1")  # also declares the process DPI-aware; read by `display.init`
    pygame.display.init()
    pygame.font.init()
    if headless:
        return pygame.display.set_mode(size)
    driver = pygame.display.get_driver()
    if driver in ("dummy", "offscreen"):
        raise pygame.error("only a video driver without output is available")
    if driver == "x11":
        # With software OpenGL an accelerated frame takes ten times as long. Cocoa and Wayland have no other kind.
        os.environ.setdefault("SDL_FRAMEBUFFER_ACCELERATION", "0")
    icon = pygame.image.load(str(asset("icons", "article4.png")))
    width, height = pygame.display.get_desktop_sizes()[0]
    fitting = (max(SMALLEST[0], min(size[0], width)), max(SMALLEST[1], min(size[1], height - TITLE_BAR)))
    if driver in SCALING_DRIVERS:
        if _window is None:
            _window = pygame.Window(TITLE, fitting, resizable=True, allow_high_dpi=True)
            _window.set_icon(icon)
        if full:
            _window.set_fullscreen(desktop=True)
        else:
            _window.set_windowed()
    else:
        pygame.display.set_caption(TITLE)
        pygame.display.set_icon(icon)
        pygame.display.set_mode(*(((0, 0), pygame.FULLSCREEN) if full else (fitting, pygame.RESIZABLE)))
    pygame.key.start_text_input()
    pygame.key.set_repeat(*REPEAT)
    return surface()


def surface() -> pygame.Surface:
    """Return the window's surface at its current size. Raises RuntimeError if no window is open."""
    current = pygame.display.get_surface() if _window is None else _window.get_surface()
    if current is None:
        raise RuntimeError("the window was closed")
    return current


def density() -> float:
    """Return the pixels per point of the open window: 1 on an ordinary screen, 2 on a Retina screen."""
    points = pygame.display.get_window_size()[0] if _window is None else _window.size[0]
    # Both widths are integers. Without rounding, the ratio at 125 % would vary with each resize and empty the text caches.
    return round(surface().get_width() / points, 2) if points > 0 else 1.0


def in_pixels(event: pygame.event.Event, pixels_per_point: float) -> pygame.event.Event:
    """Return a mouse event with its position converted from points to pixels, and any other event unchanged."""
    if pixels_per_point == 1.0 or event.type not in MOUSE_EVENTS:
        return event
    x, y = event.pos
    return pygame.event.Event(event.type, event.dict | {"pos": (x * pixels_per_point, y * pixels_per_point)})


def present(changed: Sequence[pygame.Rect] | None = None) -> None:
    """Show what was drawn: at least the `changed` areas, or the whole surface if None."""
    if _window is not None:
        _window.flip()
    elif changed is None:
        pygame.display.flip()
    else:
        pygame.display.update(changed)


def close_window() -> None:
    """Close the window and shut the video driver down."""
    global _window
    if _window is not None:
        _window.destroy()
        _window = None
    pygame.display.quit()
