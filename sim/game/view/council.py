"""The council as one seat knows it. Screens and seats import the council's record types from here."""

from collections.abc import Callable
from functools import partial

from sim.game.ai.appeal_preview import Prospect, prospect
from sim.game.cards.membership_feedback import Coming, prepare_who_comes
from sim.game.diplomacy.actions import AmendableClause, actions
from sim.game.diplomacy.available_orders import FREE as FREE
from sim.game.diplomacy.available_orders import Action, OrderCatalogue, diplomatic_orders, on_motion
from sim.game.diplomacy.available_orders import Price as Price
from sim.game.diplomacy.tabling import Support, key_reforms, likely_support
from sim.game.forecasting.forecast import Ticket
from sim.game.forecasting.service import BRANCHES, YEARS
from sim.game.view.bargains import Bargains
from sim.game.view.slow_query import slow_query
from sim.game.view.stakes import Stakes
from sim.game.view.subject import cached_until_change
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.orders.order import Order
from sim.rules.orders.prices import open_motion_index


class Council(Bargains, Stakes):
    """Motions and what a seat can do about them. Nothing here depends on the ballots of other players."""

    @slow_query
    def appeal_prospect(self, decision: OpenDecision, option: str) -> Callable[[], Prospect | None]:
        """What the council would make of an answer to a decision; None unless it is an appeal that opens a motion."""
        if decision.kind != "appeal" or option == "none":
            return lambda: None
        return partial(prospect, self.position(), self.game.levels, decision, option)

    @slow_query
    def support(self, order: Order) -> Callable[[], Support | None]:
        """The votes that a motion would have if the seat tabled it today; None if it would not open."""
        position = self.position()
        return partial(likely_support, position.space, position.setting, position.names, order)

    @cached_until_change
    def actions(self) -> list[Action]:
        """Return every initiative of the seat with its price and any refusal, available ones first. A spectator has none."""
        return actions(self.sealed_world(), self.game.setting, self.game.names, self.seat) if self.seat else []

    def actions_on(self, serial: int) -> list[Action]:
        """Return the `actions` that concern one open motion."""
        catalogue = self._catalogue()
        return [*on_motion(catalogue, catalogue.space.world.proposals[open_motion_index(catalogue.space, serial)])]

    @slow_query
    def help_as(self, organisation: str, status: int) -> Callable[[], Coming]:
        """The chances that allies would send troops if the seat had a status (`kinds.SEAT_STATUSES`) in an organisation."""
        return prepare_who_comes(self.game, str(self.seat), organisation, status)

    @cached_until_change
    def diplomatic_actions(self) -> list[Action]:
        """Return the `actions` of the groups `diplomacy` and `membership`."""
        return [*diplomatic_orders(self._catalogue())]

    @cached_until_change
    def with_amount(self, action: Action, value: float) -> Action:
        """Return an action at another amount, with the price and any refusal for that amount."""
        catalogue, order, price = self._catalogue(), action.order._replace(value=value), action.price
        match order.kind:
            case "pay":
                price = catalogue.reward(self.game.names.state(order.whom), order.option, value).price
            case "press":
                price = catalogue.pressure(self.game.names.state(order.whom), order.option, value).price
            case "budget":
                price = catalogue.readiness(value).price
            case "lobby":
                price = price._replace(influence=value)
        return action._replace(order=order, price=price, refusal=self.game.try_order(order))

    def amendment(self, organisation: str, clause: int, value: float) -> Action:
        """Return the proposal of a new value for a clause."""
        return self._catalogue().amendment(self.game.names.organisation(organisation), clause, value)

    def _catalogue(self) -> OrderCatalogue:
        return OrderCatalogue(self.sealed_world(), self.game.setting, self.game.names, str(self.seat))

    @cached_until_change
    def proposals(self) -> list[Action]:
        """Return the motions that the seat can table in the focus organisation."""
        return self.game.proposals(self.seat) if self.seat else []

    @cached_until_change
    def reforms(self) -> list[Action]:
        """Return the seat's amendments to the key clauses of the focus organisation."""
        return key_reforms(self.sealed_world(), self.game.setting, self.game.names, self.seat) if self.seat else []

    @cached_until_change
    def clauses(self, organisation: str) -> list[AmendableClause]:
        """Return every clause of an organisation's charter, with any reason why the seat may not amend it."""
        return self.game.clauses(self.seat or self.game.names.states[0], organisation)

    def watch(self) -> Ticket:
        """Return this month's forecast of the next `YEARS`, which runs in the background."""
        return self.game.foresight.watch(YEARS, BRANCHES, self.seat)
