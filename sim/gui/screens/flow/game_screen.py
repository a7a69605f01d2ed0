"""A game's full map: map below, bar on top, outliner at the left, panel at the right, timeline and log at the foot."""

from collections.abc import Callable, Hashable
from typing import TYPE_CHECKING, Any

from sim.game.session import Game
from sim.game.turns.questions import HAND, VOTE, Turn
from sim.gui.i18n import chosen, translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.widgets import tips_of
from sim.gui.place_names import translated
from sim.gui.screens.battle.screen import Operations
from sim.gui.screens.flow.dialogs import draw_dialog
from sim.gui.screens.flow.ending import ending_of
from sim.gui.screens.flow.game_layout import lay_out
from sim.gui.screens.flow.game_shortcuts import OPENINGS, clock_keys, draw_shortcuts
from sim.gui.screens.flow.messages import draw_messages
from sim.gui.screens.hud.event_log import Log, event_log
from sim.gui.screens.hud.handover import handover
from sim.gui.screens.hud.indicators import indicator_strip
from sim.gui.screens.hud.map_layer import WIDE, MapLayer
from sim.gui.screens.hud.outliner import outliner
from sim.gui.screens.hud.sound_cues import SoundTriggers
from sim.gui.screens.hud.topbar import HEIGHT, top_bar
from sim.gui.screens.inspectors.ledger import widened
from sim.gui.screens.inspectors.registry import PANELS
from sim.gui.screens.play.motion import motion_screen
from sim.gui.view_state import View

if TYPE_CHECKING:
    from sim.gui.app import App

STARTLED = 0.5
"""Seconds for which input is ignored after something opens automatically, because it was meant for the previous view."""


