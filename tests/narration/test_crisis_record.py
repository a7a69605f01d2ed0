"""Batches, `explain` and the article say of a crisis what its record says."""

from datetime import date

import numpy as np
import polars as pl
import pytest

from sim import lab
from sim.narration.crises import read_crises, read_forces, sends_troops, vote_bought
from sim.narration.crisis_story import deciding_votes
from sim.narration.events import VOTE_RESULTS
from sim.narration.facts import facts
from sim.narration.front_captures import CAPTURES
from sim.narration.short_chronicle import OF_A_ROUND
from sim.rules.engine.run import Run
from sim.rules.vocab import deals, kinds, theatre
from sim.rules.world.chronicle import AFTERMATH
from sim.scenario.build import build
from sim.scenario.load import load, load_text
from sim.scenario.record.late_start import build_at_start

pytestmark = pytest.mark.extended

WORLDS = ("real-timeline", "siberia", "preserved-ussr")
SEEDS = range(1, 11)


def histories(world):
    start = build(load(world))
    return start, {seed: Run(start, seed).finish() for seed in SEEDS}


def records(start, events, rulings):
    return [*read_crises(events, rulings, int(start.space.world.now["focus"][0]))]


@pytest.mark.parametrize("world", WORLDS)
def test_a_batch_s_columns_are_those_of_the_record(world, tmp_path):
    lab.batch(world, runs=len(SEEDS), seed=1, jobs=1, out=tmp_path / "out")
    rows = {(row["seed"], row["crisis"]): row for row in pl.read_parquet(tmp_path / "out" / "crises.parquet").to_dicts()}
    start, runs = histories(world)
    appeals = 0
    for seed, logs in runs.items():
        for record in (one for one in records(start, *logs) if one.appeal is not None):
            row, appeals = rows[seed, record.serial], appeals + 1
            assert row["date"] == date.fromordinal(record.day) and row["appealed"]
            assert row["organisation"] == start.names.organisations[record.council]
            assert (row["sought"], row["response"]) == (kinds.INSTRUMENTS[record.asked], kinds.INSTRUMENTS[record.granted])
            assert (row["own_help_arrived"], row["help_bought"]) == (record.own_help is not None, record.is_bought)
            assert (
                row["troops_arrived"] == bool(record.contingents) or row["best_response"] != row["response"] or row["also_asked"]
            )
            if record.outcome not in (None, theatre.RUNNING):
                assert (row["outcome"], row["dead"]) == (theatre.OUTCOMES[record.outcome], pytest.approx(record.dead))
    assert appeals > 30


@pytest.mark.parametrize("world", WORLDS)
def test_each_force_has_its_own_decision_and_each_grant_of_troops_its_force(world):
    (start, runs), forces = histories(world), 0
    for events, rulings in runs.values():
        found = [
            (force.crisis, *force.raised[["day", "organisation", "who", "detail", "event"]].item())
            for force in read_forces(events).values()
        ]
        fields = ["crisis", "day", "organisation", "target", "instrument", "event"]
        assert found == [one.ruling[fields].item() for one in rulings if sends_troops(one) and one.ruling.last]
        assert all(bool(one.forces) == (one.granted in kinds.TROOPS) for one in records(start, events, rulings))
        forces += len(found)
    assert forces > 5


def test_explain_shows_the_vote_that_a_spectator_sees():
    start, runs = histories("real-timeline")
    later = 0
    for events, rulings in runs.values():
        for record in records(start, events, rulings):
            if (vote := record.deciding_vote) is not None and vote.ruling.verdict != kinds.WITHDRAWN:
                assert [one.ruling.serial for one in deciding_votes(record.rulings, events)] == [vote.ruling.serial]
                later += vote is not next(one for one in record.rulings if one.votes["choice"].any())
    assert later


