"""`--outcome` in comparisons and sweeps: crises counted in all runs, outcomes with a condition, and the ranges of a sweep."""

import json
import shutil
from collections import Counter
from pathlib import Path

import numpy as np
import polars as pl
import pytest

from sim import lab
from sim.cli.app import run_command_line
from sim.experiments.comparison.findings import Findings
from sim.experiments.comparison.milestones import CRISIS, DEFEAT, HELP, MOVED, MilestoneReader
from sim.experiments.comparison.stored_milestones import StoredMilestones
from sim.experiments.pages.report import page
from sim.experiments.sweep.factors import Factor, parse_factors, scenario_ranges
from sim.experiments.sweep.results import as_blocks, findings
from sim.scenario.build import build
from sim.scenario.load import load

pytestmark = pytest.mark.extended

MINIMAL = Path(__file__).parents[2] / "worlds" / "minimal.yaml"
RUNS = 40
ATTACK = """
  attack:
    title: "An attack on <b>Beta</b>"
    at: 2001-09-01
    requires: "{requires}"
    crisis: {{kind: aggression, target: BET, aggressor: GAM, intensity: 0.7, external: 1.0}}
  coin: {{hazard: 0.4, do: [{{message: {{text: Heads}}}}]}}
measures:
  attacked_and_in: {{title: "Beta is in", unit: share, expression: "fired(attack) and member(BET, PACT)", given: "fired(attack)"}}
  only_{name}: {{title: "Only here", unit: share, expression: "true"}}
"""


@pytest.fixture(scope="module")
def worlds(tmp_path_factory):
    """A scenario with an attack in every run, one with it in about half, and one with it in none."""
    folder = tmp_path_factory.mktemp("asked")
    for name, requires in (("always", "true"), ("half", "fired(coin)"), ("never", "false")):
        text = MINIMAL.read_text(encoding="utf-8").replace("id: minimal", f"id: {name}")
        (folder / f"{name}.yaml").write_text(text + ATTACK.format(name=name, requires=requires), encoding="utf-8")
    return [str(folder / f"{name}.yaml") for name in ("always", "half", "never")]


@pytest.fixture(scope="module")
def compared(worlds, tmp_path_factory):
    out = tmp_path_factory.mktemp("compared")
    question = ("attack", "attacked_and_in", "attack.troops", "attacks_on_BET")
    with pytest.warns(UserWarning, match="never: none of 40 runs has a value for attacked_and_in"):
        return out, lab.compare(*worlds, runs=RUNS, seeds_parted=2, out=out, jobs=1, outcomes=question)


def attacks_in(results):
    return results.crises.filter(event="attack").height


def test_a_crisis_is_counted_in_all_runs_and_leads_the_result(compared):
    out, result = compared
    attacked = attacks_in(result.results["half"])
    assert 10 < attacked < 30
    first = result.differences.row(0, named=True)
    assert (first["outcome"], first["first"], first["second"], first["pairs"]) == ("attack", 1.0, attacked / RUNS, RUNS)
    assert result.differences.filter(world="never", outcome="attacks_on_BET")["value"].item() == -1.0
    chain = json.loads((out / "consequences.json").read_text(encoding="utf-8"))["others"]["half"]["chain"]
    assert [(one["second"], one["pairs"]) for one in chain if one["event"] == "attack"] == [(attacked / RUNS, RUNS)]


def test_an_averted_attack_is_no_refusal(compared):
    result = compared[1]
    attacked = attacks_in(result.results["half"])
    for name in ("attacked_and_in", "attack.troops"):
        half, never = result.differences.filter(outcome=name).rows(named=True)
        assert (half["value"], half["pairs"], half["first_runs"], half["second_runs"]) == (0.0, attacked, RUNS, attacked)
        assert (never["value"], never["pairs"], never["second_alone"]) == (None, 0, None)


def test_the_question_leads_the_terminal_the_summary_and_the_page(compared, tmp_path, capsys):
    folders = [str(compared[0] / name) for name in ("always", "half", "never")]
    assert run_command_line(["compare", *folders, "--outcome", "attacked_and_in", "--out", str(tmp_path)]) == 0
    attacked = attacks_in(compared[1].results["half"])
    for text in (capsys.readouterr().out, (tmp_path / "comparison.md").read_text(encoding="utf-8"), page(tmp_path)):
        text = " ".join(text.split())
        assert text.index("Beta is in") < text.index("Answer") < text.index("Beta is in: from")
        assert "Other results" not in text.partition("Beta is in: from")[0]
        assert "no clear difference" in text and f"in both runs of {attacked} pairs" in text
        assert "Beta is in: no pair of runs has a value" in text
    assert "--outcome attacked_and_in" in page(tmp_path) and "<b>Beta" not in page(compared[0])


@pytest.mark.parametrize(
    ("options", "words"),
    [
        (["--outcome", "atack"], 'did you mean "attack"'),
        (["--outcome", "attack.trops"], 'did you mean "attack.troops"'),
        (["--outcome", "only_half"], "the first scenario and another must have it"),
        (["--outcome", "coin"], "opens no crisis"),
        (["--outcome", "attack", "--crises", "drawn"], "--crises drawn"),
    ],
)
def test_a_bad_outcome_is_refused_before_any_run(worlds, tmp_path, capsys, options, words):
    assert run_command_line(["compare", *worlds[:2], *options, "--out", str(tmp_path / "out")]) == 2
    message = " ".join(capsys.readouterr().err.split())
    assert words in message and "--list-outcomes" in message
    assert not (tmp_path / "out").exists()


