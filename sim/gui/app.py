"""The main loop and the screen stack, in a window or headless under SDL's dummy driver."""

import os
import signal
import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from typing import Protocol

from sim.batch.errors import BatchError

REMEDY = (
    "article4 needs pygame-ce, and the older pygame has taken its place: pip uninstall pygame pygame-ce; pip install pygame-ce"
)
FRAMES = 60
"""Maximum frames per second."""
REPEAT = (350, 40)
"""Key repeat delay and interval, in milliseconds."""
TURN = 0.001
"""The interpreter's thread switch interval in seconds, so that rendering and forecast threads yield to the interface.

The default of 5 ms, incurred on each return from compiled code, is a third of a frame.
"""


class NoDisplayError(BatchError):
    """Raised when the game cannot be displayed. The message gives the cause and the remedy."""


def checked_pygame() -> None:
    """Import pygame. Raises NoDisplayError when it is missing or is not pygame-ce."""
    os.environ.setdefault("PYGAME_HIDE_SUPPORT_PROMPT", "1")
    os.environ.setdefault("SDL_VIDEO_X11_WMCLASS", "article4")  # lets the desktop find the menu entry and icon
    os.environ.setdefault("SDL_NO_SIGNAL_HANDLERS", "1")  # SDL would turn SIGTERM into an event that may go unread
    try:
        import pygame
    except ModuleNotFoundError:
        raise NoDisplayError("the screens need pygame-ce: pip install pygame-ce") from None
    except ImportError as error:
        raise NoDisplayError(f"pygame-ce is installed but does not load: {error}") from None
    if not getattr(pygame, "IS_CE", False):
        raise NoDisplayError(REMEDY)


checked_pygame()

import pygame  # noqa: E402

from sim.gui import display  # noqa: E402
from sim.gui.display import SMALLEST as SMALLEST  # noqa: E402
from sim.gui.i18n import choose, translate  # noqa: E402
from sim.gui.kit.core import Ui  # noqa: E402
from sim.gui.kit.keys import KeyMap, layout_labels  # noqa: E402
from sim.gui.kit.press_queue import PressQueue  # noqa: E402
from sim.gui.kit.theme import SCALES, Theme  # noqa: E402
from sim.gui.kit.widgets import tips_of  # noqa: E402
from sim.gui.memory_tuning import bound_heap  # noqa: E402
from sim.gui.settings import Settings, load_settings, save_settings  # noqa: E402
from sim.gui.sound import Sounds  # noqa: E402


class Screen(Protocol):
    """A screen on the stack. Only the topmost is drawn and receives input."""

    def draw(self, ui: Ui) -> None:
        """Draw one frame and handle its input."""
        ...

    def close(self) -> None:
        """Release the screen's threads and games when it leaves the stack."""
        ...


NEARLY = 0.92
"""The fraction of a scale's nominal height that a window needs. A slightly large layout still fits; small text is tiring."""


LEGIBLE = (750, 0.85)
"""The window height from which 11-pixel small print fits, and the scale that gives it."""


def usual_scale(high: int) -> float:
    """Return the default interface scale for a window height in pixels; 1080 gives 1."""
    found = max((scale for scale in SCALES if high / 1080 >= NEARLY * scale), default=SCALES[0])
    return max(found, LEGIBLE[1]) if high >= LEGIBLE[0] else found


