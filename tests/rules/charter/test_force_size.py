"""A force is as large as its task: what holds the most exposed place, or stands between two armies."""

import pytest
from rules.dynamics.dynamics_world import FRIEND, LEADER, VICTIM, small_world

from sim.rules.charter.contributions import cover_troop_shortfall, still_owed
from sim.rules.compiler import call
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.world.pools import open_deployment
from sim.rules.world.troops import troops_needed


def theatre(aim=words.PROTEST, own=600.0, enemy=800.0):
    """A small world with a fight for two places in its first theatre."""
    small = small_world()
    small.world.theatres["aim"][0] = aim
    small.world.theatre_sides["power"][0], small.world.theatre_sides["men"][0] = (own, enemy), (2_000.0, 6_000.0)
    small.world.theatre_places["worth"][0, :2] = 0.5
    small.world.theatre_places["cover"][0] = 1.0
    return small


def needed(small, instrument=kinds.PEACEKEEPERS):
    return call(troops_needed, small.world, small.setting, 0, instrument)


def test_a_stronger_enemy_asks_for_more_and_a_stronger_host_for_fewer():
    usual = needed(theatre())
    assert needed(theatre(enemy=1_600.0)) > 1.5 * usual
    assert needed(theatre(own=3_000.0)) < usual
    small = theatre()
    small.world.theatre_places["cover"][0] = 2.0
    assert needed(small) < usual, "walls hold too"


def test_every_further_place_asks_for_a_battalion():
    small = theatre()
    usual = needed(small)
    small.world.theatre_places["worth"][0, 2] = 0.1
    assert needed(small) == pytest.approx(usual + small.setting.parameters["planned_battalion"][0])


def test_between_two_armies_it_is_their_size_that_counts():
    assert needed(theatre(aim=words.LAND)) == pytest.approx(2_000.0)
    assert needed(theatre(aim=words.LAND), kinds.COLLECTIVE_DEFENCE) == needed(theatre()), "who defends takes a side"


def test_the_leading_power_sends_what_others_did_not():
    small = small_world()
    place = call(open_deployment, small.world, 0, kinds.PEACEKEEPERS, 1, -1, VICTIM, 0, 1_000.0, 30.0, 7)
    troops = small.world.contingents["troops"]
    unit = small.world.units[0]
    unit["owner"], unit["organisation"], unit["force"], unit["personnel"] = LEADER, 0, kinds.PEACEKEEPERS, 800.0
    unit["since"], unit["until"] = 0, small.world.now["day"][0] + 9
    troops[place, FRIEND] = 100.0
    call(cover_troop_shortfall, small.world, small.setting, place)
    assert troops[place, LEADER] == 0.0, "it stays away itself"
    troops[place, LEADER] = 500.0
    call(cover_troop_shortfall, small.world, small.setting, place)
    assert troops[place, LEADER] == 800.0, "no more than it has assigned"


def test_where_armies_serve_no_surplus_of_an_ally_lessens_what_the_leading_power_makes_up():
    small = small_world()
    place = call(open_deployment, small.world, 0, kinds.COLLECTIVE_DEFENCE, 1, -1, VICTIM, 0, 1_000.0, 30.0, 7)
    rows = small.world.contingents[place]
    rows["quota"][[LEADER, FRIEND]], rows["troops"][[LEADER, FRIEND]] = (600.0, 100.0), (600.0, 900.0)
    call(cover_troop_shortfall, small.world, small.setting, place)
    assert rows["troops"][LEADER] == 900.0, "a third member has refused its 300"


def test_troops_that_a_member_already_has_in_the_war_count_towards_its_part():
    small = small_world()
    small.world.now["crises_used"], small.world.crises["serial"][0], small.world.crises["stage"][0] = 1, 1, kinds.CRISIS_OPEN
    alone, joint = (
        call(open_deployment, small.world, body, kinds.COLLECTIVE_DEFENCE, 1, -1, VICTIM, 0, 9_000.0, 30.0, 7) for body in (-1, 0)
    )
    small.world.deployments["stage"][alone], small.world.contingents["troops"][alone, LEADER] = kinds.IN_PLACE, 6_000.0
    owed = [call(still_owed, small.world, small.setting, joint, LEADER, part) for part in (9_000.0, 6_000.0, 100.0)]
    assert owed == [3_000.0, small.setting.parameters["first_echelon"][0], 100.0]
