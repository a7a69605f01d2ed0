"""The user's agents in run, explain, batch, compare, sweep and hindcast, and in archives."""

import json
import re
import shutil
from contextlib import nullcontext
from pathlib import Path

import polars as pl
import pytest

from sim import lab
from sim.cli import main
from sim.experiments.batch.layout import RUN_TABLES
from sim.experiments.drivers import batches
from sim.experiments.drivers.agents import Entry, entries_of
from sim.model import State
from sim.utils.user_code import load_object

pytestmark = pytest.mark.extended

DOCS = Path(__file__).resolve().parents[2] / "docs"
EXAMPLES = DOCS / "examples" / "agents"
GRUDGE, FREE_RIDER, LEARNER = (
    f"{EXAMPLES / file}.py:{name}" for file, name in (("grudge", "Grudge"), ("free_rider", "FreeRider"), ("learner", "Learner"))
)
FAULTY = """
import os, random
from sim.model import State

class Fails(State):
    decides = "vote"
    def decide(self, decision):
        if self.model.seed_used == 3:
            raise ValueError("no theory for this")

class Hangs(State):
    time_limit = 0.5
    def on_crisis(self, crisis):
        import time
        time.sleep(600)

class Unseeded(State):
    decides = "vote"
    def decide(self, decision):
        return random.choice(decision.options)

class Crashes(State):
    def decide(self, decision):
        os._exit(1)
"""


@pytest.fixture(scope="module")
def pool():
    with batches.local_processes(1) as workers:
        yield workers


@pytest.fixture
def shared_pool(pool, monkeypatch):
    """Starting a worker takes longer than most experiments here. Tests of crashes and of several workers start their own."""
    monkeypatch.setattr(batches, "local_processes", lambda jobs: nullcontext(pool))


def tables(folder):
    return {name: pl.read_parquet(file) for name in RUN_TABLES if (file := folder / f"{name}.parquet").exists()}


def test_agents_that_return_none_give_the_tables_of_a_plain_batch(tmp_path):
    class Idle(State):  # local, so that it has to reach the workers by value
        def decide(self, decision):
            return None

        def on_ruling(self, ruling):
            pass

    options = {"runs": 6, "series": True, "uncertain": "coding,parameters", "jobs": 2}
    plain = lab.batch("real-timeline", out=tmp_path / "plain", **options)
    lab.batch("real-timeline", out=tmp_path / "idle", agents=Idle, **options)
    own = tables(tmp_path / "idle")
    for name, table in tables(tmp_path / "plain").items():
        assert own[name].select(table.columns).equals(table), name
    assert len(plain.decisions) > 100 and own["decisions"]["agent_KAZ"].any() is False


@pytest.fixture(scope="module")
def grudges(tmp_path_factory, pool):
    folder = tmp_path_factory.mktemp("agents") / "grudges"
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(batches, "local_processes", lambda jobs: nullcontext(pool))
        lab.batch("real-timeline", 10, out=folder, jobs=1, agents=[GRUDGE, f"KAZ={FREE_RIDER}"])
    return folder


def test_results_record_the_source_the_motive_and_who_voted(grudges):
    recorded = {one["name"]: one for one in json.loads((grudges / "card.json").read_text())["agents"]}
    assert recorded["grudge.py:Grudge"]["sources"] == {"grudge.py": (EXAMPLES / "grudge.py").read_text()}
    assert recorded["grudge.py:Grudge"]["settings"]["weight"] == "1.5"
    assert (recorded["grudge.py:Grudge"]["states"], recorded["free_rider.py:FreeRider"]["states"]) == ([], ["KAZ"])
    assert "agents grudge.py:Grudge, KAZ=free_rider.py:FreeRider" in (grudges / "summary.md").read_text().replace("\\", "")
    votes = tables(grudges)["decisions"]
    assert votes.select(pl.min_horizontal("^motive_grudge_.*$").min()).item() < 0 and "motive_grudge_KAZ" not in votes.columns
    assert votes.filter("agent_KAZ")["vote_KAZ"].cast(pl.String).unique().to_list() == ["yes"]


