"""The ways out of playing in the council scene: the full map, the menu's dialogs, and the ending."""

from typing import TYPE_CHECKING

from sim.game.session import Game
from sim.gui.kit.core import Ui
from sim.gui.screens.flow.dialogs import draw_dialogs
from sim.gui.screens.flow.ending import Ending, ending_of
from sim.gui.screens.flow.game_layout import lay_out
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.flow.records import remember
from sim.gui.screens.flow.routes import game_screen
from sim.gui.screens.inspectors.registry import PANELS
from sim.gui.screens.play.screen import PlayScreen
from sim.gui.view_state import View

if TYPE_CHECKING:
    from sim.gui.app import App


class PlayExits:
    """Opens the screens to which a `PlayScreen` leads."""

    def __init__(self, app: "App") -> None:
        self.app = app
        self._falls: set[tuple[int, str, int]] = set()
        """The losses of office that have been shown, as (branch, state, day)."""

    def open_map(self, view: View, panel: str = "", shown: object = None) -> None:
        """Show the full map, with one of its panels if that is named."""
        if panel:
            view.open(panel, shown)
        self.app.ui.accept_input()
        self.app.push(GameScreen(self.app, view.game, is_over_scene=True, view=view))

    def draw_dialogs(self, ui: Ui, view: View) -> None:
        """Draw the open dialog, or the handbook. That needs no map, which might give away what the scene has yet to tell."""
        if view.panel:
            with ui.modal():
                box = lay_out(ui.screen)["panel"]
                ui.fill(box.inset(3.0), ui.colours.panel)
                PANELS[view.panel](ui, view, box)
                if ui.action("menu") or ui.action("handbook"):
                    view.leave()
        elif ui.action("handbook"):
            view.open("handbook")
        draw_dialogs(ui, view)
        if view.panel or view.dialog is not None:
            ui.accept_input()

    def show_fall(self, game: Game) -> bool:
        """Show the downfall, once, of a player who has lost office while others play on. Return whether there was one."""
        for state, cabinet in game.cabinets.items() if len(game.cabinets) > 1 and not (game.is_over or game.is_past) else ():
            if (fall := cabinet.ledger.fallen) is not None and (game.branch.number, state, fall.day) not in self._falls:
                self._falls.add((game.branch.number, state, fall.day))
                self.app.push(Ending(self.app, game, state, "fall"))
                return True
        return False

    def end(self, game: Game) -> None:
        """Store the players' results and show the ending. A failed game has no results."""
        if game.failure is None:
            remember(self.app, game)
        self.app.push(ending_of(self.app, game))


def play_screen(app: "App", game: Game) -> PlayScreen:
    """Return the screen on which a game is played."""
    return PlayScreen(app, game, PlayExits(app))


def open_replay(app: "App", game: Game) -> None:
    """Show a game on the map from its first day. Its players, if it has any, can play on in the council scene."""
    game.rewind(game.first_day)
    app.push(screen := game_screen(app, game))
    if isinstance(screen, PlayScreen):
        screen.exits.open_map(screen.view)
