"""`article4 bench`: paired scores, resuming, comparability, and agents that misbehave."""

import json
import os
import shutil
import signal
import subprocess
import sys
import time
from dataclasses import replace

import pytest
from scipy import stats

from sim.cli import main
from sim.game.storage import saves
from sim.game.turns.table import Table
from sim.scenario.load import load
from sim.seats.benchmark import runner
from sim.seats.benchmark.errors import AgentError, BenchmarkError
from sim.seats.benchmark.results import GAMES, HEADER, ResultFolder
from sim.seats.benchmark.runner import run_benchmark
from sim.seats.benchmark.suites import SUITES, Case, Suite
from sim.seats.benchmark.summary import Estimate, standing

pytestmark = pytest.mark.extended

FULL, QUICK = SUITES["v4"].cases, SUITES["quick-v4"].cases
SHORT = Suite("short", "tutorial", (("first-quarter", "VAL"), ("first-quarter", "BRE")), 1, 20_001)
AGENTS = """
import os, time

def passes(seen):
    print("thinking")
    return "pass"

def raises(seen):
    return 1 / 0

def sleeps(seen):
    time.sleep(100)

def forgets(seen):
    pass

def exits(seen):
    raise SystemExit(3)

class Mute:
    pass

def fails_in_the_second_game(seen):
    if "(BRE)." in seen.text:
        raise KeyError("no plan")
    return "pass"

def crashes(seen):
    os._exit(1)

def waits(seen):
    open(f"{os.getpid()}.pid", "w").close()
    time.sleep(100)

NUMBER = 3
"""


@pytest.fixture(scope="module", autouse=True)
def short_games(tmp_path_factory):
    """Make the default suite two games of two months, and give the baselines a cache of their own."""
    folder = tmp_path_factory.mktemp("baselines")
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("sim.seats.benchmark.results.usable_folder", lambda _name: folder)
        patch.setitem(SUITES, "quick-v4", SHORT)
        yield


@pytest.fixture(scope="module")
def agents(tmp_path_factory):
    path = tmp_path_factory.mktemp("agents") / "mine.py"
    path.write_text(AGENTS)
    return path


@pytest.fixture(scope="module")
def passed(agents, tmp_path_factory):
    """The folder and summary of an agent that always passes."""
    out = tmp_path_factory.mktemp("passed")
    return out, run_benchmark(f"{agents}:passes", out, games=2, against=["autopilot", "random"])


@pytest.fixture
def copied(passed, tmp_path):
    return shutil.copytree(passed[0], tmp_path / "copy")


def refuse_to_play(monkeypatch):
    monkeypatch.setattr(runner, "play", lambda task: pytest.fail(f"{task} was played again"))


def test_released_suites_do_not_change_and_name_playable_seats():
    assert (len(FULL), len(QUICK), len({case.seed for case in FULL + QUICK})) == (300, 12, 312)
    assert FULL[0] == Case("armenia-2021", "one-brigade", "ARM", 70_001)
    assert FULL[-1] == Case("real-timeline", "who-renews", "UZB", 70_300)
    assert all(case.seat in load(case.scenario).scenario.bookmarks[case.bookmark].seats for case in QUICK)


def test_an_agent_that_passes_plays_the_autopilots_games_and_each_is_a_save(passed):
    out, summary = passed
    autopilot = summary.against[0]
    assert (autopilot.player, autopilot.lead, autopilot.score) == ("autopilot", Estimate(0.0, 0.0), summary.agent.score)
    assert summary.agent.characters > 1_000 and autopilot.characters == 0 and len(summary.sources) == 1
    row = ResultFolder.read(out).games["first-quarter-BRE-20002"]
    game = saves.load(out / "saves" / f"{row.game}.article4")
    assert (game.is_over, game.digest(), game.score("BRE"), game.is_out("BRE")) == (True, row.world, row.score, row.fell)


def test_differences_are_paired_by_game(passed):
    row = next(iter(ResultFolder.read(passed[0]).games.values()))
    own, other = [10.0, 50.0, 90.0, 40.0], [5.0, 48.0, 80.0, 41.0]
    mine, theirs = ([replace(row, game=str(n), score=score) for n, score in enumerate(scores)] for scores in (own, other))
    lead = standing("other", theirs[::-1], {one.game: one for one in mine}).lead
    assert (lead.mean - lead.margin, lead.mean + lead.margin) == pytest.approx(stats.ttest_rel(own, other).confidence_interval())
    assert Estimate.of([3.0]) == Estimate(3.0, None)


