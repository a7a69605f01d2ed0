"""The decisions on help that a war puts to its defender beside its orders: a patron's price, and a second appeal."""

from datetime import timedelta

from sim.game.session import Game
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.orders.prices import open_crisis_index
from sim.rules.vocab import kinds

ENOUGH, REMEMBERED = 2, timedelta(weeks=4)
"""The refusals of one kind of call after which ministers give the next, and for how long a refusal counts."""
DECLINING = {"price": "no", "appeal": "none"}
"""The option that declines each kind of call."""


def is_call(game: Game, decision: OpenDecision) -> bool:
    """Return whether a decision is on a patron's price or on a second appeal."""
    if decision.kind != "appeal" or (crisis := open_crisis_index(game.space, decision.subject)) < 0:
        return decision.kind == "price"
    return bool(game.space.world.crises["second_appeal"][crisis] == kinds.SECOND_APPEAL_OFFERED)


def call_of(game: Game, seat: str, serial: int) -> OpenDecision | None:
    """Return a seat's decision of that kind which is due today in a crisis, or None."""
    due = (one for one in game.waiting(seat) if one.subject == serial and one.deadline <= game.today)
    return next((one for one in due if is_call(game, one)), None)


def is_declined_enough(game: Game, decision: OpenDecision) -> bool:
    """Return whether a call only repeats what its seat has lately declined twice. An ally that is about to leave is news."""
    crisis = game.space.world.crises[open_crisis_index(game.space, decision.subject)]
    if decision.kind == "price" and (crisis["tired_ally"] or crisis["force_at_a_price"]):
        return False
    refusal, since = (decision.state, decision.kind, decision.subject, DECLINING[decision.kind]), game.today - REMEMBERED
    recent = (entry for entry in game.past_orders if entry["day"] > since.isoformat())
    return sum(tuple(map(entry.get, ("state", "kind", "subject", "option"))) == refusal for entry in recent) >= ENOUGH
