"""The table of crises agrees with the world state and the chronicle of the same runs, and with the other tables."""

from datetime import date

import polars as pl
import pytest
from batch_world import MINIMAL, perform, start_of, table

from sim.experiments.batch import tables, worker
from sim.experiments.drivers.batches import follow_record
from sim.experiments.drivers.results import Results
from sim.rules.engine.run import Run
from sim.rules.vocab import history, kinds, theatre
from sim.scenario.build import build
from sim.scenario.load import load_text

pytestmark = pytest.mark.extended

RUNS = 6
TROOPS = [kinds.INSTRUMENTS[measure] for measure in kinds.TROOPS]


@pytest.fixture(scope="module")
def start():
    return start_of("real-timeline", crises="both")


@pytest.fixture(scope="module")
def results(start, tmp_path_factory):
    path = tmp_path_factory.mktemp("crises")
    perform(start, path, RUNS)
    return Results(path)


def test_a_row_holds_what_the_world_state_held(start, results):
    run, seen, names = Run(start, 1), {}, start.names
    pool = run.space.world.crises
    while run.day <= run.last_day:
        for part in run.live(run.day + 1):
            if (part.events["kind"] == kinds.E_CRISIS_OPENED).any():
                opened = part.events["subject"][part.events["kind"] == kinds.E_CRISIS_OPENED]
                seen |= {int(serial): pool[pool["serial"] == serial].copy()[0] for serial in opened}
    expected = [
        (
            serial, date.fromordinal(one["opened"]), names.events[one["event"]] if one["event"] >= 0 else None,
            names.states[one["target"]], names.states[one["aggressor"]] if one["aggressor"] >= 0 else None,
        )
        for serial, one in seen.items()
    ]  # fmt: skip
    rows = results.crises.filter(seed=1)
    assert rows.select("crisis", "date", "event", "target", "aggressor").rows() == expected
    assert 10 < rows["event"].count() < len(rows)


def test_appeals_reactions_and_outcomes_are_those_of_the_chronicle(start, results):
    for seed in range(1, RUNS + 1):
        events, rows = Run(start, seed).finish()[0], results.crises.filter(seed=seed)
        asked = {(one.subject, start.names.organisations[one.organisation]) for one in events[events["kind"] == kinds.E_APPEAL]}
        listed = rows.filter("appealed").select("crisis", "organisation", "also_asked").rows()
        assert {(crisis, name) for crisis, first, others in listed for name in (first, *(others or "").split())} == asked
        fights = {one.subject: (theatre.OUTCOMES[one.detail], one.value) for one in events[events["kind"] == kinds.E_OUTCOME]}
        ended = rows.filter(pl.col("outcome") != "running").select("crisis", "outcome", "dead").rows()
        assert {crisis: (outcome, dead) for crisis, outcome, dead in ended} == fights
        words = {kinds.E_ATTACKER_WITHDREW: "withdrew", kinds.E_ATTACKER_HELD: "held", kinds.E_ESCALATED: "pressed_on"}
        reactions = {one.subject: words[one.kind] for one in events if one.kind in words and one.organisation >= 0}
        assert dict(rows.drop_nulls("reaction").select("crisis", "reaction").rows()) == reactions
    assert results.crises["also_asked"].count() and results.crises["reaction"].count()


def test_a_chance_and_its_motives_belong_to_their_crisis(results):
    wars = results.crises.filter(risk="war")
    assert wars["event"].count() and wars["event"].null_count() and wars["expected_troops"].count()
    force = results.crises.filter(risk="force")
    odds = force.select(pl.sum_horizontal(f"motive_{name}" for name in history.ATTACK_MOTIVES).exp()).to_series()
    assert len(force) and (odds / (1 + odds)).to_list() == pytest.approx(force["chance"].to_list())
    assert results.crises.filter(kind="disaster")["chance"].count() == 0
    risings = results.crises.filter(pl.col("event").is_null(), risk="rising")
    assert len(risings) == risings["chance"].count() > 0 and risings["motive_habit"].count() == 0


def test_a_ruling_is_no_grant(results):
    rulings = results.decisions.drop_nulls("claim")
    assert set(rulings["claim"]) == {"attack", "meddling"}
    assert rulings["instrument"].count() == rulings["granted"].count() == 0
    voted = (
        rulings.drop_nulls("verdict").group_by("seed", "crisis", "organisation").agg(won=(pl.col("verdict") == "adopted").any())
    )
    joined = results.crises.join(voted, ["seed", "crisis", "organisation"], how="left")
    assert joined["ruling"].to_list() == [{True: "upheld", False: "rejected", None: None}[won] for won in joined["won"]]


def test_troops_are_those_of_the_decisions_and_the_deployments(results):
    def crises(frame):
        return set(frame.select("seed", "crisis").rows())

    granted = crises(results.decisions.filter("last", pl.col("granted").is_in(TROOPS)))
    voted, own = results.deployments.drop_nulls("organisation"), results.deployments.filter(pl.col("organisation").is_null())
    assert crises(results.crises.filter(pl.col("best_response").is_in(TROOPS))) == granted == crises(voted)
    assert crises(results.crises.filter("troops_arrived")) == crises(voted.drop_nulls("arrived")) != set()
    assert crises(results.crises.filter("own_help_arrived")) == crises(own.drop_nulls("arrived"))


def test_rows_that_run_out_are_enlarged(start, results, monkeypatch):
    monkeypatch.setattr(worker, "FIRST_GUESS", 1)
    monkeypatch.setattr(worker, "SPARE", 1)
    lived = worker.LocalWorker(start).live(results.runs["seed"].to_numpy()[:2])
    assert tables.crises(lived, start.names).equals(results.crises.filter(pl.col("seed") <= 2))


def test_a_crisis_that_is_open_when_the_runs_start_has_a_row(tmp_path):
    perform(follow_record(start_of("real-timeline"), "real-timeline", "2022-06-01"), tmp_path, 2)
    rows = table(tmp_path, "crises").filter(pl.col("date") < date(2022, 6, 1), event="ukraine_2022")
    assert rows.select("seed", "outcome").rows() == [(1, "running"), (2, "running")]
    assert (rows["dead"] > 0).all()


def test_events_of_one_day_and_a_choice_each_keep_their_own_crisis(tmp_path):
    events = """events:
  flood: {at: 2000-02-01, crisis: {kind: disaster, target: BET}}
  double: {at: 2000-02-01, do: [{crisis: {kind: disaster, target: ALF}}, {crisis: {kind: trafficking, target: BET}}]}
  fork:
    at: 2000-03-01
    do:
      - choice:
          state: BET
          title: Which
          options: {not: {title: Not, weight: 0}, so: {title: So, do: [{crisis: {kind: trafficking, target: ALF}}]}}
"""
    perform(build(load_text(MINIMAL.read_text(encoding="utf-8").replace("events:\n", events), "world.yaml")), tmp_path, 1)
    rows = set(table(tmp_path, "crises").select("event", "kind", "target").rows())
    assert rows > {("flood", "disaster", "BET"), ("double", "disaster", "ALF"), ("double", "trafficking", "BET")}
    assert ("fork", "trafficking", "ALF") in rows
