"""The baseline players."""

import numpy as np
import pytest

from sim.game.storage.copies import copy_of
from sim.game.turns.baselines import RandomPlayer, autopilot, judgement
from sim.game.turns.routine import is_grave
from sim.game.turns.search import Search
from sim.game.turns.table import Table
from sim.rules.vocab import kinds

pytestmark = pytest.mark.extended

NO_FIGHTS = ("hand", "card", "decision", "vote")


def january(seed: int = 1) -> Table:
    return Table.start("real-timeline", "KAZ", "bloody-january", seed, NO_FIGHTS)


@pytest.mark.parametrize("make", [lambda: RandomPlayer(1), lambda: autopilot, lambda: judgement])
def test_a_baseline_plays_a_whole_game_reproducibly(make):
    first, second = (january().play_out(make()) for _ in range(2))
    assert first.game.is_over and first.game.digest() == second.game.digest()


def test_a_seat_that_is_suspended_while_a_motion_is_open_is_not_asked_to_vote_on_it():
    table = january()
    while table.question.kind != "vote":
        table.play(judgement(table))
    game, serial = table.game, table.question.turn.subject
    assert is_grave(game, "KAZ", serial)
    game.space.world.seats["status"][game.snapshot.focus, game.names.state("KAZ")] = kinds.SUSPENDED
    assert not is_grave(copy_of(game), "KAZ", serial)


def test_looking_ahead_leaves_the_game_alone_and_pairs_its_futures():
    table, search = january(), Search(rollouts=6, copies=2, years=0.5)
    move = table.question.moves[1]
    digest, orders = table.game.digest(), len(table.game.branch.entries)
    scores = search.scores(table, move, 0)
    assert scores.shape == (6,) and np.array_equal(scores, search.scores(table, move, 0))
    assert search(table) in (*table.question.moves, *table.question.initiatives)
    assert (table.game.digest(), len(table.game.branch.entries)) == (digest, orders)


@pytest.mark.parametrize("sign", [1.0, -1.0])
def test_the_search_follows_a_clear_difference_in_its_direction(sign, monkeypatch):
    table, search = january(), Search(sign=sign, bargains=False)
    default = search.default(table, table.question)
    better, worse = [move for move in search.candidates(table, table.question, default) if move is not default][:2]
    noise = np.array([-20.0, 20.0] * 4)
    monkeypatch.setattr(search, "scores", lambda _, move, days: 50.0 + noise + {better: 10.0, worse: -10.0}.get(move, 0.0))
    assert search(table) is (better if sign > 0 else worse)
    monkeypatch.setattr(search, "scores", lambda _, move, days: 50.0 + (noise + sign if move is better else 0.0 * noise))
    assert search(table) is default, "a difference within the noise"
