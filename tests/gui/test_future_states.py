"""A state that does not exist yet is nowhere shown or governed as if it did; on its day it is there."""

from datetime import date
from pathlib import Path

import pytest
from gui.stage import Stage

from sim.game.session import Game
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.flow.main_menu import OpeningScreen
from sim.gui.screens.inspectors.registry import PANELS
from sim.gui.screens.play.screen import PlayScreen

pytestmark = pytest.mark.extended

LATE = str(Path(__file__).parents[1] / "worlds" / "late-gamma.yaml")
TOLD = "Gamma is founded on 1 January 2001"


@pytest.fixture(autouse=True)
def own_home(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))


@pytest.fixture(scope="module")
def stage():
    game = Game.start(LATE, 1, {"GAM": "person"})
    made = Stage(lambda app: GameScreen(app, game), size=(1600, 900), reduced_motion=True, tooltip_delay=0.0)
    made.app.top.ground.wait()
    made.step(count=3)
    yield made
    made.app.close()


def test_before_a_game_it_is_said_when_the_state_comes():
    made = Stage(lambda app: OpeningScreen(app, seat="GAM", world=LATE), size=(1920, 1080))
    made.until(lambda: made.ui.place_of("opening.seat.GAM") is not None)
    assert made.has(f"{TOLD}.")
    made.click("opening.begin")
    made.click("briefing.begin")
    made.until(lambda: isinstance(made.app.top, PlayScreen))
    assert made.app.top.game.today > made.app.top.game.scenario.span.first, "it asks nothing before the state exists"
    made.app.close()


def test_bar_and_map_show_nothing_of_it(stage):
    ground = stage.app.top.ground
    assert stage.has(TOLD) and not stage.has("Treasury")
    assert "GAM" not in dict(ground.map.drawn.look.ground.looks) and "ALF" in dict(ground.map.drawn.look.ground.looks)
    assert not any(label.text == "GAMMA" for label, _ in ground.map.drawn.labels)
    assert not any(capital.state == "GAM" for capital in ground.map.shown_marks.capitals)
    assert ground.tell("GAM").rows == [] and ground.tell("GAM").note == f"{TOLD}."


@pytest.mark.parametrize("panel", sorted(PANELS))
def test_no_panel_has_figures_of_it_or_takes_its_orders(stage, panel):
    view = stage.app.top.view
    view.open(panel, "GAM" if panel == "state" else None)
    stage.step(count=3)
    if panel in ("state", "actions"):
        assert stage.has(f"{TOLD}.")
    ids = [note.id for note in stage.ui.notes if note.id.startswith(f"{panel}.") or note.id.startswith("charts.")]
    assert not any("GAM" in id or ".pay." in id for id in ids), ids
    view.leave()


def test_on_its_day_it_is_there(stage):
    view = stage.app.top.view
    view.game.advance(date(2001, 1, 2), answers=False)
    view.open("state", "GAM")
    stage.step(count=3)
    assert not stage.has(TOLD) and stage.has("Treasury") and stage.has("Stability")
    assert any(event.kind == "state appeared" for event in view.game.events)
    assert any(action.refusal is None for action in view.seen.council.actions())
