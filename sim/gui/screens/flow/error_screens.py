"""The screens for a failed simulation and for an unexpected error in the window."""

from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

from sim.game.core.failure import Failure
from sim.game.session import Game
from sim.gui.app import App
from sim.gui.date_format import format_day
from sim.gui.i18n import translate, translate_term
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.modal import dialog
from sim.gui.kit.scenes import draw_night
from sim.gui.kit.widgets import button
from sim.gui.recovery import Recovery
from sim.gui.save_slots import autosaved
from sim.gui.screens.flow.loading import Loading
from sim.gui.screens.flow.main_menu import OpeningScreen

WIDTH, TEXT_SIZE, GAP, BUTTON_HEIGHT = 760.0, 15.0, 12.0, 42.0
FRAME_WIDTH, FRAME_HEIGHT = 40.0, 80.0
"""What a dialog's title and margins add to its content."""
DEAF_SECONDS = 1.0
"""How long a new notice ignores input, so that a key that was meant for the game does not dismiss it unread."""
LONGEST_ERROR = 300
"""The characters of an error that are shown. The report has all of it."""


class Choice(NamedTuple):
    """A button of a notice."""

    id: str
    text: str
    icon: str


def draw_notice(ui: Ui, id: str, title: str, paragraphs: Sequence[str], choices: Sequence[Choice], is_new: bool) -> str:
    """Draw a notice that fills the screen. Return the id of the choice that was made, or "". The first is the default."""
    if is_new:
        ui.deaf_until = ui.instant + DEAF_SECONDS
    draw_night(ui)
    heights = [ui.paragraph_height(WIDTH - FRAME_WIDTH, text, TEXT_SIZE) + GAP for text in paragraphs]
    chosen = ""
    with dialog(ui, id, title, WIDTH, FRAME_HEIGHT + sum(heights) + BUTTON_HEIGHT, "ban", closable=False) as opened:
        inner, y = opened.inner, opened.inner.y + 4
        for text, height in zip(paragraphs, heights, strict=True):
            ui.paragraph(Box(inner.x, y, inner.w, height), text, TEXT_SIZE, ui.colours.text)
            y += height
        width = (inner.w + GAP) / len(choices)
        for index, choice in enumerate(choices):
            box = Box(inner.x + index * width, inner.bottom - BUTTON_HEIGHT, width - GAP, BUTTON_HEIGHT)
            if button(ui, f"{id}.{choice.id}", box, choice.text, choice.icon, primary=index == 0, default=index == 0):
                chosen = choice.id
    return chosen


class FailureScreen:
    """Takes the place of the ending when the simulation has failed. It lies on top of the game's screen."""

    def __init__(self, app: App, game: Game, failure: Failure) -> None:
        self.app, self.game, self.failure = app, game, failure
        self.is_new = True
        self.earlier = max(date.fromordinal(game.first_day), date.fromordinal(failure.day.toordinal() - 1).replace(day=1))
        """The last first of a month before the failure."""

    def close(self) -> None:
        """Do nothing, because the game belongs to the screen below."""

    def draw(self, ui: Ui) -> None:
        """Draw the cause and the remedy, and offer to rewind or to leave."""
        paragraphs = (
            translate("The simulation stopped on {day}, so this game has no result.", day=format_day(self.failure.day)),
            translate_term(self.failure.cause),
            translate_term(self.failure.remedy),
            translate("You can also go back to an earlier day and decide differently."),
        )
        choices = (
            Choice("rewind", translate("Go back to {day}", day=format_day(self.earlier)), "git-branch"),
            Choice("menu", translate("Main menu"), "home"),
        )
        chosen = draw_notice(ui, "failure", translate("The simulation failed"), paragraphs, choices, self.is_new)
        self.is_new = False
        if chosen == "rewind":
            self.game.rewind(self.earlier)
            self.app.pop()
        elif chosen == "menu":
            autosaved(self.game)
            self.app.home(OpeningScreen(self.app))


class ErrorScreen:
    """Reports an unexpected error and where the game was saved. It is the only screen on the stack."""

    def __init__(self, app: App, recovery: Recovery) -> None:
        self.app, self.recovery = app, recovery
        self.is_new = True

    def close(self) -> None:
        """Do nothing, because the screen holds no resources."""

    def paragraphs(self) -> list[str]:
        """Return what the player is told."""
        error, report, save, save_error = self.recovery
        lines = [translate("Something went wrong: {error}", error=error[:LONGEST_ERROR])]
        if save is not None:
            lines.append(translate("Your game is saved as {file}. Your other saves are unchanged.", file=save))
        elif save_error:
            reason = save_error[:LONGEST_ERROR]
            lines.append(translate("Your game could not be saved: {reason}. Your earlier saves are unchanged.", reason=reason))
        if report is not None:
            lines.append(translate("Please report this bug, and attach {file}.", file=report))
        return lines

    def draw(self, ui: Ui) -> None:
        """Draw the report, and offer to continue from the save, to go to the main menu or to quit."""
        app, save = self.app, self.recovery.save
        choices = [Choice("menu", translate("Main menu"), "home"), Choice("quit", translate("Quit the game"), "log-out")]
        if save is not None:
            choices.insert(0, Choice("continue", translate("Continue"), "play"))
        chosen = draw_notice(ui, "error", translate("Unexpected error"), self.paragraphs(), choices, self.is_new)
        self.is_new = False
        if chosen == "quit":
            app.leave()
        elif chosen:
            app.home(OpeningScreen(app))
            if chosen == "continue" and save is not None:
                app.push(Loading.of_save(app, save))