def test_a_broken_promise_buys_no_vote():
    fates = set()
    for world in WORLDS:
        for events, rulings in histories(world)[1].values():
            broken = events[(events["kind"] == kinds.E_PROMISE_BROKEN) & np.isin(events["detail"], (deals.YES, deals.NO))]
            for deal in events[events["kind"] == kinds.E_DEAL]:
                is_broken = (deal["subject"], deal["whom"]) in broken[["subject", "who"]].tolist()
                fates.add((is_broken, vote_bought(deal, rulings) is not None))
    assert fates >= {(True, False), (False, True)} and (True, True) not in fates


def test_rows_of_motions_and_deals_name_the_crisis_of_their_motion():
    votes = 0
    for events, rulings in (logs for world in WORLDS for logs in histories(world)[1].values()):
        crises = {int(one.ruling.serial): int(one.ruling.crisis) for one in rulings}
        for row in events[np.isin(events["kind"], (*VOTE_RESULTS, kinds.E_VOTE, kinds.E_WITHDRAWN))]:
            assert row["crisis"] == crises[int(row["subject"])]
        for deal in events[events["kind"] == kinds.E_DEAL]:
            assert (deal["motion"] > 0) == (deal["detail"] % deals.TERM_BASE in (deals.YES, deals.NO))
            if deal["motion"]:
                assert deal["crisis"] == crises.get(int(deal["motion"]), deal["crisis"])
                votes += deal["crisis"] > 0
    assert votes


def test_an_event_stands_for_its_crisis_whatever_it_does_first():
    clash = "{crisis: {kind: border_clash, target: KGZ, by: UZB, intensity: 0.3}}"
    event = f"{{at: 2023-05-01, title: Shots in the valley, do: [{{leader: {{state: KGZ, name: Someone}}}}, {clash}]}}"
    start = build_at_start(load_text(f"format: 9\nextends: real-timeline\nstart: 2023-03-01\nevents:\n  shots: {event}\n"))
    run = Run(start, 1)
    events, _ = run.finish()
    (fight,) = (one for one in facts(run.space.world, events, start.names).values() if one.event == "shots")
    assert fight.text == "Shots in the valley"


def test_the_engine_logs_a_day_s_captures_before_its_decisions():
    invasion = "{at: 2023-05-01, crisis: {kind: aggression, target: TJK, by: AFG, men: 30000}}"
    start = build_at_start(load_text(f"format: 9\nextends: real-timeline\nstart: 2023-03-01\nevents:\n  invasion: {invasion}\n"))
    orders = set()
    for seed in range(1, 60):
        events, _ = Run(start, seed).finish()
        decisions = events[np.isin(events["kind"], OF_A_ROUND)]
        for capture in events[np.isin(events["kind"], CAPTURES)]:
            same = decisions[(decisions["day"] == capture["day"]) & (decisions["subject"] == capture["subject"])]
            orders |= {*(same["serial"] > capture["serial"]).tolist()}
    assert orders == {True}


def test_a_refusal_names_its_ruling_and_an_aftermath_its_crisis():
    _, runs = histories("siberia")
    refused, followed = 0, set()
    for events, rulings in runs.values():
        by_serial = {int(one.ruling.serial): one.ruling for one in rulings}
        for row in events[(events["kind"] == kinds.E_INADMISSIBLE) & (events["motion"] > 0)]:
            ruling, refused = by_serial[int(row["motion"])], refused + 1
            assert (ruling.day, ruling.crisis, ruling.reason) == (row["day"], row["crisis"], row["detail"])
        causes = events[np.isin(events["kind"], (kinds.E_CRISIS_OPENED, kinds.E_OUTCOME))]
        for row in events[np.isin(events["kind"], AFTERMATH) & (events["crisis"] > 0)]:
            cause = causes[(causes["crisis"] == row["crisis"]) & (causes["serial"] < row["serial"])][-1]
            assert 0 <= row["day"] - cause["day"] <= 1
            followed.add(int(row["kind"]))
    assert refused > 10 and followed >= {kinds.E_LEADER, kinds.E_REGIME, kinds.E_REALIGNED}
