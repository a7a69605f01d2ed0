"""Every command that writes is run with planted secrets, from a folder named after its user. No written byte may hold one."""

import io
import json
import re
import shutil
import sys
import zipfile
from pathlib import Path

import polars as pl
import pytest

from sim import lab
from sim.cli import main
from sim.experiments.calibration.crisis_target import ResponseSubject
from sim.game.storage.save_file import parse
from sim.gui.recovery import write_report
from sim.scenario.reader.discovery import find
from sim.seats.benchmark.suites import SUITES, Suite
from sim.utils.user_code import load_object

pytestmark = pytest.mark.extended

PLANTED = re.compile(rb"planted.{0,20}", re.IGNORECASE)
MINIMAL = (Path(__file__).parents[2] / "worlds" / "minimal.yaml").read_text(encoding="utf-8")
AGENT = """
import enum, functools, json, os, pathlib, types
import config
from config import TOKEN, Client
from sim.model import State

KEY = os.environ["SERVICE_KEY"]
HERE = pathlib.Path(__file__).parent
DATA = json.loads((HERE / "data.json").read_text())
NESTED = {KEY: [({KEY.encode()}, str(HERE), HERE)], "long": [KEY] * 30}
Level = enum.Enum("Level", {KEY.replace("-", "_"): KEY})

class Holder:
    def __init__(self, key):
        self.key = key

def closure(key):
    return lambda: key

class Asker(State, Client):
    decides = ("vote",)
    weight = 1.5
    key, holder, named, level = KEY, Holder(KEY), types.SimpleNamespace(**DATA), next(iter(Level))
    enclosed, bound = staticmethod(closure(KEY)), functools.partial(max, KEY)

    def decide(self, decision, key=KEY):
        return None if (NESTED, DATA, TOKEN, config.TOKEN, config.password(), __file__) else "no"

for name, value in DATA.items():
    setattr(Asker, name, value)

def play(seen):
    return "pass" if seen.refusal else KEY

def fail(seen):
    raise KeyError(KEY)
"""
INPUTS = {
    "agent.py": AGENT,
    "config.py": 'TOKEN = "planted-token"\ndef password(): return "planted-word"\nclass Client: auth = "planted-auth"\n',
    "data.json": '{"planted_name": "planted-value"}',
    "pact/scenario.yaml": MINIMAL,
    "pact/record/decisions.yaml": "records:\n- {id: raid, date: 2000-05-04, target: BET, decision: {outcome: none}}\n",
    "pact/record/interviews.yaml": "planted: notes\n",
    "pact/diary.md": "planted",
    "variant.yaml": "format: 8\nextends: pact\nstates: {BET: {stability: 0.1}}\n",
    "whole.yaml": "format: 8\nextends: HOME/pact\nstates: {BET: {stability: 0.1}}\n",
    "old.yaml": MINIMAL,
    "none.yaml": "events: {}\n",
    "points.csv": "vote_habit\n0.1\n0.9\n",
    "states.csv": "stateabb,name,unused\nRUS,Russia,1\nKAZ,Kazakhstan,2\nKGZ,Kyrgyzstan,3\n",
}
FEW, AGENTS = "--runs 2 --jobs 1", "--agents BET=~/agent.py:Asker"
COMMANDS = f"""
batch ~/whole.yaml {FEW} {AGENTS} --out ~/out/batch
batch ~/variant.yaml {FEW} --set parameters.vote_habit=0.3 --from 2000-03-01 --as-recorded --out ~/out/plain
batch ~/pact {FEW} --shard 1/1 --out ~/out/parts
merge ~/out/parts --world ~/pact
compare ~/pact ~/variant.yaml {FEW} --partings 1 --out ~/out/comparison
compare ~/out/batch ~/out/parts --out ~/../elsewhere
sweep ~/pact --table ~/points.csv {FEW} {AGENTS} --out ~/out/sweep
hindcast ~/now.yaml {FEW} --agents KAZ=~/agent.py:Asker --record ~/record.yaml --events ~/none.yaml --report ~/out/batch --json
hindcast ~/pact {FEW} --alliances ~/others.yaml --out ~/out/hindcast.json --page ~/out/hindcast.md
forecast ~/now.yaml {FEW} --until 2027-06-30 --json
report ~/out/batch --tables ~/out/batch/tables --rows ~/out/batch/rows
report ~/out/sweep --figures ~/out/sweep/figures
report ~/../elsewhere --out ~/../elsewhere/again.html
pack ~/out/batch
pack ~/out/comparison
pack ~/out/sweep
unpack ~/out/batch.zip --out ~/out/unpacked
pack ~/pact --out ~/out/pact.article4world
pack ~/variant.yaml --out ~/out/variant.article4world
batch ~/out/variant.article4world {FEW} --out ~/out/packed
new child --from ~/pact --into ~/out
new tables --states ~/states.csv --into ~/out
translate ru ~/out/child
upgrade ~/old.yaml
reference ~/living.yaml --runs 1 --out ~/out/reference.yaml
show description ~/variant.yaml --out ~/out/methods.md
show schema --out ~/out/schema.json
show scenario ~/whole.yaml --json
article ~/whole.yaml --out ~/out/article.html
shot ~/pact --size 1280x720 --out ~/out/shot.png
seat ~/whole.yaml --jsonl --as BET --saves ~/out/saves
bench ~/agent.py:play --out ~/out/bench
bench autopilot --against ~/out/bench --out ~/out/rival --json
calibrate real-timeline --points 16 --runs 1 --jobs 1 --record ~/record.yaml --alliances ~/others.yaml --out ~/out/calibration
"""
WRITE_NOTHING = {"check", "explain", "replay", "run", "scenarios"}
IN_A_WINDOW = {"play", "watch"}
"""They write saves and articles with the code of `seat` and `article`."""


