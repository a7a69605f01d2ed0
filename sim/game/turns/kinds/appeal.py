"""The seat's appeal to its alliance in the crisis that its calendar has announced."""

from collections.abc import Iterator
from functools import partial

from sim.game.briefs.chapters import own_appeal_brief
from sim.game.briefs.records import Brief
from sim.game.briefs.wars import announced_appeal_brief
from sim.game.turns.calendar_facts import score_facts
from sim.game.turns.kinds.decision import Decision
from sim.game.turns.kinds.plan import war_facts
from sim.game.turns.questions import Facts, Move
from sim.game.view.appeals import Appeals, calendar_of
from sim.game.view.wars import Wars
from sim.rules.vocab import kinds


class AnnouncedAppeal(Decision):
    """A choice between troops, weaker help and nothing, each with a forecast of the score."""

    @property
    def wars(self) -> Wars:
        """What the seat knows of its crisis."""
        return Wars(self.game, self.seat)

    def presents(self) -> bool:
        """See `Decision.presents`."""
        return self.decision.kind == "appeal" and self.decision == self.wars.appeal()

    def answers(self) -> Iterator[Move]:
        """Yield the requests."""
        for one in self.wars.requests(self.decision.subject):
            yield self.answer(one.id, "appeal", partial(self.game.give, one.order), partial(self._forecast, one.id), one.order)

    def _forecast(self, id: str) -> Facts:
        forecast = self.wars.rehearse(self.decision.subject).result()[id]
        outlook = {"ground": round(forecast.ground, 3), "dead": round(forecast.dead), "settled": round(forecast.settled, 3)}
        chance = {} if forecast.granted is None else {"chance": round(forecast.granted, 3)}
        return {"outlook": {**outlook, **score_facts(forecast.outcomes)}, **chance}

    def brief(self) -> Iterator[Brief]:
        """Yield the appeal's."""
        crisis, calendar = self.decision.subject, calendar_of(self.game, self.seat)
        brief, measure = announced_appeal_brief(self.wars, crisis), self.game.setting.calendar_plan["measure"].item(0)
        if isinstance(calendar, Appeals):
            brief = own_appeal_brief(calendar, brief, self.wars.needs_ruling(crisis, kinds.INSTRUMENTS[measure]))
        yield brief

    def facts(self) -> Facts:
        """Return the `war`."""
        return war_facts(self.game, self.seat, self.decision.subject, "appeal")
