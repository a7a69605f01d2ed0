"""On every matter, every kind of voter leans the right way: who is concerned, who is accused, the friends and enemies of both."""

from typing import NamedTuple

import pytest
from rules.dynamics.dynamics_world import FAR, FRIEND, LEADER, SMALL, VICTIM, Small, small_world

from sim.rules.compiler import call
from sim.rules.judgement import vote
from sim.rules.judgement.vote import leaning_of
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.pools import open_crisis, open_proposal

VOTER, CONCERNED, ACCUSED = FRIEND, VICTIM, SMALL
"""A member without ties, the state that the motion is about, and the one that it speaks or acts against: members all."""


class Motion(NamedTuple):
    """A motion, and which way friends of the state concerned and friends of the accused lean: 1 for, -1 against, 0 either."""

    matter: int
    friends: int
    of_accused: int
    instrument: int = kinds.NO_INSTRUMENT
    crisis: int = kinds.NO_CRISIS
    subject: int = -1
    value: float = 0.0
    mover: int = CONCERNED
    target: int = CONCERNED


ATTACK = {"crisis": kinds.AGGRESSION}
MOTIONS = {
    "troops": Motion(kinds.USE_OF_FORCE, 1, -1, kinds.COLLECTIVE_DEFENCE, **ATTACK),
    "peacekeepers against unrest from outside": Motion(kinds.USE_OF_FORCE, 1, -1, kinds.PEACEKEEPERS, kinds.UNREST),
    "material aid": Motion(kinds.AID, 1, -1, kinds.MATERIAL_AID, **ATTACK),
    "a mission to a border": Motion(kinds.AID, 1, -1, kinds.MISSION, kinds.BORDER_CLASH),
    "a statement on an attack": Motion(kinds.DECLARATION, 1, -1, kinds.STATEMENT, **ATTACK),
    "a plain text": Motion(kinds.DECLARATION, 1, -1, kinds.STATEMENT, subject=ACCUSED, mover=FAR),
    "a text that says too little": Motion(kinds.DECLARATION, -1, 0, kinds.STATEMENT, value=0.9, mover=FAR),
    "admission": Motion(kinds.MEMBERSHIP, 1, 0, subject=kinds.MEMBER),
    "the status of an observer": Motion(kinds.MEMBERSHIP, 1, 0, subject=kinds.OBSERVER),
    "suspension at its own wish": Motion(kinds.MEMBERSHIP, 1, 0, subject=kinds.SUSPENDED),
    "suspension": Motion(kinds.MEMBERSHIP, -1, 0, subject=kinds.SUSPENDED, mover=FAR),
    "expulsion without a mover": Motion(kinds.MEMBERSHIP, -1, 0, subject=kinds.EXPELLED, mover=-1),
    "suspension as a measure": Motion(kinds.SUSPENDING, -1, 0, kinds.SUSPENSION, subject=kinds.SUSPENDED, mover=FAR),
    "a ban on trade": Motion(kinds.SANCTIONS, -1, 0, kinds.BAN_ON_TRADE, mover=FAR),
    "an amendment": Motion(kinds.AMENDMENT, 1, 0, subject=3, value=1.0, target=-1),
    "a question of procedure": Motion(kinds.PROCEDURE, 1, 0, target=-1),
    "recognition": Motion(kinds.RECOGNITION, 1, 0, subject=CONCERNED),
    "a foreign base": Motion(kinds.FOREIGN_BASE, 1, 1, subject=0),
}


def council(motion: Motion) -> Small:
    """A world in which the motion is tabled in slot 0 and nobody has ties to anybody."""
    small = small_world()
    world = small.world
    for field in ("affinity", "dependence", "grievance", "debt", "pressure", "threat"):
        world.pairs[field] = 0.0
    world.bases["host"][0], world.bases["holder"][0] = CONCERNED, ACCUSED
    serial = 0
    if motion.crisis != kinds.NO_CRISIS:
        call(open_crisis, world, motion.crisis, CONCERNED, ACCUSED, 0.7, 0.9, 0.6, 1, 1, NEVER, 0.1, -1, -1, 7)
        serial = int(world.crises["serial"][0])
    call(
        open_proposal, world, 0, motion.matter, motion.instrument, motion.instrument, serial, motion.target, motion.mover,
        motion.subject, motion.value, int(world.now["day"][0]) + 1, 7, 0,
    )  # fmt: skip
    return small


