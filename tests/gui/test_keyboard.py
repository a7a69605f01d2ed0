"""A newcomer plays a short game from the start screen to the verdict with the keyboard alone."""

import pytest
from gui.scene import prompts, seated
from gui.stage import Stage

from sim.game.session import Game
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.flow.main_menu import OpeningScreen
from sim.gui.screens.play.screen import PlayScreen

pytestmark = pytest.mark.extended

PRESSES = 400
"""More presses than any way through a screen takes."""


@pytest.fixture(autouse=True)
def own_home(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))


def walk_to(stage, id: str) -> None:
    """Go to a widget with TAB, and with the arrows inside of its list."""
    for _ in range(PRESSES):
        if stage.ui.focus == id:
            return
        here, there = stage.ui.target(stage.ui.focus), stage.ui.target(id)
        if here is not None and there is not None and here.group and here.group == there.group:
            along_the_list(stage, id)
            if stage.ui.focus == id:
                return
        stage.key("tab")
    raise AssertionError(f"the keyboard never came to {id}, only to {stage.ui.focus}:\n{stage.ui.dump()}")


def along_the_list(stage, id: str) -> None:
    """Go through a list or a grid with the arrows."""
    for _ in range(PRESSES):
        here, there = stage.ui.target(stage.ui.focus), stage.ui.target(id)
        if here is None or there is None or here.id == id:
            return
        (x, y), (goal_x, goal_y) = here.whole.centre, there.whole.centre
        before = stage.ui.focus
        if abs(goal_y - y) > 4:
            stage.key("down" if goal_y > y else "up")
        else:
            stage.key("right" if goal_x > x else "left")
        if stage.ui.focus == before:
            return


def press(stage, id: str) -> None:
    """Press a widget by keyboard."""
    walk_to(stage, id)
    stage.key("return")


def test_a_world_a_state_and_a_length_are_chosen_with_the_keys():
    stage = Stage(lambda app: OpeningScreen(app, world="tutorial"), size=(1280, 720))
    stage.until(lambda: stage.ui.place_of("opening.seat.VAL") is not None)
    press(stage, "opening.mark.first-day")
    press(stage, "opening.seat.VAL")
    press(stage, "opening.begin")
    press(stage, "briefing.begin")
    stage.until(lambda: isinstance(stage.app.top, PlayScreen))
    assert [*stage.app.top.view.game.cabinets] == ["VAL"]
    stage.app.close()


def test_a_game_without_cards_is_played_to_the_verdict():
    stage, screen = seated(Game.start("tutorial", 1, {"VAL": "person"}))
    view = screen.view
    assert len([stage.key("1") for _ in prompts(stage, screen)]) >= 4 and view.game.is_over
    stage.until(lambda: stage.has("Without you"))
    stage.key("escape")
    stage.key("escape")
    assert view.dialog is not None and view.dialog[0] == "menu"
    press(stage, "menu.leave")
    assert isinstance(stage.app.top, OpeningScreen)
    stage.app.close()


def test_nothing_of_one_player_is_on_the_screen_that_is_handed_over():
    game = Game.start("tutorial", 1, {"VAL": "person", "COS": "person"})
    stage = Stage(lambda app: GameScreen(app, game), size=(1600, 900))
    view = stage.app.top.view
    view.open("state", "VAL")
    view.tell("Valden has a secret.")
    stage.ui.memory["history.words"] = "secret"
    stage.step(count=2)
    assert stage.has("Valden has a secret.")
    view.handing = "COS"
    stage.step(count=3)
    allowed = {"Hand over to", "Costerra", "I am ready", "Enter"}
    assert set(stage.ui.texts()) <= allowed
    stage.key("space")
    assert not view.stops_monthly and view.handing == "COS"
    stage.key("return")
    assert view.handing is None and view.seat == "COS" and view.panel == "" and not stage.has("Valden has a secret.")
    assert "history.words" not in stage.ui.memory
    stage.app.close()


def test_the_keys_are_found_in_the_settings_by_keyboard():
    game = Game.start("tutorial", 1, {"VAL": "person"})
    stage = Stage(lambda app: GameScreen(app, game), size=(1600, 900))
    stage.key("escape")
    press(stage, "menu.settings")
    press(stage, "settings.tab.2")
    walk_to(stage, "settings.key.pause")
    stage.key("escape")
    assert stage.app.top.view.dialog == ("menu", None)
    stage.app.close()
