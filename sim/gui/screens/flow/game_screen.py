"""A game's full map, on which to look around and give orders. For a player, new days pass only in the council scene."""

from collections.abc import Callable, Hashable
from functools import partial
from typing import TYPE_CHECKING

from sim.game.session import Game
from sim.game.turns.questions import VOTE
from sim.gui.i18n import chosen, translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.widgets import button, tips_of
from sim.gui.place_names import translated
from sim.gui.screens.flow.dialogs import draw_dialogs
from sim.gui.screens.flow.ending import ending_of
from sim.gui.screens.flow.game_layout import GAP, lay_out
from sim.gui.screens.flow.game_shortcuts import draw_shortcuts, panel_shortcuts, time_shortcuts
from sim.gui.screens.flow.game_timeline import Timeline
from sim.gui.screens.hud.handover import handover
from sim.gui.screens.hud.map_layer import WIDE, MapLayer
from sim.gui.screens.hud.open_matters import draw_matters
from sim.gui.screens.inspectors.history import draw_entries
from sim.gui.screens.inspectors.ledger import widened
from sim.gui.screens.inspectors.registry import PANELS
from sim.gui.screens.play.header import Header, draw_player, header_of
from sim.gui.screens.play.still import crisis_screen, motion_screen, ruling_screen
from sim.gui.screens.scene.controls import Control, draw_corner
from sim.gui.view_state import View

if TYPE_CHECKING:
    from sim.gui.app import App


