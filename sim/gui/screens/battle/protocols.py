"""What the panels of the battle screen use of that screen."""

from typing import Protocol

from sim.gui.view_state import View
from sim.orders.order import Order


class BattleControls(Protocol):
    """The part of `sim.gui.screens.battle.screen.Operations` that its panels use. The members are documented there."""

    view: View

    def begin(self) -> None: ...
    def leave_to_staff(self) -> None: ...
    def pick(self, place: int) -> None: ...
    def choose(self, kind: str) -> None: ...
    def take(self, order: Order) -> None: ...
