"""Why fights end as they do: who is outmatched, what a crowd without a street does, and a coup without a mediator."""

from collections import Counter

import numpy as np
import pytest
from rules.fights.cases import laid_out

from sim.rules.compiler import call
from sim.rules.fights import outcome as verdict
from sim.rules.fights import plans, prospects, setup
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.scenario.models.battlefields import aim_of
from sim.scenario.models.crises import CrisisEffect

KAZAKHSTAN, KARABAKH = "Kazakhstan 2022", "Karabakh 2020"
KEYS = range(1, 301)


def ends(small) -> Counter[int]:
    """What talks and weariness make of a crisis today, under many sorts of luck."""
    call(verdict.count_places, small.world, 0)
    return Counter(int(call(verdict.agreed, small.world, small.setting, 0, np.uint64(key * 7919), 1.0)) for key in KEYS)


@pytest.mark.extended
def test_a_crowd_that_holds_no_street_any_more_goes_home():
    small = laid_out(KAZAKHSTAN)
    small.world.theatre_sides["power"][0] = (3000.0, 800.0)
    stays = ends(small)[words.HELD_OUT]
    small.world.theatre_places["status"][0] = words.HELD
    assert ends(small)[words.HELD_OUT] > 2 * stays


@pytest.mark.parametrize(
    ("mediation", "taken", "outcome"),
    [(0.0, 0.2, words.HELD_OUT), (0.0, 0.8, words.GOVERNMENT_FALLEN), (0.5, 0.2, words.SETTLED)],
)
def test_who_took_power_shares_it_only_before_a_mediator(mediation, taken, outcome):
    theatre = laid_out(KAZAKHSTAN).world.theatres[0]
    theatre.kind, theatre.aim, theatre.mediation = kinds.COUP, words.POWER, mediation
    theatre.taken, theatre.wanted = taken, 1.0
    assert call(verdict.outcome_without_front, theatre) == outcome


@pytest.mark.parametrize(("state", "gives_up"), [(0, True), (-1, False)])
def test_an_invader_sees_after_days_that_it_is_outmatched_and_rebels_have_no_home_to_go_to(state, gives_up):
    small = laid_out(KARABAKH)
    theatre, (holder, challenger) = small.world.theatres[0], small.world.theatre_sides[0]
    call(verdict.count_places, small.world, 0)
    holder.power, challenger.power, challenger.cause, challenger.state, theatre.turn = 90_000.0, 900.0, 0.5, state, words.DAILY
    theatre.next_turn = theatre.opened + 7
    assert bool(call(prospects.is_outmatched, theatre, holder, challenger)) is gives_up
    broken = call(prospects.rebel_defeat_probability, small.world, small.setting, 0)
    assert (broken == 0.0) is gives_up


def test_behind_a_brigade_there_is_not_the_whole_army():
    side = laid_out(KARABAKH).world.theatre_sides[0, 1]
    side.men, side.reserve = 100_000.0, 50_000.0
    call(setup.bring, side, 8_000.0)
    assert (side.men, side.start, side.reserve) == (8_000.0, 8_000.0, 4_000.0)


def test_the_first_blow_meets_who_stands_there():
    small = laid_out(KARABAKH)
    own = slice(words.FIRST[words.HOLDER], words.FIRST[words.CHALLENGER])
    stood = small.world.formations["place"][0, own].tolist()
    small.world.theatre_sides["shown"][0, 1] = 3
    small.world.theatre_sides["state"][0, 1] = 1
    for turn, moves in ((0, False), (1, True)):
        small.world.theatres["turn"][0] = turn
        call(plans.command, small.world, small.setting, 0, words.HOLDER)
        assert (small.world.formations["place"][0, own].tolist() != stood) is moves


def small_war(level: float, turn: int = words.DAILY) -> float:
    """The chance in a turn that a war between two states is talked to an end."""
    small = laid_out(KARABAKH)
    small.world.theatres["level"][0], small.world.theatres["turn"][0] = level, turn
    return float(call(verdict.ripe_for_talks, small.world, small.setting, 0, 1.0))


def test_others_stop_small_wars_after_a_week_and_no_great_ones():
    assert small_war(0.3) > small_war(0.6) > small_war(0.9)
    assert small_war(0.3, turn=1) == small_war(0.9, turn=1)


@pytest.mark.parametrize(
    ("delimited", "theirs", "soldiers", "leaves"),
    [(1, 1, 900_000.0, True), (0, 1, 900_000.0, False), (0, 1, 50_000.0, True), (0, 0, 50_000.0, False)],
)
def test_an_invader_goes_home_by_treaty_unless_the_border_is_open_and_he_is_the_stronger(delimited, theirs, soldiers, leaves):
    small = laid_out(KARABAKH)
    world = small.world
    world.crises["serial"][0], world.crises["stage"][0], world.now["crises_used"] = 1, kinds.CRISIS_OPEN, 1
    world.crises["delimited"][0], world.crises["treaty_territory"][0] = delimited, theirs
    world.theatre_sides["state"][0], world.theatres["begun"][0] = (0, 1), 0.2
    world.states["active_military"][:2] = (50_000.0, soldiers)
    assert bool(call(prospects.withdraws, world, 0)) is leaves


