"""What lies under a resting pointer: a press orders what was read there, and nothing comes up over what it has opened."""

import pygame
import pytest
from gui.games import game_on
from gui.stage import Stage

from sim.gui.kit.boxes import Box
from sim.gui.kit.widgets import button
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.flow.loading import Loading
from sim.gui.screens.flow.main_menu import OpeningScreen

pytestmark = pytest.mark.extended


@pytest.fixture(autouse=True)
def own_home(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))


class Agenda:
    """A list whose first row goes when it is pressed, so that the second comes under the pointer."""

    def __init__(self) -> None:
        self.rows, self.pressed = ["mediate", "pay 52 million"], []

    def draw(self, ui):
        for place, row in enumerate(list(self.rows)):
            if button(ui, row, Box(20, 20 + 50 * place, 200, 40), row):
                self.pressed.append(row)
                self.rows.remove(row)

    def close(self):
        pass


def press(stage: Stage, seconds: float) -> None:
    """Press where the pointer is, and wait."""
    place = (int(100 * stage.ui.theme.scale), int(40 * stage.ui.theme.scale))
    for kind in (pygame.MOUSEBUTTONDOWN, pygame.MOUSEBUTTONUP):
        stage.step([pygame.event.Event(kind, pos=place, button=1)])
    stage.step(seconds=seconds)


def test_a_double_click_orders_one_thing():
    stage = Stage(lambda app: Agenda())
    stage.point(100, 40)
    press(stage, 0.05)
    press(stage, 0.05)
    assert stage.app.top.pressed == ["mediate"], "the second press of a double click met another button"
    stage.step(seconds=1.0)
    press(stage, 0.05)
    assert stage.app.top.pressed == ["mediate", "pay 52 million"], "who has had time to read it means it"


def test_enter_begins_the_game_after_a_state_was_clicked():
    stage = Stage(OpeningScreen)
    stage.click("opening.free")
    stage.until(lambda: stage.ui.place_of("opening.seat.KAZ") is not None)
    stage.click("opening.seat.KAZ")
    start = stage.app.top
    stage.key("return")
    assert stage.app.top is not start, "the button says Enter"
    stage.key("return")
    stage.until(lambda: not isinstance(stage.app.top, Loading))  # a thread that builds a world does not outlive the test
    stage.app.close()


def test_no_frame_shows_half_a_dialog():
    game = game_on("2022-01-05")
    stage = Stage(lambda app: GameScreen(app, game), size=(1600, 900), reduced_motion=True)
    view = stage.app.top.view
    view.dialog = ("sure", next(one for one in view.seen.council.actions() if one.order.kind == "budget"))
    stage.step(count=2)
    scale, (x, y) = stage.ui.theme.scale, stage.ui.place_of("sure.do").centre
    place = (int(x * scale), int(y * scale))
    stage.step([pygame.event.Event(pygame.MOUSEBUTTONDOWN, pos=place, button=1)])
    stage.step([pygame.event.Event(pygame.MOUSEBUTTONUP, pos=place, button=1)])
    assert game.branch.entries[-1]["kind"] == "budget" and stage.ui.place_of("sure.do") is not None
    stage.step()
    assert stage.ui.place_of("sure.do") is None
    stage.app.close()
