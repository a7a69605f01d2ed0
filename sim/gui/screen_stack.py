"""The stack of screens, which shows one game at a time.

Every change goes through `ScreenStack._change`, which saves a game before its screens close. No screen needs to save on leaving.
"""

from abc import ABC, abstractmethod
from typing import Protocol

from sim.game.session import Game
from sim.gui.i18n import translate
from sim.gui.kit.core import Ui
from sim.gui.kit.notice import Choice, draw_notice
from sim.gui.save_slots import save_on_leaving

STAY, RETRY, DISCARD = "stay", "retry", "discard"


class UnsavedNotice:
    """The notice that a game could not be saved. It takes the place of the game's screen until the player has decided."""

    def __init__(self, error: str) -> None:
        self.error = error
        self.is_new = True

    def draw(self, ui: Ui) -> str:
        """Draw the notice. Return `STAY`, `RETRY` or `DISCARD` once the player has chosen, and "" before."""
        paragraphs = (
            self.error,
            translate("The game is still open. Check that the folder can be written to and has free space, then try again."),
        )
        choices = (
            Choice(STAY, translate("Back to the game"), "play"),
            Choice(RETRY, translate("Try again"), "save"),
            Choice(DISCARD, translate("Leave without saving"), "log-out"),
        )
        chosen = draw_notice(ui, "unsaved", translate("The game was not saved"), paragraphs, choices, self.is_new)
        self.is_new = False
        with ui.above_all():
            return STAY if ui.take("escape") else chosen


class Screen(Protocol):
    """A screen on the stack. Only the topmost is drawn and receives input. One that shows a game has it as `game`.

    While its `fills_window` is true, it is drawn at the scale of `sim.gui.scaling.FILLED_LAYOUT`.
    """

    def draw(self, ui: Ui) -> None:
        """Draw one frame and handle its input."""
        ...

    def close(self) -> None:
        """Release the screen's threads and games when it leaves the stack."""
        ...


def game_of(*screens: Screen) -> Game | None:
    """Return the game of the last of the screens that shows one, or None."""
    games = (getattr(screen, "game", None) for screen in reversed(screens))
    return next((game for game in games if game is not None), None)


class ScreenStack(ABC):
    """The open screens, and the ways to move between them."""

    def __init__(self) -> None:
        self.stack: list[Screen] = []
        self._wanted: list[Screen] = []
        """The stack that the player has asked for. It differs from `stack` only while `unsaved` is shown."""
        self.unsaved: UnsavedNotice | None = None
        self._saved_revision = 0
        """The revision that the game had when it was opened or last saved on leaving."""
        self.running = True

    @abstractmethod
    def fresh(self) -> None:
        """Discard the previous screen's widgets."""

    @property
    def top(self) -> Screen | None:
        """The visible screen."""
        return self.stack[-1] if self.stack else None

    def draw_top(self, ui: Ui) -> None:
        """Draw the topmost screen, or the notice that its game was not saved."""
        if self.unsaved is not None:
            self._answer_notice(self.unsaved.draw(ui))
        elif self.top is not None:
            self.top.draw(ui)

    def push(self, screen: Screen) -> None:
        """Put a screen on top. If it shows another game, the screens of the present one close."""
        self._change([*self._wanted, screen])

    def pop(self) -> None:
        """Close the topmost screen. The program quits when none is left."""
        remaining = self._wanted[:-1]
        self._change(remaining)
        if not remaining and self.unsaved is None:
            self._close_screens()

    def replace(self, screen: Screen) -> None:
        """Replace the topmost screen."""
        self._change([*self._wanted[:-1], screen])

    def back_to(self, screen: Screen) -> None:
        """Close the screens above one that is on the stack."""
        self._change(self.stack[: self.stack.index(screen) + 1])

    def home(self, screen: Screen) -> None:
        """Close all screens and show `screen`."""
        self._change([screen])

    def leave(self) -> None:
        """Quit after this frame."""
        self._change([])

    def _change(self, screens: list[Screen]) -> None:
        """Make `screens` the stack. If that drops a game which cannot be saved, the stack stays and the player is asked."""
        before, game = self._open_screens(), game_of(*screens)
        is_other_game = game is not game_of(*self.stack)
        error = self._save_progress() if is_other_game else ""
        self._wanted = [screen for screen in screens if game_of(screen) in (None, game)]
        self.unsaved = UnsavedNotice(error) if error else None
        if not error and screens:
            self.stack = [*self._wanted]
            if is_other_game and game is not None:
                self._saved_revision = game.revision
        elif not error:
            self.running = False  # the screens stay, so that the window can close first
            self._wanted = [*self.stack]
        for screen in reversed(before):
            if screen not in self._open_screens():
                screen.close()
        self.fresh()

    def _open_screens(self) -> list[Screen]:
        return [*self.stack, *(screen for screen in self._wanted if screen not in self.stack)]

    def _save_progress(self) -> str:
        """Autosave the game if it has changed. Return an error message, or "" if nothing is left unsaved."""
        game = game_of(*self.stack)
        if game is None or game.revision == self._saved_revision:
            return ""
        error = save_on_leaving(game)
        if not error:
            self._saved_revision = game.revision
        return error

    def _answer_notice(self, chosen: str) -> None:
        """Carry out the player's choice about the unsaved game, if there is one yet."""
        game = game_of(*self.stack)
        if not chosen or game is None:
            return
        if chosen == STAY:
            # A loading screen above the game would lead straight back to the notice.
            last = max(index for index, screen in enumerate(self.stack) if game_of(screen) is game)
            self._change(self.stack[: last + 1])
            return
        if chosen == DISCARD:
            self._saved_revision = game.revision
        self._change(self._wanted)

    def _close_screens(self) -> None:
        for screen in self._take_screens():
            screen.close()

    def _take_screens(self) -> list[Screen]:
        """Empty the stack without saving. Return the screens that have to be closed, the topmost first."""
        screens = self._open_screens()
        self.stack, self._wanted, self.unsaved = [], [], None
        return screens[::-1]
