"""The forecast of a war over land follows the front, and tells only what an order changes for sure."""

from datetime import date

import numpy as np
import pytest

from sim.game.battles.battle import Battle, led_by
from sim.game.battles.order_impact import is_welcome, keeps_otherwise, moved
from sim.game.battles.outlook import Outlook
from sim.game.session import Game
from sim.theatre.order_preview import SEEN
from sim.vocab import theatre as words


@pytest.fixture(scope="module")
def invader():
    """Russia in Ukraine on the first of May, as its staff has led it."""
    game = Game.start("real-timeline", 2, {"RUS": "person"}, bookmark="bloody-january")
    game.advance(date(2022, 5, 1), answers=False)
    return game


def battle_with(game: Game, taken: int) -> Battle:
    """The war with so many of its five places wholly the invader's, and everybody on his own side of the front."""
    fork = next(battle for serial in led_by(game, "RUS") if (battle := Battle(game, serial, "RUS")).is_for_land)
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
    ground = [battle_with(invader, taken).outlook(lives=600).ground for taken in (1, 2, 4)]
    assert ground[0] + 5.0 < ground[1] < ground[2] - 5.0


def test_what_is_his_in_the_end_is_what_the_places_say_life_by_life(invader):
    battle = battle_with(invader, 4)
    outlook = battle.outlook()
    assert outlook.kept == pytest.approx(100.0 * sum(outlook.keeps) / len(outlook.keeps))
    given_back = [kept for end, kept in zip(outlook.ended, outlook.keeps, strict=True) if words.OUTCOMES[end] == "settled"]
    assert all(kept == 0.0 for kept in given_back), "who signs leaves what he took"


def test_a_point_that_may_be_luck_is_no_change_and_a_real_one_is():
    held, settled = (words.OUTCOMES.index(end) for end in ("held", "settled"))

    def outlook_with(settlements: int, keeps: tuple[float, float]) -> Outlook:
        rollouts = np.zeros((300, len(SEEN)))
        rollouts[:, SEEN.index("outcome")] = (settled,) * settlements + (held,) * (300 - settlements)
        rollouts[:, SEEN.index("kept")] = keeps * 150
        return Outlook(rollouts, words.HOLDER, [0])

    before, lucky, other = outlook_with(0, (0.5, 0.4)), outlook_with(3, (0.4, 0.5)), outlook_with(30, (0.7, 0.6))
    assert moved(before, lucky, "settled") == 0.0 and not keeps_otherwise(before, lucky)
    assert moved(before, other, "settled") == pytest.approx(0.1) and moved(before, other, "held") == pytest.approx(-0.1)
    assert keeps_otherwise(before, other)


def test_the_fall_of_a_government_is_welcome_to_who_came_for_it_and_to_nobody_else():
    assert not is_welcome("government_fallen", words.HOLDER) and is_welcome("government_fallen", words.CHALLENGER)
    assert is_welcome("held", words.HOLDER) and not is_welcome("held", words.CHALLENGER)
