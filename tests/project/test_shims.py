"""Released names whose implementation was replaced still give their results."""

import json
import shutil

import polars as pl
import pytest

from sim.cli import main
from sim.cli.commands import resolve, schema
from sim.experiments.archives import archive
from sim.experiments.batch import runner
from sim.experiments.pages import report as html_report
from sim.scenario.build import build
from sim.scenario.load import load
from sim.scenario.merging.extends import files_of

pytestmark = [pytest.mark.extended, pytest.mark.filterwarnings("ignore:.* is a deprecated alias")]


def test_constants_keep_their_values():
    assert (archive.LARGEST, html_report.STORIES) == (50_000_000_000, "stories.json")


def test_text_functions_return_what_their_commands_print(capsys):
    for command, text in (
        (["schema"], schema.made()),
        (["resolve", "tutorial"], resolve.flat("tutorial", None, False)),
        (["resolve", "tutorial", "--json"], resolve.flat("tutorial", None, True)),
    ):
        assert main(command) == 0
        assert capsys.readouterr().out == text
    assert json.loads(resolve.flat("tutorial", ["states.VAL.name=Vale"], True))["states"]["VAL"]["name"] == "Vale"


def test_names_in_returns_the_names_that_a_summary_uses():
    summary = {"membership": [{"state": "VAL"}], "appeals": [{"target": None, "event": None}]}
    assert runner.names_in(summary, build(load("tutorial")).names) == {"states": {"VAL": "Valden"}, "events": {}}


def test_files_of_follows_extends_without_reading_includes(tmp_path):
    (tmp_path / "child.yaml").write_text("extends: parent.yaml\ninclude: [own.yaml]\n", encoding="utf-8")
    (tmp_path / "parent.yaml").write_text("include: [inherited.yaml]\n", encoding="utf-8")
    for name in ("own.yaml", "inherited.yaml"):
        (tmp_path / name).write_text("{not valid", encoding="utf-8")
    assert [path.name for path in files_of(tmp_path / "child.yaml")] == ["own.yaml", "inherited.yaml"]


def test_differing_names_the_tables_that_changed(tmp_path):
    stored, again = tmp_path / "stored", tmp_path / "again"
    stored.mkdir()
    pl.DataFrame({"seed": [1], "crises": [2]}).write_parquet(stored / "runs.parquet")
    shutil.copytree(stored, again)
    batch = archive.ArchivedBatch(".", stored, {"seeds": {}, "files": {"runs.parquet": {}}}, tmp_path)
    assert archive.differing(batch, again) == []
    pl.DataFrame({"seed": [1], "crises": [3]}).write_parquet(again / "runs.parquet")
    assert archive.differing(batch, again) == ["runs.parquet"]
