"""Find the quiet days, on which nothing is due for a government and time can pass quickly."""

from sim.game.battles.battle import led_by, next_turn
from sim.game.cards.cabinet import Cabinet
from sim.game.cards.dealing import next_call
from sim.game.core.position import next_month

NEAR = 2
"""Days before something is due at which time slows down again."""


def next_matter(cabinet: Cabinet) -> int:
    """Return the next day after today with a result, card, decision or theatre turn, or else the first of next month."""
    game, ledger = cabinet.game, cabinet.ledger
    days = [next_month(game.day), next_call(cabinet), *(due.day for due in ledger.due)]
    days += [one.deadline.toordinal() for one in cabinet.waiting()]
    days += [next_turn(game, serial) for serial in led_by(game, cabinet.state)]
    return max(game.day + 1, min(days))


def is_quiet(cabinet: Cabinet) -> bool:
    """Return whether nothing is due within `NEAR` days."""
    return next_matter(cabinet) - cabinet.game.day > NEAR
