"""The methods with which a game shows wants, offers, deals and the motions that a state can table."""

from sim.game.core.position import GamePosition
from sim.game.diplomacy import deal_view
from sim.game.diplomacy.available_orders import Action, OrderCatalogue, influence_price
from sim.game.diplomacy.deal_view import Deal, Promise, Want
from sim.game.diplomacy.motion_view import Aims
from sim.game.diplomacy.offers import Offer, OfferDesk
from sim.game.diplomacy.tabling import clause_motions
from sim.narration.deals import BUSINESS
from sim.narration.names import describe_clause
from sim.rules.engine import quotes
from sim.rules.orders.order import Order
from sim.rules.vocab import deals as terms
from sim.rules.vocab import kinds
from sim.rules.world.business import RULE_CLAUSES
from sim.rules.world.law import FIRST_DECLARED
from sim.utils.language.translation import translate

SIDES = {"yes": terms.YES, "no": terms.NO}


class Bargaining(GamePosition):
    """The bargaining part of `sim.game.session.Game`. States are given by id, and motions by serial.

    Every method raises ValueError for a motion that is not pending.
    """

    def aims(self, serial: int, seat: str | None = None) -> Aims:
        """Return how far the AI's goals determine the votes on a motion."""
        raise NotImplementedError

    def wants(self, state: str, motion: int | None = None) -> list[Want]:
        """Return a state's one or two strongest wants, in general or on a motion."""
        state = self.names.state_id(state)
        return deal_view.wants(self.space, self.setting, self.names, state, motion)

    def offers(self, motion: int, state: str, whom: str | None = None, side: str = "yes") -> list[Offer]:
        """Return what a state can offer one voter, or each, for a "yes" or a "no". The best offer comes first."""
        state, whom = self.names.state_id(state), whom and self.names.state_id(whom)
        if side not in SIDES:
            raise ValueError(f"an offer buys a yes or a no, not {side!r}")
        return self._desk(state).on_motion(motion, SIDES[side], whom, self.aims(motion, state))

    def demands(self, motion: int, state: str) -> list[Offer]:
        """Return what a state can ask for its own vote, likeliest first."""
        state = self.names.state_id(state)
        return self._desk(state).demands(motion, self.aims(motion, state))

    def membership_offers(self, state: str, whom: str) -> list[Offer]:
        """Return what a state can offer a member to stay or to leave, or an outsider to apply."""
        state, whom = self.names.state_id(state), self.names.state_id(whom)
        return self._desk(state).on_membership(whom)

    def offers_for(self, state: str, whom: str, request: str, subject: int = 0) -> list[Offer]:
        """Return what a state can offer for "troops" (`subject`: a force's serial), "support", "base_open" or "base_closed"."""
        state, whom = self.names.state_id(state), self.names.state_id(whom)
        known = [terms.TERMS[term] for term in terms.REQUESTS if term not in SIDES.values()]
        if request not in known:
            raise ValueError(f"an offer can ask for {', '.join(known)}, not for {request!r}")
        return self._desk(state).request(whom, terms.TERMS.index(request), subject)

    def deals(self, state: str | None = None) -> list[Deal]:
        """Return the unfinished and the latest finished offers and deals of one state or of all, oldest first."""
        state = state and self.names.state_id(state)
        return deal_view.deals_of(self.space, self.setting, self.names, state)

    def deal(self, number: int) -> Deal:
        """Return the deal that a decision of kind `deal` or `keep` has as its subject. Raises ValueError if there is none."""
        rows = (self.space.world.deals["number"] == number).nonzero()[0]
        if number <= 0 or not len(rows):
            raise ValueError(f"there is no deal {number}")
        return deal_view.deal_at(self.space, self.setting, self.names, int(rows[0]))

    def promises_on(self, motion: int, state: str) -> list[Promise]:
        """Return the promises that bind a state's vote on a motion."""
        state = self.names.state_id(state)
        return deal_view.promises_on(self.space, self.names, motion, state)

    def proposals(self, state: str) -> list[Action]:
        """Return the motions that a state can table in the focus organisation or on a declared clause, with their costs."""
        state = self.names.state_id(state)
        world, names, catalogue = self.space.world, self.names, OrderCatalogue(self.space, self.setting, self.names, state)
        focus, index = int(world.now["focus"][0]), names.state(state)
        procedure = world.procedures[focus, kinds.USE_OF_FORCE]
        ballot = kinds.SIMPLE_MAJORITY if procedure.majority <= 0.5 else kinds.QUALIFIED_MAJORITY
        amendments = [(RULE_CLAUSES[kinds.USE_OF_FORCE], float(kinds.CONSENSUS if procedure.rule > kinds.UNANIMITY else ballot))]
        strength, clause, value = quotes.read_want(world, self.setting, focus, index, terms.CLAUSE, -1, -1)
        if strength > 0.0 and clause < FIRST_DECLARED and (int(clause), value) not in amendments:
            amendments.insert(0, (int(clause), value))
        found = [catalogue.amendment(focus, *one, describe_clause(*one, names, names.language, True)) for one in amendments]
        rival, price = int(quotes.read_rival(world, focus, index)), influence_price(float(catalogue.parameters.lobby_cost))
        for business, template in BUSINESS.items():
            if business != terms.STATEMENT or rival >= 0:
                named = names.states[rival] if business == terms.STATEMENT else None
                label = translate(template, names.language, state=names.text("states", index), named=names.text("states", rival))
                found.append(
                    catalogue.action(Order(state, "propose", terms.BUSINESS[business], whom=named), "council", label, price)
                )
        return [*found, *clause_motions(self.space, self.setting, names, state)]

    def _desk(self, state: str) -> OfferDesk:
        return OfferDesk(self.seen_by(state), self.setting, self.names, state)
