"""The released names of the former battle screen. They lead to the fight in the council scene."""

from sim.game.battles.battle import Battle, fights_of
from sim.game.turns.questions import PLAN, Turn
from sim.gui.screens.hud.map_layer import MapLayer
from sim.gui.view_state import View

PANEL = "operations"


class Operations:
    """Turns a request for the panel `PANEL` into the scene's question about that fight. It draws nothing itself."""

    def __init__(self, view: View, ground: MapLayer) -> None:
        self.view, self.ground = view, ground

    def tend(self) -> None:
        """Close the panel, and ask for its fight if the player has a part in it."""
        view = self.view
        if view.panel == PANEL:
            if not view.game.is_past and can_lead(view, view.shown):
                self.face(int(view.shown), str(view.seat))
            view.leave()

    def face(self, serial: int, state: str) -> None:
        """Ask a state for its plan in a crisis's fight."""
        self.view.present(Turn(state, PLAN, serial))

    def close(self) -> None:
        """Do nothing: there is no thread to stop."""


def can_lead(view: View, serial: int) -> bool:
    """Return whether the player has a part in a crisis's fight."""
    seat = view.seat
    return seat is not None and serial in fights_of(view.game.space, view.game.names.state(seat))


__all__ = ["PANEL", "Battle", "Operations", "can_lead"]
