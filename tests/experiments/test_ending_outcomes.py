"""The shares of named endings are outcomes of sweeps and comparisons."""

import json

import polars as pl
import pytest

from sim import lab
from sim.cli import main

pytestmark = pytest.mark.extended

WORLD = """
format: 3
id: world
title: World
span: {from: 2000-01-01, to: 2003-12-31}
focus: PACT
states:
  BIG: {name: Big, capital: {name: B, latitude: 55, longitude: 37}, population: 9000000, gdp: 9.0e10, active_military: 60000}
  SUD: {name: Sud, capital: {name: S, latitude: 45, longitude: 42}, population: 8000000, gdp: 2.0e10, active_military: 40000}
organisations:
  PACT:
    name: The Pact
    leading: BIG
    members: {BIG: {}, SUD: {grievance: 0.9, opinion: 0.1}}
    charter: {ladder: [consultation, aid], in_case_of: {otherwise: aid}, exit_months: 1}
events:
  fork:
    at: 2000-02-01
    do:
      - choice:
          state: BIG
          title: Which way?
          options: {east: {title: East, do: [{shift: {treasury: BIG, by: 1}}]}, west: {title: West}}
endings:
  alone: {title: Alone, condition: "not member(SUD, PACT)"}
  east: {title: Eastward, condition: "chosen(fork) == 'east'"}
  west: {title: Westward}
"""
STAYS = "organisations.PACT.charter.exit_months=60"


@pytest.fixture
def world(tmp_path):
    (tmp_path / "world.yaml").write_text(WORLD)
    return tmp_path / "world.yaml"


def variant(world, name: str, sections: str):
    (file := world.with_name(f"{name}.yaml")).write_text(f"format: 3\nid: {name}\ntitle: {name}\nextends: world\n{sections}\n")
    return file


def shares(differences: pl.DataFrame) -> dict[str, tuple[float, float]]:
    endings = differences.filter(pl.col("outcome").str.starts_with("ending_"))
    return {name: (first, second) for name, first, second in endings.select("outcome", "first", "second").rows()}


def test_a_sweep_finds_the_parameter_behind_an_ending(world, tmp_path):
    """Sud is so aggrieved that it freezes its membership at once."""
    swept = lab.sweep(world, ["frozen_exit_rate", "vote_habit"], points=16, runs=20, jobs=1, out=tmp_path / "out")
    assert swept.runs["ending_alone"].equals(swept.runs["ending"] == "alone")
    assert {"ending_alone", "ending_east", "ending_west"} < {outcome for _, outcome in swept.influences}
    assert swept.findings.filter(outcome="ending_alone", clear=True)["parameter"].to_list() == ["frozen_exit_rate"]
    assert main(["report", str(tmp_path / "out")]) == 0
    assert "Ending: Alone" in (tmp_path / "out" / "report.html").read_text(encoding="utf-8")


def test_a_sweep_can_be_limited_to_one_ending(world):
    swept = lab.sweep(world, "exit_rate", points=4, runs=2, jobs=1, outcomes="ending_east")
    assert [*swept.influences] == [("world", "ending_east")]
    with pytest.raises(ValueError, match=r'no outcome is called east; did you mean "ending_east"'):
        lab.sweep(world, "exit_rate", points=4, runs=2, jobs=1, outcomes="east")


def test_compare_reports_how_a_forced_choice_moves_the_endings(world, tmp_path, capsys):
    changes = ["--set", STAYS, "--set", "A:choices.fork=west", "--set", "B:choices.fork=east"]
    assert main(["compare", str(world), str(world), *changes, "--runs", "20", "--jobs", "1", "--out", str(tmp_path / "out")]) == 0
    assert "The ending “Eastward” comes in every run instead of none." in capsys.readouterr().out
    (other,) = json.loads((tmp_path / "out" / "comparison.json").read_text(encoding="utf-8"))["others"]
    assert {entry["name"]: entry["value"] for entry in other["endings"]} == {"alone": 0, "east": 1, "west": -1}
    assert "ending: Westward" in (tmp_path / "out" / "comparison.md").read_text(encoding="utf-8")


def test_an_ending_of_only_one_scenario_has_no_share_in_the_other(world):
    mod = variant(world, "mod", "remove: [endings.east]\nendings: {dawn: {title: Dawn, condition: \"chosen(fork) == 'east'\"}}")
    found = shares(lab.compare(world, mod, runs=20, jobs=1, change=[STAYS, "choices.fork=east"]).differences)
    assert found == {"ending_alone": (0, 0), "ending_east": (1, 0), "ending_west": (0, 0), "ending_dawn": (0, 1)}


def test_unrelated_endings_are_not_compared(world):
    other = variant(world, "other", "replace: [endings]\nendings: {own: {title: Own}}")
    assert shares(lab.compare(world, other, runs=4, jobs=1).differences) == {}


def test_a_factorial_comparison_separates_the_effects_on_endings(world, tmp_path, capsys):
    changes = [STAYS, "A:choices.fork=west", "B:choices.fork=east", "C:choices.fork=west", "D:choices.fork=east"]
    compared = lab.compare(*[world] * 4, runs=10, jobs=1, change=changes, factorial=True, out=tmp_path / "out")
    effects = compared.effects.filter(outcome="ending_east")
    assert dict(effects.select("effect", "value").rows()) == {"first": 1, "second": 0, "interaction": 0}
    assert main(["report", str(tmp_path / "out")]) == 0
    assert "Ending: Eastward" in (tmp_path / "out" / "report.html").read_text(encoding="utf-8").partition("separated")[2]
