"""The game's single window on each video driver, including high-density (HiDPI) screens.

Sizes and mouse positions come from the system in points; the game draws in pixels. `density` is the ratio of the two.

Drivers that scale windows get a `pygame.Window`: `pygame.display` cannot request high density on Cocoa or Wayland, and on
Windows it crops updates to the size in points. X11, where a point is a pixel, keeps `pygame.display` for its partial updates.
"""

import os
from collections.abc import Sequence

import pygame

from sim.gui.kit.press_queue import is_letter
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
_windowed_size: tuple[int, int] | None = None
"""The size to restore, while the window of `pygame.display` fills the screen."""
_text_area: pygame.Rect | None = None
"""Where text is being typed, in points, or None while text input is off."""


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
    os.environ.setdefault("SDL_IME_SHOW_UI", "1")  # lets the system show an input method's list of candidates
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
        _set_mode(fitting, full)
    _stop_text_input()  # SDL begins with it on
    pygame.key.set_repeat(*REPEAT)
    return surface()


def _set_mode(size: tuple[int, int], full: bool) -> None:
    """Open or switch the window of `pygame.display`. After full screen it gets its earlier size, or `size` if it had none."""
    global _windowed_size
    if full:
        is_open = pygame.display.get_surface() is not None
        _windowed_size = _windowed_size or (pygame.display.get_window_size() if is_open else size)
        pygame.display.set_mode((0, 0), pygame.FULLSCREEN)
        return
    if _windowed_size is not None:
        # X11 ignores a new size until the window has left full screen, so that takes a call of its own.
        pygame.display.set_mode(pygame.display.get_window_size(), pygame.RESIZABLE)
        size, _windowed_size = _windowed_size, None
    pygame.display.set_mode(size, pygame.RESIZABLE)


def set_text_area(field: pygame.Rect | None, pixels_per_point: float) -> None:
    """Turn text input on for a field, given in pixels, or off for None. Elsewhere an input method would swallow shortcuts."""
    global _text_area
    area = None if field is None else pygame.Rect([round(length / pixels_per_point) for length in field])
    if area == _text_area:
        return
    if area is None:
        _stop_text_input()
        return
    pygame.key.set_text_input_rect(area)
    if _text_area is None:
        pygame.key.start_text_input()
    _text_area = area


def read_events() -> list[pygame.event.Event]:
    """Return the new events. Plain keys yield text even while text input is off, since a field may be about to get the focus."""
    events = []
    for event in pygame.event.get():
        events.append(event)
        if _text_area is None and is_letter(event) and not event.mod & (pygame.KMOD_CTRL | pygame.KMOD_ALT | pygame.KMOD_GUI):
            is_known = event.unicode.isalpha() or not event.mod & pygame.KMOD_SHIFT  # shifted signs depend on the layout
            events += [pygame.event.Event(pygame.TEXTINPUT, text=event.unicode)] if is_known else []
    return events


def _stop_text_input() -> None:
    global _text_area
    _text_area = None
    pygame.key.stop_text_input()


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
    global _window, _windowed_size
    _windowed_size = None
    if _window is not None:
        _window.destroy()
        _window = None
    pygame.display.quit()
