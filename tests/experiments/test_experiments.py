"""Worlds compared and varied: the same luck in each, differences where something was changed, and nowhere else."""

import json
import re
import shutil
import sys
from datetime import date
from pathlib import Path

import numpy as np
import polars as pl
import pytest

sys.path.insert(0, str(Path(__file__).parents[1] / "experiments" / "batch"))

from experiments.batch.batch_world import MINIMAL, command, perform, start_of

from sim.experiments.batch.errors import Interrupted
from sim.experiments.comparison.differences import DerivedOutcomes
from sim.experiments.comparison.divergence import differences, first_divergences, stories, when
from sim.experiments.comparison.factorial import effects
from sim.experiments.sweep.factors import Factor
from sim.experiments.sweep.runner import Sweep, SweepPlan
from sim.scenario.build import build
from sim.scenario.load import load

pytestmark = pytest.mark.extended

CLOUDY = "parameters.vote_habit=0.5"
SEEDS = range(1, 9)


def test_a_world_never_parts_from_itself():
    start = start_of(MINIMAL)
    found = first_divergences(start, start, SEEDS)
    assert when(found) == (len(SEEDS), 0, None, None, None)
    assert stories(start, start, found) == []


def test_worlds_part_after_the_change_and_the_story_begins_on_that_day():
    first, second = start_of(MINIMAL), start_of(MINIMAL, overrides=("events.riots.at=2000-11-15",))
    found = first_divergences(first, second, SEEDS)
    told = when(found)
    assert told.parted == len(SEEDS) and told.early == told.late == date(2000, 10, 2)  # the riots are the change
    story = stories(first, second, found)[0]
    assert story.lines[0].day == next(parting.day for parting in found if parting.seed == story.seed)
    assert {line.in_second for line in differences(first, second, 1)} == {True, False}


def test_two_changes_are_told_apart(tmp_path):
    columns = {"neither": 0.0, "first": 2.0, "second": 3.0, "both": 6.0}
    perform(start_of(MINIMAL), tmp_path / "batch", 6)
    folders = {}
    for name, change in columns.items():
        folder = shutil.copytree(tmp_path / "batch", tmp_path / name)
        table = pl.read_parquet(folder / "runs.parquet")
        table.with_columns(pl.lit(change + np.arange(6)).alias("members_end")).write_parquet(folder / "runs.parquet")
        folders[name] = folder
    found = {effect.name: effect for effect in effects(folders, DerivedOutcomes((), {}))}["members_end"]
    assert (found.first.value, found.second.value, found.interaction.value) == (2.5, 3.5, 1.0)


def plan_for(runs=3, until=None):
    factor = Factor("vote_habit", 0.5, 2.0)
    return SweepPlan({"minimal": "x"}, "lhs", (factor,), np.array([[0.5], [1.0], [2.0]]), runs, 5, until)


def test_a_point_is_the_batch_with_that_value(tmp_path):
    sweep = Sweep(plan_for(), {"minimal": build(load(MINIMAL))}, tmp_path / "sweep")
    sweep.open(replace=False)
    found = pl.read_parquet(sweep.perform(2, lambda _done, _of: True))
    assert found["seed"].to_list() == [5, 6, 7] * 3
    for point, value in enumerate((0.5, 1.0, 2.0)):
        perform(start_of(MINIMAL, overrides=(f"parameters.vote_habit={value}",)), tmp_path / str(point), 3, seed=5)
        batch = pl.read_parquet(tmp_path / str(point) / "runs.parquet")
        mine = found.filter(pl.col("point") == point)
        columns = [name for name in batch.columns[6:] if name != "lost_deals"][:14]  # a sweep keeps no table of deals
        assert mine.select(columns).equals(batch.select(columns))


def test_an_interrupted_sweep_goes_on(tmp_path):
    beginning = build(load(MINIMAL))
    plan = plan_for(runs=64)  # a piece a point
    whole, broken = (Sweep(plan, {"minimal": beginning}, tmp_path / name) for name in ("whole", "broken"))
    whole.open(replace=False)
    expected = pl.read_parquet(whole.perform(1, lambda _done, _of: True))
    broken.open(replace=False)
    with pytest.raises(Interrupted):
        broken.perform(1, lambda done, _of: done < 64)
    kept = len(list((tmp_path / "broken" / ".pieces").glob("*.parquet")))
    assert 0 < kept < 3
    again = Sweep(plan, {"minimal": beginning}, tmp_path / "broken")
    again.open(replace=False)
    assert pl.read_parquet(again.perform(1, lambda _done, _of: True)).equals(expected)


def test_the_commands_work_and_refuse_in_words(tmp_path):
    done = command("compare", MINIMAL, MINIMAL, "--set", f"B:{CLOUDY}", "--runs", 4, "--partings", 2, "--out", tmp_path / "c")
    assert done.returncode == 0, done.stderr
    assert "minimal and minimal-B" in done.stdout and (tmp_path / "c" / "comparison.md").is_file()
    again = command("compare", tmp_path / "c" / "minimal", tmp_path / "c" / "minimal-B", "--json", "--out", tmp_path / "d")
    assert json.loads(again.stdout)["comparison"]["others"][0]["runs"] == 4
    four = [shutil.copytree(tmp_path / "c" / "minimal", tmp_path / "four" / name) for name in "abcd"]
    effects = json.loads(command("compare", *four, "--factorial", "--json", "--out", tmp_path / "e").stdout)["effects"]
    assert {effect["interaction"]["value"] for effect in effects if effect["name"] != "days_to_deploy"} == {0.0}
    options = ("--vary", "vote_habit", "--points", 3, "--runs", 2, "--out", tmp_path / "s")
    assert command("sweep", MINIMAL, *options).returncode == 0
    assert command("sweep", MINIMAL, *options).returncode == 0  # finished: told again
    for arguments, code, said in (
        (("compare", MINIMAL), 2, "at least two scenarios"),
        (("compare", MINIMAL, MINIMAL, "--set", "C:span.to=2001-01-01"), 2, "no scenario C"),
        (("compare", tmp_path / "c" / "minimal", MINIMAL), 2, "finished results"),
        (("compare", MINIMAL, MINIMAL, "--factorial"), 2, "name 4 scenarios"),
        (("sweep", MINIMAL, "--vary", "vote_habbit"), 2, "vote_habit"),
        (("sweep", MINIMAL), 2, "specify what to vary"),
        (("sweep", MINIMAL, *options, "--seed", 9), 1, "holds another sweep"),
        (("sweep", MINIMAL, *options[:-1], tmp_path / "c" / "minimal"), 1, "holds the results of a batch"),
        (("sweep", MINIMAL, *options, "--outcome", "members"), 2, "no outcome is called members"),
    ):
        told = command(*arguments)
        words = re.sub(r"[\s│]+", " ", told.stderr)
        assert (told.returncode, said in words, "Traceback" in words) == (code, True, False), words