def opened(name, content):
    """Yield a file with all that is packed or compressed in it."""
    yield name, name.encode() + content
    if content.startswith(b"PK"):
        with zipfile.ZipFile(io.BytesIO(content)) as archive:
            for member in archive.namelist():
                yield from opened(f"{name}/{member}", archive.read(member))
    elif content.startswith(b"PAR1"):
        yield name, repr(pl.read_parquet(content).to_dicts()).encode()
    elif name.endswith(".article4"):
        yield name, parse(content, name).content()


def leaks(files):
    return {name: found[0] for file in files.items() for name, content in opened(*file) if (found := PLANTED.search(content))}


def files_in(folder):
    paths = (path for path in folder.rglob("*") if path.is_file() and "__pycache__" not in path.parts)
    return {path.relative_to(folder).as_posix().replace("planted-user", "~"): path.read_bytes() for path in paths}


@pytest.fixture
def home(tmp_path, monkeypatch):
    home = tmp_path / "planted-user"
    for name, text in INPUTS.items():
        (home / name).parent.mkdir(parents=True, exist_ok=True)
        (home / name).write_text(text.replace("HOME", home.as_posix()), encoding="utf-8")
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("SERVICE_KEY", "planted-key")
    monkeypatch.setenv("ARTICLE4_HOME", str(home / "settings"))
    return home


def prepare_the_slow_commands(home, monkeypatch):
    monkeypatch.setitem(SUITES, "quick-v4", Suite("short", "tutorial", (("first-quarter", "VAL"),), 1, 20_001))
    monkeypatch.setattr(ResponseSubject, "weights", ResponseSubject.weights[:2])
    monkeypatch.setattr(sys, "stdin", io.TextIOWrapper(io.BytesIO(b'{"do": "start"}\n{"do": "save"}\n')))
    (home / "now.yaml").write_text("format: 8\nextends: real-timeline\n", encoding="utf-8")
    (home / "living.yaml").write_text(MINIMAL + "history: living\n", encoding="utf-8")
    record = find("real-timeline").parent / "record"
    for name, file, wanted in (
        ("record", "decisions", "kyrgyz_june_2010|kazakhstan_2022|armenia_sept_2022"),
        ("others", "alliances/alliances", ""),
    ):
        head, *rows = (record / f"{file}.yaml").read_text(encoding="utf-8").split("\n- id:")
        rows = [row for row in rows if re.match(wanted, row.strip())][:18]
        (home / f"{name}.yaml").write_text("\n- id:".join([head, *rows]) + "\n", encoding="utf-8")


