"""What the end of a war leaves behind, and how a state's means limit what it does."""

import json
from datetime import date
from functools import cache

import numpy as np
import pytest
from rules.fights.generated_wars import live, opened, wars

from sim.rules.compiler import call
from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.world.disputes import dispute_between
from sim.rules.world.military.at_hand import share_away
from sim.scenario.build import build
from sim.scenario.load import load_text

pytestmark = pytest.mark.extended


def variant(*events, **keys):
    named = {f"x{number}": event for number, event in enumerate(events)}
    return build(load_text(json.dumps({"format": 7, "extends": "real-timeline", "events": named, **keys})))


def change(day, *effects):
    return {"at": day, "do": [*effects]}


def until(run, day):
    return np.concatenate([part.events for part in run.live(date.fromisoformat(day).toordinal())])


@cache
def ended_wars():
    """Return each generated war with its theatre's row, and with the morning after its end as its own."""
    result = []
    for war in wars(100, seed=4):
        run, row = opened(war)
        while not run.space.world.theatres["outcome"][row]:
            live(run, 1)
            # A war in rounds may last for years, as a quarter of real ones last over one.
            assert run.day - run.space.world.theatres["opened"][row] < 5 * 365, f"{war} does not end"
        result.append((war._replace(morning=run.space.content()), row))
    return result


def test_a_captured_capital_gets_a_government_that_its_conqueror_leaves_in_peace():
    captured = 0
    for war, row in ended_wars():
        run = war.run()
        world, places = run.space.world, run.space.world.theatre_places[row]
        if places["has_fallen"][places["kind"] == words.CAPITAL].any() and world.theatres["outcome"][row] == words.TERRITORY_LOST:
            assert world.states["leader_since"][war.target] == run.day - 1, war
            assert world.states["victors_sponsor"][war.target] == world.states["number"][war.attacker], war
            captured += 1
    assert captured >= 5


def test_guards_are_missed_by_all_but_their_enemy_and_go_home_when_the_dispute_ends():
    guarded = 0
    for war, _ in ended_wars():
        run = war.run()
        world = run.space.world
        dispute, state = call(dispute_between, world, war.target, war.attacker), world.states[war.target]
        if state["guarding"] > 0.2 and np.count_nonzero(world.disputes["first_guards"]) == 1:
            assert call(share_away, world, war.target, war.attacker) < call(share_away, world, war.target, -1) - 0.15, war
            live(run, 40)
            while date.fromordinal(run.day).day != 2:  # an event may set the war effort until the month's count of the guards
                live(run, 1)
            assert state["engaged"] >= state["guarding"] > 0.15, war
            world.disputes["until"][dispute] = run.day
            live(run, 32)
            assert state["guarding"] == 0.0, war
            guarded += state["demobilising"] > 0.0  # none come home if another commitment needs them
    assert guarded >= 10


def test_the_loser_remembers_its_defeat():
    for war, row in ended_wars():
        world = war.run().space.world
        loser = {words.HELD_OUT: war.attacker, words.TERRITORY_LOST: war.target}.get(world.theatres["outcome"][row])
        assert loser is None or world.states["defeat"][loser] > 0.0, war


def test_peace_frees_an_army_and_a_treaty_needs_fewer_guards_than_an_armistice():
    guards = []
    for ends in ("settled", "frozen_line"):
        start = variant(change("2022-04-15", {"ceasefire": {"between": ["RUS", "UKR"], "ends": ends}}))
        until(run := Run(start, 1), "2023-04-15")
        russia = run.space.world.states[start.names.state("RUS")]
        assert russia["engaged"] < 0.25
        guards.append(russia["guarding"])
    assert 0.0 < guards[0] < guards[1]


@pytest.mark.parametrize(("men", "least", "most"), [(600_000, 0, 15), (3_000, 27, 30)], ids=["great war", "placebo"])
def test_a_great_war_makes_the_next_one_less_likely(men, least, most):
    start, on_time = variant({"at": "2020-05-01", "crisis": {"kind": "aggression", "target": "RUS", "by": "CHN", "men": men}}), 0
    for seed in range(30):
        until(run := Run(start, seed), "2022-06-01")
        on_time += run.space.world.events["fired"][start.names.event("ukraine_2022")]
    assert least <= on_time <= most


@pytest.mark.parametrize("history", ["living", "scripted"])
@pytest.mark.parametrize(
    ("successor", "day"),
    [(None, "2020-10-25"), ({}, "2020-11-10"), ({"at": "2020-10-25"}, "2020-10-25"), ({"if": "gdp(ARM) < 1"}, "2020-12-01")],
    ids=["none", "later", "same day", "that fails to come"],
)
def test_a_written_fall_brings_exactly_one_new_leader(history, successor, day):
    falls = change("2020-10-25", {"ceasefire": {"between": ["ARM", "AZE"], "ends": "government_fallen"}})
    named = [] if successor is None else [change("2020-11-10", {"leader": {"state": "ARM", "name": "Heir"}}) | successor]
    start = variant(falls, *named, history=history)
    until(run := Run(start, 1), "2020-10-01")
    events = until(run, "2020-12-20")
    days = events["day"][(events["kind"] == kinds.E_LEADER) & (events["who"] == start.names.state("ARM"))]
    assert [str(date.fromordinal(one)) for one in days] == [day]


def test_a_tenth_of_an_army_sends_a_fraction_of_its_usual_force():
    def sent(by):
        start, troops = variant(change("2021-03-01", {"shift": {"active_military": "RUS", "by": by}})), 0.0
        for seed in range(20):
            until(run := Run(start, seed), "2022-01-01")
            events = until(run, "2022-02-01")
            troops += events["value"][(events["kind"] == kinds.E_ARRIVED) & (events["who"] == start.names.state("RUS"))].sum()
        return troops

    assert sent("-90%") < 0.2 * sent("-1%")


