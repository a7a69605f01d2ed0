"""A world of sixty states on the screen: the map shows them, and the ledger reaches every one."""

from datetime import date

import pytest
import yaml
from gui.stage import Stage
from worlds.many_states import many_states

from sim.game.session import Game
from sim.gui.map.atlas import atlas
from sim.gui.screens.flow.game_screen import GameScreen

pytestmark = pytest.mark.extended

STATES = 60


@pytest.fixture(scope="module")
def stage(tmp_path_factory):
    tmp_path = tmp_path_factory.mktemp("sixty")
    world = yaml.load(many_states(STATES), yaml.CSafeLoader)
    lands = list(dict.fromkeys(owner for owner in atlas().owners if owner))[:STATES]
    world["map"] = {
        "projection": "natural_earth",
        "shown_as": {name: [land] for name, land in zip(world["states"], lands, strict=True)},
    }
    path = tmp_path / "sixty.yaml"
    path.write_text(yaml.dump(world, sort_keys=False, Dumper=yaml.CSafeDumper), encoding="utf-8")
    game = Game.start(str(path), 3, {"S000": "person"})
    game.advance(date(2003, 6, 1), answers=False)
    stage = Stage(lambda app: GameScreen(app, game), size=(1920, 1080), scale=1.0, reduced_motion=True)
    stage.app.top.ground.wait()
    stage.step(count=3)
    yield stage
    stage.app.close()


def test_map_and_ledger_hold_sixty_states(stage):
    screen, ui = stage.app.top, stage.ui
    owners = set(screen.ground.map.drawn.picture.ground.owners)
    assert {f"S{number:03d}" for number in range(STATES)} <= owners
    assert sum(note.text.startswith("STATE ") for note in ui.notes) >= 20, "names on the map"
    stage.key("l")
    seen = set()
    ui.focus = "ledger.states.0"
    for key in ("home", *["page down"] * 6):
        stage.key(key)
        seen |= {note.text for note in ui.notes if note.id.startswith("ledger.states.") and "head" not in note.id}
    assert {f"State {number}" for number in range(STATES)} <= seen
    stage.key("l")  # the ledger would cover the land that the next test clicks
    stage.step(count=3)


def test_a_pointed_and_a_clicked_land_of_sixty(stage):
    screen, ui = stage.app.top, stage.ui
    code = screen.view.snapshot.members()[3]
    label = next(note for note in ui.notes if note.text == screen.view.state_name(code).upper())
    stage.click_at(*label.box.centre)
    assert screen.view.panel == "state"
