"""What hangs on a vote: the ends of the crisis in both futures, what a motion asks for, and what members say of it."""

import pytest
from gui.games import game_on, under_consensus

from sim.game.diplomacy.motion_commitments import task_of
from sim.game.forecasting.vote_stakes import EVENTS, REACTIONS, WORTH
from sim.game.view.seat import SeatView
from sim.game.view.stakes import TITLES
from sim.rules.vocab import theatre as words


@pytest.fixture(scope="module")
def game():
    return under_consensus(game_on("2022-01-06"))


@pytest.fixture(scope="module")
def motion(game):
    return game.motion(game.motions()[0])


def test_help_that_comes_makes_it_likelier_that_the_government_holds_and_fewer_die(game, motion):
    council = SeatView(game, "KAZ").council
    stakes = council.stakes(motion.serial).result()
    order = next(one for one in council.label_stakes(motion, stakes) if one.chances.id == "held")
    assert order.title == "Order returns to Almaty" and order.chances.gap > WORTH and stakes.matters
    assert stakes.deaths[0] < stakes.deaths[1]


def test_every_consequence_and_every_end_has_a_title():
    assert TITLES.keys() >= {*EVENTS, *REACTIONS, *words.OUTCOMES}


def test_every_future_has_one_end(game, motion):
    for fates in game.fight_stakes(motion.serial):
        assert sum(fates.chance(end).value for end in words.OUTCOMES) == pytest.approx(1.0)


def test_a_motion_for_troops_says_how_many_from_whom_and_for_how_long(game, motion):
    task = task_of(game.space, game.setting, game.names, motion.serial)
    assert sum(troops for _, troops in task.sent) == pytest.approx(task.troops, rel=0.01)
    assert task.days == 30 and task.money > 0 and task.sent[0][0] == "RUS" and "KAZ" not in dict(task.sent)


def test_each_member_gives_the_reason_for_its_likely_vote(motion):
    said = {voter.state: voter.reason for voter in motion.voters}
    assert said["KAZ"] == "it is the one in need" and all(said.values())