def test_a_second_run_plays_nothing_and_can_compare_with_a_folder(agents, passed, copied, monkeypatch):
    refuse_to_play(monkeypatch)
    again = run_benchmark(f"{agents}:passes", copied, games=2, against=["autopilot", "random", passed[0]])
    assert again.against[:2] == passed[1].against and again.against[2].lead == Estimate(0.0, 0.0)


def test_results_of_other_rules_are_not_resumed_compared_or_taken_from_the_cache(agents, passed, copied, tmp_path, monkeypatch):
    monkeypatch.setattr(runner, "rules_digest", lambda: "f" * 64)
    with pytest.raises(BenchmarkError, match=r"holds other results \(rules \w{12}, not f{12}\).*--fresh"):
        run_benchmark(f"{agents}:passes", copied, games=1)
    with pytest.raises(BenchmarkError, match=r"cannot compare with .* which has rules"):
        run_benchmark("autopilot", tmp_path / "new", against=[copied])
    assert (copied / GAMES).read_bytes() == (passed[0] / GAMES).read_bytes()
    row, played = next(iter(ResultFolder.read(copied).games.values())), []
    monkeypatch.setattr(runner, "play", lambda task: played.append(task.agent.name) or row)
    run_benchmark(f"{agents}:passes", copied, games=1, against=["autopilot"], fresh=True)
    assert played == [f"{agents.name}:passes", "autopilot"] and len(ResultFolder.read(copied).games) == 1


def test_folders_that_are_foreign_damaged_or_in_use_are_refused(agents, copied, tmp_path):
    with pytest.raises(BenchmarkError, match=f"holds files but no {HEADER}"):
        run_benchmark("autopilot", tmp_path, fresh=True)
    with ResultFolder.opened(copied, ResultFolder.read(copied).header), pytest.raises(BenchmarkError, match="another command"):
        run_benchmark(f"{agents}:passes", copied)
    with (copied / GAMES).open("a") as file:
        file.write('{"game": ')
    with pytest.raises(BenchmarkError, match=r"games.jsonl, line 3, is damaged"):
        run_benchmark(f"{agents}:passes", copied)


@pytest.mark.parametrize(
    ("name", "cause"),
    [
        ("raises", r"raised ZeroDivisionError: division by zero \(mine.py, line 9\)"),
        ("sleeps", r"did not return within 0.2 s \(mine.py, line 12\).*--time-limit"),
        ("forgets", "returned None; return one of the ids"),
        ("exits", "raised SystemExit: 3"),
        ("Mute", "cannot be called"),
    ],
)
def test_a_failure_names_the_agent_seed_day_and_question(agents, tmp_path, name, cause):
    place = f"mine.py:{name} failed as VAL in first-quarter, seed 20001, on 2000-11-01, at the question 'hand': it {cause}"
    with pytest.raises(AgentError, match=place):
        run_benchmark(f"{agents}:{name}", tmp_path, move_seconds=0.2)
    assert (tmp_path / "saves" / "first-quarter-VAL-20001-failed.article4").is_file()


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (["judgment"], "there is no baseline 'judgment'; write random, autopilot"),
        (["nowhere.py:play"], "there is no file nowhere.py"),
        (["no_such_module:play"], "ModuleNotFoundError"),
        (["{}:pases"], "did you mean passes?"),
        (["{}:NUMBER"], "an agent is a function or class"),
        (["random", "--suite", "v9"], "the suites are v4, quick-v4"),
        (["random", "--against", "serch"], "cannot compare with serch: name one of"),
    ],
)
def test_bad_arguments_give_one_message_and_write_nothing(agents, tmp_path, monkeypatch, capsys, arguments, message):
    monkeypatch.chdir(tmp_path)
    assert main(["bench", *(one.format(agents) for one in arguments)]) == 1
    assert message in capsys.readouterr().err and not [*tmp_path.iterdir()]


def test_workers_keep_finished_games_and_an_edited_agent_resumes_only_on_request(passed, tmp_path):
    file, out = tmp_path / "mine.py", tmp_path / "out"
    file.write_text(AGENTS)
    agent = f"{file}:fails_in_the_second_game"
    with pytest.raises(AgentError, match=r"(?s)seed 20002.*KeyError.*Finished games kept in .*: 1"):
        run_benchmark(agent, out, games=2, against=[], jobs=2)
    file.write_text(AGENTS.replace("(BRE)", "(Atlantis)"))
    with pytest.raises(BenchmarkError, match=r"has been edited.*--keep-games"):
        run_benchmark(agent, out, games=2, against=[])
    assert len(run_benchmark(agent, out, games=2, against=[], keep_games=True).sources) == 2
    worlds = [[row.world for row in ResultFolder.read(folder).games.values()] for folder in (out, passed[0])]
    assert worlds[0] == worlds[1] and not [*out.glob("saves/*-failed*")]


