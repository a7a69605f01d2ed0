"""One press means one thing: it reaches what is on top, once. Nothing below a dialog hears a key, a letter or the wheel."""

import re
from pathlib import Path

import pygame
import pytest
from gui.stage import Stage, presses

import sim.gui
from sim.game.session import Game
from sim.gui import screenshot
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.keys import ACTIONS
from sim.gui.kit.modal import dialog
from sim.gui.kit.widgets import button
from sim.gui.screens.flow.dialogs import DIALOGS
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.flow.game_shortcuts import OPENINGS
from sim.rules.orders.order import Order

pytestmark = pytest.mark.extended

OWN = ("menu", "full_screen", "pin")
"""Actions that a dialog may hear: it is closed, confirmed, and the window's own keys work everywhere."""


@pytest.fixture(autouse=True)
def own_home(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))


@pytest.fixture(scope="module")
def council():
    """The tutorial's world with a motion before the council, seen by Valden."""
    game = Game.start("tutorial", 1, {"VAL": "person"})
    while not (game.motions() and game.rulings):
        game.advance(game.day + 1, answers=False)
    stage = Stage(lambda app: GameScreen(app, game), size=(1600, 900), reduced_motion=True)
    stage.app.top.ground.wait()
    stage.app.top.show("history")
    stage.step(count=3)
    yield stage
    stage.app.close()


def beneath(stage) -> tuple:
    """All that a key could change below a dialog."""
    screen, view, ui = stage.app.top, stage.app.top.view, stage.ui
    ground = screen.ground
    return (
        view.game.day, len(view.game.branch.entries), view.panel, view.shown, view.stops_monthly, view.hidden, view.handing,
        ground.map.camera, ground.mode,
        ui.memory.get("matters.list.scroll"), ui.memory.get("history.list.scroll"),
    )  # fmt: skip


@pytest.mark.parametrize("name", [*DIALOGS, "handover"])
def test_below_a_dialog_nothing_hears_anything(council, name):
    stage, view = council, council.app.top.view
    open_over(stage, name)
    stage.step(count=2)
    assert stage.ui.top_level > 0, "it is no dialog"
    before = beneath(stage)
    for action in ACTIONS:
        if action.name not in OWN:
            stage.key(action.key)
    stage.write("wasd")
    stage.point(700, 400, seconds=0.0)
    stage.step([pygame.event.Event(pygame.MOUSEWHEEL, x=0, y=-2, precise_y=-2.0)])
    stage.step(count=2)
    assert stage.ui.top_level > 0, "the dialog is gone"
    assert beneath(stage) == before
    view.dialog = view.handing = None
    stage.ui.memory.pop("save.words", None)
    stage.step(count=2)


def open_over(stage, name: str) -> None:
    """Open a dialog over the council, with something that it can be about."""
    view = stage.app.top.view
    if name == "sure":
        view.dialog = (name, next(one for one in view.seen.council.actions() if one.value_span))
    elif name == "handover":
        view.handing = "VAL"
    else:
        screenshot.open_place(stage.app.top, name, "")
    assert view.dialog or view.handing, name


def test_enter_presses_what_is_on_top_and_never_the_button_below(council):
    view = council.app.top.view
    for name in ("settings", "load", "amend"):
        view.dialog = (name, "COMPACT")
        council.step(count=2)
        before = beneath(council)
        council.key("return")
        assert beneath(council) == before, name
        view.dialog = None
        council.step(count=2)


class Surprise:
    """A screen on which a dialog comes up by itself."""

    def __init__(self):
        self.open, self.agreed, self.below = False, 0, 0

    def draw(self, ui):
        self.below += button(ui, "below", Box(20, 20, 200, 40), "Below", default=True)
        if self.open:
            with dialog(ui, "ask", "A question", 500, 300) as asked:
                self.agreed += button(ui, "yes", Box(asked.inner.x, asked.inner.y, 100, 38), "Yes", default=True)
                self.agreed += ui.take("space")

    def close(self):
        pass


def test_a_dialog_that_comes_up_does_not_take_the_press_that_was_on_its_way():
    stage = Stage(Surprise())
    screen = stage.app.top
    screen.open = True
    stage.step(presses(pygame.K_SPACE))
    assert screen.agreed == 0
    stage.step()
    stage.step(presses(pygame.K_SPACE))
    stage.step(presses(pygame.K_RETURN))
    assert (screen.agreed, screen.below) == (2, 0)


def test_enter_that_is_held_presses_once():
    stage = Stage(Surprise())
    held = presses(pygame.K_RETURN)[:1]
    for _ in range(20):
        stage.step(held)
    assert stage.app.top.below == 1
    stage.key("return")
    stage.key("return")
    assert stage.app.top.below == 2, "it is let go, and pressed again"


@pytest.mark.parametrize(("panel", "action"), [(panel, action) for panel, _, action, _ in OPENINGS])
def test_the_key_of_a_panel_opens_the_players_own_subject_and_then_closes_it(council, panel, action):
    view, key = council.app.top.view, council.ui.keymap.key(action)
    others = {"state": "COS", "handbook": "Charter 12"}
    view.leave()
    if panel in others:
        view.open(panel, others[panel])
    council.step(count=2)
    council.key(key)
    assert view.panel == panel
    assert (panel, view.shown) in (("state", "VAL"), ("organisation", "COMPACT"), (panel, None))
    council.key(key)
    assert view.panel == ""


def test_every_key_of_the_settings_is_heard_by_somebody(council, monkeypatch):
    heard, take = set(), Ui.take
    monkeypatch.setattr(Ui, "take", lambda ui, *names, **how: heard.update(names) or take(ui, *names, **how))
    council.app.top.view.leave()
    council.ui.layers.forget()
    council.step(count=2)
    council.app.push(GameScreen(council.app, Game.start("tutorial", 1, {}), is_over_scene=True))
    council.step(count=2)
    council.app.pop()
    council.step(count=2)
    assert {action.key for action in ACTIONS} - {"y"} <= heard  # test_convoy_board.py presses the key of the convoys


def test_screens_hear_through_the_kit_alone():
    """What the kit hands out, it hands out to the top level: a screen that asked pygame itself would hear through dialogs."""
    raw = re.compile(r"pressed_keys|ui\.turned|ui\.letters|key\.get_pressed|mouse\.get_|pygame\.event|KEYDOWN|TEXTINPUT")
    folder = Path(sim.gui.__path__[0])
    beside = [path for part in ("screens", "map") for path in (folder / part).rglob("*.py")] + [folder / "view_state.py"]
    assert len(beside) > 60
    assert {path.name: found for path in beside if (found := raw.findall(path.read_text(encoding="utf-8")))} == {}


def test_what_was_ordered_is_gone_from_the_purse_at_once(council):
    view = council.app.top.view
    before = view.free()
    assert view.give(Order("VAL", "lobby", "do", view.motions()[0], 6.0, "COS"))
    council.step(count=2)
    assert view.free() == (before[0] - 6.0, before[1])
    assert council.note("play.gauge.influence").text == f"Influence: {before[0] - 6.0:.0f}"
