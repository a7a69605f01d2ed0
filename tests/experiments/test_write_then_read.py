"""Every kind of file that the program writes for a shipped scenario can be read again."""

import zipfile

import pytest
from project.gate.cases import variants_for_release

from sim import lab
from sim.cli.app import run_command_line
from sim.scenario.build import build
from sim.scenario.load import load
from sim.scenario.reader.discovery import shipped

pytestmark = pytest.mark.extended


def run(*arguments):
    assert run_command_line([*map(str, arguments)]) == 0


@variants_for_release
@pytest.mark.parametrize("name", shipped())
def test_resolved_and_packed_scenarios_load_unchanged(name, tmp_path, capsys):
    run("show", "scenario", name)
    (tmp_path / "flat.yaml").write_text(capsys.readouterr().out, encoding="utf-8")
    run("pack", name, "--out", tmp_path / "packed.article4world")
    original = load(name)
    for file in ("flat.yaml", "packed.article4world"):
        again = load(tmp_path / file)
        assert build(again).digest == build(original).digest
        assert again.scenario.cards == original.scenario.cards


@variants_for_release
@pytest.mark.parametrize("name", shipped())
def test_results_and_archives_open_and_verify(name, tmp_path, capsys):
    run("batch", name, "--runs", 2, "--series", "--jobs", 1, "--quiet", "--out", tmp_path / "out")
    run("pack", tmp_path / "out")
    run("unpack", tmp_path / "out.zip", "--out", tmp_path / "again", "--verify")
    assert "the settings differ" not in capsys.readouterr().err
    run("report", tmp_path / "again" / "results")
    assert lab.Results(tmp_path / "again" / "results").runs.equals(lab.Results(tmp_path / "out").runs)


def test_a_batch_with_recorded_history_carries_its_record(tmp_path):
    options = ["--runs", 2, "--from", "2021-01-01", "--as-recorded", "--uncertain", "parameters", "--quiet"]
    run("batch", "real-timeline", *options, "--out", tmp_path / "out")
    run("pack", tmp_path / "out")
    assert "worlds/record/decisions.yaml" in zipfile.ZipFile(tmp_path / "out.zip").namelist()
    run("unpack", tmp_path / "out.zip", "--out", tmp_path / "again", "--verify")
