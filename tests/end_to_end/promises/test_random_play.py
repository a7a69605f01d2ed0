"""No legal sequence of moves crashes a game, and every game replays from its orders.

`RANDOM_PLAY_SEED=5 RANDOM_PLAY_STEPS=1000 python -m pytest --release tests/end_to_end/promises/test_random_play.py` searches
further.
"""

import os
import random
from collections import Counter

import pytest
from random_play import CHANCES, RandomPlayer, random_table

from sim.game import KINDS
from sim.game.turns.table import Table
from sim.scenario.reader.discovery import shipped

pytestmark = pytest.mark.extended

SEED = int(os.environ.get("RANDOM_PLAY_SEED", "1"))
STEPS = int(os.environ.get("RANDOM_PLAY_STEPS", "150"))
"""For each game of the long form."""


def test_random_play_with_several_seats_breaks_nothing(tmp_path):
    done, everything = Counter(), {*CHANCES, *(f"question {kind}" for kind in KINDS), "category fight"}
    for start, wanted in (
        (("tutorial", ["VAL", "BRE", "COS"], "first-quarter"), everything - {"question card"}),  # it has no dated card
        (("real-timeline", ["KAZ", "RUS"], "bloody-january"), everything),
    ):
        player = RandomPlayer(Table.start(*start), 1, tmp_path, done)
        for _ in range(100):
            player.play(10)
            if wanted <= set(+done):
                break
        assert wanted - set(+done) == set()
        player.verify()


@pytest.mark.release
@pytest.mark.parametrize("scenario", shipped())
def test_long_random_play_breaks_no_scenario(scenario, tmp_path):
    chance = random.Random(f"{scenario} {SEED}")
    for _ in range(2):
        player = RandomPlayer(random_table(scenario, chance), chance.randrange(2**32), tmp_path)
        player.play(STEPS)
        player.verify()
