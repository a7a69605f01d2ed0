"""The game screen: map below, bar on top, outliner at the left, panel at the right, timeline and log at the foot."""

from collections.abc import Callable, Hashable
from typing import TYPE_CHECKING, Any

from sim.game.review.calendar_review import graded_seat
from sim.game.session import Game
from sim.gui.i18n import chosen
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.widgets import tips_of
from sim.gui.place_names import translated
from sim.gui.screens.battle.result import NAME as AFTERMATH
from sim.gui.screens.battle.result import BattleEndWatcher
from sim.gui.screens.battle.screen import Operations
from sim.gui.screens.cards.card_table import CardTable
from sim.gui.screens.flow.calendar_ending import CalendarEnding
from sim.gui.screens.flow.dialogs import draw_dialog
from sim.gui.screens.flow.downfall import Downfall, ending_of
from sim.gui.screens.flow.game_layout import lay_out
from sim.gui.screens.flow.game_shortcuts import OPENINGS, clock_keys, draw_shortcuts
from sim.gui.screens.flow.messages import draw_messages
from sim.gui.screens.flow.records import remember
from sim.gui.screens.flow.tutorial import Tutorial
from sim.gui.screens.hud.event_log import Log, event_log
from sim.gui.screens.hud.handover import handover
from sim.gui.screens.hud.indicators import indicator_strip
from sim.gui.screens.hud.map_layer import WIDE, MapLayer
from sim.gui.screens.hud.outliner import outliner
from sim.gui.screens.hud.sound_cues import SoundTriggers
from sim.gui.screens.hud.topbar import HEIGHT, top_bar
from sim.gui.screens.inspectors.ledger import widened
from sim.gui.screens.inspectors.registry import PANELS
from sim.gui.screens.scene.count import CountScene
from sim.gui.screens.summit.screen import SummitScreen
from sim.gui.screens.voting.council import council_panel
from sim.gui.screens.voting.stakes_panel import stakes_panel
from sim.gui.screens.war.screen import WarScreen
from sim.gui.view_state import CALENDAR, WAR, View

if TYPE_CHECKING:
    from sim.gui.app import App

STARTLED = 0.5
"""Seconds for which input is ignored after something opens automatically, because it was meant for the previous view."""


