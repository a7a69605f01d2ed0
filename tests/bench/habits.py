"""A way to answer cards without a `Table`."""

from functools import partial

from sim.game.cards.cabinet import Cabinet
from sim.game.turns.baselines import printed_worth
from sim.game.turns.moves import card_moves
from sim.game.view.cards import Cards


def played(cabinet: Cabinet) -> None:
    """Answer the cards in hand as `judgement` would, for tests that run the clock themselves."""
    while moves := [*card_moves(Cards(cabinet.game, cabinet.state))]:
        best = max(moves, key=partial(printed_worth, cabinet.game, cabinet.state))
        assert best.make() is None, best.id