def test_a_worker_that_crashes_is_reported(agents, tmp_path):
    with pytest.raises(AgentError, match=r"a process crashed .*mine.py:crashes on first-quarter-VAL-20001"):
        run_benchmark(f"{agents}:crashes", tmp_path, games=2, against=[], jobs=2)


@pytest.mark.skipif(sys.platform == "win32", reason="sends a signal to a process group")
def test_ctrl_c_ends_the_workers_and_says_how_to_resume(agents, tmp_path):
    command = [sys.executable, "-m", "sim.cli", "bench", f"{agents}:waits", "--games", "2", "--jobs", "2"]
    with subprocess.Popen(command, cwd=tmp_path, stderr=subprocess.PIPE, text=True, start_new_session=True) as process:
        while len(workers := [int(file.stem) for file in tmp_path.glob("*.pid")]) < 2:
            assert process.poll() is None, process.stderr.read()
            time.sleep(0.1)
        os.killpg(process.pid, signal.SIGINT)
        notice = process.communicate(timeout=50)[1]
    assert process.returncode == 130 and "to resume" in notice and "Traceback" not in notice
    for worker in workers:
        with pytest.raises(ProcessLookupError):
            os.kill(worker, 0)


def test_illegal_moves_are_counted_and_change_nothing_and_a_masked_agent_sees_no_names(passed, tmp_path):
    seen_so_far = []

    class Stubborn:
        def __call__(self, seen):
            seen_so_far.append(seen)
            if len(seen_so_far) == 1:
                assert "Valden" not in seen.briefing() + seen.law().text + seen.with_initiatives().text
                with pytest.raises(ValueError, match="no blind copies"):
                    seen.blind_copy()
            return "invade" if len(seen_so_far) <= 3 else "pass"

    told = []
    run_benchmark(Stubborn, tmp_path, games=1, masked=True, against=[], progress=lambda _name, game, *_: told.append(game))
    (row,), plain = ResultFolder.read(tmp_path).games.values(), ResultFolder.read(passed[0]).games
    assert row.illegal == 3 and row.world == plain[row.game].world
    assert "Stubborn played 'invade' as VAL in first-quarter, seed 20001, on 2000-11-01" in told[0].first_illegal
    assert row.first_illegal == told[0].first_illegal.replace("'invade'", "an illegal move")
    assert "Legal moves: pass, card-" in seen_so_far[1].refusal and seen_so_far[1].moves == seen_so_far[0].moves
    shown = json.dumps([(seen.text, seen.facts) for seen in seen_so_far])
    assert not [word for word in ("Valden", "VAL", "Foyle", "COMPACT", "2000-") if word in shown]


def test_an_agent_gets_blind_copies_and_cannot_stay_on_one_day(tmp_path, monkeypatch):
    copies = []

    def looks_ahead(seen):
        copies.append(seen.blind_copy(len(copies)))
        return copies[-1].question.moves[1]

    monkeypatch.setattr("sim.seats.benchmark.games.MOST_MOVES", 2)
    january = Suite("january", "real-timeline", (("bloody-january", "KAZ"),), 1, 20_001)
    with pytest.raises(AgentError, match="made 2 moves on one day"):
        run_benchmark(looks_ahead, tmp_path, january, against=[])
    assert all(isinstance(copy, Table) for copy in copies)
    assert len({copy.game.setup.seed for copy in copies} - {20_001}) == len(copies) >= 2


def test_the_command_prints_a_table_or_only_json(agents, copied, capsys):
    command = ["bench", f"{agents}:passes", "--games", "1", "--out", str(copied)]
    assert main([*command, "--json", "--fresh"]) == 0
    printed = capsys.readouterr()
    assert "thinking" in printed.err and json.loads(printed.out) == json.loads((copied / "summary.json").read_text())
    assert main(command) == 0
    table = capsys.readouterr().out
    assert all(words in table for words in ("short: 1 of 2 games", "random", "judgement", "+0.0", "Rules "))
