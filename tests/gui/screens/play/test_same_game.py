"""The same answers give the same questions and the same world in the window and at a table."""

import random

import pytest
from gui.scene import blank_maps, prompts, seated, skip_background_work  # noqa: F401

from sim.game import Table
from sim.gui.screens.flow.featured_starts import CAMPAIGN_SEATS, featured_starts, tutorial_start

pytestmark = pytest.mark.extended

STARTS = [
    *((start.world.id, start.state, start.bookmark) for start in (tutorial_start(), *featured_starts())),
    *((world, state, bookmark) for world, bookmark, state in CAMPAIGN_SEATS.values()),
    ("kyrgyzstan-campaign", "KGZ", "six-battalions"),
]


@pytest.mark.parametrize("start", dict.fromkeys(STARTS), ids=lambda start: start[0])
def test_the_window_and_a_table_play_one_game(start, monkeypatch):
    skip_background_work(monkeypatch)
    table, dice = Table.start(*start, 4), random.Random(4)
    stage, screen = seated(Table.start(*start, 4).game)
    for prompt in prompts(stage, screen, check=lambda stage: None):
        shown, asked = prompt.question, table.question
        assert (shown.day, shown.turn, shown.briefs) == (asked.day, asked.turn, asked.briefs)
        id = dice.choice([tile.id for tile in prompt.pages[0].tiles if asked.move(tile.id) in asked.answers])
        table.play(id)
        screen.answer(id)
    assert table.question is None and screen.game.digest() == table.game.digest()
    stage.app.close()
