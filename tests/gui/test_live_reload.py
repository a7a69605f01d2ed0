"""`play --watch`: what an author saves is in the game at once, on the same day; a slip is told and changes nothing."""

import pytest
from stage import Stage

from sim.cli import main
from sim.game.session import Game
from sim.gui.live_reload import ScenarioWatcher
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.flow.main_menu import OpeningScreen


@pytest.fixture
def world(tmp_path):
    """The file of a new world."""
    assert main(["new", "mine", "--into", str(tmp_path)]) == 0
    return tmp_path / "mine" / "scenario.yaml"


@pytest.fixture
def watched(world):
    """A stage on which the world is played in February 2001 and watched."""
    game = Game.start(str(world), 1, {"MID": "person"})
    game.advance(game.first_day + 400, answers=False)
    stage = Stage(lambda app: GameScreen(app, game))
    workshop = ScenarioWatcher(stage.app, str(world))
    stage.app.above.append(workshop.draw)
    yield stage, workshop
    workshop.close()
    stage.app.close()


def save(world, old: str, new: str) -> None:
    """Save the world with a change."""
    text = world.read_text(encoding="utf-8")
    assert old in text
    world.write_text(text.replace(old, new), encoding="utf-8")


def test_a_saved_world_goes_on_at_the_same_day_and_a_slip_is_told(world, watched):
    stage, _ = watched
    today = stage.app.top.view.game.today
    save(world, "name: Midland", "name: Middle Kingdom")
    stage.until(lambda: stage.has("Scenario reloaded and replayed to 2001-02-04."))
    game = stage.app.top.view.game
    assert game.today == today and game.scenario.states["MID"].name["en"] == "Middle Kingdom"
    save(world, "stability: 0.7", "stabilty: 0.7")
    stage.until(
        lambda: (
            stage.has("scenario.yaml, line 24:")
            and stage.has('did you mean "stability"?')
            and stage.has("the previous scenario stays loaded")
        )
    )
    assert stage.app.top.view.game is game
    save(world, "stabilty: 0.7", "stability: 0.9")
    stage.until(lambda: stage.app.top.view.game is not game and not stage.has("the previous scenario stays loaded"))
    assert stage.app.top.view.game.scenario.states["BIG"].stability == 0.9


def test_the_start_screen_shows_the_world_as_saved(world):
    stage = Stage(lambda app: OpeningScreen(app, "first-day", world=str(world)))
    workshop = ScenarioWatcher(stage.app, str(world))
    stage.app.above.append(workshop.draw)
    try:
        stage.until(lambda: stage.has("A treaty between neighbours"))
        save(world, "title: A treaty between neighbours", "title: Three rivers")
        stage.until(lambda: stage.has("Three rivers") and stage.has("Scenario reloaded."))
    finally:
        workshop.close()
        stage.app.close()


def test_only_a_world_can_be_watched(capsys):
    assert main(["play", "--watch"]) == 2
    assert main(["play", "old.article4", "--watch"]) == 2
    assert "--watch needs a scenario" in capsys.readouterr().err