def test_explain_shows_the_motive_by_its_name(grudges, capsys):
    votes = tables(grudges)["decisions"]
    row = votes.filter(pl.min_horizontal("^motive_grudge_.*$") < 0).row(0, named=True)
    agents = ["--agents", GRUDGE, "--agents", f"KAZ={FREE_RIDER}"]
    assert main(["explain", "real-timeline", f"#{row['motion']}", "--seed", str(row["seed"]), "--json", *agents]) == 0
    weights = {vote["state"]: vote["terms"].get("grudge") for vote in json.loads(capsys.readouterr().out)["votes"]}
    assert any(weights.values()) and all(row[f"motive_grudge_{state}"] == one for state, one in weights.items() if one)


@pytest.mark.release
def test_partitions_on_dask_give_the_same_results_without_the_file(grudges, tmp_path):
    from distributed import LocalCluster

    for name in ("grudge.py", "free_rider.py"):
        shutil.copy(EXAMPLES / name, tmp_path)
    agents = {"*": load_object(f"{tmp_path}/grudge.py:Grudge"), "KAZ": load_object(f"{tmp_path}/free_rider.py:FreeRider")}
    for file in tmp_path.glob("*.py"):
        file.unlink()
    with LocalCluster(n_workers=1, threads_per_worker=2, host="127.0.0.1", dashboard_address="127.0.0.1:0") as cluster:
        for shard in ("1/2", "2/2"):
            lab.batch("real-timeline", 10, out=tmp_path / "out", agents=agents, cluster=cluster.scheduler_address, shard=shard)
    lab.merge(tmp_path / "out")
    for name in ("runs.parquet", "decisions.parquet", "deals.parquet", "summary.json"):
        assert (tmp_path / "out" / name).read_bytes() == (grudges / name).read_bytes()


@pytest.mark.usefixtures("shared_pool")
def test_an_archive_never_runs_its_code_unless_it_is_named(tmp_path, capsys):
    mark, file = tmp_path / "ran", tmp_path / "marking.py"
    file.write_text(f"open({str(mark)!r}, 'w').close()\n" + (EXAMPLES / "learner.py").read_text())
    lab.batch("tutorial", 3, out=tmp_path / "out", jobs=1, agents=f"{file}:Learner")
    mark.unlink()
    archive = str(lab.pack(tmp_path / "out"))
    lab.report(tmp_path / "out")
    assert main(["unpack", archive, "--out", str(tmp_path / "first"), "--verify"]) == 1
    named = re.search(r"--agents (\S+)", capsys.readouterr().err)[1]
    assert not mark.exists() and Path(named.rpartition(":")[0]).read_text() == file.read_text()
    assert main(["unpack", archive, "--out", str(tmp_path / "second"), "--verify", "--agents", named]) == 0
    assert mark.exists()


@pytest.mark.usefixtures("shared_pool")
def test_compare_gives_one_side_the_agents_and_traces_the_divergence(tmp_path):
    found = lab.compare("real-timeline", "real-timeline", runs=8, seeds_parted=2, out=tmp_path, jobs=1, agents={"B": FREE_RIDER})
    cards = [json.loads((tmp_path / name / "card.json").read_text()) for name in ("real-timeline", "real-timeline-B")]
    assert ["agents" in card for card in cards] == [False, True]
    assert found.partings["date"].null_count() == 0
    # Their ayes uphold claims and so add forces; each force gets fewer of the troops that were planned.
    forces = [tables(tmp_path / name)["deployments"].filter(organisation="CSTO") for name in ("real-timeline", "real-timeline-B")]
    filled = [(one["troops"] / one["planned"]).mean() for one in forces]
    assert filled[1] < filled[0]
    assert "--agents B:free_rider.py:FreeRider" in lab.report(tmp_path).read_text(encoding="utf-8")


@pytest.mark.usefixtures("shared_pool")
def test_a_sweep_varies_the_parameters_under_the_agents(tmp_path):
    class Silent(State):
        decides = "appeal"

        def decide(self, decision):
            return "none" if decision.probabilities["none"] > 0.01 else None

    options = {"design": "grid", "points": 2, "runs": 2, "jobs": 1, "until": "2012-01-01"}
    plain = lab.sweep("real-timeline", "appeal_habit=-5..2", **options).runs
    own = lab.sweep("real-timeline", "appeal_habit=-5..2", out=tmp_path, agents=Silent, **options).runs
    low, high = own.group_by("point").agg(pl.col("appeals").sum()).sort("point")["appeals"]
    assert low < high < plain.filter(point=1)["appeals"].sum()
    assert json.loads((tmp_path / "sweep.json").read_text())["agents"][0]["name"].endswith(":Silent")


