"""The forecast of a war over land follows the front, and tells only what an order changes for sure."""

from datetime import date

import pytest
from led_fights import Outlook, led_by

from sim.game.battles.battle import Battle
from sim.game.session import Game
from sim.rules.vocab import theatre as words


@pytest.fixture(scope="module")
def invader():
    """Russia in Ukraine on the first of May, as its staff has led it."""
    game = Game.start("real-timeline", 2, {"RUS": "person"}, bookmark="bloody-january")
    game.advance(date(2022, 5, 1), answers=False)
    return game


def battle_with(game: Game, taken: int) -> Battle:
    """The war with so many of its five places wholly the invader's, and everybody on his own side of the front."""
    fork = Battle(game, led_by(game, "RUS")[0], "RUS")
    rows = fork.space.world.theatre_places[fork.slot]
    rows["status"][fork.places] = [words.LOST if place < taken else words.HELD for place in range(len(fork.places))]
    troops, last = fork.space.world.formations[fork.slot], len(fork.places) - 1
    for row in range(words.FIRST[2]):
        stands = row % words.EACH_SIDE
        own = min(stands, taken - 1) if troops["side"][row] == words.CHALLENGER else max(last - stands, taken)
        troops["place"][row] = troops["stood"][row] = fork.places[own]
    fork.space.world.theatres["taken"][fork.slot] = float(rows["worth"][fork.places[:taken]].sum())
    return fork


def test_who_holds_more_places_is_told_that_more_is_his_when_an_order_expires(invader):
    """The end of this war is years away, and by then the armies have decided it, not today's front."""
    ground = [Outlook(battle_with(invader, taken), lives=600).ground for taken in (1, 2, 4)]
    assert ground[0] + 5.0 < ground[1] < ground[2] - 5.0


def test_what_is_his_in_the_end_is_what_the_places_say_life_by_life(invader):
    battle = battle_with(invader, 4)
    outlook = Outlook(battle)
    given_back = [kept for end, kept in zip(outlook.ended, outlook.keeps, strict=True) if end == words.SETTLED]
    assert all(kept == 0.0 for kept in given_back), "who signs leaves what he took"
