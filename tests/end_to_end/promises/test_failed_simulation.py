"""A simulation that the engine stops is reported as a failure, with cause and remedy, wherever a game can be played."""

import io
import json
import pickle
from datetime import date
from pathlib import Path

import pytest

from sim.cli import main
from sim.game.core.failure import CAPACITIES, SimulationError, failure_of
from sim.game.turns.table import Table
from sim.rules.engine.pool_growth import POOLS
from sim.rules.vocab import kinds
from sim.scenario.models.schema import Capacity
from sim.seats import json_lines
from sim.seats.benchmark.agents import Agent
from sim.seats.benchmark.errors import AgentError, BenchmarkError
from sim.seats.benchmark.games import Task, play
from sim.seats.benchmark.suites import Case
from sim.seats.protocol import Options, SeatServer
from sim.seats.session import SeatError, SeatSession

WORLD, SEAT, BOOKMARK = str(Path(__file__).with_name("overflowing.yaml")), "VAL", "first-quarter"
ASK = ("hand",)
REPORT = {
    "day": "2000-12-10",
    "cause": "Too many crises were open at once.",
    "remedy": "Raise capacity.crises in the scenario above 4, and start a new game.",
}


def is_reported(text):
    return all(part in text for part in REPORT.values()) and "Score" not in text


@pytest.fixture(autouse=True)
def unforeseen(monkeypatch):
    """No trial run foresees the overflow, as when a player's moves cause it."""
    monkeypatch.setattr("sim.game.core.setup.TRIAL_SEEDS", ())


@pytest.fixture
def failed():
    table = Table.start(WORLD, SEAT, BOOKMARK, ask=ASK)
    with pytest.raises(SimulationError):
        table.play_out(lambda _: "pass")
    return table


def test_a_table_raises_instead_of_ending_and_has_no_score(failed):
    for use in (lambda: failed.question, lambda: failed.score(SEAT), lambda: failed.play("pass")):
        with pytest.raises(SimulationError) as caught:
            use()
        assert is_reported(str(caught.value))
    assert pickle.loads(pickle.dumps(caught.value)).failure.facts == REPORT


def test_a_failed_game_can_be_saved_and_played_on_from_an_earlier_day(failed, tmp_path):
    table = Table.load(failed.save(tmp_path / "failed.article4"))
    assert table.game.failure.facts == REPORT
    table.game.rewind(date(2000, 11, 1))
    table.game.branch_here()
    table.refresh()
    assert table.game.failure is None and table.question.day == date(2000, 11, 1)


def test_every_error_of_the_engine_has_a_cause_and_a_remedy(failed):
    assert {pool.name for pool in POOLS.values()} == set(Capacity.model_fields) and POOLS.keys() == CAPACITIES.keys()
    world, causes = failed.game.space.fork().world, set()
    for fault in range(1, len(kinds.FAULTS)):
        world.now["fault"] = fault
        failure = failure_of(world)
        causes.add(failure.cause)
        if fault in CAPACITIES:
            key = POOLS[fault].name
            assert f"capacity.{key} in the scenario above {getattr(failed.game.scenario.capacity, key)}," in failure.remedy
    assert len(causes) == len(kinds.FAULTS) - 1


def test_a_session_shows_the_failure_in_place_of_a_result(failed):
    session = SeatSession(failed)
    view = session.view()
    assert session.is_over and is_reported(view.text) and view.facts["failure"] == REPORT and "score" not in view.facts
    with pytest.raises(SimulationError):
        session.score()
    with pytest.raises(SeatError, match="capacity"):
        session.play("pass")
    assert "2000" not in json.dumps(SeatSession(failed, names="masked").view().facts["failure"])


def test_the_protocol_answers_with_an_error_from_the_failure_on(tmp_path):
    server, sink = SeatServer(Options(WORLD, tmp_path, (SEAT,), BOOKMARK, ask=ASK), print), io.BytesIO()
    requests = [{"do": "start"}, *[{"do": "play", "move": "pass"}] * 4, {"do": "look"}]
    json_lines.serve(server, io.BytesIO("\n".join(map(json.dumps, requests)).encode()), sink)
    replies = [json.loads(line) for line in sink.getvalue().splitlines()]
    first = [reply["over"] for reply in replies].index(True)
    assert 0 < first < len(replies) - 2 and all(reply["ok"] for reply in replies[:first])
    for reply in replies[first:]:
        assert (reply["ok"], reply["error"], reply["facts"]["failure"]) == (False, "simulation_failed", REPORT)
        assert is_reported(reply["text"])
    assert Table.load(server.files.main).game.failure is not None


def test_commands_report_the_failure_of_a_save(failed, tmp_path, capsys, monkeypatch):
    save = str(failed.save(tmp_path / "failed.article4"))
    monkeypatch.setattr("sim.cli.commands.seat.save_on_signals", lambda server: None)
    monkeypatch.setattr("sys.stdin", io.TextIOWrapper(io.BytesIO(b'{"do": "start"}\n')))
    for command in (["seat", save, "--jsonl", "--saves", str(tmp_path)], ["article", save, "--out", str(tmp_path / "a.html")]):
        assert main(command) == 1 and is_reported(capsys.readouterr().err)
    assert main(["replay", save]) == 0 and is_reported(capsys.readouterr().out)


def test_the_environment_truncates_every_seat_without_a_reward():
    article4_v1 = pytest.importorskip("sim.seats.article4_v1")
    env = article4_v1.env(world=WORLD, seats=(SEAT, "BRE"), bookmark=BOOKMARK, ask=ASK, initiatives=False, render_mode="ansi")
    env.reset(seed=1)
    ends = {}
    with pytest.warns(UserWarning, match="capacity.crises"):
        for seat in env.agent_iter(50):
            _, _, terminated, truncated, info = env.last()
            if terminated or truncated:
                ends[seat] = (terminated, truncated, env.rewards[seat], info.get("failure"))
                assert is_reported(env.render())
            env.step(None if terminated or truncated else 0)
    assert ends == dict.fromkeys((SEAT, "BRE"), (False, True, 0, REPORT))


def test_a_benchmark_records_no_score_and_does_not_blame_the_agent(tmp_path, monkeypatch):
    monkeypatch.setattr(Case, "start", lambda case: Table.start(WORLD, SEAT, BOOKMARK, ask=ASK))
    with pytest.raises(BenchmarkError) as caught:
        play(Task(Agent("random"), Case(WORLD, BOOKMARK, SEAT, 1), saves=tmp_path))
    assert is_reported(str(caught.value)) and not isinstance(caught.value, AgentError)
    assert [path.name for path in tmp_path.iterdir()] == ["first-quarter-VAL-1-failed.article4"]
