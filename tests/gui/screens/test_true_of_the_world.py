"""Markers, lists and totals agree with the simulation, and names are shown whole."""

from collections.abc import Callable, Iterator
from datetime import date
from pathlib import Path

import pytest
from gui.screens.test_operations import leading
from gui.stage import Stage

from sim.game.session import Game
from sim.game.view.seat import SeatView
from sim.gui.kit.painter import CUT
from sim.gui.map.marker_anchors import land_at
from sim.gui.screens.flow.game_screen import GameScreen

pytestmark = pytest.mark.extended

Show = Callable[[Game], Stage]


@pytest.fixture
def show(monkeypatch: pytest.MonkeyPatch) -> Iterator[Show]:
    """Return a function that opens a game in a small window."""
    monkeypatch.setattr("sim.game.forecasting.crisis_rehearsals.forecast_crisis.__defaults__", (2,))
    monkeypatch.setattr("sim.game.forecasting.crisis_outcomes.DRAWS", 4)
    stages = []

    def show(game: Game) -> Stage:
        stages.append(Stage(lambda app: GameScreen(app, game), size=(1280, 720), reduced_motion=True))
        return stages[-1]

    yield show
    for stage in stages:
        stage.app.close()


def kazakhstan() -> Game:
    return Game.start("union-kazakhstan-1995", 1, {"KAZ": "person"}, bookmark="the-north")


def test_the_map_of_a_war_in_an_occupied_country(show: Show) -> None:
    game = Game.start(str(Path(__file__).parents[2] / "worlds" / "gulf"), 1, {})
    game.pass_time(date(1991, 1, 20), answers=False)
    stage = show(game)
    ground = stage.app.top.ground
    ground.wait()
    stage.step(count=3)
    marks, owners = ground.seen(stage.ui)[2], ground.territory.for_markers(game.snapshot)
    assert [land_at(owners, one.at) for one in marks.crises] == ["KWT"]
    assert [note.state for note in stage.ui.notes if note.id.startswith("matters.crisis.")] == ["Kuwait"]
    assert [one.state for one in marks.forces] == ["SAU"]

    name = next(note.box for note in stage.ui.notes if note.text == "EGYPT")
    stage.ui.block("panel", name._replace(w=12))
    stage.frame()
    assert not stage.has("EGYPT"), "it would read GYPT"
    stage.frame()
    assert stage.has("EGYPT")


def test_a_long_title_of_a_fight_is_shown_whole() -> None:
    game = kazakhstan()
    game.pass_time(date(1995, 10, 18), answers=False)
    stage, screen, _ = leading(game)
    title = screen.round.prompt.pages[0].stage.card.title
    assert title.endswith("Kazakhstan") and title in " ".join(stage.ui.texts())
    assert [note.text for note in stage.ui.notes if note.state == CUT] == []
    stage.app.close()


def test_one_army_leaves_only_the_kremlin_a_veto_on_troops() -> None:
    game = kazakhstan()
    game.space.world.charters["dissent"][game.snapshot.focus] = game.scenario.calendar.motions["one-army"].dissent
    assert list(SeatView(game, "KAZ").wars.voting_rule().vetoes) == ["UNI"]
