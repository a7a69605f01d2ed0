"""A way to answer cards without a `Table`."""

from functools import partial

from sim.game.cards.cabinet import Cabinet
from sim.game.turns.baselines import printed_worth
from sim.game.turns.kinds.cards import Hand, card_moves
from sim.game.turns.memory import Memory
from sim.game.turns.questions import HAND, Turn


def played(cabinet: Cabinet) -> None:
    """Answer the cards in hand as `judgement` would, for tests that run the clock themselves."""
    while moves := [*card_moves(Hand(Memory(cabinet.game, ()), Turn(cabinet.state, HAND)))]:
        best = max(moves, key=partial(printed_worth, cabinet.game, cabinet.state))
        assert best.make() is None, best.id
