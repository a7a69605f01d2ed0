"""What lies under a resting pointer: a press orders what was read there, and nothing comes up over what it has opened."""

import pygame
import pytest
from gui.games import game_on, leave_fights, under_consensus
from gui.stage import Stage

from sim.gui.kit.boxes import Box
from sim.gui.kit.widgets import button
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.flow.loading import Loading
from sim.gui.screens.flow.main_menu import OpeningScreen
from sim.orders.order import Order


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


LISTED = ("council.lever", "council.offer")


def test_a_lever_keeps_its_place_when_it_gains_less():
    game = under_consensus(game_on("2022-01-05"))
    one = next(one for one in game.waiting("KAZ") if one.kind == "appeal")
    assert game.give(Order("KAZ", "appeal", "peacekeepers", one.subject, 0.0, None, str(one.organisation))) is None
    while not game.motions():
        game.advance(game.day + 1, answers=False)
    stage = Stage(lambda app: GameScreen(app, game), size=(1920, 1080), reduced_motion=True)
    stage.app.top.show("council")
    stage.step(count=3)

    def levers():
        found = [(target.box.y, target.box.x, target.id) for target in stage.ui.targets if target.id.startswith(LISTED)]
        return [id for _, _, id in sorted(found)]

    stage.click("council.side.all")  # the member most in doubt is open by itself
    before = levers()
    stage.click(next(id for id in before if id.endswith("lobby.do.6")))
    assert game.course.entries[-1]["kind"] == "lobby" and levers() == before
    stage.app.close()


def test_what_a_click_opens_is_not_covered_by_a_tooltip_of_what_was_clicked():
    game = game_on("2022-01-06")
    stage = Stage(lambda app: GameScreen(app, game), size=(1600, 1000), reduced_motion=True)
    x, y = stage.ui.place_of("alert.decisions").centre
    stage.point(x, y)
    assert stage.has("Click to open, right-click to snooze.")
    stage.click("alert.decisions")
    stage.step(count=60)
    assert not stage.has("Click to open, right-click to snooze.")
    stage.app.close()


def test_enter_begins_the_game_after_a_state_was_clicked():
    stage = Stage(OpeningScreen)
    stage.click("opening.free")
    stage.until(lambda: stage.ui.place_of("opening.seat.KAZ") is not None)
    stage.click("opening.seat.KAZ")
    start = stage.app.top
    stage.key("return")
    assert stage.app.top is not start, "the button says Enter"
    stage.until(lambda: not isinstance(stage.app.top, Loading))  # a thread that builds a world does not outlive the test
    stage.app.close()


def test_calling_a_vote_asks_everybody_who_shares_the_screen():
    game = game_on("2022-01-05", ("KAZ", "RUS"))
    one = next(one for one in game.waiting("KAZ") if one.kind == "appeal")
    assert game.give(Order("KAZ", "appeal", "peacekeepers", one.subject, 0.0, None, str(one.organisation))) is None
    while not game.motions():
        game.advance(game.day + 1, answers=False)
    stage = Stage(lambda app: GameScreen(app, game), size=(1600, 900), reduced_motion=True)
    view = stage.app.top.view
    leave_fights(stage)
    stage.app.top.show("council")
    stage.step(count=3)
    stage.click("council.vote.yes")
    stage.click("council.call")
    assert view.handing == "RUS" and game.motions() and view.count is None
    stage.key("return")
    assert view.seat == "RUS" and view.panel == "council"
    stage.click("council.vote.no")
    stage.click("council.call")
    assert {vote.state: vote.choice for vote in view.count.votes}["RUS"] == "no"
    stage.app.close()


def test_no_frame_shows_half_a_dialog():
    game = game_on("2022-01-05")
    stage = Stage(lambda app: GameScreen(app, game), size=(1600, 900), reduced_motion=True)
    stage.app.top.view.open_next_decision()
    stage.step(count=2)
    scale, (x, y) = stage.ui.theme.scale, stage.ui.place_of("decision.consultation").centre
    place = (int(x * scale), int(y * scale))
    stage.step([pygame.event.Event(pygame.MOUSEBUTTONDOWN, pos=place, button=1)])
    stage.step([pygame.event.Event(pygame.MOUSEBUTTONUP, pos=place, button=1)])
    assert game.course.entries[-1]["kind"] == "appeal" and stage.has("Decide later")
    stage.step()
    assert not stage.has("Decide later")
    stage.app.close()
