"""Airports and ports let help in, and guests whom nobody commands do what is needed where they stand."""

import pytest
from rules.dynamics.dynamics_world import FAR, FRIEND, VICTIM, small_world

from sim.rules.compiler import call
from sim.rules.fights import allied_defaults, entry_points
from sim.rules.vocab import contingents, kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.pools import open_crisis, open_deployment
from sim.scenario.models.battlefields import LANDINGS


def besieged(status: int, against: int = 0):
    """VICTIM with one airport, for which troops of a neighbour (FRIEND) and of a distant member (FAR) set out yesterday."""
    small = small_world()
    world, today = small.world, int(small.world.now["day"][0])
    call(open_crisis, world, kinds.INSURGENCY, VICTIM, -1, 0.7, 0.0, 0.6, 1, 1, NEVER, 0.1, -1, -1, 7)
    serial = int(world.crises["serial"][0])
    theatre, airport = world.theatres[0], world.theatre_places[0, 0]
    theatre.crisis, theatre.against = serial, against
    airport.kind, airport.use, airport.worth, airport.status = words.AIRPORT, words.LANDING, 0.2, status
    force = call(open_deployment, world, 0, kinds.PEACEKEEPERS, serial, -1, VICTIM, 0, 900.0, 60.0, 7)
    for state in (FRIEND, FAR):
        contingent = world.contingents[force, state]
        contingent.answer, contingent.troops, contingent.arrives = 1, 500.0, today + 1
        contingent.route = contingents.ROAD if state == FRIEND else contingents.AIR
    world.deployments["stage"][force], world.deployments["arrives"][force] = kinds.MOVING, today + 1
    return small, today


def days_to_arrive(small, today: int) -> dict[int, int]:
    """How long each contingent is on its way once this turn has been looked at."""
    call(entry_points.hold_back, small.world, small.setting, 0, 1)
    return {state: int(small.world.contingents["arrives"][0, state]) - today for state in (FRIEND, FAR)}


@pytest.mark.parametrize("status", [words.CONTESTED, words.HELD])
def test_troops_land_where_an_airport_is_not_lost(status):
    assert days_to_arrive(*besieged(status)) == {FRIEND: 1, FAR: 1}


def test_who_would_fly_waits_while_the_airport_is_lost_and_neighbours_come_by_road():
    small, today = besieged(words.LOST)
    assert days_to_arrive(small, today) == {FRIEND: 1, FAR: 2}
    assert small.world.deployments["arrives"][0] == today + 1
    base = small.world.bases[0]
    base.host, base.holder, base.status, base.personnel, base.combat = VICTIM, FAR, 1, 7_000.0, 1.0
    small, today = besieged(words.LOST)
    small.world.bases[0] = base
    assert days_to_arrive(small, today)[FAR] == 1, "a division in the country does not fly in"


def test_aid_does_not_land_either_and_nobody_asks_a_palace_for_its_runway():
    assert call(entry_points.is_cut_off, besieged(words.LOST)[0].world, 0)
    assert not call(entry_points.is_cut_off, besieged(words.LOST, against=1)[0].world, 0)
    small, _ = besieged(words.LOST)
    small.world.theatre_places["use"][0] = words.NO_USE
    assert not call(entry_points.is_cut_off, small.world, 0), "where no airport is fought over, aircraft land as always"


def test_a_distant_capital_has_an_airport_of_its_own():
    small, _ = besieged(words.LOST)
    capital = small.world.theatre_places[0, 1]
    capital.kind, capital.worth, capital.status = words.CAPITAL, 0.3, words.HELD
    assert call(entry_points.is_cut_off, small.world, 0), "the lost airport is the capital's"
    capital.latitude = 8.0
    assert not call(entry_points.is_cut_off, small.world, 0)


def test_troops_without_an_airhead_take_the_road_once_that_is_sooner():
    assert call(entry_points.delayed, 101, 104, 100, 1) == 102
    assert call(entry_points.delayed, 101, 104, 100, 7) == 104
    assert call(entry_points.delayed, 101, NEVER, 100, 7) == 108


def test_every_kind_of_landing_is_a_kind_of_place():
    assert set(LANDINGS) <= set(words.PLACE_KINDS)


@pytest.mark.parametrize(
    ("shown", "status", "people", "turn", "task"),
    [
        (0, words.HELD, 0.9, 3, words.GUARD),
        (-1, words.CONTESTED, 0.9, 3, words.GUARD),
        (1, words.HELD, 0.9, 3, words.EVACUATE),
        (1, words.HELD, 0.0, 3, words.GUARD),
        (-1, words.HELD, 0.9, 3, words.RELIEF),
        (-1, words.HELD, 0.9, words.WEEKLY, words.TRAIN),
    ],
)
def test_guests_whom_nobody_commands_do_what_is_needed(shown, status, people, turn, task):
    small, _ = besieged(status)
    world = small.world
    world.theatres["turn"][0], world.theatre_places["people"][0, 0] = turn, people
    world.theatre_sides["shown"][0, words.CHALLENGER] = shown
    guest = world.formations[0, words.FIRST[2]]
    guest.deployment, guest.men, guest.guest, guest.place = int(world.deployments["serial"][0]), 500.0, 1, 0
    call(allied_defaults.employ, world, 0)
    assert guest.task == task
    guest.task, guest.ordered = words.PATROL, 2
    call(allied_defaults.employ, world, 0)
    assert guest.task == words.PATROL, "an order stands"
