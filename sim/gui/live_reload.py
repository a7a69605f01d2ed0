"""`play --watch`: reload the scenario whenever its files are saved, and continue the game in it.

If the saved scenario has errors, the game continues in the previous version and the screen shows where the error is.
"""

import threading
import traceback
from typing import TYPE_CHECKING, Any, NamedTuple

from sim.authoring.checks.check import report
from sim.game.storage.replay_after_edit import Relived, replay_in_current_scenario
from sim.gui.i18n import translate, translate_plural
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.flow.main_menu import OpeningScreen
from sim.gui.screens.flow.routes import game_screen
from sim.gui.screens.play.screen import PlayScreen
from sim.scenario.errors import Diagnostic, ScenarioError
from sim.scenario.reader.discovery import find
from sim.scenario.watched_files import WatchedFiles

if TYPE_CHECKING:
    from sim.gui.app import App

GLANCE = 0.4
"""Seconds between checks of the files."""
TOLD = 8.0
"""Seconds for which a success message is shown. Errors stay until they are fixed."""


class Ready(NamedTuple):
    """A replayed game that is ready to replace the one on `screen`."""

    screen: Any
    relived: Relived


class ScenarioWatcher:
    """Watches a scenario's files in the background and applies saved changes to the game."""

    def __init__(self, app: "App", world: str) -> None:
        self.app, self.world = app, world
        self.fault = self.word = ""
        self.until = 0.0
        self.ready: Ready | None = None
        self.saved = 0
        """The number of valid saves; `taken_up` counts how many have been applied."""
        self.taken_up = 0
        find(world)  # an unknown scenario is an error now, not one to wait for
        self.files = WatchedFiles([world])
        self.ended = threading.Event()
        self.thread = threading.Thread(target=self._watch, name="workshop", daemon=True)
        self.thread.start()

    def close(self) -> None:
        """Stop watching."""
        self.ended.set()
        self.thread.join()

    # -- background thread --
    def _watch(self) -> None:
        """Reload the scenario whenever a file changes, and replay the current game in it."""
        self._read(first=True)
        while not self.ended.wait(GLANCE):
            if self.files.have_changed():
                self.files = WatchedFiles([self.world])
                self._read()
            screen = self.app.top
            if self.saved > self.taken_up and self.ready is None:
                if isinstance(screen, GameScreen) and not screen.is_over_scene:
                    self._prepare(screen)
                if isinstance(screen, PlayScreen) and screen.is_at_rest:
                    self._prepare(screen)

    def _read(self, first: bool = False) -> None:
        """Validate the scenario. Report errors, or mark a valid version as pending."""
        try:
            found = report(self.world)
        except Exception as error:
            traceback.print_exc()
            self.fault = translate("Something went wrong: {error}", error=repr(error))
            return
        slips = [one.fault for one in found.findings if one.fault.severity == "error"]
        self.fault = format_first_error(slips)
        if not slips and not first:
            self.saved += 1

    def _prepare(self, screen: GameScreen | PlayScreen) -> None:
        """Replay a screen's game in the new scenario."""
        game, saved = screen.view.game, self.saved
        try:
            self.ready = Ready(screen, replay_in_current_scenario(game))
        except (ScenarioError, ValueError) as error:
            self.fault = str(error)
        self.taken_up = saved

    # -- main thread --
    def draw(self, ui: Ui) -> None:
        """Apply a pending reload and draw the status message."""
        top = self.app.top
        if self.ready is not None:
            if top is self.ready.screen:
                self._show(self.ready)
            self.ready = None
        elif isinstance(top, OpeningScreen) and self.saved > self.taken_up:
            self.taken_up = self.saved
            self.app.replace(OpeningScreen(self.app, top.chosen, top.seat, self.world))
            self._say(translate("Scenario reloaded."))
        words = self.fault or (self.word if self.app.now < self.until else "")
        if not words:
            return
        c = ui.colours
        wide = min(900.0, ui.screen.w - 40)
        high = ui.paragraph_height(wide - 52, words, 14, "medium")
        box = Box((ui.screen.w - wide) / 2, ui.screen.bottom - high - 26, wide, high + 16)
        with ui.above_all():
            ui.panel(box, 6, 255, c.danger if self.fault else c.good)
            ui.icon("ban" if self.fault else "check", box.x + 12, box.y + 9, 16, c.danger if self.fault else c.good)
            ui.paragraph(Box(box.x + 38, box.y + 8, wide - 52, high), words, 14, c.text, "medium")

    def _show(self, ready: Ready) -> None:
        """Replace the current game with the replayed one."""
        game, old = ready.relived.game, ready.screen
        screen = GameScreen(self.app, game) if isinstance(old, GameScreen) else game_screen(self.app, game)
        screen.view.panel, screen.view.stops_monthly = old.view.panel, old.view.stops_monthly
        self.app.replace(screen)
        words = [translate("Scenario reloaded and replayed to {day}.", day=f"{game.today:%Y-%m-%d}")]
        if game.today != ready.relived.wanted:
            words = [translate("Scenario reloaded. It now ends before the day you had reached.")]
        if ready.relived.lost:
            lost = ready.relived.lost
            words.append(translate_plural("{n} order is no longer valid.", "{n} orders are no longer valid.", lost))
        self._say(" ".join(words))

    def _say(self, words: str) -> None:
        """Show a temporary status message."""
        self.word, self.until = words, self.app.now + TOLD


def format_first_error(slips: list[Diagnostic]) -> str:
    """Format the first error with its location and remedy, and count the rest. Return an empty string if there are none."""
    if not slips:
        return ""
    first = slips[0]
    where = (
        translate("{file}, line {line}: ", file=first.place.file.rpartition("/")[2], line=first.place.line) if first.place else ""
    )
    words = [f"{where}{first.message}", first.suggestion or ""]
    if len(slips) > 1:
        words.append(translate_plural("There is {n} more error.", "There are {n} more errors.", len(slips) - 1))
    words.append(translate("Until that is fixed, the previous scenario stays loaded."))
    return "\n".join(word for word in words if word)
