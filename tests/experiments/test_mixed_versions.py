"""Results survive a change of rules or scenario, and runs of different rules are never pooled."""

import json
import shutil
import zipfile
from contextlib import contextmanager
from pathlib import Path

import polars as pl
import pytest

from sim import lab
from sim.cli.app import run_command_line
from sim.experiments.batch import shards
from sim.experiments.batch.errors import BatchError, Interrupted
from sim.experiments.batch.folder import Folder
from sim.experiments.sweep.runner import Sweep

pytestmark = pytest.mark.extended

OLD_RULES = "0" * 64
MINIMAL = Path(__file__).parents[1] / "worlds" / "minimal.yaml"
RELEASED = Path(__file__).parents[1] / "released"
BATCH = "batch tutorial --runs 8 --chunk 2 --jobs 1 --quiet --out out"
SWEEP = "sweep tutorial --vary vote_habit --points 4 --runs 2 --jobs 1 --quiet --out out"
EARLIER = Path("out", "earlier-results", "1")


@pytest.fixture(autouse=True)
def in_a_new_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def run(line):
    return run_command_line(line.split())


def read(*parts):
    return json.loads(Path(*parts).read_text(encoding="utf-8"))


@contextmanager
def old_rules(*, interrupted=False):
    def stop(*_):
        raise Interrupted(8, 8)

    with pytest.MonkeyPatch.context() as patch:
        for module in ("sim.experiments.batch.request", "sim.experiments.sweep.runner"):
            patch.setattr(f"{module}.rules_digest", lambda: OLD_RULES)
        if interrupted:
            patch.setattr(Folder, "assemble", stop)
            patch.setattr(Sweep, "_assemble", stop)
        yield


def test_an_interrupted_batch_becomes_the_result_that_it_would_have_been():
    with old_rules():
        run(BATCH.replace("--out out", "--out whole"))
    with old_rules(interrupted=True):
        assert run(BATCH) != 0
    assert run(BATCH) == 0
    for name in ("card.json", "summary.json", "runs.parquet", "scenario-used/scenario.yaml"):
        assert (EARLIER / name).read_bytes() == Path("whole", name).read_bytes()
    assert read("out/card.json")["rules"] != OLD_RULES
    assert read("out/timing.json")["runs_lived"] == 8


def test_gaps_and_damaged_shards_are_stated_and_kept(capsys):
    with old_rules(interrupted=True):
        run(BATCH)
    sorted(Path("out/.shards").glob("*.zip"))[1].write_bytes(b"damaged")
    assert run(BATCH) == 0
    assert f"kept as separate results in {EARLIER}" in capsys.readouterr().err
    assert read(EARLIER, "card.json")["seeds"] == {"first": 1, "runs": 6, "ranges": [[1, 2], [5, 8]]}
    assert lab.Results(EARLIER).runs["seed"].to_list() == [1, 2, 5, 6, 7, 8]
    assert [path.read_bytes() for path in EARLIER.parent.glob("unreadable-*/.shards/*.zip")] == [b"damaged"]
    assert run(f"report {EARLIER}") == run(f"pack {EARLIER} --out a.zip") == run("unpack a.zip --verify") == 0
    page = (EARLIER / "report.html").read_text(encoding="utf-8")
    assert "6 runs, seeds 1 to 8 with gaps" in page and "simulated under other rules" in page
    assert "cannot be expected to match" in capsys.readouterr().err
    assert run("pack out") == 0
    assert not any("earlier" in name for name in zipfile.ZipFile("out.zip").namelist())


def test_a_finished_comparison_is_kept_whole():
    command = "compare tutorial tutorial --set B:parameters.vote_habit=0.1 --runs 4 --partings 2 --quiet --out out"
    with old_rules():
        assert run(command) == 0
    before = {name: Path("out", name).read_bytes() for name in ("comparison.json", "stories.json", "tutorial/runs.parquet")}
    assert run(command) == 0
    kept = [EARLIER / "comparison.json", EARLIER / "stories.json", Path("out/tutorial/earlier-results/1/runs.parquet")]
    assert [path.read_bytes() for path in kept] == [*before.values()]
    assert run(command) == 0
    assert [*EARLIER.parent.iterdir()] == [EARLIER]