def test_every_listed_outcome_can_be_asked(worlds, compared, tmp_path, capsys):
    assert run_command_line(["compare", *worlds[:2], "--list-outcomes", "--json"]) == 0
    names = [one["name"] for one in json.loads(capsys.readouterr().out)]
    assert {"granted_force", "member_BET", "attack.dead", "wars"} <= set(names) and "only_half" not in names
    result = lab.compare(compared[0] / "always", compared[0] / "half", out=tmp_path, outcomes=names)
    assert result.differences["outcome"].to_list() == names


def test_batches_without_a_table_of_crises_still_compare(compared, tmp_path):
    old = [shutil.copytree(compared[0] / name, tmp_path / name) for name in ("always", "half")]
    (old[0] / "crises.parquet").unlink()
    assert lab.compare(*old, out=tmp_path / "out", outcomes="exits").differences["outcome"][0] == "exits"
    assert "Consequences and assumed parameters are traced only when" in page(tmp_path / "out")
    with pytest.raises(ValueError, match=r"attack is counted from crises\.parquet, which .*always lacks"):
        lab.compare(*old, out=tmp_path / "out", outcomes="attack")


@pytest.mark.parametrize("crises", [pytest.param("scripted", marks=pytest.mark.extended), "drawn"])
def test_the_tables_count_what_the_chronicles_show(crises, tmp_path):
    seeds, reader = range(1, 7), MilestoneReader(build(load("real-timeline"), crises=crises))
    lab.batch("real-timeline", len(seeds), crises=crises, out=tmp_path, jobs=1)
    stored = {one.key: one.counts[0].sum() for one in StoredMilestones([tmp_path] * 2, [reader] * 2)}
    milestones = (one for seed in seeds for one in reader.read(reader.chronicle(seed)))
    traced = Counter(one.key for one in milestones if one.category in (CRISIS, HELP, DEFEAT, MOVED))
    assert {key[0] for key in stored} >= {HELP, DEFEAT}
    for key in {*stored, *(key for key in traced if key[0] != "event")}:  # a recorded attack may open no crisis
        # The CIS also sends peacekeepers that nobody asked for, which answer no appeal in the chronicle.
        assert stored[key] >= traced[key] if key[:2] == (HELP, "CIS") else stored[key] == traced[key], key


def test_larger_differences_do_not_crowd_out_the_mission():
    def entry(name, second):
        numbers = {"first": 1.0, "second": second, "value": second - 1.0, "low": second - 1.01, "high": second - 0.99}
        return {"name": name, "unit": "count", "sort": "mean", **numbers}

    statistics = [entry(f"large_{number}", 3.0 + number) for number in range(6)]
    statistics += [entry("granted_force", 1.02), entry("defence_upheld", 1.0), entry("exits", 1.03)]
    other = {"scenario": "b", "runs": 400, "statistics": statistics, "measures": [], "members": []}
    explanation = {"others": {"b": {}}, "titles": {"scenarios": {}, "statistics": {}}}
    results = Findings({"first": "a"}, explanation, other).main_results()
    assert len(results) == 1 and results[0].text.startswith("Granted force: from 1.00 to 1.02")


def test_a_sweep_counts_a_crisis_and_says_how_many_runs_meet_a_condition(worlds, compared, tmp_path):
    swept = lab.sweep(worlds[:2], "vote_habit", points=4, runs=10, out=tmp_path, outcomes=("attack", "attack.troops"), jobs=1)
    attacked = compared[1].results["half"].crises.filter(pl.col("seed") <= 10, event="attack").height
    attack, troops = swept.differences.rows(named=True)
    assert (attack["value"], attack["differing"], attack["points"]) == (pytest.approx(attacked / 10 - 1), 4, 4)
    assert (troops["value"], troops["differing"]) == (0.0, 0)
    assert any(f"40 of 40 runs of always, {4 * attacked} of 40 runs of half" in caution for caution in swept.cautions)


def test_a_sweep_says_at_how_many_points_an_effect_exists(tmp_path):
    rows = [(world, point, 1, False, float(world == "b" and point < 4)) for world in "ab" for point in range(40)]
    pl.DataFrame(rows, ["world", "point", "seed", "faulted", "exits"], orient="row").write_parquet(tmp_path / "runs.parquet")
    points = np.linspace(0.0, 1.0, 40)[:, np.newaxis]
    result = findings(tmp_path / "runs.parquet", "ab", "lhs", [Factor("vote_habit", 0.0, 1.0)], points, ["exits"])
    assert as_blocks("lhs", *result)[-1].rows[0][3:5] == ("4 of 40 points", "4 of 4")


def test_a_sweep_takes_its_default_ranges_from_the_scenarios():
    def scenario(*overrides):
        return load(MINIMAL, [f"parameters.{override}" for override in overrides]).scenario

    first = scenario("vote_habit={value: 0.5, range: [0, 1]}", "appeals_most={value: 2, range: [2, 2.5]}")
    ranges = scenario_ranges([first, scenario("vote_habit={value: 1, range: [0.5, 2]}"), scenario()])
    assert parse_factors(["vote_habit"], ranges) == [Factor("vote_habit", 0.0, 2.0)]
    assert parse_factors(["vote_habit=-1..5"], ranges) == [Factor("vote_habit", -1.0, 5.0)]
    others = ["appeals_most", "deterrence_weight"]  # a range with one integer, and no range
    assert parse_factors(others, ranges) == parse_factors(others)
