"""The steps of a calendar: a visit, a called pledge, a summit, a telephone call, and the position on an ally's appeal."""

from collections.abc import Iterable, Iterator
from functools import partial

from sim.game.briefs.calendars import calendar_brief
from sim.game.briefs.chapters import appeal_brief, visit_brief
from sim.game.briefs.records import Brief
from sim.game.turns.calendar_facts import appeal_facts, ask_terms, change_facts, odds_facts, position_facts
from sim.game.turns.kinds.base import Kind
from sim.game.turns.kinds.decision import Decision
from sim.game.turns.kinds.vote import Vote
from sim.game.turns.questions import CATEGORIES, Facts, Move
from sim.game.view.appeals import Appeals, calendar_of, is_position
from sim.game.view.calendar import DECISIONS, Calendar
from sim.rules.orders.order import Order


class Step(Decision):
    """A decision that a calendar has dated."""

    def presents(self) -> bool:
        """See `Decision.presents`."""
        return self.decision.kind in DECISIONS

    def options(self) -> Iterator[Move]:
        """Yield the calendar's answers."""
        return _moves(self)

    def brief(self) -> Iterator[Brief]:
        """Yield the step's."""
        seen = calendar_of(self.game, self.seat)
        yield visit_brief(seen) if isinstance(seen, Appeals) else calendar_brief(seen)

    def facts(self) -> Facts:
        """Return the decision, the `call`, and the `outlook` of the crisis without and with allied troops."""
        seen, facts = calendar_of(self.game, self.seat), {**super().facts()}
        stakes = seen.stakes().result()
        assert stakes is not None  # steps come only before the crisis
        cases = stakes._asdict().items()
        facts["outlook"] = {case: {name: round(value, 1) for name, value in one._asdict().items()} for case, one in cases}
        if not isinstance(seen, Appeals) and (called := seen.call()) is not None:
            facts["call"] = {"ask": called[0].id, "whom": called[0].entry.holder, "text": called[1]}
        return facts


class Position(Vote):
    """The vote by which a calendar's state answers an ally's appeal for its brigade."""

    def presents(self) -> bool:
        """See `Decision.presents`."""
        return is_position(self.game, self.decision)

    def matters(self) -> bool:
        """Return True: these votes are the game."""
        return True

    def answers(self) -> Iterator[Move]:
        """Yield the calendar's answers."""
        return _moves(self)

    def further_moves(self) -> Iterable[Move]:
        """Return none, because such a state wins votes only by its deeds and visits."""
        return ()

    def brief(self) -> Iterator[Brief]:
        """Yield the appeal's."""
        yield appeal_brief(Appeals(self.game, self.seat), self.council, self.decision.subject)

    def facts(self) -> Facts:
        """Return the `appeal`, and the facts of its vote."""
        seen = Appeals(self.game, self.seat)
        return {"appeal": appeal_facts(seen, seen.appeals()[-1]), **super().facts()}


def _moves(kind: Kind) -> Iterator[Move]:
    seen = calendar_of(kind.game, kind.seat)
    for id, (order, subject) in seen.orders().items():
        facts = partial(_preview_facts, seen, id) if isinstance(seen, Appeals) else partial(_answer_facts, seen, id, subject)
        yield kind.answer(id, CATEGORIES.get(order.kind, "decision"), partial(seen.game.give, order), facts, order)


def _terms(seen: Calendar, order: Order, subject: str) -> Facts:
    """Return the facts of an answer that need no forecast. `subject` is the id of its ask or motion, or ""."""
    if order.kind == "phone" and order.whom:
        return {"whom": order.whom, "bill": seen.phone_bill(order.whom).model_dump()}
    if not subject:
        return {}
    if order.kind == "summit":
        return {"motion": subject, "bill": seen.entry.motions[subject].bill.model_dump()}
    return {"ask": subject, **ask_terms(next(ask for ask in seen.asks() if ask.id == subject))}


def _answer_facts(seen: Calendar, id: str, subject: str) -> Facts:
    answer = next(one for one in seen.answers() if one.id == id)
    facts = {**_terms(seen, answer.order, subject), "outlook": change_facts(seen, answer)}
    if answer.order.kind != "summit" or not subject:
        return facts
    outlook = {**facts["outlook"], "votes": odds_facts(answer.votes)}
    return facts | {"outlook": outlook, "chance": round(answer.passes, 3), "fails": {"office": -round(seen.rebuff(), 1)}}


def _preview_facts(seen: Appeals, id: str) -> Facts:
    preview = seen.previews()[id]
    cases = zip(("before", "after", "refused"), (seen.position(), *preview.cases), strict=False)
    facts: dict[str, object] = {"outlook": {case: position_facts(position) for case, position in cases}}
    if preview.order.whom or preview.ask:
        facts["whom"] = preview.order.whom
    if preview.ask:
        facts |= {"ask": preview.ask, "bill": next(one for one in seen.asks() if one.id == preview.ask).bill.model_dump()}
    if preview.order.kind == "vote":
        facts["chance"] = round(preview.passes, 3)
    return facts
