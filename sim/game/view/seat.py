"""One seat's view of a game. The window draws it, the text seat prints it and the environment encodes it."""

from sim.game.session import Game
from sim.game.view.appeals import calendar_of
from sim.game.view.calendar import Calendar
from sim.game.view.calendar_cards import CalendarCards
from sim.game.view.cards import Cards
from sim.game.view.convoys import Convoys
from sim.game.view.council import Council
from sim.game.view.fights import Fights
from sim.game.view.finances import Finances
from sim.game.view.law import Law
from sim.game.view.situation import Situation
from sim.game.view.wars import Wars


class SeatView:
    """Everything that one seat may know, by subject. It follows the game, and is cheap to create.

    Numbers are computed on first use and words only when they are read. Nothing in it depends on the scenario's future events,
    the game's random numbers or another player's ballot.
    """

    def __init__(self, game: Game, seat: str | None) -> None:
        """Look at a game from the seat of the state with this id, or as a spectator for None."""
        self.game, self.seat = game, seat

    @property
    def council(self) -> Council:
        """Motions, offers, deals and initiatives."""
        return Council(self.game, self.seat)

    @property
    def fights(self) -> Fights:
        """Battlefields, orders to troops and contingents."""
        return Fights(self.game, self.seat)

    @property
    def convoys(self) -> Convoys:
        """Routes, supply lines and the stocks that they fill."""
        return Convoys(self.game, self.seat)

    @property
    def finances(self) -> Finances:
        """Budgets, garrisons and clauses, with the orders for them."""
        return Finances(self.game, self.seat)

    @property
    def wars(self) -> Wars:
        """Reserves, terms and the appeal in an announced crisis, with what each answer leads to."""
        return Wars(self.game, self.seat)

    @property
    def situation(self) -> Situation:
        """Meters, resources, indicators, goals and debts."""
        return Situation(self.game, self.seat)

    @property
    def cards(self) -> Cards:
        """The hand, with the price, chance and effects of each answer."""
        return Cards(self.game, self.seat)

    @property
    def law(self) -> Law:
        """The organisations and their charters."""
        return Law(self.game, self.seat)

    @property
    def calendar(self) -> Calendar:
        """Visits, appeals or summits, and the three outcomes, in a start that has a calendar."""
        return calendar_of(self.game, self.seat)

    @property
    def calendar_cards(self) -> CalendarCards:
        """The cards of a start that has a calendar, with what each answer does to the outcomes and the allies."""
        return CalendarCards(self.game, self.seat)
