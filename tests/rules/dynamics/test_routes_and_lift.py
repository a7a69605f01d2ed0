"""Transit, overflight and lift decide when a contingent arrives."""

import pytest
from rules.dynamics.dynamics_world import FAR, FOE, LEADER, PATRON, VICTIM, small_world
from rules.dynamics.scenes import log_vote

from sim.rules.compiler import call
from sim.rules.judgement import arrangements
from sim.rules.judgement.contribution import judge_contribution, willingness
from sim.rules.vocab import contingents, kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.world import journeys, routes
from sim.rules.world.pools import open_crisis, open_deployment


@pytest.fixture
def small():
    """FOE attacks VICTIM, and FAR is asked for 1,500 troops. PATRON, an outsider, lies between the two and borders both."""
    small = small_world()
    world, roads = small.world, small.setting.roads
    call(open_crisis, world, kinds.AGGRESSION, VICTIM, FOE, 0.7, 1.0, 0.6, 1, 1, NEVER, 0.1, -1, -1, 7)
    call(open_deployment, world, 0, kinds.RAPID_REACTION_FORCE, int(world.crises["serial"][0]), -1, VICTIM, 0, 2000.0, 60.0, 7)
    world.contingents["asked"][0, [FAR, LEADER]] = 1500.0, 500.0
    small.setting.parameters["lift_others"] = 50.0  # so that its lead battalion is quicker overland
    roads["distance"], roads["neighbours"] = 4000.0, 0
    for end in (FAR, VICTIM):
        roads[end, PATRON] = roads[PATRON, end] = (2000.0, 1)
        world.pairs["affinity"][PATRON, end] = 0.2
    return small


def journey(small, troops=1500.0):
    return call(journeys.journey, small.world, small.setting, 0, FAR, troops)


def test_a_state_that_refuses_transit_closes_the_road_and_lengthens_the_flight(small):
    route, days = journey(small)
    assert route == contingents.ROAD
    assert call(routes.closed_airspace, small.world, small.setting, 0, FAR, FAR) == -1
    small.world.pairs["affinity"][PATRON, VICTIM] = -0.5
    assert call(routes.closed_airspace, small.world, small.setting, 0, FAR, FAR) == PATRON
    assert call(routes.flight_length, small.world, small.setting, 0, FAR, FAR) > 4000.0
    assert journey(small)[0] == contingents.AIR and journey(small)[1] > days


def test_the_enemy_never_grants_transit_and_a_member_always_does(small):
    small.world.pairs["affinity"][FOE], small.world.pairs["affinity"][LEADER] = 1.0, -1.0
    assert not call(routes.grants_transit, small.world, small.setting, 0, FAR, FOE)
    assert call(routes.grants_transit, small.world, small.setting, 0, FAR, LEADER)


def test_the_leading_powers_lift_speeds_a_contingent_never_delays_its_own_and_makes_a_yes_likelier(small):
    world, setting = small.world, small.setting
    log_vote(small, 0, FAR)
    world.contingents["asked"][0, FAR] = 300.0
    own, chance = call(journeys.journey, world, setting, 0, LEADER, 500.0), call(willingness, world, setting, 0, FAR)
    days = journey(small)[1]
    world.states["treasury"][LEADER], world.pairs["affinity"][LEADER, FAR] = 100.0, 0.3
    call(arrangements.arrange, world, setting, 0)
    assert world.contingents["lifter"][0, FAR] == LEADER
    assert journey(small)[0] == contingents.AIR and journey(small)[1] < days
    assert call(journeys.journey, world, setting, 0, LEADER, 500.0) == own
    assert call(willingness, world, setting, 0, FAR) > chance


def test_the_first_echelon_of_a_large_contingent_does_not_wait_for_the_rest(small):
    assert call(journeys.days_to_first_echelon, small.world, small.setting, 0, FAR, 20_000.0) < journey(small, 20_000.0)[1]


@pytest.mark.extended
def test_the_less_willing_a_government_the_tighter_its_caveat(small):
    caveats = []
    for habit in range(24, -25, -1):
        small.setting.parameters["contribute_habit"] = habit / 2.0
        small.world.contingents["caveat"][0, FAR] = contingents.NO_CAVEAT
        call(judge_contribution, small.world, small.setting, 0, FAR)
        caveats.append(int(small.world.contingents["caveat"][0, FAR]))
    assert caveats == sorted(caveats) and set(caveats) == {0, 1, 2}
