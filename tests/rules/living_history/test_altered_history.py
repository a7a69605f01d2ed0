"""A changed state lives by its own chances: quarrels stand before their wars, and governments reach the wars that they fight."""

import json
from datetime import date
from functools import cache

import numpy as np
import pytest
from rules.living_history.variants import Variants

from sim.rules.compiler import call
from sim.rules.engine.run import Run
from sim.rules.living_history.attack import assess, attack_chance
from sim.rules.living_history.deterrence import imagine_attack
from sim.rules.vocab import history, kinds
from sim.rules.world.budgets import contribution_of
from sim.rules.world.crises.stakes import stake_in, stake_in_war
from sim.rules.world.disputes import dispute_between
from sim.rules.world.military.belligerents import at_war_with
from sim.scenario.load import load, load_text
from sim.scenario.record.late_start import build_at_start

pytestmark = pytest.mark.extended

SEEDS = range(1, 31)


def invasion(target, by, men):
    return {"crisis": {"kind": "aggression", "target": target, "by": by, "men": men}}


def ruler(state, character, **more):
    return {"leader": {"state": state, "name": "Another", "character": character, **more}}


@cache
def variants():
    return Variants(
        "real-timeline",
        {
            "war": ("2023-05-01", invasion("TJK", "AFG", 40000)),
            "peace": ("2023-05-10", {"ceasefire": {"between": ["RUS", "AFG"]}}),
            "exit": ("2023-05-10", {"leave": {"organisation": "CSTO", "state": "RUS"}}),
            "hawk": ("2023-05-06", ruler("AFG", "hawk", how="deposed")),
            "liberal": ("2023-05-06", ruler("AFG", "liberal", how="deposed")),
            "moscow liberal": ("2018-05-07", ruler("RUS", "liberal")),
            "moscow placebo": ("2018-05-07", {"leader": {"state": "RUS", "name": "Another"}}),
            "thaw": (
                "2011-09-24",
                {"cancel": {"event": "putin_2012"}},
                {"shift": {"affinity": ["RUS", "USA"], "by": 0.3, "lasting": True}},
            ),
            "doctrine": ("2013-06-03", invasion("TJK", "UZB", 30000)),
            "georgia": ("1999-06-01", {"join": {"organisation": "CSTO", "state": "GEO"}}),
            "no 11 september": ("2001-08-20", {"cancel": {"event": "september_11_2001"}}),
            **{men: ("2008-08-12", invasion("GEO", "RUS", men)) for men in (20000, 70000)},
        },
    )


def state(code):
    return variants().names.state(code)


def day_of(text):
    return date.fromisoformat(text).toordinal()


def end_of(rows, opened, target):
    """Return the day on which the fight ends that opened on a day, or a later one than any."""
    serial = rows["subject"][
        (rows["kind"] == kinds.E_CRISIS_OPENED) & (rows["day"] == day_of(opened)) & (rows["who"] == state(target))
    ]
    return min(rows["day"][(rows["kind"] == kinds.E_OUTCOME) & np.isin(rows["subject"], serial)], default=10**7)


def variant(**keys):
    return load_text(json.dumps({"format": 9, "extends": "real-timeline", **keys}))


@pytest.mark.parametrize("world", ["real-timeline", "siberia", "preserved-ussr"])
def test_every_dispute_states_its_claim_and_none_is_opened_by_its_own_war(world):
    scenario = load(world).scenario
    assert all(dispute.claim for dispute in scenario.disputes.values())
    for event in (one for one in scenario.events.values() if one.explains and one.crisis):
        assert all(
            {*scenario.disputes[name].between} != {event.crisis.target, event.crisis.by} for name in event.explains.disputes
        )


def test_free_history_begins_from_the_record_and_can_reach_the_war_in_ukraine():
    start = build_at_start(variant(start="2014-02-23"), crises="drawn")
    world, (russia, ukraine) = start.space.world, map(start.names.state, ("RUS", "UKR"))
    assert world.events["fired"][start.names.event("maidan_2014")] == 1 and world.now["crises_mode"][0] == kinds.DRAWN
    ends = [Run(start, seed) for seed in SEEDS]
    for run in ends:
        run.finish()
    fought = [run.space.world.pairs["invaders"][russia, ukraine] > 0 for run in ends]
    taken = [run.space.world.pieces["control"][start.names.place("pieces", "UA-CRIMEA")] == russia for run in ends]
    assert np.mean(fought) >= 0.3 and any(taken) and all(war for war, land in zip(fought, taken, strict=True) if land)


