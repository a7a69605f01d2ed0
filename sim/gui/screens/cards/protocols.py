"""What the parts of the card table use of that table."""

from typing import Protocol

from sim.game.cards.cabinet import Cabinet
from sim.game.view.seat import SeatView
from sim.gui.kit.core import Ui
from sim.gui.screens.cards.card_detail import EventCard
from sim.gui.view_state import View


class TableControls(Protocol):
    """The part of `sim.gui.screens.cards.card_table.CardTable` that its cards and boxes use. The members are documented there."""

    view: View
    cabinet: Cabinet
    seen: SeatView
    event: EventCard
    raised: int
    is_dealing: bool

    @property
    def covers(self) -> bool: ...
    def is_asked(self, ui: Ui) -> bool: ...
    def start_month(self) -> None: ...
