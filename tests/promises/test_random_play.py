"""No legal sequence of moves crashes a game, and every game replays from its orders.

`RANDOM_PLAY_SEED=5 RANDOM_PLAY_STEPS=1000 python -m pytest --release tests/promises/test_random_play.py` searches further.
"""

import os
import random

import pytest
from random_play import CHANCES, RandomPlayer

from sim.game.core.bookmarks import bookmarks_of
from sim.game.core.setup import start_of
from sim.game.turns.questions import KINDS
from sim.game.turns.table import Table
from sim.scenario.reader.discovery import shipped

SEED = int(os.environ.get("RANDOM_PLAY_SEED", "1"))
STEPS = int(os.environ.get("RANDOM_PLAY_STEPS", "150"))
"""For each game of the long form."""


def test_random_play_with_several_seats_breaks_nothing(tmp_path):
    player = RandomPlayer(Table.start("real-timeline", ["KAZ", "RUS", "KGZ"], "bloody-january"), 1, tmp_path)
    wanted = {*CHANCES, *(f"question {kind}" for kind in KINDS), "command:withdraw"}
    player.play(100)
    for _ in range(40):
        if wanted <= set(+player.done):
            break
        player.play(10)
    assert wanted - set(+player.done) == set()
    player.verify()


@pytest.mark.release
@pytest.mark.parametrize("scenario", shipped())
def test_long_random_play_breaks_no_scenario(scenario, tmp_path):
    chance = random.Random(f"{scenario} {SEED}")
    loaded = start_of(scenario, (), "scripted", False).scenario
    bookmarks = bookmarks_of(loaded)
    for bookmark in chance.sample(sorted(bookmarks), min(2, len(bookmarks))):
        seats = [*bookmarks[bookmark].seats] or [*loaded.states]
        seats = dict.fromkeys([*chance.sample(seats, min(3, len(seats))), chance.choice([*loaded.states])])
        seed = chance.randrange(2**32)
        print(f"{bookmark}, {', '.join(seats)}, seed {seed}")
        player = RandomPlayer(Table.start(scenario, seats, bookmark, seed), seed, tmp_path)
        player.play(STEPS)
        player.verify()
