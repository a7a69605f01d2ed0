"""Baseline models learn from the simulation's training data, and their differences from it are paired by crisis."""

import numpy as np
import pytest
import yaml

from sim import lab
from sim.experiments.hindcast.baselines import Sample, fit_baselines
from sim.experiments.hindcast.questions import FURTHER, questions_of, record_of, world_with
from sim.experiments.hindcast.scores import Baseline, score_question
from sim.experiments.hindcast.tables import as_values, blocks
from sim.experiments.hindcast.training import training_origins
from sim.scenario.build import build
from sim.scenario.record.recorded_decisions import read_occasions

YEARS = range(2001, 2009)
STATE = {"capital": {"name": "Town", "latitude": 0, "longitude": 0}, "population": 9e6, "gdp": 9e9, "active_military": 40000}
SCENARIO = {
    "format": 3, "id": "riots", "title": "Riots", "span": {"from": "2000-01-01", "to": "2010-12-31"}, "focus": "PACT",
    "states": {name: {"name": name, **STATE} for name in ("AAA", "BBB")},
    "organisations": {"PACT": {"name": "Pact", "members": {"AAA": {}, "BBB": {}}, "charter": {"ladder": ["statement"]}}},
    "events": {f"riot_{year}": {"at": f"{year}-03-01", "crisis": {"kind": "unrest", "target": "AAA"}} for year in YEARS},
}  # fmt: skip


def write_record(file, years, outcome, ended):
    rows = [
        {"id": f"riot_{year}", "date": f"{year}-03-01", "target": "AAA", "decision": {"outcome": outcome}, "ended": ended}
        | {"requested_by": "AAA" if outcome != "none" or year == 2005 else None}
        for year in years
    ]
    file.parent.mkdir(exist_ok=True)
    file.write_text(yaml.safe_dump({"records": rows}), encoding="utf-8")
    return file


@pytest.fixture
def world(tmp_path):
    """A scenario whose four training crises all got a statement and were held."""
    (tmp_path / "scenario.yaml").write_text(yaml.safe_dump(SCENARIO), encoding="utf-8")
    write_record(tmp_path / "record" / "decisions.yaml", YEARS[:4], "statement", "held")
    return tmp_path


def base_rate_score(scores):
    return next(one.log.value for one in scores if one.name.startswith("base rate"))


def test_baselines_do_not_learn_from_a_held_out_record(world):
    result = lab.hindcast(world, 3, record=write_record(world / "test.yaml", YEARS[4:], "none", "settled"), jobs=1)
    # The held-out response and end never occur in training, so they get only the prior's half of a case.
    assert base_rate_score(result.answers) == base_rate_score(result.ends) == pytest.approx(-np.log(0.5 / 6.5))
    assert base_rate_score(result.appeals) == pytest.approx(-np.log([0.9, 0.1, 0.1, 0.1]).mean())
    values = as_values(result)
    assert {one["fitted_on"] for one in values["differences"]} == {"4 training crises", "4 training conflicts", "nothing"}
    for one in values["differences"]:
        logs = {row["name"]: row["log"]["value"] for row in values[one["question"]]}
        assert one["log"]["value"] == pytest.approx(logs["simulation, as recorded until the eve"] - logs[one["baseline"]])
    [table] = [block for block in blocks(result) if "fitted on" in block.head]
    assert len(table.rows) == len(values["differences"]) == 6


def test_in_sample_each_crisis_is_left_out_in_turn(world):
    result = lab.hindcast(world, 3, jobs=1)
    assert base_rate_score(result.answers) == pytest.approx(-np.log(3.5 / 5.5))
    assert result.differences[0].fitted_on == "the other scored crises"


def test_a_scored_crisis_is_no_training_crisis(world):
    result = lab.hindcast(world, 3, record=write_record(world / "test.yaml", YEARS[3:], "none", "held"), jobs=1)
    assert result.differences[0].fitted_on == "3 training crises"


@pytest.mark.extended
def test_the_real_timeline_trains_on_its_own_and_the_fitted_crises():
    unseen = record_of("real-timeline").parent / FURTHER.parent / "unseen"
    start, record = build(world_with("real-timeline", unseen / "events.yaml", ())), unseen / "record.yaml"
    questions = questions_of(start, read_occasions(record), record)
    training = training_origins("ballot-2010", questions)  # a variant has its parent's
    assert len(training) == 56 and all(one.crisis for one in training)
    assert not {one.question.id for one in training} & {one.id for one in questions}


def test_the_regression_uses_the_training_covariates():
    facts = np.repeat([[0.0], [1.0]], 40, axis=0)
    training, contrary = Sample(facts[:, 0].astype(int), facts), Sample(1 - facts[:, 0].astype(int), facts)
    _, regression = fit_baselines(contrary, training, 2, [*map(str, range(80))], "crises")
    assert regression.chances[0, 1] < 0.3 < 0.7 < regression.chances[-1, 1]


def test_pairing_finds_a_difference_that_the_separate_intervals_hide():
    right = np.linspace(0.1, 0.9, 30)
    own, worse = (np.column_stack([chance, 1 - chance]) for chance in (right, 0.9 * right))
    result = score_question("q", {"own": own}, [Baseline("b", worse, "")], np.zeros(30, int), (1,), [*map(str, range(30))])
    assert result.scores[0].log.high > result.scores[1].log.low
    assert result.differences[0].log[1:] == pytest.approx([np.log(0.9)] * 3)
