"""A turn of a theatre: luck by identity, guests, supplies, recorded ends, places out of reach."""

import numpy as np
import pytest
from rules.fights.cases import laid_out, lives
from rules.fights.rollouts import COLUMNS, foresee

from sim.rules.compiler import call
from sim.rules.fights import allied_forces, battle, marches, plans
from sim.rules.fights import outcome as verdict
from sim.rules.fights.turn import days_of, simulate_turn
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.crises.standoff import widen

KAZAKHSTAN, KARABAKH = "Kazakhstan 2022", "Karabakh 2020"


def turns(small, count, seed=5):
    """So many turns under one seed."""
    for _ in range(count):
        call(simulate_turn, small.world, small.setting, 0, np.uint64(seed))
        small.world.now["day"] += 1
    return small.world


def test_a_crisis_slows_down():
    assert [call(days_of, turn) for turn in (0, 5, 6, 11, 12, 40)] == [1, 1, 7, 7, 28, 28]


@pytest.mark.extended
def test_the_same_seed_gives_the_same_bytes_and_another_does_not():
    first, again, other = (turns(laid_out(KARABAKH), 8, seed).theatre_places.tobytes() for seed in (5, 5, 6))
    assert first == again != other


@pytest.mark.extended
def test_a_force_leaves_the_dice_of_other_places_where_they_were():
    alone, helped = laid_out(KARABAKH), laid_out(KARABAKH)
    guest = helped.world.formations[0, words.FIRST[2]]
    guest.men, guest.skill, guest.ready, guest.guest, guest.garrison = 1000.0, 1.0, 0.9, 1, 1
    guest.place, guest.stood, guest.task = 4, 4, words.GUARD
    turns(alone, 2)
    turns(helped, 2)
    assert (alone.world.theatre_places["status"][0, :4] == helped.world.theatre_places["status"][0, :4]).all()
    assert alone.world.theatre_sides["target"][0, 0] == helped.world.theatre_sides["target"][0, 0]


def test_better_odds_win_more_often_and_cover_helps_the_defender():
    small = laid_out(KARABAKH)
    odds = [
        call(battle.chance, small.setting, cover, attack, 100.0) for cover, attack in ((1.0, 60.0), (1.0, 180.0), (2.0, 180.0))
    ]
    assert odds[0] == 0.5 and odds[1] == 0.9 and odds[0] < odds[2] < odds[1]


def test_who_holds_every_gate_starves_the_challenger():
    small = laid_out("Tajikistan 1992-97")
    small.world.theatre_places["status"][0] = words.HELD
    call(battle.gather, small.world, small.setting, 0)
    assert small.world.theatres["fed"][0] == 0.25


def test_nobody_gives_way_before_a_recorded_end_and_then_it_ends_as_recorded():
    small = laid_out(KAZAKHSTAN)
    theatre = small.world.theatres[0]
    theatre.until, theatre.ends = small.world.now[0].day + 30, words.OUTCOMES.index("settled")
    results = np.zeros((20, len(COLUMNS)))
    foresee(small.world, small.setting, 0, 1, 400, 1.0, results)
    assert (results[:, 0] == words.SETTLED).all() and (results[:, 1] >= 30).all()


def test_a_place_that_never_changed_hands_is_no_target_and_one_behind_another_only_after_it():
    small = laid_out(KARABAKH)
    places, theatre = small.world.theatre_places[0], small.world.theatres[0]
    assert call(plans.is_open, small.world, 0, words.CHALLENGER, 0)
    places["behind"][4] = 0
    assert not call(plans.is_open, small.world, 0, words.CHALLENGER, 4)
    places["status"][0] = words.CONTESTED
    assert call(plans.is_open, small.world, 0, words.CHALLENGER, 4)
    places["kept"][4] = 1
    assert call(plans.is_open, small.world, 0, words.CHALLENGER, 4), "it binds only what is held to a recorded end"
    theatre.until = small.world.now[0].day + 30
    assert not call(plans.is_open, small.world, 0, words.CHALLENGER, 4)


