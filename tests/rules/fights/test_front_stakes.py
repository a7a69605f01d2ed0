"""What a front's towns are worth to its staff and to a game's scores, and what an all-out attack buys."""

import pytest
from rules.fights.fronts import OPENED, first_morning, road_war, set_odds

from sim.rules.compiler import call
from sim.rules.fights.axes import TOWN_KM, worth_occupied
from sim.rules.fights.front.plans import choose_rally
from sim.rules.vocab import theatre as words
from sim.rules.world.troops import count_down_order

BORDER, MIDDLE, CAPITAL = range(3)


def test_an_enemy_at_the_gates_has_little_of_a_towns_worth():
    world = first_morning(road_war()).space.world
    places = world.theatre_places[0]
    places["gained"][[BORDER, MIDDLE]] = 1.0, 1.0 - TOWN_KM / (places["km"][MIDDLE] + TOWN_KM)
    places["has_fallen"][BORDER] = 1
    assert 0.2 < call(worth_occupied, world, 0) < 0.25
    places["gained"][MIDDLE] = 0.999
    assert 0.3 < call(worth_occupied, world, 0) < 0.33
    places["gained"][MIDDLE], places["has_fallen"][MIDDLE] = 1.0, 1
    assert call(worth_occupied, world, 0) == pytest.approx(0.4)


@pytest.mark.parametrize(("worth", "rally"), [(0.2, CAPITAL), (0.5, MIDDLE)])
def test_an_outmatched_staff_stands_at_its_most_valuable_town(worth, rally):
    run = first_morning(road_war())
    set_odds(run.space.world, 0, 10)
    run.space.world.theatre_places["worth"][0, MIDDLE] = worth
    assert call(choose_rally, run.space.world, run.setting, 0) == rally


def test_an_ordered_attack_gains_ground_faster_for_more_lives():
    def after_a_day(ordered):
        run = first_morning(road_war())
        world = run.space.world
        set_odds(world, 0, 1.5)
        invaders = world.formations[0, words.FIRST[1] : words.FIRST[2]]
        invaders["task"], invaders["ordered"] = words.ASSAULT, ordered
        list(run.live(OPENED + 2))
        return world.theatre_places["gained"][0, BORDER], world.theatre_sides["lost"][0, words.CHALLENGER]

    (usual, usual_losses), (gained, losses) = after_a_day(0), after_a_day(words.ORDERS_STAND)
    assert gained > 1.2 * usual > 0.0 and losses > 1.8 * usual_losses


@pytest.mark.parametrize(("worth", "plan"), [(0.2, words.FALL_BACK), (0.5, words.FORWARD)])
def test_a_staff_without_depth_stays_on_both_roads(worth, plan):
    run = first_morning(road_war())
    set_odds(run.space.world, 0, 4)
    run.space.world.theatre_places["worth"][0, BORDER] = worth
    list(run.live(OPENED + 2))
    assert run.space.world.theatres["staff_plan"][0] == plan


@pytest.mark.parametrize("is_played", [True, False])
def test_a_players_unit_stays_in_the_contested_town_that_it_was_sent_to(is_played):
    run = first_morning(road_war())
    world = run.space.world
    set_odds(world, 0, 2.0)
    unit = world.formations[0, 2]
    world.states["played"][unit["owner"]] = is_played
    unit["place"], unit["task"], unit["ordered"] = BORDER, words.GUARD, words.ORDERS_STAND
    for _ in range(words.ORDERS_STAND):
        call(count_down_order, world, 0, unit)
    assert (unit["ordered"] > 0) == is_played
    world.theatre_places["status"][0, BORDER] = words.LOST
    for _ in range(words.ORDERS_STAND):
        call(count_down_order, world, 0, unit)
    assert unit["ordered"] == 0