def test_a_changed_pair_that_misses_a_recorded_war_has_its_own_and_unrelated_pairs_keep_their_record():
    def wars(keys, *parties):
        rows = np.concatenate([variants().run(keys, seed, "2024-12-31")[1] for seed in SEEDS])
        own = rows[(rows["kind"] == kinds.E_RISK_WEIGHED) & (rows["subject"] < 0) & (rows["detail"] == history.WAR)]
        return np.isin(own["whom"], [*map(state, parties)]).sum()

    assert wars(["thaw"], "UKR") >= 2 and wars([], "UKR") == wars(["moscow placebo"], "UKR") == 0
    assert wars(["thaw"], "KGZ", "TJK", "UZB", "ARM") <= wars([], "KGZ", "TJK", "UZB", "ARM") + 2


def test_friends_seldom_clash_and_a_great_power_deters_war():
    run = variants().run([], 1, "2005-01-01")[0]
    world, turkey, georgia = run.space.world, state("TUR"), state("GEO")

    def chance(risk):
        call(assess, world, run.setting, turkey, georgia, call(dispute_between, world, turkey, georgia))
        return call(attack_chance, world.situation[0], run.setting, risk)

    world.pairs["affinity"][turkey, georgia] = 0.0
    force, war = chance(history.FORCE), chance(history.WAR)
    world.pairs["affinity"][turkey, georgia] = 0.6
    assert chance(history.FORCE) < 0.2 * force
    world.pairs["affinity"][turkey, georgia], world.states["great_power"][georgia] = 0.0, 1
    assert chance(history.WAR) < 0.2 * war


def test_a_recorded_ceasefire_needs_its_governments():
    def ends(key):
        return [end_of(variants().run([key], seed, "2022-03-01")[1], "2014-08-24", "UKR") for seed in SEEDS[:10]]

    assert set(ends("moscow placebo")) == {day_of("2022-02-24")}
    assert np.median(ends("moscow liberal")) < day_of("2020-01-01")


def test_the_taliban_in_kabul_hold_no_election():
    fired = variants().run(["no 11 september"], 2, "2015-01-01")[0].space.world.events["fired"]
    happened = {name for name, times in zip(variants().names.events, fired, strict=False) if times}
    assert "obama_2009" in happened and not happened & {"karzai_2001", "ghani_2014", "pa_observers_2013"}


@pytest.mark.parametrize(("key", "kind"), [("peace", kinds.E_SEPARATE_PEACE), ("exit", kinds.E_LEFT_FORCE)])
def test_a_state_that_makes_peace_or_leaves_takes_its_troops_out(key, kind):
    def fights(keys, seed, until="2023-05-12"):
        return call(at_war_with, variants().run(keys, seed, until)[0].space.world, state("RUS"), state("AFG"))

    seeds = [seed for seed in SEEDS[:10] if fights(["war"], seed)]
    assert len(seeds) >= 5 and not any(fights(["war", key], seed, day) for seed in seeds for day in ("2023-05-12", "2023-05-25"))
    rows = variants().run(["war", key], seeds[0], "2023-05-12")[1]
    assert set(rows["who"][rows["kind"] == kind]) == {state("RUS")}


def test_a_new_government_weighs_the_war_by_its_character():
    hawk, liberal = (
        np.array([end_of(variants().run(["war", key], seed, "2024-12-31")[1], "2023-05-01", "TJK") for seed in SEEDS])
        for key in ("hawk", "liberal")
    )
    assert (liberal < hawk).mean() > 0.5 and (liberal > hawk).mean() < 0.15


def test_a_garrison_adds_to_a_patron_s_stake_in_an_invasion_and_not_in_a_fight_over_a_border():
    run = variants().run([], 1, "2013-01-01")[0]
    world, russia = run.space.world, state("RUS")
    crisis = world.crises[call(imagine_attack, world, state("UZB"), state("TJK"), 0.7, 0.8, 1, 1)]
    without = call(stake_in, world, run.setting, -1, russia, state("TJK"))
    assert 1.0 - call(stake_in_war, world, run.setting, -1, russia, crisis) < 0.5 * (1.0 - without)
    crisis["delimited"] = 0
    assert call(stake_in_war, world, run.setting, -1, russia, crisis) == without


