"""Fronts over written places: what makes one, its first day, the orders of governments, and what decides it."""

import numpy as np
import pytest
from rules.fights.arena import ROAD, arena, defeats
from rules.fights.fronts import OPENED, first_morning, road_war, set_odds, start_with

from sim.game.core.setup import GameStart, Setup
from sim.game.session import Game
from sim.rules.compiler import call
from sim.rules.dynamics.escalation import change_course
from sim.rules.engine.run import Run
from sim.rules.fights.commands import take_lead
from sim.rules.orders.order import Order
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.pools import open_crisis

RUNS = 300


def with_status(**statuses):
    return {name: place | ({"status": statuses[name]} if name in statuses else {}) for name, place in ROAD.items()}


@pytest.mark.parametrize(
    ("fight", "crisis", "is_front"),
    [
        ("war", {"places": ROAD}, True),
        ("war", {"places": with_status(border="lost", middle="held")}, True),
        ("war", {"places": ROAD, "until": "2000-03-01"}, True),
        ("secession", {"places": ROAD}, True),
        ("incursion", {}, True),
        ("war", {}, False),
        ("war", {"places": ROAD, "until": "2000-03-01", "ends": "held"}, False),
        ("rising", {"places": ROAD}, False),
        ("raid", {"places": ROAD}, False),
    ],
)
def test_a_front_is_a_fight_for_land_over_linked_places_without_a_recorded_end(fight, crisis, is_front):
    assert first_morning(start_with(arena(fight, crisis))).space.world.theatres["is_front"][0] == is_front


@pytest.mark.extended
@pytest.mark.parametrize("border", words.STATUSES)
@pytest.mark.parametrize("middle", words.STATUSES)
@pytest.mark.parametrize(("odds", "outcomes"), [(8, {words.TERRITORY_LOST}), (0.1, {words.HELD_OUT, words.SETTLED})])
def test_any_written_first_day_is_kept_and_then_the_stronger_side_wins(border, middle, odds, outcomes):
    run = first_morning(start_with(arena("war", {"places": with_status(border=border, middle=middle)})))
    world = run.space.world
    assert [words.STATUSES[status] for status in world.theatre_places["status"][0, :2]] == [border, middle]
    set_odds(world, 0, odds)
    list(run.live(OPENED + 200))
    assert world.theatres["outcome"][0] in outcomes


@pytest.mark.parametrize(("odds", "is_accepted"), [(2.5, True), (0.6, False)])
def test_a_ceasefire_does_not_stop_a_counter_attack(odds, is_accepted):
    run = first_morning(start_with(arena("war", {"places": with_status(border="lost", middle="contested")})))
    world = run.space.world
    set_odds(world, 0, odds)
    list(run.live(OPENED + 3))
    call(take_lead, world, 0, int(world.theatre_sides["state"][0, words.CHALLENGER]), True)  # or it might resume its attack
    call(change_course, world, run.setting, 0, kinds.STAND_DOWN, -1)
    events = np.concatenate([drained.events for drained in run.live(OPENED + 200)])
    assert kinds.E_CEASEFIRE_OFFERED in events["kind"]
    assert (world.theatres["outcome"][0] == words.FROZEN_LINE) == is_accepted
    assert kinds.E_CEASEFIRE in events["kind"] or not is_accepted


def test_only_the_defender_chooses_a_plan_and_its_army_follows_it():
    game = Game(GameStart(Setup("arena", 1, {"SUD": "person", "OST": "person"}), road_war()))
    game.advance(OPENED + 1, answers=False)
    world = game.space.world
    serial = int(world.theatres["crisis"][0])
    assert "only the defender" in game.give(Order("OST", "command", "fall_back", serial)).text
    for option, goals in (("fall_back", [1, 0, 1]), ("fight_forward", [0, 0, 0])):  # the empty flank has fallen
        assert game.give(Order("SUD", "command", option, serial)) is None
        game.advance(game.day + 1, answers=False)
        assert world.formations["place"][0, : words.EACH_SIDE].tolist() == goals


def test_an_offer_of_talks_stops_attacks_until_the_next_turn():
    run = first_morning(road_war())
    world = run.space.world
    set_odds(world, 0, 3)
    world.theatre_sides["will"][0] = 1.0  # so that the talks fail
    list(run.live(OPENED + 7))
    world.theatres["offer"][0], taken = 1 << words.CHALLENGER, world.theatres["taken"][0]
    list(run.live(OPENED + 14))
    assert world.theatres["taken"][0] == taken
    list(run.live(OPENED + 15))
    assert world.theatres["taken"][0] > taken


@pytest.mark.parametrize("is_covered", [0, 1])
def test_a_generated_war_marches_on_the_states_towns_only_if_it_is_about_its_territory(is_covered):
    run = Run(road_war(), 1)
    target, attacker = map(road_war().names.state, ("SUD", "OST"))
    call(
        open_crisis,
        run.space.world,
        kinds.AGGRESSION,
        target,
        attacker,
        0.8,
        1.0,
        0.8,
        is_covered,
        is_covered,
        NEVER,
        0.0,
        -1,
        -1,
        7,
    )
    list(run.live(run.day + 1))
    assert run.space.world.theatres[["aim", "is_front"]][0].item() == (words.LAND, is_covered)


def lost(world):
    return (defeats(world, RUNS) == 1.0).mean()


def war(victim=None, attacker=None, **crisis):
    return arena("war", {"places": ROAD, **crisis}, victim, attacker)


@pytest.mark.extended
def test_one_soldier_does_not_decide_but_overwhelming_odds_do():
    few, before, after, many = (lost(war(men=men, holders=2_500)) for men in (2_000, 5_000, 5_001, 50_000))
    assert abs(after - before) <= 0.05 and few <= 0.3 and many >= 0.9


@pytest.mark.extended
def test_a_wavering_army_keeps_fewer_towns_and_its_war_ends():
    kept = {}
    for loyalty in (0.2, 0.8):
        start = start_with(war(men=30_000, holders=15_000, loyalty=loyalty))
        for seed in range(100):
            run = first_morning(start, seed)
            list(run.live(OPENED + 5 * 365))
            assert run.space.world.theatres["outcome"][0]
            kept.setdefault(loyalty, []).append((run.space.world.places["lost"] == 0).sum())
    assert np.mean(kept[0.2]) <= np.mean(kept[0.8]) - 0.3


@pytest.mark.extended
def test_quality_counts_on_either_side():
    better = {"great_power": True, "gdp": 5 * 10**11}
    assert lost(war(victim=better)) + 0.1 <= lost(war()) <= lost(war(attacker=better)) - 0.1


@pytest.mark.extended
def test_a_stationed_corps_counts_but_neither_ten_soldiers_nor_a_distant_corps():
    def with_corps(personnel, home):
        world = war()
        members = {"NRD": {"dues_share": 0.6}, "WES": {"dues_share": 0.2}, "SUD": {"dues_share": 0.2}}
        world["organisations"]["PACT"]["members"] = members
        corps = {"organisation": "PACT", "owner": "NRD", "name": "Corps", "force": "force", "readiness": 0.9}
        world["units"] = {"corps": {**corps, "personnel": personnel, "home": home}} if personnel else {}
        return lost(world)

    none, there, ten, far = with_corps(0, "SUD"), with_corps(46_000, "SUD"), with_corps(10, "SUD"), with_corps(46_000, "WES")
    # The invader's later waves offset part of a corps, which saves 13 points in 1,500 runs.
    assert there <= none - 0.1 and max(abs(ten - none), abs(far - none)) <= 0.05
