"""The decisions on help that a war puts to its defender beside its orders: a patron's price, and a second appeal."""

from sim.game.session import Game
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.orders.prices import open_crisis_index
from sim.rules.vocab import kinds


def is_call(game: Game, decision: OpenDecision) -> bool:
    """Return whether a decision is on a patron's price or on a second appeal."""
    if decision.kind != "appeal" or (crisis := open_crisis_index(game.space, decision.subject)) < 0:
        return decision.kind == "price"
    return bool(game.space.world.crises["second_appeal"][crisis] == kinds.SECOND_APPEAL_OFFERED)


def call_of(game: Game, seat: str, serial: int) -> OpenDecision | None:
    """Return a seat's decision of that kind which is due today in a crisis, or None."""
    due = (one for one in game.waiting(seat) if one.subject == serial and one.deadline <= game.today)
    return next((one for one in due if is_call(game, one)), None)
