"""What a player reads on the map: each place where it lies, with one name, and no name on another."""

from itertools import pairwise

import pytest
from gui.screens.test_operations import leading

from sim.game.session import Game
from sim.gui.screens.flow.loading import compile_progress
from sim.gui.screens.play.question_view import FOOT
from sim.gui.screens.scene.drawing import HEADER
from sim.gui.screens.scene.war.marks import TOWN
from sim.rules.engine.compiling import ABOUT_SECONDS


@pytest.mark.parametrize("size", [(1280, 800), (1920, 1080)])
def test_the_places_of_a_fight_stand_where_they_lie(size):
    stage, screen, _ = leading(Game.start("real-timeline", 1, {"ARM": "person"}, bookmark="forty-four-days"), size)
    stage.key("u")
    towns = screen.round.prompt.pages[0].stage.war.geography.towns
    centres = {town.name: stage.ui.place_of(f"{TOWN}{town.index}").centre for town in towns}
    south = ["Stepanakert", "Shusha", "Lachin road", "Hadrut", "Jabrayil"]
    assert sorted(centres, key=lambda name: centres[name][1]) == south
    assert all(HEADER < y < stage.ui.screen.h - FOOT for _, y in centres.values()), "no bar covers a place"
    stage.app.close()


def test_the_bar_of_a_first_start_grows_and_is_never_full():
    """Rules that were not edited are ready within the first second."""
    shown = [compile_progress(second, 1.0) for second in range(3 * ABOUT_SECONDS)]
    assert shown[0] == 0.0 and shown[1] < 0.15 and shown[ABOUT_SECONDS] == pytest.approx(0.9)
    assert all(one < after < 1.0 for one, after in pairwise(shown))
    assert compile_progress(ABOUT_SECONDS, 0.3) < 0.4, "what is not compiled yet is not shown as done"
