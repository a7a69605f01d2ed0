"""What a player reads on the map: each place where it lies, with one name, and no name on another."""

import math
from itertools import pairwise

import pytest
from gui.screens.test_operations import leading

from sim.engine.compiling import ABOUT_SECONDS
from sim.gui.screens.flow.loading import compile_progress


@pytest.mark.parametrize("size", [(1280, 800), (1920, 1080)])
def test_the_places_of_a_fight_stand_where_they_lie(size):
    stage, _ = leading("forty-four-days", "ARM", size, reduced_motion=True)
    stage.step(count=4)
    screen = stage.app.top
    front, area = screen.operations.front, screen.layout(stage.ui)["map"]
    centres = {}
    for place, seen in zip(front.battle.places, front.theatre.places, strict=True):
        box = stage.ui.place_of(f"operations.map.{place}")
        centres[seen.name] = box.centre
        assert math.dist(box.centre, screen.ground.map.screen_of(stage.ui, area, seen.at)) < 10.0, seen.name
    south = ["Stepanakert", "Shusha", "Lachin road", "Hadrut", "Jabrayil"]
    assert sorted(centres, key=lambda name: centres[name][1]) == south
    news = stage.ui.place_of("operations.header")
    assert news is not None and all(not news.contains(centre) for centre in centres.values()), "the headline covers no place"
    stage.app.close()


def test_the_bar_of_a_first_start_grows_and_is_never_full():
    """Rules that were not edited are ready within the first second."""
    shown = [compile_progress(second, 1.0) for second in range(3 * ABOUT_SECONDS)]
    assert shown[0] == 0.0 and shown[1] < 0.15 and shown[ABOUT_SECONDS] == pytest.approx(0.9)
    assert all(one < after < 1.0 for one, after in pairwise(shown))
    assert compile_progress(ABOUT_SECONDS, 0.3) < 0.4, "what is not compiled yet is not shown as done"