@pytest.mark.parametrize(("people", "soldiers", "given_back"), [(0.4, 100.0, True), (0.0, 100.0, False), (0.4, 30_000.0, False)])
def test_a_village_that_some_companies_have_taken_is_given_back_and_an_empty_island_is_not(people, soldiers, given_back):
    small = laid_out(KARABAKH)
    small.world.theatre_sides["state"][0], small.world.theatre_sides["start"][0, words.CHALLENGER] = (0, 1), soldiers
    small.world.theatre_places["people"][0] = people
    small.world.theatre_places["status"][0, :2] = words.LOST
    call(verdict.count_places, small.world, 0)
    assert bool(call(prospects.is_border_village, small.world, 0)) is given_back


@pytest.mark.parametrize(
    ("changed", "outcome"),
    [({}, words.FROZEN_LINE), *((one, words.SETTLED) for one in
     ({"delimited": 1}, {"people": 0.1}, {"soldiers": 40_000.0}, {"status": words.HELD}, {"will": 0.05}))],
)  # fmt: skip
def test_the_stronger_stays_after_a_clash_on_empty_ground_where_the_border_is_open(changed, outcome):
    facts = {"delimited": 0, "people": 0.0, "soldiers": 70_000.0, "status": words.CONTESTED, "will": 0.4} | changed
    small = laid_out(KARABAKH)
    world = small.world
    world.crises["serial"][0], world.crises["stage"][0], world.now["crises_used"] = 1, kinds.CRISIS_OPEN, 1
    world.crises["delimited"][0], world.theatres["aim"][0] = facts["delimited"], words.CLASH
    world.theatre_sides["state"][0], world.theatre_sides["will"][0, words.CHALLENGER] = (0, 1), facts["will"]
    world.states["active_military"][:2] = (50_000.0, facts["soldiers"])
    world.theatre_places["status"][0] = words.HELD
    world.theatre_places["status"][0, 0], world.theatre_places["people"][0, 0] = facts["status"], facts["people"]
    assert call(verdict.with_ground_kept, world, 0, words.SETTLED) == outcome


@pytest.mark.parametrize(("troops", "aim"), [("crowd", words.PROTEST), ("militia", words.POWER)])
def test_people_without_arms_who_want_power_are_no_army(troops, aim):
    """As one, those who took the White House in Bishkek in October 2020 won in no run of a thousand."""
    assert aim_of(CrisisEffect(kind="unrest", target="KGZ", intensity=0.4, aim="power", troops=troops)) == aim


@pytest.mark.extended
@pytest.mark.parametrize(("modest", "outcome"), [(0, words.GOVERNMENT_FALLEN), (1, words.SETTLED)])
def test_a_government_that_gives_way_to_mutineers_grants_what_they_ask_for(modest, outcome):
    small = laid_out(KARABAKH)
    small.world.theatres["aim"][0], small.world.theatres["modest"][0] = words.PROTEST, modest
    small.world.theatre_sides["will"][0, words.HOLDER] = 0.05
    call(verdict.count_places, small.world, 0)
    assert call(verdict.outcome_of_exhaustion, small.world, small.setting, 0) == outcome


def test_an_advancing_attacker_ignores_the_defender_s_offer_and_a_stalled_one_hears_it():
    small = laid_out(KARABAKH)
    theatre, challenger = small.world.theatres[0], small.world.theatre_sides[0, words.CHALLENGER]
    small.world.theatre_sides["will"][0] = 0.5

    def chance(turn, odds, offer):
        theatre.turn, theatre.offer, challenger.target, challenger.odds = turn, offer, 0, odds
        return call(verdict.ripe_for_talks, small.world, small.setting, 0, 1.0)

    assert chance(0, 0.0, 0) == chance(3, 0.8, 1) == 0 < chance(3, 0.8, 2)
    assert 0 < chance(words.DAILY, 0.8, 0) == chance(words.DAILY, 0.8, 1) < chance(words.DAILY, 0.3, 1)


@pytest.mark.extended
@pytest.mark.parametrize(
    ("power", "odds", "quiet", "outcome"),
    [
        (0.5, 0.9, 0, words.RUNNING),
        (2.0, 0.0, 1, words.RUNNING),
        (0.5, 0.0, 1, words.FROZEN_LINE),
        (2.0, 0.0, 4, words.FROZEN_LINE),
    ],
    ids=["advancing", "regrouping", "weaker than the allies", "stalled"],
)
def test_a_collapse_freezes_the_line_only_if_the_rebels_cannot_go_on(power, odds, quiet, outcome):
    small = laid_out(KARABAKH)
    theatre, (holder, rebels) = small.world.theatres[0], small.world.theatre_sides[0]
    theatre.turn, theatre.quiet, theatre.taken, theatre.wanted = words.WEEKLY, quiet, 0.25, 1.0
    holder.will, holder.power, holder.allied = 0.05, 3.0, 1.0
    rebels.state, rebels.will, rebels.power, rebels.odds, rebels.target = -1, 0.8, power, odds, 1 if odds else -1
    assert call(verdict.outcome_of_exhaustion, small.world, small.setting, 0) == outcome