class App:
    """The window with its `Ui`, settings, sounds and stack of screens."""

    def __init__(
        self, size: tuple[int, int] = (1600, 900), headless: bool = False, settings: Settings | None = None, full: bool = False
    ) -> None:
        """Open a window, or an off-screen surface if `headless`.

        Args:
            size: The window's width and height.
            headless: Use SDL's dummy video and audio drivers.
            settings: The settings to use; by default, the stored ones.
            full: Start in full screen without changing the settings.

        Raises:
            NoDisplayError: If there is no display.
        """
        bound_heap()
        sys.setswitchinterval(TURN)
        self.headless = headless
        self.settings = settings if settings is not None else load_settings()
        choose(self.settings.language, self.settings.scenario_language)
        if headless:
            os.environ["SDL_VIDEODRIVER"] = "dummy"
            os.environ["SDL_AUDIODRIVER"] = "dummy"
        self.size = size
        self.full = full or self.settings.full_screen
        self.turning = False
        """Whether to toggle full screen after this frame."""
        self.surface = opened(size, headless, self.full)
        self.density = 1.0 if headless else display.density()
        """Pixels per point of the screen that the window is on."""
        self.ui = Ui(self.surface, self.theme(), KeyMap(self.settings.keys, layout_labels()))
        self.ui.translate = translate
        self.sounds = Sounds(0.0 if headless else self.settings.volume)
        self.stack: list[Screen] = []
        self.above: list[Callable[[Ui], None]] = []
        """Overlays drawn above every screen."""
        self.running = True
        self.told_to_end = False
        self.presses = PressQueue()
        self.ticker = pygame.time.Clock()
        self.now = 0.0
        self.told = -1.0

    def theme(self) -> Theme:
        """Return the theme for the current settings, scaled down if the window is small."""
        s = self.settings
        wide, high = (round(pixels / self.density) for pixels in self.surface.get_size())
        usual = s.scale if s.scale > 0 else usual_scale(high)
        fits = min(wide / 1060, high / 640)
        return Theme(min(usual, max(0.5, fits)) * self.density, s.text_factor, s.palette, s.reduced_motion)

    def apply(self) -> None:
        """Apply changed settings and save them."""
        choose(self.settings.language, self.settings.scenario_language)
        self.ui.theme = self.theme()
        self.ui.keymap = KeyMap(self.settings.keys, layout_labels())
        self.ui.cache.clear()
        self.ui.layers.forget()
        self.sounds.volume = 0.0 if self.headless else self.settings.volume
        tips_of(self.ui).delay = self.settings.tooltip_delay
        if not self.headless:
            save_settings(self.settings)

    # -- the stack ----------------------------------------------------------------------------------------------------
    @property
    def top(self) -> Screen | None:
        """The visible screen."""
        return self.stack[-1] if self.stack else None

    def push(self, screen: Screen) -> None:
        """Put a screen on top."""
        self.stack.append(screen)
        self.fresh()

    def pop(self) -> None:
        """Close the topmost screen. The game quits when none is left."""
        if self.stack:
            self.stack.pop().close()
        if not self.stack:
            self.running = False
        self.fresh()

    def replace(self, screen: Screen) -> None:
        """Replace the topmost screen."""
        if self.stack:
            self.stack.pop().close()
        self.push(screen)

    def home(self, screen: Screen) -> None:
        """Close all screens and show `screen`."""
        while self.stack:
            self.stack.pop().close()
        self.push(screen)

    def fresh(self) -> None:
        """Discard the previous screen's widgets, focus, tooltips and open lists."""
        self.ui.forget()
        self.ui.memory.pop("open list", None)
        tips_of(self.ui).close()

    # -- the loop -----------------------------------------------------------------------------------------------------
    def frame(self, events: Sequence[pygame.event.Event], now: float) -> None:
        """Run one frame: handle events, draw and play sounds."""
        self.now = now
        passed = [display.in_pixels(event, self.density) for event in events if not self.own(event)]
        ui = self.ui
        ui.begin(passed, now)
        if self.top is not None:
            self.top.draw(ui)
        for draw in self.above:
            draw(ui)
        tips_of(ui).finish(ui)
        with ui.above_all():
            self.turning |= ui.action("full_screen")
        ui.end()
        self.sounds.play(ui.sounds)
        if self.turning:
            self.turning = False
            self.turn_full_screen()

    def own(self, event: pygame.event.Event) -> bool:
        """Handle a window-level event and return whether it was consumed."""
        if event.type == pygame.QUIT:
            self.leave()
            return True
        if event.type in (pygame.VIDEORESIZE, pygame.WINDOWSIZECHANGED, pygame.WINDOWDISPLAYCHANGED) and not self.headless:
            self.resized()
            return True
        if event.type == pygame.WINDOWEXPOSED and not self.headless:
            display.present()  # repaint what another window covered
            return True
        if event.type == pygame.KEYMAPCHANGED:
            layout_labels.cache_clear()
            self.ui.keymap = KeyMap(self.settings.keys, layout_labels())
            return True
        return False

    def resized(self) -> None:
        """Adapt to a new size or density of the window. Below the smallest size the picture is cropped."""
        self.surface = display.surface()
        self.density = display.density()
        self.ui.surface = self.surface
        self.ui.layers.forget()
        theme = self.theme()
        if theme.scale != self.ui.theme.scale:
            self.ui.cache.clear()
        self.ui.theme = theme

    def turn_full_screen(self) -> None:
        """Toggle full screen and save the setting."""
        self.full = self.settings.full_screen = not self.full
        if not self.headless:
            opened(self.size, False, self.full)
            self.resized()
        self.apply()

    def leave(self) -> None:
        """Autosave any game in progress and quit after this frame."""
        for screen in self.stack:
            keep_game = getattr(screen, "keep", None)
            if keep_game is not None:
                keep_game()
        self.running = False

    @contextmanager
    def hearing_the_end(self) -> Iterator[None]:
        """Within this context, treat SIGTERM like closing the window. It has no effect outside the main thread."""

        def heard(_signal: int, _frame: object) -> None:
            self.told_to_end = True

        try:
            before = signal.signal(signal.SIGTERM, heard)
        except ValueError:
            yield
            return
        try:
            yield
        finally:
            signal.signal(signal.SIGTERM, before)

    def run(self) -> None:
        """Show frames until the player leaves."""
        with self.hearing_the_end():
            self.show_frames()

    def show_frames(self) -> None:
        """The loop of `run`."""
        try:
            while self.running and self.stack:
                if self.told_to_end:
                    self.leave()
                    break
                self.presses.hear(pygame.event.get())
                self.frame(self.presses.next_frame(self.ui.writing), pygame.time.get_ticks() / 1000.0)
                self.hand_over()
                self.dump_screen_text()
                self.ticker.tick(FRAMES)
        finally:
            self.close()

    def hand_over(self) -> None:
        """Send the changed rectangles to the window."""
        if self.ui.layers.painted:
            display.present(self.ui.layers.painted)

    def dump_screen_text(self) -> None:
        """Write the frame's text dump to the file named by `ARTICLE4_DUMP` several times a second, for window tests."""
        path = os.environ.get("ARTICLE4_DUMP")
        if path and self.now - self.told > 0.1:
            self.told = self.now
            part = f"{path}.part"
            with open(part, "w", encoding="utf-8") as file:
                file.write(f"scale {self.ui.theme.scale}\n{self.ui.dump()}\n")
            os.replace(part, path)

    def close(self) -> None:
        """Close the window first and then the screens, so that the user does not wait for threads to stop."""
        if not self.headless:
            display.close_window()
        while self.stack:
            self.stack.pop().close()
        self.sounds.close()

    def settle(self, frames: int = 3, now: float | None = None) -> None:
        """Draw at least `frames` frames without events, until the layout is stable and complete. For screenshots and tests."""
        while frames > 0 or self.ui.layers.is_coming:
            self.frame([], (self.now if now is None else now) + 1 / FRAMES)
            frames -= 1


def opened(size: tuple[int, int], headless: bool, full: bool) -> pygame.Surface:
    """Open the window and return its surface. Raises NoDisplayError if there is no display."""
    try:
        surface = display.open_window(size, headless, full)
        if not headless:
            pygame.key.set_repeat(*REPEAT)
        return surface
    except pygame.error as error:
        raise NoDisplayError(
            f"no display is available ({error}); use `article4 run` to simulate without one, or `article4 shot` for screenshots"
        ) from None


def picture_bytes(surface: pygame.Surface) -> bytes:
    """The pixels of a surface, row by row, three bytes each."""
    return pygame.image.tobytes(surface, "RGB")
