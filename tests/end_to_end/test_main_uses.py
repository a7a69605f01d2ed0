"""One pass through each main use of the product. These belong in the README's test run, so none of them is marked."""

import json

import polars as pl
import pytest
from gui.scene import blank_maps, seated, to_the_kind, to_the_question  # noqa: F401

from sim.cli import main
from sim.game import Table
from sim.game.storage import saves
from sim.game.turns.questions import VOTE
from sim.gui.screens.flow.tutorial import begin

RUNS = 40
INVASION = """format: 5
extends: real-timeline
start: 2023-03-01
play: TJK
events:
  invasion: {at: 2023-05-01, crisis: {kind: aggression, target: TJK, by: AFG, men: 20000}}
"""


@pytest.fixture(scope="module")
def batches(tmp_path_factory):
    """Return a function that reads a table of a world's batch, which is run once."""
    folder = tmp_path_factory.mktemp("batches")

    def read(world, table):
        if not (folder / world).exists():
            assert main(["batch", world, "--runs", str(RUNS), "--jobs", "1", "--quiet", "--out", str(folder / world)]) == 0
        return pl.read_parquet(folder / world / f"{table}.parquet")

    return read


@pytest.mark.parametrize("world", ["real-timeline", "siberia", "preserved-ussr"])
def test_a_batch_of_each_world_has_appeals_refusals_and_troops(batches, world):
    assert batches(world, "runs").height == RUNS
    assert {"adopted", "objection"} <= set(batches(world, "decisions")["verdict"])
    assert batches(world, "crises")["troops_arrived"].any()


def test_troops_reach_kazakhstan_in_2022_and_not_armenia(batches):
    crises, forces = batches("real-timeline", "crises"), batches("real-timeline", "deployments")
    assert crises.filter(event="kazakhstan_2022")["troops_arrived"].mean() > 0.6
    assert crises.filter(event="armenia_sept_2022")["troops_arrived"].mean() < 0.15
    arrived = forces.filter(event="kazakhstan_2022").drop_nulls("arrived")
    assert (arrived["arrived"] > arrived["decided"]).all() and arrived["sent_RUS"].mean() > 500


@pytest.fixture(scope="module")
def invasion(tmp_path_factory):
    folder = tmp_path_factory.mktemp("what-if")
    (folder / "invasion.yaml").write_text(INVASION, encoding="utf-8")
    return folder / "invasion.yaml"


def test_a_what_if_of_six_lines_is_answered(invasion, tmp_path, capsys):
    assert main(["batch", str(invasion), "--runs", str(RUNS), "--jobs", "1", "--out", str(tmp_path)]) == 0
    assert "Afghanistan" in capsys.readouterr().out
    crises = pl.read_parquet(tmp_path / "crises.parquet").filter(event="invasion")
    assert crises.height == RUNS and crises["troops_arrived"].mean() > 0.5
    assert "RUS" in json.loads((tmp_path / "summary.json").read_text(encoding="utf-8"))["own_crisis"]["votes"]


@pytest.mark.parametrize(("rule", "is_outvoted"), [("consensus", False), ("ballot", True)])
def test_a_vote_against_troops_blocks_them_under_consensus_and_not_under_a_ballot(invasion, tmp_path, rule, is_outvoted):
    assert main(["batch", str(invasion), "--runs", "200", "--jobs", "1", "--set", f"voting={rule}", "--out", str(tmp_path)]) == 0
    opposed = pl.read_parquet(tmp_path / "decisions.parquet").filter(pl.col("no") > 0, matter="use_of_force")
    assert opposed.height > 0 and ("adopted" in set(opposed["verdict"])) == is_outvoted


def test_a_saved_game_opens_and_plays_on_as_the_original(invasion, tmp_path):
    table = Table.start(str(invasion), "TJK", "first-day", 1)
    table.play(table.question.answers[0])
    opened = saves.load(saves.save(table.game, tmp_path / "game.article4"))
    assert opened.digest() == table.game.digest()
    for game in (opened, table.game):
        game.advance(game.day + 120, answers=False)
    assert opened.digest() == table.game.digest()


def test_the_window_plays_the_tutorial_to_a_vote_and_shows_its_result():
    stage, screen = seated(begin())
    to_the_kind(stage, screen, VOTE)
    assert stage.has("Send your brigade")
    stage.key("1")
    assert "roll call" in [beat.name for beat in to_the_question(stage, screen)]
    stage.app.close()