def test_another_command_is_still_refused(capsys):
    with old_rules(interrupted=True):
        run(BATCH)
    assert run(f"{BATCH} --seed 5") == 1
    assert "a different request" in capsys.readouterr().err
    assert len([*Path("out/.shards").glob("*.zip")]) == 4


def test_the_lab_warns_and_a_comparison_names_both_rules(capsys):
    with old_rules():
        lab.batch("tutorial", 4, out="out")
    with pytest.warns(UserWarning, match="kept as separate results"):
        lab.batch("tutorial", 4, out="out")
    assert run(f"compare {EARLIER} out --quiet --out both") == 0
    assert "include every change of rules" in capsys.readouterr().err
    assert "include every change of rules" in Path("both/comparison.md").read_text(encoding="utf-8")


def test_a_library_upgrade_leaves_finished_results_in_place(monkeypatch):
    run(BATCH)
    monkeypatch.setattr("platform.python_version", lambda: "3.99.0")
    assert run(BATCH) == 0
    assert not EARLIER.exists() and read("out/card.json")["versions"]["python"] != "3.99.0"


def test_shares_of_other_rules_merge_only_with_each_other(capsys):
    with old_rules():
        assert run(f"{BATCH} --shard 1/3") == run(f"{BATCH} --shard 2/3") == 0
    assert run("merge out --out old --quiet") == 0
    assert "only 5 of 8 runs" in capsys.readouterr().err and read("old/card.json")["rules"] == OLD_RULES
    assert run(f"{BATCH} --shard 3/3") == 0
    assert run("merge out --out mixed") == 1
    assert "cannot be merged" in capsys.readouterr().err


@pytest.mark.parametrize("interrupted", [False, True])
def test_a_sweep_of_other_rules_is_kept(interrupted):
    with old_rules(interrupted=interrupted):
        run(SWEEP)
    assert run(SWEEP) == run("report out --tables tables") == 0
    assert read(EARLIER, "sweep.json")["rules"] == OLD_RULES != read("out/sweep.json")["rules"]
    assert lab.Results(EARLIER).runs.height == lab.Results("out").runs.height == 8
    assert run("run out/scenario-used/tutorial.yaml --quiet") == 0


def test_results_do_not_need_the_original_scenario():
    shutil.copy(MINIMAL, "scenario.yaml")
    assert run("batch scenario.yaml --runs 3 --set parameters.vote_habit=0.3 --quiet --out .") == 0
    assert Path("scenario.yaml").read_bytes() == MINIMAL.read_bytes()
    Path("scenario.yaml").unlink()
    assert run("report .") == run("pack . --out a.zip") == run("unpack a.zip --verify") == 0


def test_a_changed_scenario_is_never_packed_in_place_of_the_simulated_one(capsys):
    run(BATCH)
    shutil.rmtree("out/scenario-used")
    assert run("pack out --out same.zip") == run("unpack same.zip --verify") == 0
    card = read("out/card.json")
    card["scenario"]["digest"] = "1" * 64
    Path("out/card.json").write_text(json.dumps(card))
    assert run("pack out --out a.zip") == 0
    assert "packed without its scenario" in capsys.readouterr().err
    assert not any(name.startswith("worlds") for name in zipfile.ZipFile("a.zip").namelist())
    assert run("unpack a.zip --verify") == 1
    assert "cannot be verified" in capsys.readouterr().err
    assert run("pack out --out b.zip --world tutorial=tutorial") == 1 and not Path("b.zip").exists()
    Path("out/card.json").write_text(json.dumps(card | {"rules": OLD_RULES}))
    assert run("pack out --out b.zip --world tutorial=tutorial") == 0
    assert "cannot be confirmed" in capsys.readouterr().err


