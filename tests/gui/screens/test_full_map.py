"""The full map is for looking and for orders: who may step through time on it, and what it leads to."""

from datetime import date
from types import SimpleNamespace

import pytest
from gui.games import game_on
from gui.scene import assert_readable, blank_maps, prompts, seated, to_the_kind, to_the_question  # noqa: F401
from gui.stage import Stage
from gui.test_keyboard import press

from sim.game.core.position import next_month
from sim.game.core.setup import GameStart, Setup
from sim.game.session import Game
from sim.game.storage import saves
from sim.game.turns.questions import VOTE
from sim.gui.kit.painter import CUT
from sim.gui.screens.flow.ending import Ending
from sim.gui.screens.flow.playing import open_replay
from sim.gui.screens.flow.routes import map_screen
from sim.gui.screens.play.still import StillScreen
from sim.gui.screens.watch.beats import ROLL_CALL
from sim.gui.view_state import View
from sim.rules.orders.order import Order
from sim.rules.vocab import kinds
from sim.scenario.load import load

pytestmark = pytest.mark.extended


@pytest.mark.parametrize("day", [date(1993, 4, 20), date(1994, 8, 1)], ids=str)
def test_the_timeline_has_a_war_that_began_before_the_game_and_the_log_is_not_cut(day):
    game = Game(GameStart(Setup("real-timeline", 956819481, {"ARM": "person"}, bookmark="six-signatures")))
    game.pass_time(day, answers=False)
    stage = Stage(lambda app: map_screen(app, game), (1280, 720))
    timeline = stage.app.stack[0].timeline
    timeline.follow(is_patient=True)
    assert any(stop.code == "ARM" and stop.day < game.first_day for stop in timeline.stops)
    first = stage.ui.place_of("history.list.0")
    assert not [note.text for note in stage.ui.notes if note.state == CUT and note.box.x >= first.x and note.box.y >= first.y]
    stage.app.close()


def test_a_spectator_steps_by_day_crisis_and_month_and_returns_to_a_crisis():
    stage, screen = seated(game := Game.start("tutorial", 1, {}))
    stage.key(".")
    assert game.day == game.first_day + 1
    stage.key("n")
    assert [event.day for event in game.events if event.kind == "crisis opened"] == [game.day - 1]
    month = next_month(game.day)
    stage.key("]")
    assert game.day == month
    while not game.is_over:
        stage.key("n")
    assert isinstance(stage.app.top, Ending)
    stage.app.pop()
    screen.timeline.follow(is_patient=True)
    stage.step(count=2)
    stage.click("watch.crisis.0")
    stop = screen.timeline.stops[0]
    assert game.day == stop.day + 1
    stage.click(f"matters.crisis.{stop.serial}")
    assert isinstance(stage.app.top, StillScreen)
    stage.app.close()


def test_a_replay_ends_at_the_present_with_its_orders():
    game, stage = Game.start("tutorial", 1, {"VAL": "person"}), Stage()
    game.advance(game.day + 40, answers=False)
    assert game.give(Order("VAL", "propose", "exercise")) is None
    present = game.day, game.digest()
    open_replay(stage.app, game)
    stage.step(count=2)
    for key in ".]nnn]":
        stage.key(key)
    assert (game.day, game.digest()) == present and not game.is_past and len(game.branches) == 1
    stage.app.close()


def test_the_keyboard_reaches_motions_crises_and_forces():
    stage, screen = seated(game_on("2022-01-06", None))
    press(stage, f"matters.motion.{screen.view.motions()[0]}")
    assert isinstance(stage.app.top, StillScreen)
    for key in ("escape", "."):
        stage.key(key)
    for panel in ("crisis", "force"):
        press(stage, next(note.id for note in stage.ui.notes if note.id.startswith(f"matters.{panel}.")))
        stage.step(count=2)
        assert isinstance(stage.app.top, StillScreen) and stage.has("Kazakhstan")
        stage.key("escape")
        assert stage.app.top is screen and not screen.view.panel
    stage.app.close()


def test_the_map_gives_no_vote_away_and_a_player_without_cards_can_stop_every_month(tmp_path):
    stage, screen = seated(game := game_on("2022-01-05", "RUS"))
    heard = []
    stage.app.sounds.play = heard.extend
    to_the_kind(stage, screen, VOTE)
    stage.key("m")
    stage.click("time.monthly")
    stage.click("watch.council")
    stage.key("1")
    assert screen.round.beats[0].name == ROLL_CALL
    for key in "mh":
        stage.key(key)
    assert stage.app.top is screen and stage.has("The map opens once") and stage.has("Glossary")
    screen.view.messages.clear()
    stage.key("escape")
    for month in (2, 3):
        next(prompt for prompt in prompts(stage, screen) if prompt is None)
        assert_readable(stage)
        stage.key("o")
        assert screen.view.panel == "actions" and screen.view.give(game.actions("RUS")[0].order)
        stage.key("m")
        next(prompt for prompt in prompts(stage, screen) if prompt is None)
        assert game.today == date(2022, month, 1)
        saved = saves.save(game, tmp_path / "stop.article4")
        stage.click("play.month" if month == 2 else "play.run")
    assert screen.round.pause is None and "engines" in heard
    stage.app.close()
    stage, screen = seated(saves.load(saved), is_loaded=True)
    assert screen.game.today == date(2022, 3, 1) and screen.view.stops_monthly
    stage.app.close()


@pytest.mark.parametrize(
    ("kind", "title"), [(kinds.AGGRESSION, "Russia attacks Moldova"), (kinds.BORDER_CLASH, "Russia and Moldova clash")]
)
def test_a_generated_attack_is_titled_with_both_states(kind, title):
    names = load("real-timeline").names
    crisis = {"event": -1, "kind": kind, "aggressor": names.state("RUS"), "target": names.state("MDA")}
    snapshot = SimpleNamespace(world=SimpleNamespace(crises=[crisis]))
    reader = SimpleNamespace(snapshot=snapshot, game=SimpleNamespace(names=names))
    assert View.crisis_title(reader, 0) == title