@pytest.mark.extended
def test_a_crowd_stays_in_its_city_and_armed_men_march_at_a_pace():
    small = laid_out(KAZAKHSTAN)
    theatre, places, men = small.world.theatres[0], small.world.theatre_places[0], small.world.formations[0, 4]
    for index, (longitude, latitude) in enumerate(((76.9, 43.2), (77.0, 43.4), (71.4, 51.2))):
        places["longitude"][index], places["latitude"][index] = longitude, latitude
    men.place = 0
    for skill, turn, reached in ((0.04, 0, [1]), (0.04, 40, [1]), (0.5, 0, [1]), (0.5, words.DAILY, [1, 2])):
        men.skill, theatre.turn = skill, turn
        assert [index for index in (1, 2) if call(marches.is_in_reach, small.world, 0, men, index)] == reached
    small.world.formations["skill"][0, 3:6], small.world.formations["place"][0, 3:6], theatre.turn = 0.04, 0, 0
    places["status"][1:], places["worth"][2] = words.HELD, 1.0
    for seed in range(1, 9):
        fresh = turns(small, 1, seed)
        assert fresh.theatre_sides["target"][0, words.CHALLENGER] != 2 and 2 not in fresh.formations["place"][0, 3:6]


def test_both_sides_of_a_clash_go_home_where_an_invader_stays():
    ends = {}
    for aim in (words.CLASH, words.LAND):
        small = laid_out("Kyrgyz-Tajik border 2022")
        small.world.theatres["aim"][0] = aim
        results = np.zeros((200, len(COLUMNS)))
        foresee(small.world, small.setting, 0, 1, 4000, 1.0, results)
        ends[aim] = np.mean(results[:, 0] == words.SETTLED)
    # An invader settles in a quarter of the runs: a force this small does not keep a border village (`is_border_village`).
    assert ends[words.CLASH] > 0.7 > 0.35 > ends[words.LAND]


def test_raiders_stay_for_weeks_and_leave_the_place_to_its_holder():
    small, found = laid_out("Batken 1999"), np.zeros((200, len(COLUMNS)))
    foresee(small.world, small.setting, 0, 1, 3_000, 1.0, found)
    days, outcomes = found[:, COLUMNS.index("days")], found[:, COLUMNS.index("outcome")]
    assert np.mean(outcomes == words.HELD_OUT) > 0.95, "nobody signs a peace with them"
    assert 10 <= np.median(days) <= 120


@pytest.mark.extended
def test_an_invader_without_land_and_without_a_chance_gives_up_and_one_with_land_keeps_it():
    small = laid_out(KARABAKH)
    theatre, sides = small.world.theatres[0], small.world.theatre_sides
    theatre.turn, theatre.quiet = words.WEEKLY, 4
    sides["target"][0] = -1
    theatre.taken, theatre.wanted = 0.0, 1.0
    assert call(verdict.outcome_of_exhaustion, small.world, small.setting, 0) == words.HELD_OUT
    theatre.taken = 0.4
    assert call(verdict.outcome_of_exhaustion, small.world, small.setting, 0) == words.FROZEN_LINE
    sides["target"][0, words.CHALLENGER] = 2
    assert call(verdict.outcome_of_exhaustion, small.world, small.setting, 0) == words.RUNNING


def test_guests_who_care_train_and_bring_people_out_do_what_they_are_there_for():
    small = laid_out(KARABAKH)
    world = small.world
    world.theatre_sides["state"][0, 0] = 0
    guest = world.formations[0, words.FIRST[2]]
    guest.men, guest.guest, guest.place = 1000.0, 1, 4
    before = world.states["stability"][0], world.formations["skill"][0, 0], world.theatre_places["people"][0, 4]
    for task in (words.RELIEF, words.TRAIN, words.EVACUATE):
        guest.task = task
        call(allied_forces.serve, world, 0, 28.0)
    after = world.states["stability"][0], world.formations["skill"][0, 0], world.theatre_places["people"][0, 4]
    assert after[0] > before[0] and after[1] > before[1] and after[2] < before[2]