@pytest.mark.usefixtures("shared_pool")
def test_a_hindcast_compares_the_agents_with_the_built_in_judgement(capsys):
    class Remembering(State):
        """Changes nothing, but fails unless it has heard of the past."""

        heard = 0

        def on_ruling(self, ruling):
            self.heard += 1

        def decide(self, decision):
            assert self.heard > 5 or decision.date.year < 2005

    same = lab.hindcast("real-timeline", runs=2, jobs=1, agents=Remembering)
    assert [one.verdict for one in same.agents.comparisons] == ["the same"] * 4
    assert same.answers[1].log == same.answers[0].log and same.answers[1].name.startswith("Remembering")
    assert main(["hindcast", "real-timeline", "--runs", "2", "--jobs", "1", "--agents", LEARNER, "--json", "--quiet"]) == 0
    first = json.loads(capsys.readouterr().out)["agents"]["comparisons"][0]
    assert first["change"]["value"] == pytest.approx(first["own"] - first["built_in"]) and first["own"] != first["built_in"]


@pytest.mark.usefixtures("shared_pool")
def test_finished_runs_survive_a_failing_agent_and_its_repair(tmp_path, capsys):
    file, out = tmp_path / "faulty.py", tmp_path / "out"
    file.write_text(FAULTY)
    command = ["batch", "real-timeline", "--runs", "4", "--jobs", "1", "--chunk", "4", "--out", str(out)]
    assert main([*command, "--agents", f"{file}:Fails"]) == 1
    message = capsys.readouterr().err
    assert re.search(r"Fails.decide \(state \w+, seed 3, 199.*vote on .*no theory for this \(faulty.py, line 9\)", message)
    assert "2 of 4 runs are saved" in message and "Traceback" not in message
    file.write_text(FAULTY.replace("== 3", "== 30"))
    assert main([*command, "--agents", f"{file}:Fails"]) == 0
    assert tables(out / "earlier-results" / "1")["runs"]["seed"].to_list() == [1, 2] and len(tables(out)["runs"]) == 4


@pytest.mark.parametrize(
    ("name", "message"),
    [
        ("Hangs", r"Hangs.on_crisis \(state \w+, seed 1, .* did not return within 0.5 s"),
        ("Unseeded", "Unseeded gave two different runs for seed 1"),
        ("Crashes", "a worker process died"),
        ("Fail", "did you mean Fails"),
        ("random", "is not a subclass of sim.model.State"),
    ],
)
def test_a_faulty_agent_gets_one_message(tmp_path, capsys, request, name, message):
    if name != "Crashes":
        request.getfixturevalue("shared_pool")
    (tmp_path / "faulty.py").write_text(FAULTY)
    command = ["batch", "real-timeline", "--runs", "1", "--jobs", "1", "--out", str(tmp_path / "out"), "--quiet"]
    assert main([*command, "--agents", f"{tmp_path / 'faulty.py'}:{name}"]) == 1
    assert re.search(message, capsys.readouterr().err)


def test_run_uses_the_agents(capsys):
    digests = []
    for agents in ([], ["--agents", FREE_RIDER], ["--agents", FREE_RIDER]):
        assert main(["run", "real-timeline", "--quiet", *agents]) == 0
        digests.append(capsys.readouterr().out)
    assert digests[0] != digests[1] == digests[2]
    events = lab.run("real-timeline", until="1995-01-01", agents={"KAZ": FREE_RIDER})
    assert any("Kazakhstan stops paying" in text for text in events["text"])


def test_the_forms_of_agents():
    assert entries_of("B:KAZ, KGZ=a.py:A", with_sides=True) == [Entry("B", "KAZ", "a.py:A"), Entry("B", "KGZ", "a.py:A")]
    assert entries_of(["B:/x/a.py:A", "B:A"], with_sides=True) == [Entry("B", "*", "/x/a.py:A"), Entry("", "*", "B:A")]
    assert entries_of({"B:KAZ": State, "ARM": State}, with_sides=True) == [Entry("B", "KAZ", State), Entry("", "ARM", State)]


@pytest.mark.parametrize("name", ["grudge", "free_rider", "learner"])
def test_the_manual_shows_each_example_as_it_is(name):
    source = (EXAMPLES / f"{name}.py").read_text()
    assert len(source.splitlines()) < 40 and source in (DOCS / "python.md").read_text(encoding="utf-8")
