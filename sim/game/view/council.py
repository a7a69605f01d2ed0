"""The council as one seat knows it. Screens and seats import the council's record types from here."""

from collections.abc import Callable
from functools import partial

from sim.batch.intervals import Estimate
from sim.game.ai.appeal_preview import Prospect, prospect, prospect_of_amendment
from sim.game.cards.membership_feedback import Coming, prepare_who_comes
from sim.game.diplomacy.actions import AmendableClause, actions
from sim.game.diplomacy.available_orders import POSTPONED_BY as POSTPONED_BY
from sim.game.diplomacy.available_orders import Action, OrderCatalogue, diplomatic_orders, on_motion
from sim.game.diplomacy.levers import MOTIVES as MOTIVES
from sim.game.diplomacy.motion_view import Voter as Voter
from sim.game.diplomacy.tabling import Support, key_reforms, likely_support
from sim.game.forecasting.forecast import Forecast, Ticket
from sim.game.forecasting.service import BRANCHES, YEARS
from sim.game.forecasting.vote_stakes import MOST as MOST
from sim.game.view.bargains import Bargains
from sim.game.view.slow_query import slow_query
from sim.game.view.stakes import Stakes
from sim.game.view.subject import cached_until_change
from sim.orders.dispatch import OpenDecision
from sim.orders.order import Order
from sim.orders.prices import open_motion_index
from sim.utils.messages import Message

WATCHED = {
    "crisis opened": Message("A new crisis at home"), "force mobilised": Message("A force sets out"),
    "notice of withdrawal": Message("A member gives notice"), "froze participation": Message("A member freezes"),
}  # fmt: skip
"""The kinds of event whose chance is watched. A crisis counts only in the seat's own state."""


class Council(Bargains, Stakes):
    """Motions and what a seat can do about them. Nothing here depends on the ballots of other players."""

    @slow_query
    def appeal_prospect(self, decision: OpenDecision, option: str) -> Callable[[], Prospect | None]:
        """What the council would make of an answer to a decision; None unless it is an appeal that opens a motion."""
        if decision.kind != "appeal" or option == "none":
            return lambda: None
        return partial(prospect, self.position(), self.game.levels, decision, option)

    @slow_query
    def amendment_prospect(self, order: Order) -> Callable[[], Prospect | None]:
        """What the council would make of an amendment; None if no motion opens."""
        return partial(prospect_of_amendment, self.position(), self.game.levels, order)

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

    @property
    def has_random_crises(self) -> bool:
        """Whether the scenario generates random crises. If not, forecasts cover only existing ones."""
        return bool((self.game.setting.hazards["rate"] > 0.0).any())

    def watched_chances(self, forecast: Forecast) -> list[tuple[Message, Estimate]]:
        """Return the titles and chances of the `WATCHED` events in the finished rollouts of `watch`."""
        return [
            (title, forecast.chance(kind, self.seat if kind == "crisis opened" else None))
            for kind, title in WATCHED.items()
            if kind != "crisis opened" or (self.seat and self.has_random_crises)
        ]
