"""An ally's one question on what it sends to the game's main war."""

from collections.abc import Iterator
from functools import cached_property, partial

from sim.game.briefs.records import Brief
from sim.game.briefs.relief import carried, relief_brief
from sim.game.turns.kinds.decision import Decision
from sim.game.turns.positions import answer_by_position, has_relief_to_choose
from sim.game.turns.questions import Facts, Move
from sim.game.view.relief import Offer, Relief
from sim.rules.orders.edits import Refusal


class Contingent(Decision):
    """A request for troops, answered by their number and their caveat at once."""

    @cached_property
    def relief(self) -> Relief:
        """What the seat could send."""
        return Relief(self.game, self.decision)

    @cached_property
    def offers(self) -> list[Offer]:
        """The answers. A player who has just chosen to send troops is not asked again whether to."""
        return self.relief.offers(may_refuse=answer_by_position(self.game, self.decision) is None)

    def presents(self) -> bool:
        """See `Decision.presents`."""
        return has_relief_to_choose(self.game, self.decision)

    def matters(self) -> bool:
        """Return True, even after a ballot for the troops."""
        return True

    def answers(self) -> Iterator[Move]:
        """Yield the offers."""
        for offer in self.offers:
            yield self.answer(offer.id, "contingent", partial(self._give, offer), partial(self._facts, offer), offer.orders[-1])

    def _give(self, offer: Offer) -> Refusal | None:
        return next(filter(None, map(self.game.give, offer.orders)), None)

    def _facts(self, offer: Offer) -> Facts:
        prospect, sent = self.relief.prospect(offer), offer.contingent
        facts: dict[str, object] = {
            "troops": 0 if sent is None else round(carried(sent)), "million": round(prospect.cost, 1),
            "bill": {"office": round(prospect.office, 1), "trust": round(prospect.trust, 1)},
            "outlook": {"ground": round(prospect.ground, 3), "dead": round(prospect.dead)},
        }  # fmt: skip
        if sent is not None:
            facts |= {"caveat": sent.caveat, "arrives": sent.arrives.isoformat(), "complete": sent.complete.isoformat()}
        return facts | ({"acceptance": round(self.relief.price()[1], 3)} if offer.id == "send:at_a_price" else {})

    def brief(self) -> Iterator[Brief]:
        """Yield the request's."""
        yield relief_brief(self.relief, self.offers)
