"""What a save tells of its player: when he decided, and what each decision changed. The game itself knows nothing of clocks."""

import json
from pathlib import Path

import pytest
from bench.habits import played

from sim.cli.app import run_command_line
from sim.game.core.position import next_month
from sim.game.review.decision_log import decisions_in
from sim.game.session import Game
from sim.game.storage import saves

pytestmark = pytest.mark.extended


@pytest.fixture
def clock(monkeypatch):
    """A clock that is turned by hand: a busy machine changes nothing."""
    now = [1000.0]
    monkeypatch.setattr("sim.game.cards.record.monotonic", lambda: now[0])
    return now


def test_a_save_knows_the_seconds_between_decisions_and_what_they_changed(tmp_path, capsys, clock):
    game = Game.start("tutorial", 2, {"VAL": "person"}, bookmark="first-quarter")
    game.cabinet.deal()
    for seconds, card, answer in ((20.0, "half-a-town", "relief"), (35.0, "new-boots", "valley")):
        clock[0] += seconds  # somebody thinks
        assert game.cabinet.take(card, answer) is None
    game.pass_time(next_month(game.day), answers=False)
    path = saves.save(game, tmp_path / "played.article4")
    found = decisions_in(path)
    assert [one.seconds for one in found] == [20.0, 35.0]
    assert all(any(one.moves) for one in found)
    loaded = saves.load(path)
    assert loaded.digest() == game.digest()
    assert decisions_in(saves.save(loaded, tmp_path / "again.article4")) == found
    assert loaded.seconds_played == 55.0, "the clock goes on where it stopped"
    capsys.readouterr()
    assert run_command_line(["replay", str(path), "--decisions", "--json"]) == 0
    told = json.loads(capsys.readouterr().out)
    assert [one["seconds"] for one in told] == [20.0, 35.0]
    assert told[0]["decision"] == "Earthquake in Costerra"
    assert run_command_line(["replay", str(path), "--decisions"]) == 0
    assert "2 decisions, one per" in capsys.readouterr().out


def test_clocks_change_nothing_in_a_game(clock):
    digests = set()
    for seconds in (0.0, 1000.0):
        game = Game.start("tutorial", 2, {"VAL": "person"}, bookmark="first-quarter")
        clock[0] += seconds
        game.cabinet.deal()
        played(game.cabinet)
        game.pass_time(next_month(game.day), answers=False)
        digests.add(game.digest())
    assert len(digests) == 1


PLAYED = sorted((Path(__file__).parents[2] / "game" / "played").glob("*.article4"))


@pytest.mark.parametrize("path", PLAYED, ids=lambda path: path.stem)
def test_a_game_that_was_played_in_a_window_opens_and_plays_on(path):
    """These were played under development versions, and converted by the commits that wrote them."""
    found = decisions_in(path)
    assert len(found) >= 5 and min(one.seconds for one in found) >= 0.0 < sum(one.seconds for one in found)
    game = saves.load(path)
    day, answers = game.day, game.cabinet.ledger.turns[:]
    game.advance(day + 70, answers=False)
    assert answers and game.cabinet.ledger.turns[: len(answers)] == answers
    assert game.day > day or game.is_over
