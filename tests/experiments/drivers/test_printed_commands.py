"""Every command that a report or an archive prints is run, and must reproduce the results."""

import html
import json
import re
import shlex
import shutil
from pathlib import Path

import polars as pl
import pytest

from sim.cli.app import run_command_line
from sim.experiments.batch.commands import compare_command
from sim.scenario.load import load
from sim.scenario.merging.resolve import resolve
from sim.scenario.own_entries import own_entries

pytestmark = pytest.mark.extended

MINIMAL = Path(__file__).parents[2] / "worlds" / "minimal.yaml"
HABIT, DECAY = "parameters.vote_habit", "parameters.decay_unrest"
EXPERIMENTS = {
    "batch": [f"batch tutorial --runs 3 --seed 9 --set {HABIT}=0.3 --crises both --uncertain coding --series --out out"],
    "own scenario": [f"batch 'my world.yaml' --runs 3 --set {HABIT}=0.3 --out out"],
    "edited scenario with a shipped id": ["batch edited.yaml --runs 3 --out out"],
    "several batches": ["batch tutorial 'my world.yaml' --runs 3 --series --out out"],
    "comparison": [
        f"compare tutorial tutorial --set B:{HABIT}=2 --set {HABIT}=0.1 --set B:{DECAY}=0.9 --runs 4 --seed 40 --crises both "
        "--uncertain parameters --partings 2 --out out"
    ],
    "factorial with a sweep": [
        f"compare 'my world.yaml' 'my world.yaml' 'my world.yaml' 'my world.yaml' --set B:{HABIT}=-1 --set C:{DECAY}=0.9 "
        f"--set D:{HABIT}=-1 --set D:{DECAY}=0.9 --factorial --runs 3 --partings 0 --out out",
        "sweep tutorial --vary vote_habit --points 4 --runs 1 --out out/weights",
    ],
    "comparison repeated with fewer options": [
        f"compare tutorial tutorial --set B:{HABIT}=2 --runs 3 --partings 2 --out out",
        f"compare tutorial tutorial --set B:{HABIT}=2 --runs 3 --partings 0 --out out",
    ],
    "sweep": [
        f"sweep tutorial --vary appeals_most=1..2 --vary 'vote_hab*' --design grid --points 16 --runs 2 --seed 7 "
        f"--set {DECAY}=0.9 --crises both --outcome belief --out out"
    ],
    "sweep of a table": [f"sweep 'my world.yaml' --table points.csv --runs 2 --until 2000-12-31 --set {DECAY}=0.9 --out out"],
}