def utility(small: Small, voter: int) -> float:
    """How much a voter wants the motion, the leading power's pull included."""
    leaning = call(leaning_of, small.world, small.setting, 0, voter)
    return call(vote.weigh, small.world, small.setting, 0, voter, leaning)


def befriend(small: Small, voter: int, other: int) -> None:
    """A friend: close, and owing a favour."""
    small.world.pairs["affinity"][voter, other] = 0.8
    small.world.pairs["debt"][voter, other] = 0.5


def estrange(small: Small, voter: int, other: int) -> None:
    """An enemy: distant, afraid, and with a score to settle."""
    small.world.pairs["affinity"][voter, other] = -0.8
    small.world.pairs["threat"][voter, other] = 0.8
    small.world.pairs["grievance"][voter, other] = 0.8


def has_sign(change: float, sign: int) -> bool:
    """Whether a change goes the way that it should; 0 asks for none at all."""
    return change == 0.0 if sign == 0 else change * sign > 0.0


def test_every_matter_is_tried():
    assert {motion.matter for motion in MOTIONS.values()} == set(range(len(kinds.MATTERS)))


@pytest.mark.parametrize("name", MOTIONS)
def test_the_state_concerned_votes_for_itself(name):
    small = council(MOTIONS[name])
    neutral, own = utility(small, VOTER), utility(small, CONCERNED)
    assert has_sign(own - neutral, MOTIONS[name].friends)
    assert abs(own - neutral) > 3.0, "its own case outweighs all habits"


@pytest.mark.parametrize("name", MOTIONS)
def test_friends_and_enemies_of_the_state_concerned_part_ways(name):
    for tie, sign in ((befriend, 1), (estrange, -1)):
        small = council(MOTIONS[name])
        neutral = utility(small, VOTER)
        tie(small, VOTER, CONCERNED)
        assert has_sign(utility(small, VOTER) - neutral, sign * MOTIONS[name].friends), tie.__name__


ACCUSING = [name for name, motion in MOTIONS.items() if motion.of_accused]


@pytest.mark.parametrize("name", [name for name in ACCUSING if MOTIONS[name].of_accused < 0])
def test_the_accused_votes_against_what_is_turned_against_it(name):
    small = council(MOTIONS[name])
    assert utility(small, ACCUSED) < utility(small, VOTER) - 3.0
    assert float(small.world.votes["probability"][0, ACCUSED]) < 0.1


@pytest.mark.parametrize("name", ACCUSING)
def test_friends_and_enemies_of_the_accused_part_ways(name):
    small = council(MOTIONS[name])
    neutral = utility(small, VOTER)
    befriend(small, VOTER, ACCUSED)
    friendly = utility(small, VOTER)
    estrange(small, VOTER, ACCUSED)
    hostile = utility(small, VOTER)
    assert (friendly - hostile) * MOTIONS[name].of_accused > 0.0
    assert (friendly - neutral) * MOTIONS[name].of_accused >= 0.0 >= (hostile - neutral) * MOTIONS[name].of_accused


@pytest.mark.parametrize("name", MOTIONS)
def test_the_leading_power_pulls_the_dependent_its_own_way(name):
    for tie, sign in ((befriend, 1), (estrange, -1)):
        small = council(MOTIONS[name])
        small.world.pairs["dependence"][VOTER, LEADER] = 0.7
        small.setting.parameters["vote_pull_scale"] = 100.0  # so that no leaning is full already
        neutral, pulled = utility(small, LEADER), utility(small, VOTER)
        tie(small, LEADER, CONCERNED)
        assert has_sign(utility(small, LEADER) - neutral, sign * MOTIONS[name].friends), tie.__name__
        assert has_sign(utility(small, VOTER) - pulled, sign * MOTIONS[name].friends), tie.__name__


def test_a_leading_power_under_sanction_is_held_by_those_who_depend_on_it():
    for name in ("suspension", "expulsion without a mover"):
        small = council(MOTIONS[name]._replace(target=LEADER))
        free = utility(small, VOTER)
        small.world.pairs["dependence"][VOTER, LEADER] = 0.7
        assert utility(small, VOTER) < free - 1.0
        assert utility(small, LEADER) < -3.0


def test_favour_that_was_bought_counts_for_its_buyer_on_every_matter():
    for name, motion in MOTIONS.items():
        small = council(motion)
        before = utility(small, VOTER)
        small.world.votes["lobbied"][0, VOTER] = 10.0
        assert utility(small, VOTER) > before, name
