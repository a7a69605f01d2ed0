"""Numbers, place and time decide fights: recorded ends, stationed troops, arrivals and the renewal of mandates."""

from datetime import date

import polars as pl
import pytest
from rules.fights.arena import arena, defeats, run, write_world

from sim import lab

pytestmark = pytest.mark.extended

RISING = {"kind": "insurgency", "target": "TJK", "aim": "power", "intensity": 0.8, "external": 0.9, "men": 6_000}
SLOW_LIFT = {"lift_capacity": 50, "lift_others": 10, "lift_speed": 300, "road_capacity": 50, "road_speed": 50}


def what_if(last_day, **keys):
    return {"extends": "real-timeline", "remove": ["expect"], "span": {"to": last_day}, **keys}


def karabakh(effect):
    return what_if("2021-12-31", events={"change": {"at": "2020-09-01", "do": [effect]}})


def crises_of(world, event, runs=30):
    (crises,) = run(world, runs, "crises")
    return crises.filter(event=event)


def test_a_recorded_war_keeps_its_end_near_the_recorded_balance_only():
    trimmed = crises_of(karabakh({"shift": {"active_military": "AZE", "by": "-10%"}}), "karabakh_2020")
    assert len(trimmed) >= 20 and set(trimmed["outcome"]) == {"territory_lost"}
    assert trimmed["ended"].mode().to_list() == [date(2020, 11, 10)]
    world = karabakh({"set": {"active_military": "AZE", "to": 8_000}})
    assert len(crises_of(world, "karabakh_2020")) <= 2, "a state without its army seldom starts its recorded war"
    world["events"]["change"]["at"] = "2020-09-27"  # the war has begun that morning
    disarmed = crises_of(world, "karabakh_2020")
    assert len(disarmed) >= 10 and (disarmed["outcome"] == "territory_lost").mean() <= 0.15


def test_a_stronger_recorded_winner_never_loses_the_recorded_end():
    doubled = crises_of(karabakh({"shift": {"active_military": "AZE", "by": "100%"}}), "karabakh_2020")
    assert len(doubled) >= 20 and set(doubled["outcome"]) == {"territory_lost"}


def test_the_chronicle_gives_both_balances_when_an_end_is_opened(tmp_path):
    world = karabakh({"set": {"active_military": "ARM", "to": 200_000}})
    seed = crises_of(world, "karabakh_2020", runs=10)["seed"][0]
    events = lab.run(write_world(world, tmp_path), seed).filter(pl.col("date") >= date(2020, 9, 1))
    line = events.filter(kind="end opened by the armies", who="ARM")["text"][0]
    assert "because the armies differ" in line and line.count(" to ") == 2


def test_recorded_help_counts_when_it_is_there_and_not_when_it_is_voted():
    end, world = date(2022, 1, 11), what_if("2022-12-31", bases={"baikonur": {"personnel": 1}})
    usual = crises_of(world, "kazakhstan_2022")
    late = crises_of({**world, "parameters": SLOW_LIFT}, "kazakhstan_2022")
    assert (usual["ended"] == end).mean() >= 0.7
    assert (late["ended"] == end).mean() <= 0.5


def with_corps(personnel, home, treaty_territory=True):
    world = arena("war", {"treaty_territory": treaty_territory})
    world["organisations"]["PACT"]["members"] = {name: {"dues_share": 1 / 3} for name in ("NRD", "WES", "SUD")}
    corps = {"organisation": "PACT", "owner": "NRD", "name": "Corps", "force": "force", "readiness": 0.9}
    return defeats({**world, "units": {"corps": {**corps, "personnel": personnel, "home": home}}}, 300).mean()


def test_a_corps_counts_where_it_stands_and_only_on_treaty_territory():
    far = with_corps(46_000, "WES")
    assert with_corps(46_000, "SUD") <= far - 0.15
    assert with_corps(10, "SUD") == pytest.approx(far, abs=0.05)
    assert with_corps(46_000, "SUD", treaty_territory=False) >= far - 0.1


@pytest.fixture(scope="module")
def rising():
    world = what_if("2019-12-31", events={"fight": {"at": "2016-03-01", "crisis": RISING}})
    crises, forces = run(world, 40, "crises", "deployments")
    forces = forces.filter(pl.col("organisation") == "CSTO", pl.col("arrived").is_not_null())
    return world, forces.join(crises.filter(event="fight"), on=["seed", "crisis"])


def test_a_force_builds_up_over_days_and_mostly_stays_while_the_fighting_lasts(rising):
    _, forces = rising
    assert len(forces) >= 10
    assert (forces["half_strength"] >= forces["arrived"]).all()
    assert (forces["half_strength"] > forces["arrived"]).any()
    assert (forces["left"] < forces["ended"]).sum() <= len(forces) / 2


def test_a_mandate_is_renewed_by_a_vote_and_a_veto_ends_it(rising, tmp_path):
    world, forces = rising
    enmity = [{"set": {"affinity": [member, "TJK"], "to": -1}} for member in ("RUS", "BLR", "ARM")]
    quarrel = {**world, "events": {**world["events"], "quarrel": {"at": "2016-03-20", "do": enmity}}}
    lasting = forces.filter(pl.col("left").is_null() | (pl.col("left") > date(2016, 4, 20)))["seed"].unique().sort()

    def first_month(world, seed):
        events = lab.run(write_world(world, tmp_path), seed, until="2016-04-20")
        return events.filter(pl.col("date") >= date(2016, 3, 1))

    vetoed = next(seed for seed in lasting if "mandate not renewed" in first_month(quarrel, seed)["kind"])
    assert "mandate renewed" in first_month(world, vetoed)["kind"]
    events = first_month(quarrel, vetoed)
    assert "force began to leave" in events.filter(date=events.filter(kind="mandate not renewed")["date"][0])["kind"]