def test_help_that_comes_saves_a_government():
    alone = lives("Afghanistan 2021")
    small = laid_out("Afghanistan 2021")
    guest = small.world.formations[0, words.FIRST[2]]
    guest.men, guest.skill, guest.ready, guest.guest, guest.garrison, guest.task = 20_000.0, 1.5, 0.9, 1, 1, words.GUARD
    guest.leaves = NEVER
    results = np.zeros((400, len(COLUMNS)))
    foresee(small.world, small.setting, 0, 1, 12_000, 1.0, results)
    fallen = np.mean(alone["outcome"] == words.GOVERNMENT_FALLEN)
    assert np.mean(results[:, 0] == words.GOVERNMENT_FALLEN) < fallen - 0.1


def test_the_places_decide_when_others_end_a_crisis():
    small = laid_out(KARABAKH)
    theatre, places = small.world.theatres[0], small.world.theatre_places[0]
    found = []
    for status in (words.HELD, words.CONTESTED, words.LOST):
        places["status"] = status
        call(verdict.count_places, small.world, 0)
        found.append(words.OUTCOMES[call(verdict.as_it_stands, theatre)])
    assert found == ["held", "frozen_line", "territory_lost"]


def test_an_attacker_that_widens_a_fight_brings_up_reserves_and_wants_all_of_it():
    small = laid_out("Kyrgyz-Tajik border 2022")
    crisis, theatre = small.world.crises[0], small.world.theatres[0]
    crisis.theatre, crisis.kind, theatre.enough = 0, kinds.AGGRESSION, 0.1
    reserve = float(small.world.theatre_sides["reserve"][0, 1])
    call(widen, small.world, 0, True, 0.25)
    assert theatre.enough == 1.0 and theatre.aim == words.LAND and theatre.level == 0.75
    assert small.world.theatre_sides["reserve"][0, 1] > reserve


def test_a_crowd_that_hunts_its_neighbours_is_spent_in_days_and_sooner_where_the_police_are_helped():
    days, dead = {}, {}
    for supplied in (0, 1):
        small, found = laid_out("Osh 2010"), np.zeros((300, len(COLUMNS)))
        theatre = small.world.theatres[0]
        theatre.kind, theatre.aim, theatre.level, theatre.supplied = kinds.UNREST, words.RAID, 0.7, supplied
        foresee(small.world, small.setting, 0, 1, 3_000, 1.0, found)
        days[supplied], dead[supplied] = found[:, COLUMNS.index("days")].mean(), np.median(found[:, COLUMNS.index("dead")])
    assert 2 < days[1] < days[0] < 15
    assert 150 < dead[0] < 1500


@pytest.mark.extended
def test_an_invader_that_is_outmatched_goes_home_unless_it_is_sure_of_its_cause_or_has_troops_yet_to_commit():
    small = laid_out("Georgia 2008")
    theatre, sides = small.world.theatres[0], small.world.theatre_sides
    theatre.turn, theatre.taken, theatre.wanted, theatre.next_turn = words.DAILY, 0.2, 1.0, theatre.opened + 7
    sides["target"][0], sides["will"][0], sides["state"][0] = 1, 0.8, (0, 1)
    sides["power"][0], sides["reserve"][0] = (30_000.0, 6_000.0), 0.0
    for cause, men, outcome in ((0.6, 10_000, words.HELD_OUT), (0.95, 10_000, words.RUNNING), (0.6, 500_000, words.RUNNING)):
        sides["cause"][0, words.CHALLENGER] = cause
        sides["start"][0, words.CHALLENGER] = sides["men"][0, words.CHALLENGER] = men
        assert call(verdict.outcome_of_exhaustion, small.world, small.setting, 0) == outcome