def test_a_patron_that_anticipates_the_record_is_never_friendlier_than_it():
    ruler = {"leader": {"state": "RUS", "name": "Heir", "regime": "party"}}
    turn = {"shift": {"affinity": ["RUS", "USA"], "by": -0.4}}
    means = []
    for effects in ([], [ruler, turn], [ruler, {"shift": turn["shift"] | {"lasting": True}}]):
        start, values = variant(*([change("1996-08-09", *effects)] if effects else [])), []
        for seed in range(10):
            run = Run(start, seed)
            for year in (1997, 2007, 2016):
                until(run, f"{year}-06-01")
                values.append(run.space.world.pairs["affinity"][start.names.state("RUS"), start.names.state("USA")])
        means.append(np.median(np.reshape(values, (10, -1)), axis=0))
    recorded, fading, lasting = means
    assert (fading < recorded + 0.05).all() and (lasting < recorded - 0.05).all(), means


def test_a_war_that_ended_in_deadlock_is_not_won_in_weeks_when_it_resumes():
    again = {"at": "2028-05-01", "crisis": {"kind": "aggression", "target": "UKR", "by": "RUS"}}
    start = variant(change("2026-06-01", {"ceasefire": {"between": ["RUS", "UKR"]}}), again, extends="present")
    outcomes = []
    for seed in range(20):
        until(run := Run(start, seed), "2028-09-01")
        outcomes.append(run.space.world.events["outcome"][start.names.event("x1")])
    assert outcomes.count(words.TERRITORY_LOST) <= 4, outcomes


def invasion(day, by, target, men):
    return {"at": day, "crisis": {"kind": "aggression", "target": target, "by": by, "men": men}}


def test_a_patron_stays_on_a_frozen_line_for_its_mandate_and_keeps_troops_ready():
    start, frozen = variant(invasion("2012-05-01", "TUR", "ARM", 100_000)), 0
    for seed in range(30):
        until(run := Run(start, seed), "2012-09-01")
        world = run.space.world
        if world.events["outcome"][start.names.event("x0")] == words.FROZEN_LINE:
            russia = world.states[start.names.state("RUS")]
            (force, *_) = world.deployments[world.deployments["event"] == start.names.event("x0")]
            assert russia["engaged"] > 0.2 and force["leaves"] >= min(force["mandate_until"] - 1, run.day), seed
            frozen += 1
    assert frozen >= 5


def test_a_conquered_state_wins_no_other_war():
    start = variant(invasion("1993-05-01", "TUR", "ARM", 100_000))
    until(run := Run(start, 1), "1994-06-01")
    assert run.space.world.events["outcome"][start.names.event("karabakh_1992_94")] == words.TERRITORY_LOST


def test_members_resent_a_leader_that_invades_one_of_them():
    start = variant(invasion("2015-05-01", "RUS", "KAZ", 120_000))
    until(run := Run(start, 1), "2016-02-01")
    seats = run.space.world.seats[start.names.organisation("CSTO")]
    assert seats["grievance"][start.names.state("BLR")] > 0.25 > seats["opinion"][start.names.state("KAZ")]


@pytest.mark.parametrize(("turn", "status"), [(1.0, kinds.FROZEN), (0.1, kinds.MEMBER), (-1.0, kinds.MEMBER)])
def test_a_revolution_breaks_with_the_alliance_only_if_it_defects(turn, status):
    leader = {"leader": {"state": "BLR", "name": "Heir", "how": "ousted"}}
    start = variant(change("2020-08-25", leader, {"shift": {"orientation": "BLR", "by": turn}}))
    until(run := Run(start, 1), "2020-08-30")
    assert run.space.world.seats["status"][start.names.organisation("CSTO"), start.names.state("BLR")] == status


@pytest.mark.parametrize(("men", "is_broken_off"), [(500_000, True), (10_000, False)])
def test_an_invaded_state_breaks_off_its_war_abroad_only_if_it_needs_those_troops(men, is_broken_off):
    start = variant(invasion("2023-05-01", "CHN", "RUS", men), start="2023-03-01")
    until(run := Run(start, 1), "2023-07-01")
    outcome = run.space.world.events["outcome"][start.names.event("ukraine_2022")]
    assert outcome == (words.FROZEN_LINE if is_broken_off else words.RUNNING)


def test_an_invader_that_settles_in_retreat_has_been_defeated():
    retreats = 0
    for war, row in ended_wars():
        run = war.run()
        world, invader = run.space.world, run.space.world.states[war.attacker]
        if world.theatres["outcome"][row] == words.SETTLED and run.day - world.theatres["regained_on"][row] < 7:
            assert invader["defeat"] >= world.theatre_sides["start"][row, words.CHALLENGER] / invader["active_military"], war
            retreats += 1
    assert retreats >= 3


@pytest.mark.parametrize(("by", "least", "most"), [("-60%", 0, 18), ("-5%", 27, 30)], ids=["ruin", "placebo"])
def test_a_ruined_economy_makes_a_recorded_war_less_likely(by, least, most):
    start, on_time = variant(change("2021-06-01", {"shift": {"gdp": "RUS", "by": by}})), 0
    for seed in range(30):
        until(run := Run(start, seed), "2022-06-01")
        on_time += run.space.world.events["fired"][start.names.event("ukraine_2022")]
    assert least <= on_time <= most