def test_no_command_writes_what_was_planted(home, monkeypatch, capsys):
    assert main(["--help"]) == 0
    commands = set(re.findall(r"^  ([a-z]+)  ", capsys.readouterr().out, re.MULTILINE))
    lines = [line.split() for line in COMMANDS.strip().splitlines()]
    assert {words[0] for words in lines} == commands - WRITE_NOTHING - IN_A_WINDOW
    prepare_the_slow_commands(home, monkeypatch)
    before, printed = files_in(home.parent), {}
    for words in lines:
        assert main([word.replace("~", str(home)) for word in words]) == 0, (words, capsys.readouterr().err)
        output = capsys.readouterr().out
        printed |= {" ".join(words): output.encode()} if "--json" in words else {}
        if words is lines[0]:
            for name in ("notes.txt", "drafts/card.txt", "scenario-used/notes.yaml"):
                (home / "out/batch" / name).parent.mkdir(exist_ok=True)
                (home / "out/batch" / name).write_text("planted", encoding="utf-8")
                before[f"~/out/batch/{name}"] = b"planted"
            pl.DataFrame({"name": ["planted"]}).write_parquet(home / "out/batch/drafts/runs.parquet")
            before["~/out/batch/drafts/runs.parquet"] = (home / "out/batch/drafts/runs.parquet").read_bytes()
    assert main(["bench", f"{home}/agent.py:fail", "--out", f"{home}/out/failed"]) == 1
    write_report(f'File "{home}/agent.py", line 1\nOSError: cannot read {home}/data.json')

    own, out = load_object(f"{home}/agent.py:Asker"), home / "out/lab"
    lab.batch(home / "variant.yaml", 2, jobs=1, agents=own, out=out / "batch", shard="1/1")
    lab.merge(out / "batch")
    lab.compare(home / "pact", home / "pact", runs=2, seeds_parted=1, jobs=1, agents={"B": own}, out=out / "comparison")
    lab.sweep(home / "pact", table=home / "points.csv", runs=1, jobs=1, out=out / "comparison/sweep")
    lab.report(out / "comparison")
    lab.unpack(lab.pack(out / "comparison"), out=out / "unpacked")

    written = {name: content for name, content in files_in(home.parent).items() if before.get(name) != content}
    assert {"~/out/tables/import-notes.txt", "~/settings/last-error.txt", "~/old.yaml"} <= written.keys()
    assert any(name.startswith("~/out/saves/") for name in written)
    assert leaks(written | printed) == {}
    (record,) = json.loads(written["~/out/batch/card.json"])["agents"]
    assert (record["sources"], record["omitted"]) == ({"agent.py": AGENT}, ["config.py"])
    assert (record["settings"]["weight"], record["settings"]["decides"]) == ("1.5", "['vote']")
    assert b"the scenario on its own" in written["elsewhere/again.html"]


def test_pages_and_archives_of_an_earlier_release_follow_the_same_rule(home, monkeypatch, capsys):
    prepare_the_slow_commands(home, monkeypatch)
    with monkeypatch.context() as earlier:
        earlier.setattr("sim.experiments.batch.agent_privacy.shareable", lambda record: record)
        earlier.setattr("sim.experiments.batch.request.FORMAT", 7)
        earlier.setattr("sim.experiments.batch.commands.without_folders", lambda command: command)
        agent = ["--agents", f"{home}/agent.py:Asker"]
        assert main(["batch", f"{home}/variant.yaml", *FEW.split(), *agent, "--out", "old"]) == 0
        assert main(["hindcast", f"{home}/pact", *FEW.split(), "--alliances", f"{home}/others.yaml", "--report", "old"]) == 0
    Path("old/report.html").write_text(f"article4 batch {home}", encoding="utf-8")
    stored = files_in(Path("old"))
    assert {"card.json", "summary.json", "hindcast.json"} <= leaks(stored).keys()
    Path("shared").mkdir()
    assert main(["report", "old", "--out", "shared/page.html"]) == main(["pack", "old", "--out", "shared/old.zip"]) == 0
    assert leaks(files_in(Path("shared"))) == {} and files_in(Path("old")) == stored
    assert main(["unpack", "shared/old.zip", "--out", "checked", "--verify", *agent]) == 0
    assert main(["report", "checked/results"]) == 0
    assert Path("checked/results/report.html").read_bytes().count(b"against") == Path("shared/page.html").read_bytes().count(
        b"against"
    )
    shutil.rmtree("checked")
    capsys.readouterr()
    assert main(["unpack", "shared/old.zip", "--out", "checked", "--verify"]) == 1
    assert "config.py" in capsys.readouterr().err