@pytest.mark.parametrize(("kind", "enough", "counts"), [("capital", 1.0, True), ("capital", 0.3, False), ("town", 1.0, False)])
def test_across_a_disputed_border_a_garrison_counts_only_against_a_march_on_the_capital(kind, enough, counts):
    attack = invasion("TJK", "UZB", 30000)
    attack["crisis"] |= {
        "delimited": False,
        "enough": enough,
        "places": {"aim": {"kind": kind, "name": "Aim", "at": [68.8, 38.5]}},
    }
    run = Variants("real-timeline", {"war": ("2013-06-03", attack)}).run(["war"], 1, "2013-06-04")[0]
    world, russia = run.space.world, state("RUS")
    (crisis,) = (one for one in world.crises if one["stage"] == kinds.CRISIS_OPEN and one["aggressor"] == state("UZB"))
    without = call(stake_in, world, run.setting, -1, russia, state("TJK"))
    assert (call(stake_in_war, world, run.setting, -1, russia, crisis) > without) == counts


def test_the_fighting_decides_when_a_lonely_war_ends():
    weak, strong = (
        np.median([end_of(variants().run([men], seed, "2009-08-01")[1], "2008-08-12", "GEO") for seed in SEEDS[:10]])
        for men in (20000, 70000)
    )
    assert strong < weak and strong < day_of("2008-08-12") + 14


def test_an_added_war_outranks_a_recorded_law():
    assert end_of(variants().run(["doctrine"], 1, "2015-01-01")[1], "2013-06-03", "TJK") < day_of("2015-01-01")


def test_a_government_on_the_rival_s_side_gives_up_its_seat():
    def share(until):
        seats = (variants().run(["georgia"], seed, until)[0].space.world.seats for seed in SEEDS)
        return np.mean([one["status"][variants().names.organisation("CSTO"), state("GEO")] == kinds.MEMBER for one in seats])

    assert share("2002-01-01") >= 0.5 and share("2008-12-31") <= 0.3


def test_an_imposed_government_serves_its_maker():
    siberia = Variants("siberia", {"war": ("2013-03-04", invasion("CRI", "NIC", 12000))})
    (costa_rica, nicaragua), rivals = map(siberia.names.state, ("CRI", "NIC")), siberia.names.organisation("SAC")
    imposed = 0
    for seed in SEEDS:
        world = siberia.run(["war"], seed, "2014-06-01")[0].space.world
        if world.states["victors_sponsor"][costa_rica] == world.states["number"][nicaragua]:
            imposed += 1
            assert world.seats["status"][rivals, costa_rica] != kinds.MEMBER
    assert imposed >= 5


def test_a_boom_reaches_the_union_s_budget():
    union = Variants("preserved-ussr", {"boom": ("1992-02-03", {"set": {"gdp": "RUS", "to": 1.6e12}})})
    worlds, russia = (union.run(keys, 1, "1992-02-05")[0].space.world for keys in ([], ["boom"])), union.names.state("RUS")
    (plain, gdp), (rich, more) = ((call(contribution_of, one, 0, russia), one.states["gdp"][russia]) for one in worlds)
    assert rich / plain == pytest.approx(more / gdp, rel=0.02) and more > 2 * gdp


def test_the_union_cuts_its_promises_as_fast_as_it_made_them():
    promised = {"shift": {"spending": "union", "by": 900}}
    union = Variants("preserved-ussr", {"promises": ("1992-02-03", promised)})
    spending = [union.run(["promises"], seed, "1994-02-03")[0].space.world.budgets["spending"][0] for seed in range(1, 10)]
    assert np.median(spending) < 130 + 900 / 2


@pytest.mark.parametrize(
    ("own", "inherited"),
    [
        ({"since": "1992-01-01", "until": "1997-05-31"}, (date(1997, 5, 31), None)),
        ({"since": "2003-09-29"}, (date(1992, 5, 21), date(2003, 9, 29))),
        ({}, None),
    ],
)
def test_a_file_s_own_dispute_takes_the_place_of_an_inherited_one(own, inherited):
    found = variant(disputes={"mine": {"between": ["UKR", "RUS"], **own}}).scenario.disputes.get("crimea-donbas")
    assert (found and (found.since, found.until)) == inherited
