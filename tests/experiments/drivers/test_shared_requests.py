"""The command line and `sim.lab` give the same results, whole, in partitions and on a cluster."""

import inspect
import json
import shlex
import shutil
import zipfile
from pathlib import Path

import polars as pl
import pytest
from distributed import LocalCluster

from sim import lab
from sim.cli.app import run_command_line
from sim.cli.commands import batch, compare, sweep

pytestmark = pytest.mark.extended

HABIT = "parameters.vote_habit"
CHANGES = [f"B:{HABIT}=-1", "C:parameters.decay_unrest=0.9", f"D:{HABIT}=-1", "D:parameters.decay_unrest=0.9"]
COMPARE = "compare tutorial tutorial tutorial tutorial --factorial --runs 5 --partings 2 --uncertain coding "
COMPARE += "--outcome member_BRE --outcome attacks_on_VAL --set "
COMPARE += " --set ".join(CHANGES)
SWEEP = "sweep tutorial --vary vote_habit --vary decay_unrest --points 21 --runs 4 --crises both --set parameters.appeal_need=6"


def in_python(name, **options):
    if name == "compare":
        options["outcomes"] = ["member_BRE", "attacks_on_VAL"]
        return lab.compare(
            *["tutorial"] * 4, factorial=True, runs=5, seeds_parted=2, uncertain="coding", change=CHANGES, **options
        )
    options |= {"points": 21, "runs": 4, "crises": "both", "change": "parameters.appeal_need=6"}
    return lab.sweep("tutorial", ["vote_habit", "decay_unrest"], **options)


def run(line):
    return run_command_line(shlex.split(line))


def contents(folder):
    files = [path for path in Path(folder).rglob("*") if path.is_file() and path.name not in ("timing.json", "report.html")]
    return {
        path.relative_to(folder): pl.read_parquet(path).to_dicts() if path.suffix == ".parquet" else path.read_bytes()
        for path in files
        if not any(part.startswith("shard-") for part in path.parts)
    }


@pytest.fixture(autouse=True)
def in_a_new_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


@pytest.fixture(scope="module")
def whole(tmp_path_factory):
    """The folders that the commands write in one piece."""
    folder = tmp_path_factory.mktemp("whole")
    for name, line in (("compare", COMPARE), ("sweep", SWEEP)):
        assert run(f"{line} --quiet --out {shlex.quote(str(folder / name))}") == 0
    return folder


@pytest.mark.parametrize(("command", "function"), [(batch, lab.batch), (compare, lab.compare), (sweep, lab.sweep)])
def test_every_option_of_a_command_is_an_argument_in_python_and_back(command, function):
    renamed = {"overrides": "change", "partings": "seeds_parted", "outcome": "outcomes", "since": "as_recorded_until"}
    only_one_side = {"scenarios", "worlds", "world", "first", "others", "quiet", "as_json", "tables", "as_recorded", "chunk"}
    only_one_side |= {"list_outcomes"}  # like --help, it runs nothing
    options = {renamed.get(name, name) for name in inspect.signature(command.command).parameters}
    assert options - only_one_side == set(inspect.signature(function).parameters) - only_one_side


@pytest.mark.parametrize("name", ["compare", "sweep"])
def test_python_writes_the_folder_of_the_command(whole, name):
    result = in_python(name, out="out")
    assert contents("out") == contents(whole / name)
    if name == "compare":
        assert [*result.results] == ["tutorial", "tutorial-B", "tutorial-C", "tutorial-D"] and result.partings.height == 6
        assert set(result.effects["effect"]) == {"first", "second", "interaction"}
    else:
        assert result.findings.filter("clear").height > 0 and set(result.runs["seed"]) == {1, 2, 3, 4}


@pytest.mark.parametrize(("name", "line"), [("compare", COMPARE), ("sweep", SWEEP)])
def test_partitions_merge_into_the_whole(whole, name, line, capsys):
    assert run(f"{line} --shard 3/3 --quiet --out out") == 0
    assert in_python(name, shard="1/3", out="out") is None
    assert run("merge out") == 1
    assert "--shard 2/3" in capsys.readouterr().err
    assert run(f"{line} --shard 2/3 --quiet --out out") == run("merge out") == 0
    assert contents("out") == contents(whole / name)
    assert isinstance(lab.merge("out", out="again"), lab.Comparison if name == "compare" else lab.Swept)
    assert contents("again") == contents(whole / name)


def test_partitions_of_different_sweeps_are_refused_and_overlapping_ones_are_not_doubled(whole, capsys):
    for shard in ("1/2", "2/3", "3/3"):
        assert run(f"{SWEEP} --shard {shard} --quiet --out out") == 0
    assert run("merge out --quiet --out all") == 0 and contents("all") == contents(whole / "sweep")
    assert run(f"{SWEEP} --seed 2 --shard 2/2 --quiet --out out") == 0
    assert run("merge out") == 1 and "--seed: " in capsys.readouterr().err
    assert run(f"{SWEEP} --shard 1/22 --out other") == 2 and not Path("other").exists()


def test_a_cluster_gives_the_same_results(whole):
    with LocalCluster(n_workers=1, threads_per_worker=2, host="127.0.0.1", dashboard_address=None, scheduler_port=0) as cluster:
        assert run(f"{SWEEP} --cluster {cluster.scheduler_address} --quiet --out sweep") == 0
        tasks = cluster.scheduler.n_tasks
        in_python("compare", cluster=cluster.scheduler_address, out="compare")
        assert 0 < tasks < cluster.scheduler.n_tasks
    assert contents("sweep") == contents(whole / "sweep") and contents("compare") == contents(whole / "compare")


