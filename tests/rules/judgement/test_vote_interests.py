"""Who gains from a yes says yes, who loses says no: for every measure in every kind of crisis, from the vote to the thanks."""

import numpy as np
import pytest
from rules.dynamics.dynamics_world import FRIEND, SMALL, VICTIM, small_world
from rules.dynamics.scenes import log_vote
from rules.judgement.test_sides import befriend, estrange, has_sign, utility

from sim.rules.compiler import call
from sim.rules.fights import consequences, plans
from sim.rules.judgement import contribution, pledges
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.crises import memory
from sim.rules.world.pools import open_crisis, open_deployment, open_proposal

OWN_DOING = (kinds.COUP, kinds.ATROCITIES)
GOOD_OFFICES = (kinds.MISSION, kinds.MEDIATION, kinds.AWARD)
WARS = (kinds.AGGRESSION, kinds.BORDER_CLASH)
STOLEN = -1
"""In place of a kind: unrest over a stolen election, in which help goes to the crowd."""


def gain(kind: int, measure: int) -> int:
    """What a measure brings those who govern the state in trouble: 1 help, -1 harm, 0 neither."""
    if measure >= kinds.ENVOYS_RECALLED:
        return -1
    if kind in (*OWN_DOING, STOLEN):
        return 0 if measure in GOOD_OFFICES else -1
    return 1


def crisis_of(kind: int):
    """A crisis of VICTIM, by SMALL where states fight."""
    small = small_world()
    for field in ("affinity", "dependence", "grievance", "debt", "pressure", "threat"):
        small.world.pairs[field] = 0.0
    real = kinds.UNREST if kind == STOLEN else kind
    aggressor = SMALL if kind in WARS else -1
    call(open_crisis, small.world, real, VICTIM, aggressor, 0.7, 0.0, 0.6, 1, 1, NEVER, 0.1, -1, -1, 7)
    if kind == STOLEN:
        small.world.crises["against"][0] = 1
    return small


def tabled(kind: int, measure: int, mover: int = -1):
    """The same with a motion on a measure in slot 0, moved by a state or by nobody in particular."""
    small = crisis_of(kind)
    call(
        open_proposal, small.world, 0, kinds.MATTER_OF[measure], measure, measure, int(small.world.crises["serial"][0]), VICTIM,
        mover, -1, 0.0, int(small.world.now["day"][0]) + 1, 7, 0,
    )  # fmt: skip
    return small


KINDS = (STOLEN, *range(1, len(kinds.CRISIS_KINDS)))
NAMES = {kind: "stolen election" if kind == STOLEN else kinds.CRISIS_KINDS[kind] for kind in KINDS}


@pytest.mark.parametrize("kind", KINDS, ids=NAMES.get)
def test_friends_of_a_government_vote_for_what_helps_it_and_its_enemies_against(kind):
    for measure in range(kinds.STATEMENT, len(kinds.INSTRUMENTS)):
        for tie, sign in ((befriend, 1), (estrange, -1)):
            small = tabled(kind, measure)
            neutral = utility(small, FRIEND)
            tie(small, FRIEND, VICTIM)
            change = utility(small, FRIEND) - neutral
            assert has_sign(change, sign * gain(kind, measure)), (tie.__name__, kinds.INSTRUMENTS[measure], change)


@pytest.mark.parametrize("kind", KINDS, ids=NAMES.get)
def test_a_government_is_for_what_helps_it_and_against_what_harms_it(kind):
    for measure in range(kinds.STATEMENT, len(kinds.INSTRUMENTS)):
        small = tabled(kind, measure)
        assert (utility(small, VICTIM) - utility(small, FRIEND)) * gain(kind, measure) >= 0.0, kinds.INSTRUMENTS[measure]


@pytest.mark.parametrize("kind", KINDS, ids=NAMES.get)
def test_whoever_moves_something_votes_for_it(kind):
    """Nobody moves collective defence but against an attack."""
    never = set() if kind in WARS else {kinds.COLLECTIVE_DEFENCE}
    for measure in set(range(kinds.STATEMENT, len(kinds.INSTRUMENTS))) - never:
        assert utility(tabled(kind, measure, mover=FRIEND), FRIEND) > 0.0, kinds.INSTRUMENTS[measure]


@pytest.mark.parametrize("kind", KINDS, ids=NAMES.get)
def test_help_costs_whom_it_costs_whomever_it_serves(kind):
    for measure in (kinds.MISSION, kinds.MATERIAL_AID, *range(kinds.PEACEKEEPERS, kinds.COLLECTIVE_DEFENCE + 1)):
        small = tabled(kind, measure)
        utility(small, FRIEND)
        assert float(small.world.votes["term_cost"][0, FRIEND]) < 0.0, kinds.INSTRUMENTS[measure]


@pytest.mark.parametrize("kind", [kinds.UNREST, STOLEN, kinds.COUP], ids=NAMES.get)
def test_friends_send_troops_and_money_to_a_government_and_none_against_it(kind):
    small = crisis_of(kind)
    sign = gain(kind, kinds.PEACEKEEPERS)
    force = call(
        open_deployment, small.world, 0, kinds.PEACEKEEPERS, int(small.world.crises["serial"][0]), -1, VICTIM, 0, 900.0, 30.0, 7
    )

    def readiness() -> np.ndarray:
        log_vote(small, force, FRIEND)
        sends = call(contribution.contribution_utility, small.world, small.setting, force, FRIEND)
        pays = call(pledges.chance_to_pay, small.world, small.setting, 0, FRIEND, small.world.crises[0], 0.0)
        return np.array([sends, pays])

    neutral = readiness()
    small.world.pairs["affinity"][FRIEND, VICTIM] = 0.8
    assert ((readiness() - neutral) * sign > 0.0).all()
    small.world.contingents["answer"][force, FRIEND], small.world.contingents["troops"][force, FRIEND] = 1, 900.0
    call(memory.remember_senders, small.world, small.setting, force)
    pair = small.world.pairs[VICTIM, FRIEND]
    assert (float(pair["debt"]) - float(pair["grievance"])) * sign > 0.0, "what it owes them, or holds against them"


@pytest.mark.parametrize(("against", "outcome", "sign"), [
    (0, words.HELD_OUT, 1), (0, words.GOVERNMENT_FALLEN, -1), (1, words.HELD_OUT, -1), (1, words.GOVERNMENT_FALLEN, 1),
])  # fmt: skip
def test_a_force_that_reaches_what_it_came_for_is_believed(against, outcome, sign):
    small = crisis_of(STOLEN if against else kinds.UNREST)
    crisis, theatre = small.world.crises[0], small.world.theatres[0]
    crisis.organisation, crisis.appeals, crisis.granted = 0, 1, kinds.PEACEKEEPERS
    theatre.against, theatre.outcome = against, outcome
    before = float(small.world.organisations["credibility"][0])
    call(consequences.blame, small.world, small.setting, 0, crisis)
    assert (float(small.world.organisations["credibility"][0]) - before) * sign > 0.0


@pytest.mark.parametrize("against", [0, 1])
def test_only_the_other_side_fears_the_guests(against):
    small = crisis_of(kinds.UNREST)
    theatre = small.world.theatres[0]
    theatre.against, theatre.shield = against, 1.0
    small.world.theatre_places["guests"][0, 0] = 1000.0
    fears = [call(plans.fear_of_guests, small.world, small.setting, 0, side, 0) for side in (words.HOLDER, words.CHALLENGER)]
    assert fears[against] == 0.0 < fears[1 - against]
