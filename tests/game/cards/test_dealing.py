"""The month's cards: always more than there is time for, and nothing read twice while there is something new."""

from datetime import date

import pytest

from sim.game.cards import dealing
from sim.game.cards.generic_cards import OF_A_NEIGHBOUR, generic_cards, neighbour
from sim.game.cards.ledger import Reached
from sim.game.session import Game


def armenia(known: tuple[str, ...] = ()) -> Game:
    """A game on the morning of 28 September 2020: Armenia chairs the council, and has time for three matters."""
    return Game.start("real-timeline", 5, {"ARM": "person"}, bookmark="forty-four-days", known=known)


@pytest.mark.parametrize("known", [(), tuple(generic_cards())])
def test_there_is_always_more_on_the_table_than_there_is_time_for(known):
    cabinet = armenia(known).cabinet
    assert len(dealing.chosen(cabinet)) > cabinet.attention
    for name, aim in cabinet.ledger.aims.items():  # as in the last month, when every aim is decided
        cabinet.ledger.reached.append(Reached(name, aim.day.toordinal(), 1.0))
    cabinet.look_ahead(2).run()
    assert len(dealing.chosen(cabinet)) > cabinet.attention


def test_a_card_that_was_read_in_another_game_has_other_words_or_waits_until_there_is_nothing_new():
    game = armenia(tuple(generic_cards())[:60])
    cabinet, read = game.cabinet, []
    for month in (10, 11, 12):
        read += [
            card.name for card in cabinet.deal() if dealing.is_known(cabinet, card.name) and not cabinet.ledger.words[card.name]
        ]
        cabinet.ledger.levels = cabinet.ledger.levels._replace(threat=50.0, home=50.0, trust=50.0)  # nobody is to fall
        game.pass_time(date(2020, month, 1), answers=False)
    assert read == []


def test_nobody_borrows_a_general_from_the_country_that_shoots_at_him():
    cabinet = Game.start("real-timeline", 3, {"RUS": "person"}, bookmark="bloody-january").cabinet
    found = {neighbour(cabinet, f"{name} {again}") for name in OF_A_NEIGHBOUR for again in range(20)}
    assert "UKR" not in found and {"KAZ", "BLR"} <= found


@pytest.mark.parametrize(("state", "is_small"), [("RUS", False), ("KGZ", True)])
def test_cards_of_small_countries_are_not_dealt_to_great_ones(state, is_small):
    """Moscow has more than one hotel, and more than eleven people who talk aeroplanes down."""
    game = Game.start("real-timeline", 1, {state: "person"}, bookmark="bloody-january")
    small = ("a-summit-and-one-hotel", "on-the-twentieth-they-stop", "the-quiet-barracks")
    assert [dealing.fits(game.cabinet, name) for name in small] == [is_small] * len(small)


def test_a_card_that_names_a_day_comes_on_it():
    """What is announced on the first of a month for the twentieth is there on the twentieth."""
    follows = generic_cards()["it-is-the-twentieth"].follows
    assert follows is not None and 1 + follows.days == 20
