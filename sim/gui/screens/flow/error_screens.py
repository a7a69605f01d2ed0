"""The screens for a failed simulation and for an unexpected error in the window."""

from datetime import date

from sim.game.core.failure import Failure
from sim.game.session import Game
from sim.gui.app import App
from sim.gui.date_format import format_day
from sim.gui.i18n import translate, translate_term
from sim.gui.kit.core import Ui
from sim.gui.kit.notice import Choice, draw_notice
from sim.gui.recovery import Recovery
from sim.gui.screens.flow.loading import Loading
from sim.gui.screens.flow.main_menu import OpeningScreen

LONGEST_ERROR = 300
"""The characters of an error that are shown. The report has all of it."""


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
