"""Whom garrisons obey in a coup."""

import numpy as np
import pytest
from rules.fights.cases import laid_out

from sim.rules.compiler import call
from sim.rules.fights import coups
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words

KARABAKH = "Karabakh 2020"
KEYS = range(1, 201)
HERE = 0
"""The state whose government is at stake."""


def coup(behind: float, against: float):
    """A coup on its first day, with so much power for it and against it."""
    small = laid_out(KARABAKH)
    small.world.theatres["kind"][0], small.world.theatres["aim"][0] = kinds.COUP, words.POWER
    small.world.theatre_sides["power"][0], small.world.theatre_sides["will"][0] = (behind, against), 0.5
    small.setting.parameters["coup_luck"] = 0.0
    return small


@pytest.mark.parametrize(("behind", "against", "wins"), [(3_000.0, 1_000.0, 0), (1_000.0, 3_000.0, 1)])
def test_garrisons_join_who_is_ahead(behind, against, wins):
    small = coup(behind, against)
    men = small.world.formations["men"][0, :6].reshape(2, 3).sum(axis=1)
    call(coups.declare, small.world, small.setting, 0, np.uint64(1))
    will, now = small.world.theatre_sides["will"][0], small.world.formations["men"][0, :6].reshape(2, 3).sum(axis=1)
    assert will[wins] > 0.5 > will[1 - wins]
    assert now[wins] > men[wins]
    assert now.sum() == pytest.approx(men.sum())


def test_a_junta_is_not_safe_before_the_neighbours_deal_with_it():
    small = coup(3_000.0, 1_000.0)
    theatre, keys = small.world.theatres[0], [np.uint64(key * 7919) for key in KEYS]
    small.world.theatre_sides["state"][0, words.HOLDER] = HERE

    def ends(outcome: int) -> set[int]:
        return {int(call(coups.received, small.world, small.setting, 0, key, 7.0, outcome)) for key in keys}

    theatre.against, theatre.shield = 1, 0.0
    assert ends(words.HELD_OUT) == {words.HELD_OUT}, "nobody is there who might bring the old government back"
    theatre.shield = 0.6
    assert ends(words.HELD_OUT) == {words.RUNNING}
    theatre.turn = words.DAILY
    assert ends(words.RUNNING) == {words.RUNNING, words.HELD_OUT}
    small.world.pairs["pressure"][HERE], small.world.pairs["dependence"][HERE] = -1.0, 1.0
    before = float(small.world.theatre_sides["will"][0, words.HOLDER])
    call(coups.received, small.world, small.setting, 0, keys[0], 7.0, words.RUNNING)
    assert small.world.theatre_sides["will"][0, words.HOLDER] < before