@pytest.mark.parametrize(
    ("name", "file"),
    [("sweep", "runs.parquet"), ("sweep", "findings.json"), ("compare", "comparison.json"), ("compare", "stories.json")],
)
def test_verification_notices_a_changed_result(whole, name, file):
    path = shutil.copytree(whole / name, Path("out")) / file
    if path.suffix == ".parquet":
        pl.read_parquet(path).with_columns(pl.col("members_end") + 1).write_parquet(path)
    else:
        path.write_text(path.read_text(encoding="utf-8").replace('"value": 0.0', '"value": 0.5', 1), encoding="utf-8")
    with pytest.raises(lab.BatchError, match=f"results differ in {file}$"), pytest.warns(UserWarning):
        lab.unpack(lab.pack("out"), out="again", verify=True)


def test_a_sweep_of_format_1_is_reported_packed_and_kept(whole, capsys):
    old = shutil.copytree(whole / "sweep", Path("out"))
    shutil.rmtree(old / "scenario-used")
    (old / "sweep-options.json").unlink()
    card, findings = (json.loads((old / name).read_text(encoding="utf-8")) for name in ("sweep.json", "findings.json"))
    card = {key: value for key, value in card.items() if key not in ("format", "luck", "common_seeds")}
    (old / "sweep.json").write_text(json.dumps(card), encoding="utf-8")
    (old / "findings.json").write_text(
        json.dumps({key: findings[key] for key in ("title", "command", "blocks")}), encoding="utf-8"
    )
    assert "did not correct for testing many parameters" in lab.report(old, figures="figures").read_text(encoding="utf-8")
    assert run("pack out") == run("unpack out.zip --out plain") == 0 and run("unpack out.zip --out checked --verify") == 1
    assert "cannot be verified" in capsys.readouterr().err and "results/runs.parquet" in zipfile.ZipFile("out.zip").namelist()
    assert run(f"{SWEEP} --quiet --out out") == 0 and Path("out/earlier-results/1/findings.json").is_file()


def test_sampled_parameters_give_a_range_for_each_difference():
    result = lab.compare(
        "tutorial", "tutorial", change=f"B:{HABIT}=-1", uncertain="parameters", runs=100, seeds_parted=0, out="out"
    )
    row = result.differences.filter(outcome="belief").row(0, named=True)
    assert row["sampled_low"] <= row["value"] <= row["sampled_high"] and row["value"] != 0
    assert "90 % of parameter samples" in Path("out/comparison.md").read_text(encoding="utf-8")


def test_one_string_and_a_date_as_text_are_accepted():
    assert lab.batch("tutorial", 2, change=f"{HABIT}=0.8", uncertain="coding,parameters").summary["overrides"] == [f"{HABIT}=0.8"]
    assert str(lab.run("real-timeline", until="1992-12-31", change=f"{HABIT}=0.8")["date"].max()) <= "1992-12-31"
    swept = lab.sweep("tutorial", "vote_habit", points=3, runs=1, outcomes="belief")
    assert [*swept.influences] == [("tutorial", "belief")] and "needs 4 or more" in swept.cautions[0]
    for options, message in (
        ({"until": "31.12.1992"}, "not a date"),
        ({"runs": 0}, "runs must"),
        ({"shard": "1/2"}, "needs out"),
    ):
        with pytest.raises(ValueError, match=message):
            lab.sweep("tutorial", "vote_habit", **options)


def test_csv_exports_have_the_titles_and_headings_of_the_page(whole):
    other = Path("other.yaml")
    other.write_text("format: 2\nid: other\ntitle: Other\nextends: tutorial\nparameters: {vote_habit: -1}\n", encoding="utf-8")
    lab.sweep(["tutorial", other], "vote_habit", points=5, runs=2, out="sweep")
    lab.report("sweep", tables="tables", figures="figures")
    lab.report(whole / "compare" / "tutorial", out="page.html", tables="tables")
    headings = {path.stem: path.read_text(encoding="utf-8").splitlines()[0] for path in Path("tables").glob("*.csv")}
    assert headings["what-influences-the-outcomes-of-tutorial"] == "outcome,range,strongest influences"
    assert (
        headings["does-the-difference-between-the-scenarios-hold"]
        == "world,outcome,change,differs at,same sign,sign mostly reverses where"
    )
    assert headings["who-asked-who-blocked-and-what-came"].startswith("crisis,state,happens in runs,asks for,")
    assert "membership-by-year" in headings
    assert any(Path("figures").glob("tutorial-*-influences.pdf"))


def test_an_override_of_a_swept_parameter_is_refused():
    with pytest.raises(ValueError, match="would have no effect, because the sweep varies"):
        lab.sweep("tutorial", "vote_habit", points=2, runs=1, change=f"{HABIT}=1")


def test_python_and_the_command_compare_the_voting_rules_of_one_scenario():
    assert run("compare tutorial --ballot --runs 4 --quiet --out command") == 0
    lab.compare("tutorial", ballot=True, runs=4, out="python")
    assert contents("python") == contents("command")
    assert run("compare tutorial tutorial --ballot") == 2
    with pytest.raises(ValueError, match="name one scenario"):
        lab.compare("tutorial", "tutorial", ballot=True)
