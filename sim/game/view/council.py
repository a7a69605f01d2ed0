"""The council as one seat knows it."""

from collections.abc import Callable
from functools import partial

from sim.game.ai.appeal_preview import Prospect, prospect, prospect_of_amendment
from sim.game.ai.vote_prediction import Rehearsal
from sim.game.view.slow_query import slow_query
from sim.game.view.subject import Subject
from sim.orders.dispatch import OpenDecision
from sim.orders.order import Order


class Council(Subject):
    """Motions and what a seat can do about them. The ballots of other players are sealed."""

    @slow_query
    def appeal_prospect(self, decision: OpenDecision, option: str, advice: bool = False) -> Callable[[], Prospect | None]:
        """What the council would make of an answer to a decision; None unless it is an appeal that opens a motion.

        Args:
            advice: Also compute `Prospect.likely` and `Prospect.lever`, which take as long as the rest.
        """
        if decision.kind != "appeal" or option == "none":
            return lambda: None
        return partial(prospect, self._rehearsal(), self.game.levels, decision, option, advice)

    @slow_query
    def amendment_prospect(self, order: Order) -> Callable[[], Prospect | None]:
        """What the council would make of an amendment; None if no motion opens."""
        return partial(prospect_of_amendment, self._rehearsal(), self.game.levels, order)

    def _rehearsal(self) -> Rehearsal:
        return Rehearsal(self.game, self.sealed_world())
