"""The main loop, in a window or headless under SDL's dummy driver."""

import os
import signal
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress

from sim.experiments.batch.errors import BatchError

REMEDY = (
    "article4 needs pygame-ce, and the older pygame has taken its place: pip uninstall pygame pygame-ce; pip install pygame-ce"
)
FRAMES = 60
"""Maximum frames per second."""
STUCK_SECONDS = 10.0
"""How long after an unanswered signal Ctrl-C interrupts the frame. An impatient second press must not interrupt the save."""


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
from sim.gui.background import drawing_frame, rank_below_drawing  # noqa: E402
from sim.gui.i18n import choose, translate  # noqa: E402
from sim.gui.kit.core import Ui  # noqa: E402
from sim.gui.kit.fonts import can_draw, forget_measurements  # noqa: E402
from sim.gui.kit.keys import KeyMap, layout_labels  # noqa: E402
from sim.gui.kit.press_queue import PressQueue  # noqa: E402
from sim.gui.kit.theme import Theme  # noqa: E402
from sim.gui.kit.widgets import tips_of  # noqa: E402
from sim.gui.memory_tuning import bound_heap  # noqa: E402
from sim.gui.recovery import Recovery, collecting_thread_errors, recover  # noqa: E402
from sim.gui.scaling import fit_canvas, fit_theme  # noqa: E402
from sim.gui.screen_stack import Screen as Screen  # noqa: E402
from sim.gui.screen_stack import ScreenStack, game_of  # noqa: E402
from sim.gui.settings import Settings, load_settings, save_settings  # noqa: E402
from sim.gui.sound import Sounds  # noqa: E402
from sim.utils.language.alphabet import ALPHABET  # noqa: E402
from sim.utils.language.translation import text_folders  # noqa: E402
from sim.utils.stop_signals import handle_stop_signals  # noqa: E402

ErrorReport = Callable[["App", Recovery], Screen]
"""Creates the screen that reports an unexpected error."""


