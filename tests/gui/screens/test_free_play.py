"""From the page of free play into a game."""

import pytest
from gui.scene import to_the_question
from gui.stage import Stage

from sim.gui import screenshot
from sim.gui.screens.flow.main_menu import OpeningScreen
from sim.gui.screens.play.screen import PlayScreen

pytestmark = pytest.mark.extended


@pytest.fixture(autouse=True)
def own_home(tmp_path, monkeypatch):
    """No save and no setting of anybody else's."""
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))


def test_the_opening_begins_a_game_at_its_first_cards():
    stage = Stage(OpeningScreen)
    stage.click("opening.free")
    stage.until(lambda: stage.app.top.scenario is not None)
    stage.app.top.seed = "3"
    for title in ("Six Signatures", "Bloody January", "The alliance of Krasnoyarsk"):
        assert stage.has(title)
    stage.click("opening.mark.six-signatures")
    assert stage.has("Begin as Armenia")
    stage.key("return")
    stage.click("briefing.begin")
    stage.until(lambda: isinstance(stage.app.top, PlayScreen))
    to_the_question(stage, stage.app.top)
    assert stage.app.top.round.prompt.question.turn[:2] == ("ARM", "hand") and stage.has("What do you do?")
    stage.app.close()


def test_other_worlds_are_one_step_away_and_so_is_the_way_back():
    stage = Stage(OpeningScreen)
    stage.click("opening.free")
    stage.until(lambda: stage.app.top.scenario is not None)
    stage.click("opening.world.siberia")
    stage.until(lambda: stage.app.top.scenario is not None)
    assert stage.has("Begin as Nicaragua")
    assert stage.has("Choose a scenario")
    stage.click("opening.world.real-timeline")
    assert stage.has("Begin as Kazakhstan")
    stage.app.close()


def test_the_screens_are_drawn_without_a_window():
    shown = screenshot.render_screen(
        screenshot.ScreenshotRequest("real-timeline", 3, panel="card:six-signatures", size=(1280, 720))
    )
    assert "What do you do?" in shown.ui.dump()
    shown.close()
    with pytest.raises(ValueError, match="no bookmark"):
        screenshot.render_screen(screenshot.ScreenshotRequest("tutorial", panel="table:winter"))


def test_the_cards_of_another_world_are_reached_from_the_list_of_worlds():
    stage = Stage(OpeningScreen)
    stage.click("opening.free")
    stage.click("opening.world.ecowas")
    stage.until(lambda: stage.ui.place_of("opening.begin") is not None)
    assert stage.has("A Telephone in Conakry") and stage.has("Begin as Sierra Leone")
    stage.key("return")
    stage.click("briefing.begin")
    stage.until(lambda: isinstance(stage.app.top, PlayScreen))
    assert stage.app.top.view.game.setup.scenario == "ecowas"
