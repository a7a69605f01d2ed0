"""The ways out of playing in the council scene: the full map, the menu's dialogs, and the ending."""

from typing import TYPE_CHECKING

from sim.game.session import Game
from sim.gui.kit.core import Ui
from sim.gui.screens.flow.dialogs import draw_dialog
from sim.gui.screens.flow.downfall import ending_of
from sim.gui.screens.flow.messages import draw_messages
from sim.gui.screens.flow.records import remember
from sim.gui.screens.flow.watching import FullMap
from sim.gui.screens.play.screen import PlayScreen
from sim.gui.view_state import View

if TYPE_CHECKING:
    from sim.gui.app import App


class PlayExits:
    """Opens the screens to which a `PlayScreen` leads."""

    def __init__(self, app: "App") -> None:
        self.app = app

    def open_map(self, view: View, panel: str = "", shown: object = None) -> None:
        """Show the full map, which asks what the scene would ask, with one of its panels if that is named."""
        screen = FullMap(self.app, view.game)
        screen.inner.view.schedule, screen.inner.view.seat = view.schedule, view.seat
        if panel:
            screen.inner.view.open(panel, shown)
        self.app.push(screen)

    def draw_dialogs(self, ui: Ui, view: View) -> None:
        """Draw the open dialog and the notifications. A panel that the menu has asked for opens on the map."""
        view.wait_for_autosave(patient=False)
        if view.dialog is not None:
            draw_dialog(ui, view)
        draw_messages(ui, view)
        if view.panel:
            self.open_map(view, view.panel, view.shown)
            view.leave()

    def end(self, game: Game) -> None:
        """Store the players' results and show the ending. A failed game has no results."""
        if game.failure is None:
            remember(self.app, game)
        self.app.push(ending_of(self.app, game))


def play_screen(app: "App", game: Game) -> PlayScreen:
    """Return the screen on which a game is played."""
    return PlayScreen(app, game, PlayExits(app))
