"""The notice that a game could not be saved when the player was about to leave it."""

from sim.gui.i18n import translate
from sim.gui.kit.core import Ui
from sim.gui.kit.notice import Choice, draw_notice

STAY, RETRY, DISCARD = "stay", "retry", "discard"


class UnsavedNotice:
    """Takes the place of the game's screen until the player has decided."""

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