@pytest.fixture(autouse=True)
def in_a_folder_with_inputs(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    shutil.copy(MINIMAL, "my world.yaml")
    Path("points.csv").write_text("vote_habit;appeals_most\n0,1234567890123;1\n2;3\n-1;2\n", encoding="utf-8")


def run(line):
    words = shlex.split(line.removeprefix("article4 "))
    assert run_command_line(words) == 0, line


def on_the_page(folder):
    run(f"report {folder}")
    section = Path(folder, "report.html").read_text(encoding="utf-8").partition("How to reproduce")[2]
    commands = html.unescape(re.search(r"<pre>(article4 .*?)</pre>", section, re.S)[1]).splitlines()
    assert all(command.startswith("article4 ") for command in commands)
    return commands


def results_in(folder):
    """Every table and every number of a result folder, by file."""
    found = {path.relative_to(folder): pl.read_parquet(path).to_dicts() for path in Path(folder).rglob("*.parquet")}
    for name in ("summary.json", "comparison.json", "stories.json", "findings.json"):
        for path in Path(folder).rglob(name):
            data = json.loads(path.read_text(encoding="utf-8"))
            found[path.relative_to(folder)] = {key: data[key] for key in data if key not in ("overrides", "command")}
    assert found
    return found


@pytest.mark.parametrize("name", EXPERIMENTS)
def test_the_commands_of_a_report_and_of_its_archive_reproduce_the_results(name, monkeypatch):
    if "edited" in name:
        Path("edited.yaml").write_text(resolve("tutorial", [f"{HABIT}=-1"]).text(), encoding="utf-8")
        assert load("edited.yaml").scenario.id == "tutorial"
    for line in EXPERIMENTS[name]:
        run(f"{line} --jobs 1 --quiet")
    for file in ("my world.yaml", "points.csv", "edited.yaml"):  # the folder must suffice
        Path(file).unlink(missing_ok=True)
    expected = results_in("out")
    for command in on_the_page("out"):
        run(command)
    assert results_in("reproduced") == expected
    run("pack out")
    run("unpack out.zip --out archive --verify")
    monkeypatch.chdir("archive")
    for command in re.findall(r"^    (article4 (?!unpack).*)$", Path("README.md").read_text(encoding="utf-8"), re.M):
        run(command)
    assert results_in("reproduced") == expected


def test_a_shipped_scenario_gives_the_same_page_again():
    run(f"compare tutorial tutorial --set B:{HABIT}=0.8 --runs 3 --seed 40 --partings 1 --quiet --out out")
    [command] = on_the_page("out")
    assert command == f"article4 compare tutorial tutorial --runs 3 --seed 40 --set B:{HABIT}=0.8 --partings 1 --out reproduced"
    run(command)
    on_the_page("reproduced")
    assert Path("reproduced/report.html").read_bytes() == Path("out/report.html").read_bytes()


def test_a_comparison_of_finished_folders_names_them():
    for habit in (0, 2):
        run(f"batch 'my world.yaml' --runs 3 --set {HABIT}={habit} --quiet --out 'runs/habit {habit}'")
    run("compare 'runs/habit 0' 'runs/habit 2' --quiet --out out")
    for command in on_the_page("out"):
        run(command)
    assert results_in("reproduced") == results_in("out")


def test_a_comparison_that_follows_the_record_is_reproduced():
    run(f"compare real-timeline real-timeline --set B:{HABIT}=0 --from 2024-06-01 --as-recorded --runs 2 --quiet --out out")
    for command in on_the_page("out"):
        run(command)
    assert results_in("reproduced") == results_in("out")


def test_the_command_of_a_hindcast_gives_the_same_tables():
    crises = (
        ("batken_1999", "1999-08-22", "KGZ"),
        ("syunik_2021", "2021-05-12", "ARM"),
        ("kazakhstan_2022", "2022-01-05", "KAZ"),
    )
    rows = [
        f"- {{id: {name}, date: {day}, type: crisis, target: {state}, decision: {{outcome: none}}}}"
        for name, day, state in crises
    ]
    record = "\n".join(["records:", *rows])
    Path("my record.yaml").write_text(record, encoding="utf-8")
    run(f"hindcast real-timeline --record 'my record.yaml' --runs 2 --seed 5 --set {HABIT}=0 --jobs 1 --quiet --report out")
    [command] = on_the_page("out")
    before = json.loads(Path("out/hindcast.json").read_text(encoding="utf-8"))["blocks"]
    shutil.rmtree("out")
    run(command)
    assert json.loads(Path("out/hindcast.json").read_text(encoding="utf-8"))["blocks"] == before


def test_the_hints_in_the_terminal_run(capsys):
    for number in (1, 2):
        run(f"sweep tutorial --vary vote_habit --points 4 --runs 1 --shard {number}/2 --out 'my results'")
    for _ in ("merge", "report"):
        run(re.findall(r"run: (article4 .*)", capsys.readouterr().err)[-1])
    assert Path("my results/report.html").is_file()


def test_the_hint_of_a_check_examines_the_same_run(capsys):
    override = "--set 'events.riots.if=stability(BET) > 0.99'"
    run(f"check 'my world.yaml' --runs 2 {override} --json")
    hints = re.findall(r"(article4 explain [^\"]*) shows why", capsys.readouterr().out)
    assert f"article4 explain 'my world.yaml' riots --seed 1 {override}" in hints
    for hint in hints:
        run(hint)


RAID = "events:\n  raid: {at: 2023-05-01, crisis: {kind: aggression, target: TJK, by: AFG, men: 21345}}\n"


def write_what_if(change):
    Path("my if.yaml").write_text(f"format: 6\nextends: real-timeline\nstart: 2023-03-01\n{change}", encoding="utf-8")


def test_the_commands_on_a_what_ifs_page_outlast_an_edit_and_give_its_answer():
    write_what_if(RAID)
    run("batch 'my if.yaml' --runs 4 --jobs 1")
    write_what_if(RAID.replace("raid", "other"))
    page = html.unescape(Path("out/report.html").read_text(encoding="utf-8"))
    watched = load(shlex.split(re.search(r"article4 watch [^<]*", page)[0])[2])
    assert own_entries(watched) == {"events": ["raid"]}
    run(re.search(r"article4 batch [^<\n]*", page)[0])
    assert Path("reproduced/summary.json").read_bytes() == Path("out/summary.json").read_bytes()
    copy = Path("out/scenario-used/scenario.yaml")
    copy.write_bytes(copy.read_bytes().replace(b"21345", b"90000"))
    assert own_entries(load(copy)) == {}, "an edit may have made the note untrue"


def test_the_suggested_comparison_has_the_options_of_the_batch():
    card = {"seeds": {"first": 7, "runs": 40}, "overrides": ["voting=ballot"], "crises": "both", "uncertain": ["coding"]}
    options = "--runs 40 --seed 7 --set B:voting=ballot --crises both --uncertain coding --series"
    assert compare_command("tutorial", "mine.yaml", card | {"series": True}) == f"article4 compare tutorial mine.yaml {options}"
    usual = {"seeds": {"first": 1, "runs": 1000}, "overrides": [], "crises": "scripted", "uncertain": [], "series": False}
    assert compare_command("tutorial", "mine.yaml", usual) == "article4 compare tutorial mine.yaml"