class GameScreen:
    """The map of a game, on which time can pass until a player is asked something. The council scene puts the question."""

    def __init__(self, app: "App", game: Game, tutorial: object = None) -> None:
        """Show a game. `tutorial` is ignored."""
        self.app = app
        self.view = View(app, game)
        self.log = Log()
        self.ground = MapLayer(self.view)
        self.hearing = SoundTriggers(self.view)
        self.operations = Operations(self.view, self.ground)
        self.last = app.now
        self.outliner_open: bool | None = None
        self.view.follow_settings()
        self.was_over = game.is_over and (game.failure is None or bool(game.seats.people))  # a saved failure is shown again
        self.opened: tuple[Any, ...] = ()
        self.surprised_at = -STARTLED
        """When something last opened without the player's request."""
        self.clock = (True, 0)
        """The clock state shown in the top bar. An automatic pause appears one frame after its cause."""

    @property
    def game(self) -> Game:
        """The game, which the app saves when it is left."""
        return self.view.game

    def close(self) -> None:
        """Stop the map and forecast threads."""
        self.operations.close()
        self.view.quit()
        self.ground.close()

    def speak(self) -> None:
        """Rebuild all names after a change of interface language."""
        self.view.game.speak(translated(self.view.game.beginning.names))
        self.ground.close()
        self.ground = MapLayer(self.view)
        self.operations.look_on(self.ground)
        self.view.version += 1

    # -- a frame ------------------------------------------------------------------------------------------------------
    def draw(self, ui: Ui) -> None:
        """Advance time, handle keys, and draw the map, panels and dialogs."""
        view = self.view
        view.background.collect()
        view.follow_settings()
        if view.game.names.language != chosen["language"]:
            self.speak()
        seconds, self.last = self.app.now - self.last, self.app.now
        was_running, sight = view.running, self.sight()
        self.operations.tend()
        view.pass_time(max(0.0, seconds))
        if was_running and not view.running:
            ui.layers.take_turn()  # draw the reason for the pause first
        else:
            self.clock = (view.paused, view.speed)
        if view.game.is_over and not self.was_over:
            self.end()
        self.was_over = view.game.is_over
        if view.game.is_over:
            view.paused = True  # no days are left
        if ui.action("hide"):
            view.hidden = not view.hidden
        if view.handing is not None:
            handover(ui, view, view.handing)
            return
        if self.sight() != sight:
            self.surprised_at = self.app.now
            ui.deaf_until = ui.instant + STARTLED
        if self.app.now - self.surprised_at < STARTLED:
            ui.ignore_keys("escape")
        self.operations.keys(ui)
        self.keys(ui)
        opened = (view.panel, view.dialog is None)
        if self.opened != opened:
            self.opened = opened
            tips_of(ui).hush(ui)
        places = self.layout(ui)
        self.ground.draw(ui, places)
        if not view.hidden:
            self.panels(ui, places)
        if view.dialog is not None:
            draw_dialog(ui, view)
        self.hearing.listen(ui)
        draw_messages(ui, view)
        self.wishes()

    def sight(self) -> tuple[Any, ...]:
        """Return a key for what is open and would receive key presses."""
        view = self.view
        return view.panel, view.shown, view.dialog is None, view.handing

    def end(self) -> None:
        """Show the ending. That of a game with players follows in the council scene."""
        if self.game.seats.people:
            self.view.asked = Turn(str(self.view.seat), HAND)
        else:
            self.app.push(ending_of(self.app, self.game))

    def layout(self, ui: Ui) -> dict[str, Box]:
        """Return the boxes of the screen's parts by name, omitting those that do not fit the window."""
        return lay_out(ui.screen, self.view, self.operations, self.outliner_open)

    def panels(self, ui: Ui, places: dict[str, Box]) -> None:
        """Draw everything above the map."""
        view = self.view
        if "operations" in places:
            self.operations.draw(ui, places)
            return
        if "outliner" in places:
            self.stay(ui, "outliner", places["outliner"], lambda: outliner(ui, view, places["outliner"]))
        if "log" in places:
            self.stay(ui, "log", places["log"], lambda: event_log(ui, view, self.log, places["log"]))
        if "panel" in places and view.panel:
            draw = PANELS.get(view.panel)
            if draw is not None:
                box = widened(ui, places["panel"]) if view.panel in WIDE else places["panel"]
                self.stay(ui, f"panel.{view.panel}", box, lambda: draw(ui, view, places["panel"]), view.shown, at_once=True)
        elif not view.panel:
            edge = Box(places["screen"].w - 54, places["map"].y + 16, 42, 48 * len(OPENINGS))
            self.stay(ui, "openings", edge, lambda: draw_shortcuts(ui, view, edge, self.show))
        if "indicators" in places:
            self.stay(ui, "indicators", places["indicators"], lambda: indicator_strip(ui, view, places["indicators"]))
        bar = Box(0, 0, places["screen"].w, HEIGHT + 10)
        self.stay(ui, "top", bar, lambda: top_bar(ui, view), self.clock)

    def stay(
        self, ui: Ui, id: str, box: Box, draw: Callable[[], None], shown: Hashable = None, at_once: bool = False
    ) -> None:  # fmt: skip
        """Show a retained block that is redrawn only when the game, the view or input changes it.

        A change to `shown` redraws it without delay. With `at_once`, it appears in the frame in which it was opened.
        """
        view = self.view
        block = ui.layers.blocks.get(id)
        patient = not at_once if block is None else view.settles  # new blocks appear one per frame
        ui.layers.retain(id, box, (view.past(), shown), draw, view.tick(), patient)

    # -- keys ---------------------------------------------------------------------------------------------------------
    def keys(self, ui: Ui) -> None:
        """Handle the keys that belong to no widget."""
        view = self.view
        if view.dialog is not None or view.handing is not None:
            return
        if not self.operations.is_open:
            clock_keys(ui, view)
        if ui.action("next_decision"):
            view.open_next_decision()
        if ui.action("outliner"):
            self.outliner_open = "outliner" not in self.layout(ui)
        for panel, _, action, _ in OPENINGS:
            if ui.action(action):
                self.show(panel)
        for panel in ("ledger", "charts", "handbook"):
            if ui.action(panel):
                self.show(panel)
        if view.seen.convoys.sender and ui.action("convoys"):
            self.show("convoys")
        if ui.action("quick_save"):
            view.quick_save()
        if ui.action("quick_load"):
            view.dialog = ("load", None)

    def escape(self, ui: Ui) -> None:
        """Handle Esc: close the panel, or else open the menu. Called after other handlers."""
        pinned = any(tip.pinned for tip in tips_of(ui).stack)
        if not pinned and ui.action("menu"):
            if self.view.panel:
                self.view.leave()
            else:
                self.view.dialog = ("menu", None)

    def show(self, panel: str) -> None:
        """Toggle a main panel for the player's own state or organisation.

        The panel closes only if the player opened it and its content is unchanged. If it opened automatically or shows another
        subject, the request shows it instead.
        """
        view = self.view
        if panel == "council":
            if pending := view.motions():
                view.show_motion(pending[0])
            else:
                view.tell(translate("No motion is before the council."))
            return
        about: Any = {"state": view.seat or view.game.names.states[0], "organisation": view.focus}.get(panel)
        if (view.panel, view.shown) == (panel, about) == view.asked_for:
            view.leave()
        else:
            view.open(panel, about)
            view.asked_for = (panel, about)

    def wishes(self) -> None:
        """Handle the requests made by the top bar's buttons."""
        view = self.view
        wish, view.wish = view.wish, ""
        if wish == "menu":
            view.dialog = ("menu", None)
        elif wish:
            self.show(wish)
        if view.dialog is None and view.handing is None:
            self.escape(self.app.ui)
        if (turn := view.asked) is not None and turn.kind == VOTE and (not turn.seat or view.schedule.decision_of(turn) is None):
            view.asked = None
            self.app.push(motion_screen(self.app, self.game, view.seat, int(turn.subject)))