class GameScreen:
    """The map of a game, with the scene's header and timeline, and a panel or else the open matters and the latest history."""

    def __init__(self, app: "App", game: Game, *, is_over_scene: bool = False, view: View | None = None) -> None:
        """Show a game.

        Args:
            is_over_scene: It was opened from the council scene, and leads back there.
            view: That of a player's scene, which the map then shares.
        """
        self.app, self.is_over_scene = app, is_over_scene
        self.view, self._owns_view = view or View(app, game), view is None
        self.game = None if is_over_scene else game
        """The game to save on leaving. A player's scene saves its own, and a watched history needs no save."""
        self.timeline, self.ground = Timeline(self.view), MapLayer(self.view)
        self.view.follow_settings()
        self._was_over = game.is_over and game.failure is None  # a saved failure is shown again
        self._opened: object = None

    def close(self) -> None:
        """Stop the threads."""
        self.timeline.close()
        self.ground.close()
        if self._owns_view:
            self.view.quit()
        else:
            self.view.leave()
            self.view.asked, self.view.hidden = None, False
            self.view.game.close()

    def speak(self) -> None:
        """Rebuild all names after a change of interface language."""
        self.view.game.speak(translated(self.view.game.beginning.names))
        self.ground.close()
        self.ground = MapLayer(self.view)
        self.view.version += 1

    def draw(self, ui: Ui) -> None:
        """Draw one frame."""
        view = self.view
        view.background.collect()
        view.follow_settings()
        if view.game.names.language != chosen["language"]:
            self.speak()
        if view.handing is not None:
            handover(ui, view, view.handing)
            return
        if ui.action("hide"):
            view.hidden = not view.hidden
        if self._opened != (opened := (view.panel, view.dialog is None)):
            self._opened = opened
            tips_of(ui).hush(ui)
        places = lay_out(ui.screen)
        self.ground.draw(ui, places | {"map": ui.screen} if view.hidden else places)
        if not view.hidden:
            self._draw_parts(ui, places)
        draw_dialogs(ui, view)
        if view.dialog is None and self.app.top is self:
            self._follow_exits(ui)

    def _draw_parts(self, ui: Ui, places: dict[str, Box]) -> None:
        view, side = self.view, places["panel"]

        def retain(id: str, box: Box, draw: Callable[[Ui, Box], None], shown: Hashable = None) -> None:
            ui.layers.retain(id, box, (view.stamp(), shown), partial(draw, ui, box))

        if (panel := PANELS.get(view.panel)) is not None:
            retain(f"panel.{view.panel}", widened(ui, side) if view.panel in WIDE else side, lambda ui, _: panel(ui, view, side))
        else:
            retain("log", side, self._draw_lists)
        self.timeline.follow(self.ground.waiting)
        retain("timeline", places["timeline"], self.timeline.draw, self.timeline.stops)
        retain("header", places["header"], self._draw_header)
        retain("buttons", places["buttons"], self._draw_buttons)

    def _draw_lists(self, ui: Ui, box: Box) -> None:
        used = draw_matters(ui, self.view, box._replace(h=0.6 * box.h))
        ui.panel(rest := box._replace(y=box.y + used, h=box.h - used))
        ui.block("log", rest)
        draw_entries(ui, self.view, rest)

    def _draw_header(self, ui: Ui, box: Box) -> None:
        view = self.view
        ui.block("header", box)
        if view.seat:
            header = view.read("header", partial(header_of, view.game, view.seat))
        else:
            header = Header(translate("A simulated history"), "", ())
        draw_player(ui, header, view.game.day, is_focusable=True)
        open_menu = partial(setattr, view, "dialog", ("menu", None))
        draw_corner(ui, "header", [Control("menu", "", "list", open_menu, "", translate("Menu"))])

    def _draw_buttons(self, ui: Ui, box: Box) -> None:
        ui.fill(box, ui.colours.bar)
        ui.block("buttons", box)
        row = box.inset(GAP, 7.0)
        if self.is_over_scene:
            label = translate("Back to the council ({key})", key=ui.hint("minimap"))
            wide = ui.text_width(label, 15, "bold") + 50.0
            if button(ui, "watch.council", row._replace(x=row.right - wide, w=wide), label, "landmark", primary=True):
                ui.later(self.app.pop)
            row = row._replace(w=row.w - wide - GAP)
        draw_shortcuts(ui, row, panel_shortcuts(self.view, self.show), time_shortcuts(self.view))
        if ui.action("diplomacy"):
            self.show("diplomacy")
        if self.view.seen.convoys.sender and ui.action("convoys"):
            self.show("convoys")
        if ui.action("timeline_tree"):
            self.show("history", "branches")
        if ui.action("search"):
            self.view.open("history", self.view.shown if self.view.panel == "history" else None)
            ui.focus = ui.coming = "history.search"
            ui.memory["history.words"] = ""
        if ui.action("council"):
            self._show_next_motion()

    def _show_next_motion(self) -> None:
        if motions := self.view.motions():
            self.view.show_motion(motions[0])
        else:
            self.view.tell(translate("No motion is before the council."))

    def show(self, panel: str, topic: str | None = None) -> None:
        """Open a main panel for the player's own state or organisation, or close it if that is what it shows."""
        view = self.view
        about = {"state": view.seat or view.game.names.states[0], "organisation": view.focus}.get(panel, topic)
        if (view.panel, view.shown) == (panel, about):
            view.leave()
        else:
            view.open(panel, about)

    def _follow_exits(self, ui: Ui) -> None:
        """Go where this frame leads. Esc closes the panel, then the map; without a scene to return to, it opens the menu."""
        view, game, turn = self.view, self.view.game, self.view.asked
        is_escape = not any(tip.pinned for tip in tips_of(ui).stack) and ui.action("menu")
        has_ended, self._was_over = game.is_over and not self._was_over, game.is_over
        if has_ended and not view.seat:
            self.app.push(ending_of(self.app, game))
        elif turn and turn.kind == VOTE and (game.is_past or not turn.seat or view.schedule.decision_of(turn) is None):
            view.asked = view.schedule.early = None
            self.app.push(motion_screen(self.app, game, view.seat, int(turn.subject)))
        elif view.panel == "vote":
            self.app.push(ruling_screen(self.app, game, view.shown))
            view.close()
        elif view.panel == "crisis":
            serial = view.shown
            view.close()
            self.app.push(crisis_screen(self.app, view, serial))
        elif is_escape and view.panel:
            view.leave()
        elif self.is_over_scene and (turn or is_escape or ui.action("minimap")):
            self.app.pop()
        elif is_escape:
            view.dialog = ("menu", None)
