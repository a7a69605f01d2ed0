"""A game lived again in a changed world: the same day and orders where that is possible, and what was lost is counted."""

import re
from pathlib import Path

from sim.game.session import Game
from sim.game.storage.replay_after_edit import replay_in_current_scenario

SIX = Path(__file__).resolve().parents[2] / "worlds" / "six.yaml"


def test_an_unchanged_world_gives_the_same_game_and_a_changed_one_what_still_fits(tmp_path):
    file = tmp_path / "six.yaml"
    text = SIX.read_text(encoding="utf-8")
    file.write_text(text, encoding="utf-8")
    seat = re.search(r"^  ([A-Z]{3}):", text, re.MULTILINE)
    assert seat
    game = Game.start(str(file), 3, {seat[1]: "person"})
    game.advance(game.first_day + 40, answers=False)
    wanted = [action.order for action in game.actions(seat[1]) if action.refusal is None][:2]
    assert wanted and game.give(wanted[0]) is None
    game.advance(game.first_day + 100, answers=False)
    again = replay_in_current_scenario(game)
    assert (again.game.digest(), again.lost, again.wanted) == (game.digest(), 0, game.today)
    game.branch.entries[0] = {**game.branch.entries[0], "state": "GONE"}
    again = replay_in_current_scenario(game)
    assert (again.game.today, again.lost) == (game.today, 1)