def test_results_of_the_first_release_are_packed_although_their_override_has_an_old_path(capsys):
    shutil.copytree(Path(__file__).parents[1] / "released" / "ad70412" / "results" / "batch", "old")
    card = read("old/card.json")
    card["overrides"] = ["organisations.COMPACT.charter.consideration_days=5"]
    Path("old/card.json").write_text(json.dumps(card))
    assert run("report old") == run(f"pack old --out a.zip --world {card['scenario']['id']}=tutorial") == 0
    assert "cannot be confirmed" in capsys.readouterr().err and "worlds/scenario.yaml" in zipfile.ZipFile("a.zip").namelist()
    assert run(f"pack old --out b.zip --world {card['scenario']['id']}=nowhere") == 1


def test_a_newer_format_is_refused_everywhere(capsys):
    run(BATCH)
    shutil.copytree("out", "other")
    Path("out/card.json").write_text(json.dumps(read("out/card.json") | {"format": 99}))
    for command in ("report out", "pack out", "compare other out", BATCH):
        assert run(command) == 1
        assert "format 99, of a later version" in capsys.readouterr().err
    with pytest.raises(BatchError, match="format 99"):
        lab.Results("out")


@pytest.mark.parametrize("release", ["ad70412", "e06bd7f"])
def test_the_finished_runs_of_a_released_interrupted_batch_are_kept(release):
    shutil.copytree(RELEASED / release / "results" / "interrupted", "out")
    stored = pl.concat(shard.table("runs") for shard in shards.find_shards(Path("out/.shards")))
    rules = read("out/.shards/request.json")["rules"]
    assert run("batch tutorial --runs 600 --jobs 1 --quiet --out out") == run(f"report {EARLIER}") == 0
    assert stored.height == 30 and lab.Results(EARLIER).runs.equals(stored)
    assert read(EARLIER, "card.json")["rules"] == rules
    assert read("out/timing.json")["runs_lived"] == 600


def test_released_results_compare_and_show_only_what_they_stored():
    first, second = (RELEASED / release / "results" / "batch" for release in ("ad70412", "e06bd7f"))
    assert run_command_line(["compare", str(first), str(second), "--quiet", "--out", "out"]) == run("report out") == 0
    assert read("out/comparison.json")["others"][0]["runs"] == 6
    assert lab.Results(first).summary["names"]["states"]["ARM"] == "ARM"
    assert lab.Results(second).summary["names"]["states"]["ARM"] == "Armenia"
    assert "Appeals and their outcomes" in lab.Results(first)._repr_html_()


def test_partitions_from_before_the_table_of_deals_merge():
    """Development versions of 0.2.0 wrote format 2 without that table."""
    shutil.copytree(RELEASED / "7c13c6b" / "results" / "partitions", "out")
    for path in Path("out").glob("*/.shards/*.zip"):
        with zipfile.ZipFile(path) as old:
            members, mark = {name: old.read(name) for name in old.namelist() if name != "deals.arrow"}, old.comment
        runs = pl.read_ipc_stream(members["runs.arrow"]).drop("deals", "lost_deals")
        members["runs.arrow"] = runs.write_ipc_stream(None).getvalue()
        with zipfile.ZipFile(path, "w") as new:
            new.comment = mark
            for name, content in members.items():
                new.writestr(name, content)
    assert run("merge out --quiet") == 0
    results = lab.Results("out")
    assert len(results.runs) == 6 and results.deals.is_empty()
    assert results.deals.schema == lab.Results(RELEASED / "7c13c6b" / "results" / "batch").deals.schema


def test_a_lost_table_of_deals_is_not_taken_for_an_empty_one():
    shutil.copytree(RELEASED / "7c13c6b" / "results" / "batch", "out", ignore=shutil.ignore_patterns("deals.parquet"))
    with pytest.raises(FileNotFoundError):
        _ = lab.Results("out").deals