class App(ScreenStack):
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
        super().__init__()
        bound_heap()
        self.headless = headless
        self.waits_for_queries = headless
        """Whether a game computes slow queries while it draws, so that screenshots and tests get complete frames."""
        self.settings = settings if settings is not None else load_settings()
        ALPHABET.limit_to(can_draw)
        ALPHABET.add_font_folders(text_folders()[:-1])
        self._fonts: tuple[object, ...] = ()
        """The added fonts with which the cached texts were measured."""
        choose(self.settings.language, self.settings.scenario_language)
        if headless:
            os.environ["SDL_VIDEODRIVER"] = "dummy"
            os.environ["SDL_AUDIODRIVER"] = "dummy"
        self.size = size
        self.full = full or self.settings.full_screen
        self.turning = False
        """Whether to toggle full screen after this frame."""
        try:
            self.surface = display.open_window(size, headless, self.full)
        except pygame.error as error:
            remedy = "use `article4 run` to simulate without one, or `article4 shot` for screenshots"
            raise NoDisplayError(f"no display is available ({error}); {remedy}") from None
        self.density = 1.0 if headless else display.density()
        """Pixels per point of the screen that the window is on."""
        self.is_filled = False
        """Whether the present scale is that of a screen which fills the window."""
        self.ui = self.new_ui()
        self.sounds = Sounds(0.0 if headless else self.settings.volume)
        self.above: list[Callable[[Ui], None]] = []
        """Overlays drawn above every screen."""
        self.stop_signal: int | None = None
        """The signal that has asked the program to end."""
        self.save_error = ""
        """Why the game could not be saved when `run` had to end, or ""."""
        self.presses = PressQueue()
        self.ticker = pygame.time.Clock()
        self.now = 0.0
        self.told = -1.0
        self.errors: list[Recovery] = []
        """The unexpected errors that have been reported to the player."""

    def new_ui(self) -> Ui:
        """Create the state of the widgets, with nothing drawn yet."""
        ui = Ui(fit_canvas(self.surface, self.density), self.theme(), KeyMap(self.settings.keys, layout_labels()))
        ui.translate = translate
        return ui

    def theme(self) -> Theme:
        """Return the theme for the current settings and window."""
        return fit_theme(self.settings, self.surface, self.density, self.is_filled)

    def _follow_top_screen(self) -> None:
        """Change the scale if the topmost screen has begun or ceased to fill the window (`Screen`)."""
        is_filled = self.unsaved is None and getattr(self.top, "fills_window", False)
        if is_filled != self.is_filled:
            self.is_filled, before = is_filled, self.ui.theme.scale
            self.ui.theme = self.theme()
            self.ui.place = (self.ui.place[0] * before / self.ui.theme.scale, self.ui.place[1] * before / self.ui.theme.scale)
            self.ui.layers.forget()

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

    def fresh(self) -> None:
        """Discard the previous screen's widgets, focus, tooltips and open lists."""
        self.ui.forget()
        self.ui.memory.pop("open list", None)
        tips_of(self.ui).close()

    # -- the loop -----------------------------------------------------------------------------------------------------
    @drawing_frame()
    def frame(self, events: Sequence[pygame.event.Event], now: float) -> None:
        """Run one frame: handle events, draw and play sounds. Background threads give way meanwhile."""
        self.now = now
        if not self.waits_for_queries:
            rank_below_drawing()
        passed = [display.in_pixels(event, self.density) for event in events if not self.own(event)]
        ui = self.ui
        if self._fonts != ALPHABET.fonts:
            self._fonts = ALPHABET.fonts
            forget_measurements()
            ui.cache.clear()
        self._follow_top_screen()
        ui.begin(passed, now)
        self.draw_top(ui)
        for draw in self.above if self.unsaved is None else ():
            draw(ui)
        tips_of(ui).finish(ui)
        with ui.above_all():
            self.turning |= ui.action("full_screen")
        ui.end()
        if not self.headless:
            display.set_text_area(None if (field := ui.focused_field) is None else ui.device(field.box), self.density)
        if ui.surface is not self.surface:
            self.surface.blit(ui.surface, (0, 0))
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
        self.ui.surface = fit_canvas(self.surface, self.density)
        self.ui.layers.forget()
        theme = self.theme()
        if theme.scale != self.ui.theme.scale:
            self.ui.cache.clear()
        self.ui.theme = theme

    def turn_full_screen(self) -> None:
        """Toggle full screen and save the setting."""
        self.full = self.settings.full_screen = not self.full
        if not self.headless:
            display.open_window(self.size, False, self.full)
            self.resized()
        self.apply()

    @contextmanager
    def _stopping_on_signals(self) -> Iterator[None]:
        """Within this context, a signal to end sets `stop_signal`, so that the game is saved between two frames."""
        first_at = 0.0

        def request_stop(number: int, _frame: object) -> None:
            nonlocal first_at
            if self.stop_signal is None:
                self.stop_signal, first_at = number, time.monotonic()
            elif number == signal.SIGINT and time.monotonic() - first_at > STUCK_SECONDS:
                raise KeyboardInterrupt

        previous = handle_stop_signals(request_stop)
        try:
            yield
        finally:
            for number, handler in previous.items():
                signal.signal(number, handler)

    def run(self, report: ErrorReport | None = None) -> None:
        """Show frames until the player leaves or a signal arrives. If the game cannot be saved then, `save_error` says why.

        After an unexpected error the game in progress is saved, and the screen that `report` creates replaces all others.
        Without `report`, or if that screen fails too, the error is raised.
        """
        with self._stopping_on_signals():
            self.show_frames(report)

    def show_frames(self, report: ErrorReport | None = None) -> None:
        """The loop of `run`."""
        shown: Screen | None = None
        try:
            with collecting_thread_errors() as thread_errors:
                while self.running and self.stack and self.stop_signal is None:
                    try:
                        if thread_errors:
                            raise thread_errors.pop()
                        self.show_frame()
                    except BaseException as error:
                        if self.top is shown and shown is not None:
                            raise
                        self.abandon_screens(error)
                        if report is None or not isinstance(error, Exception):
                            raise
                        thread_errors.clear()  # they belong to the screens that have just been closed
                        self.push(shown := report(self, self.errors[-1]))
                self.save_error = self._save_progress()
        finally:
            self.close()

    def show_frame(self) -> None:
        """Read the input, run one frame, show it and wait for the next."""
        self.presses.hear(display.read_events())
        self.frame(self.presses.next_frame(self.ui.writing), pygame.time.get_ticks() / 1000.0)
        self.hand_over()
        self.dump_screen_text()
        self.ticker.tick(FRAMES)

    def abandon_screens(self, error: BaseException) -> None:
        """Save the game in progress after an unexpected error, then discard the screens and the half-drawn frame."""
        self.errors.append(recover(error, game_of(*self.stack)))
        for screen in self._take_screens():
            with suppress(Exception):  # the screen is already broken, and its first error has been reported
                screen.close()
        self.ui = self.new_ui()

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
        self._close_screens()
        self.sounds.close()
        ALPHABET.limit_to(None)

    def settle(self, frames: int = 3, now: float | None = None) -> None:
        """Draw at least `frames` frames without events, until the layout is stable and complete. For screenshots and tests."""
        while frames > 0 or self.ui.layers.is_coming:
            self.frame([], (self.now if now is None else now) + 1 / FRAMES)
            frames -= 1
