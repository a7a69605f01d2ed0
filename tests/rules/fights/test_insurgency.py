"""Hills and woods: who has them cannot be found, and has no front either."""

import pytest
from rules.fights.cases import laid_out

from sim.rules.compiler import call
from sim.rules.fights import battle, insurgency, outcome, plans, prospects
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words

TAJIKISTAN, KARABAKH = "Tajikistan 1992-97", "Karabakh 2020"


def rising(cover: float, status: int = words.CONTESTED, name: str = TAJIKISTAN):
    """A rising over land, with one place that is not wholly the government's."""
    small = laid_out(name)
    small.world.theatres["kind"][0], small.world.theatres["aim"][0] = kinds.INSURGENCY, words.LAND
    small.world.theatre_places["status"][0], small.world.theatre_places["use"][0] = words.HELD, words.NO_USE
    place = small.world.theatre_places[0, 0]
    place.status, place.cover, place.wanted, place.worth = status, cover, 1, 0.5
    small.world.theatres["taken"][0], small.world.theatres["wanted"][0] = 0.5, 1.0
    return small


def test_rebels_in_the_hills_are_hardly_ever_broken():
    hills, town = rising(cover=1.8), rising(cover=1.1)
    chances = []
    for small in (hills, town):
        small.world.theatres["turn"][0] = words.WEEKLY
        small.world.theatre_sides["power"][0] = (50_000.0, 2_000.0)
        small.world.theatre_sides["cause"][0, words.CHALLENGER] = 0.7
        chances.append(float(call(prospects.rebel_defeat_probability, small.world, small.setting, 0)))
    assert 0.0 < 2.0 * chances[0] < chances[1]


@pytest.mark.parametrize(("cover", "is_open"), [(1.8, False), (1.1, True)])
def test_soldiers_never_have_the_hills_wholly_and_do_not_try_again_and_again(cover, is_open):
    small = rising(cover)
    assert bool(call(plans.is_open, small.world, 0, words.HOLDER, 0)) is is_open
    place = small.world.theatre_places[0, 0]
    place.men0, place.men1 = 500.0, 0.0
    call(battle.fight_for, small.world, small.setting, 0, 1, 0)
    assert bool(place.status == words.HELD) is is_open


@pytest.mark.parametrize(("cover", "has_line"), [(1.8, False), (1.1, True)])
def test_a_ceasefire_with_guerrillas_leaves_no_line(cover, has_line):
    small = rising(cover, status=words.LOST)
    assert bool(call(prospects.has_line, small.world, 0)) is has_line


def test_a_pass_hides_nobody_and_armies_have_fronts_in_the_hills():
    small = rising(cover=1.8, status=words.LOST)
    assert call(insurgency.can_hide, small.world, 0)
    small.world.theatre_places["use"][0, 0] = words.GATE
    assert not call(insurgency.can_hide, small.world, 0)
    war = rising(cover=1.8, status=words.LOST, name=KARABAKH)
    war.world.theatres["kind"][0] = kinds.AGGRESSION
    assert call(insurgency.has_front, war.world, 0) and not call(insurgency.can_hide, war.world, 0)


def test_a_people_with_a_land_of_its_own_is_at_home_there_and_can_be_given_a_part():
    broken, ready = [], []
    for homeland in (0, 1):
        small = rising(cover=1.1)
        small.world.theatres["turn"][0], small.world.theatre_sides["power"][0] = words.WEEKLY, (50_000.0, 2_000.0)
        small.world.theatres["mediation"][0] = 0.0
        small.world.theatre_sides["actor"][0, words.CHALLENGER], small.world.actors["homeland"][0] = 0, homeland
        small.world.actors["sponsor"][0] = small.world.actors["refuge"][0] = -1
        broken.append(float(call(prospects.rebel_defeat_probability, small.world, small.setting, 0)))
        ready.append(float(call(outcome.readiness_to_talk, small.world, small.setting, 0)))
    assert 0.0 < broken[1] < broken[0] and ready[0] < ready[1]