class GameScreen:
    """The screen of a game in progress."""

    def __init__(self, app: "App", game: Game, tutorial: Tutorial | None = None) -> None:
        self.app = app
        self.view = View(app, game)
        self.log = Log()
        self.ground = MapLayer(self.view)
        self.tables = {state: CardTable(self.view, self.ground, cabinet) for state, cabinet in game.cabinets.items()}
        self.hearing = SoundTriggers(self.view)
        self.operations = Operations(self.view, self.ground)
        self.endings = BattleEndWatcher(self.view, self.operations.before)
        self.summit = SummitScreen(self.view)
        self.war = WarScreen(self.view, self.operations)
        self.count = CountScene(self.view)
        self.last = app.now
        self.outliner_open: bool | None = None
        self.tutorial = tutorial
        self.view.follow_settings()
        self.falls_shown: set[tuple[int, str, int]] = set()
        # A failure, and an early end such as the loss of office, are shown again when their save is opened.
        self.was_over = game.is_over and game.failure is None and (game.is_calendar_over or not game.is_settled)
        self.opened: tuple[Any, ...] = ()
        self.surprised_at = -STARTLED
        """When something last opened without the player's request."""
        self.clock = (True, 0, False)
        """The clock state shown in the top bar. An automatic pause appears one frame after its cause."""

    @property
    def game(self) -> Game:
        """The game, which the app saves when it is left."""
        return self.view.game

    @property
    def fills_window(self) -> bool:
        """Whether a vote is shown in the council scene."""
        return self.view.count is not None and self.war.scene is None and self.view.handing is None

    @property
    def table(self) -> CardTable | None:
        """The current player's card table, or None in a game without cards."""
        return self.tables.get(self.view.seat or "")

    def close(self) -> None:
        """Stop the map and forecast threads."""
        for table in self.tables.values():
            table.close()
        self.operations.close()
        self.count.close()
        self.view.quit()
        self.ground.close()

    def speak(self) -> None:
        """Rebuild all names after a change of interface language."""
        self.view.game.speak(translated(self.view.game.beginning.names))
        self.ground.close()
        self.ground = MapLayer(self.view)
        for table in self.tables.values():
            table.map.ground = table.results.ground = self.ground
        self.operations.look_on(self.ground)
        self.view.version += 1

    # -- a frame ------------------------------------------------------------------------------------------------------
    def draw(self, ui: Ui) -> None:
        """Draw the game, above the tutorial's strip if it has one."""
        if self.tutorial is None or self.tutorial.left or self.view.hidden:
            self.draw_game(ui)
            return
        self.tutorial.keys(ui)
        with ui.without_foot(self.tutorial.height(ui)) as strip:
            self.draw_game(ui)
        self.tutorial.draw(ui, self, strip)

    def draw_game(self, ui: Ui) -> None:
        """Advance time, handle keys, and draw the map, panels and dialogs."""
        view = self.view
        view.background.collect()
        view.follow_settings()
        if view.game.names.language != chosen["language"]:
            self.speak()
        if view.game.at_table and view.seat != view.game.at_table:  # another player resumed from their ending screen
            view.take_seat(view.game.at_table)
        seconds, self.last = self.app.now - self.last, self.app.now
        was_running, sight = view.running, self.sight()
        view.pass_time(max(0.0, seconds))
        if was_running and not view.running:
            ui.layers.take_turn()  # draw the reason for the pause first
        else:
            self.clock = (view.paused, view.speed, view.fight_waits)
        self.war.listen(ui)
        is_over = view.game.is_over and self.war.relief is None  # the ending waits for the scene that explains it
        if is_over and not self.was_over:
            self.end()
        self.was_over = is_over
        if view.game.is_over:
            view.paused = True  # no days are left
        if ui.action("hide"):
            view.hidden = not view.hidden
        if self.shows_a_fall():
            return
        if view.seat and view.game.is_out(view.seat) and not view.game.is_over:  # the other players go on
            view.handing = next(one for one in view.game.seats.people if not view.game.is_out(one))
        if view.handing is not None:
            handover(ui, view, view.handing)
            return
        self.endings.tend()
        self.summit.tend(ui)
        if self.table is not None and not self.summit.holds_clock:
            self.table.tend(ui)
        is_asked = bool(view.asked_card) or self.summit.holds_clock
        self.operations.tend(is_asked or any(cabinet.is_open for cabinet in view.game.cabinets.values()))
        self.war.tend(ui)
        if self.sight() != sight:
            self.surprised_at = self.app.now
            ui.deaf_until = ui.instant + STARTLED
        if self.app.now - self.surprised_at < STARTLED:
            ui.ignore_keys("escape")
        self.summit.keys(ui)
        if self.table is not None:
            self.table.keys(ui)
        self.operations.keys(ui)
        self.keys(ui)
        covers = self.table is not None and self.table.covers
        opened = (view.panel, view.dialog is None, covers, self.table.event.card if self.table is not None else "")
        if self.opened != opened:
            self.opened = opened
            tips_of(ui).hush(ui)
        places = self.layout(ui)
        if covers and "table" in places:
            places["cards"] = places["table"]
        view.is_reading = view.dialog is not None or (self.table is not None and bool(self.table.event.card))
        ui.layers.are_covered = view.dialog is not None and view.dialog[0] == AFTERMATH
        if self.war.scene is not None:
            self.war.draw(ui)
        elif view.count is not None:
            self.count.draw(ui, view.count)
        elif self.summit.is_shown:
            self.summit.draw(ui)
        else:
            self.ground.draw(ui, places)
            if not view.hidden:
                self.panels(ui, places)
            self.operations.way_back(ui)
        ui.layers.are_covered = False
        if self.war.scene is None and view.count is None and view.dialog is not None and view.dialog[0] != WAR:
            draw_dialog(ui, view)  # a war's question that this frame's input has raised gets its scene in the next
        self.hearing.listen(ui, self.table)
        if self.war.scene is None and (not self.summit.is_shown or view.dialog is not None):  # the calendar has its own line
            draw_messages(ui, view)
        self.wishes()

    def sight(self) -> tuple[Any, ...]:
        """Return a key for what is open and would receive key presses."""
        view = self.view
        return view.panel, view.shown, view.dialog is None, view.asked_card, view.handing, self.war.scene

    def shows_a_fall(self) -> bool:
        """Show the downfall screen, once, for a player who has just lost office while others play on. Return True if it did."""
        game = self.view.game
        for state, cabinet in game.cabinets.items() if len(game.cabinets) > 1 and not (game.is_over or game.is_past) else ():
            fall = cabinet.ledger.fallen
            if fall is not None and (game.branch.number, state, fall.day) not in self.falls_shown:
                self.falls_shown.add((game.branch.number, state, fall.day))
                self.view.paused = True
                self.app.push(Downfall(self.app, game, cabinet))
                return True
        return False

    def end(self) -> None:
        """Store the players' results and show the ending. A failed game has no results."""
        if self.view.game.failure is None:
            remember(self.app, self.view.game)
        ending = ending_of(self.app, self.view.game)
        self.app.push(ending)
        if isinstance(ending, CalendarEnding):
            ending.begin_with_account()

    def layout(self, ui: Ui) -> dict[str, Box]:
        """Return the boxes of the screen's parts by name, omitting those that do not fit the window."""
        return lay_out(ui.screen, self.view, self.operations, self.table is not None, self.outliner_open)

    def panels(self, ui: Ui, places: dict[str, Box]) -> None:
        """Draw everything above the map."""
        view = self.view
        if "table" in places and self.table is not None:
            self.table.draw(ui, places["table"])
        if "operations" in places:
            self.operations.draw(ui, places)
        if "outliner" in places:
            self.stay(ui, "outliner", places["outliner"], lambda: outliner(ui, view, places["outliner"]))
        if "stakes" in places:
            self.stay(ui, "stakes", places["stakes"], lambda: stakes_panel(ui, view, places["stakes"]), view.shown)
        if "log" in places:
            self.stay(ui, "log", places["log"], lambda: event_log(ui, view, self.log, places["log"]))
        if "panel" in places and view.panel:
            draw = council_panel if view.panel == "council" else PANELS.get(view.panel)
            if draw is not None:
                box = widened(ui, places["panel"]) if view.panel in WIDE else places["panel"]
                self.stay(ui, f"panel.{view.panel}", box, lambda: draw(ui, view, places["panel"]), view.shown, at_once=True)
        elif not view.panel and "table" not in places:
            edge = Box(places["screen"].w - 54, places["map"].y + 16, 42, 48 * len(OPENINGS))
            self.stay(ui, "openings", edge, lambda: draw_shortcuts(ui, view, edge, self.table is not None, self.show))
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
        follows = view.panel == "council" and not at_once  # the council is as much as one frame can draw
        patient = not at_once if block is None else view.settles or follows  # new blocks appear one per frame
        ui.layers.retain(id, box, (view.past(), shown), draw, view.tick(), patient)
        ui.layers.is_coming |= block is not None and block.is_late and follows and not view.settles

    # -- keys ---------------------------------------------------------------------------------------------------------
    def keys(self, ui: Ui) -> None:
        """Handle the keys that belong to no widget."""
        view = self.view
        if view.dialog is not None or view.count is not None or view.handing is not None:
            return
        clock_keys(ui, view, self.table is not None and self.table.is_open)
        if ui.action("next_decision"):
            view.open_next_decision()
        if ui.action("outliner"):
            self.outliner_open = "outliner" not in self.layout(ui)
        for panel, _, action, _ in OPENINGS:
            if ui.action(action):
                self.show(panel)
        for panel in ("ledger", "charts", "handbook", CALENDAR):
            if ui.action(panel):
                self.show(panel)
        if view.seen.convoys.sender and ui.action("convoys"):
            self.show("convoys")
        if ui.action("quick_save"):
            view.quick_save()
        if ui.action("quick_load"):
            view.dialog = ("load", None)

    def escape(self, ui: Ui) -> None:
        """Handle Esc: close the panel, or else open the menu or a finished calendar's ending. Called after other handlers."""
        pinned = any(tip.pinned for tip in tips_of(ui).stack)
        if not pinned and ui.action("menu"):
            if self.view.panel:
                self.view.dismiss()
            elif self.game.is_over and self.game.is_calendar_over and graded_seat(self.game):
                self.app.push(ending_of(self.app, self.game))
            else:
                self.view.dialog = ("menu", None)

    def show(self, panel: str) -> None:
        """Toggle a main panel for the player's own state or organisation.

        The panel closes only if the player opened it and its content is unchanged. If it opened automatically, shows another
        subject or has a new motion, the request shows it instead.
        """
        view = self.view
        if panel == "agenda" and self.table is not None:
            view.leave()  # the cards are on the map
            return
        if panel == CALENDAR:
            self.summit.toggle()
            return
        panel = "actions" if panel == "agenda" else panel
        about: Any = {"state": view.seat or view.game.names.states[0], "organisation": view.focus}.get(panel)
        sight = about
        if panel == "council":
            pending = sight = view.motions()
            about = view.shown if view.panel == panel and view.shown in pending else pending[0] if pending else None
        if (view.panel, view.shown) == (panel, about) and view.asked_for == (panel, sight):
            view.dismiss()
        else:
            view.open(panel, about)
            view.asked_for = (panel, sight)

    def wishes(self) -> None:
        """Handle the requests made by the top bar's buttons."""
        view = self.view
        wish, view.wish = view.wish, ""
        if wish == "menu":
            view.dialog = ("menu", None)
        elif wish:
            self.show(wish)
        if view.dialog is None and view.count is None and view.handing is None:
            self.escape(self.app.ui)
