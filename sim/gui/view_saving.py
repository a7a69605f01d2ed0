"""Saving from a game's screens: autosaves, quick saves, and the messages on how they went."""

from collections.abc import Callable
from typing import TYPE_CHECKING

from sim.game.session import Game
from sim.game.storage.autosaves import Moment
from sim.gui.i18n import translate
from sim.gui.notifications import NotificationState
from sim.gui.save_slots import Autosave, autosaved

if TYPE_CHECKING:
    from sim.gui.app import App


class SavingState(NotificationState):
    """Extends `NotificationState` with the save that is being written."""

    def __init__(self, app: "App", game: Game) -> None:
        super().__init__(app, game)
        self.saved_month = 0
        self.saving: Autosave | None = None
        """The autosave being written in the background."""

    def autosave_monthly(self) -> None:
        """Autosave on the first of every sixth month."""
        today = self.game.today
        month = today.year * 12 + today.month
        if self.seat and self.saved_month and month - self.saved_month >= 6:
            self.wait_for_autosave()
            self.saving = Autosave(self.game)
            self.saved_month = month
        self.saved_month = self.saved_month or month

    def quick_save(self) -> None:
        """Start a quick save in the background."""
        self.save_in_background(lambda moment: autosaved(moment, quick=True), translate("Saved."))

    def save_in_background(self, write: Callable[[Moment], str], success: str) -> None:
        """Save the game as it is now without holding up the window. See `Autosave` for the arguments."""
        self.wait_for_autosave()
        self.saving = Autosave(self.game, write, success)

    def wait_for_autosave(self, patient: bool = True) -> None:
        """Wait for the background autosave and report any error. If not `patient`, return at once while it is still running."""
        if self.saving is None or not (patient or self.saving.is_done):
            return
        self.saving.thread.join()
        if self.saving.fault:
            self.tell(self.saving.fault, "refusal")
        elif self.saving.success:
            self.tell(self.saving.success)
        self.saving = None
