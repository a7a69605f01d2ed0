"""The window and the text seat show the same fight and the same contingents, and the window forecasts neither while it draws."""

import threading
from datetime import date

import pytest
from game.forecasting.test_fight_forecast import after_the_vote, before_the_vote
from gui.stage import Stage

from sim.game.briefs.war_reports import rounded
from sim.game.forecasting.crisis_outcomes import Fight
from sim.game.storage.copies import copy_of
from sim.game.turns.questions import DECISION, PLAN
from sim.game.turns.table import Table
from sim.gui.date_format import short_day
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.flow.playing import play_screen


@pytest.fixture
def open_window(monkeypatch):
    """Open a game in a window that uses its background threads, and in which a fight's rollouts fail on the drawing thread."""
    stages, simulate = [], Fight.simulate

    def simulate_in_background(*arguments, **keywords):
        assert threading.current_thread() is not threading.main_thread()
        return simulate(*arguments, **keywords)

    def open_game(game, ask, screen=GameScreen):
        monkeypatch.setattr(Fight, "simulate", simulate_in_background)
        stages.append(stage := Stage(size=(1920, 1080)))
        stage.app.waits_for_queries = False
        stage.app.push(screen(stage.app, game))
        stage.app.top.view.schedule.ask = frozenset(ask)
        stage.app.top.view.schedule.wars.asks_every_turn = True
        stage.step()
        return stage

    yield open_game
    for stage in stages:
        stage.app.close()


def test_both_show_the_same_strengths(open_window):
    game, _, _ = before_the_vote(("KAZ",))
    table = Table(copy_of(game), ask=(PLAN,))
    table.schedule.wars.asks_every_turn = True  # as in the window below
    matter = table.question.numbers
    stage, fight = open_window(game, (PLAN,), play_screen), matter["war"]
    screen = stage.app.top
    stage.until(lambda: screen.is_at_rest, 60)
    screen.beat = len(screen.round.beats)
    stage.until(lambda: stage.ui.place_of("play.unit") is not None, 60)
    own, enemy = sum(unit["men"] for unit in fight["units"]), sum(place["enemy"] for place in fight["places"])
    assert f"Your side has about {rounded(own):,.0f} against {rounded(enemy):,.0f}." in " ".join(stage.ui.texts())
    stage.key("u")
    stage.until(lambda: any(target.id.startswith("play.answer.unit:") for target in stage.ui.seen), 60)


def test_both_show_the_same_contingents(open_window):
    game, _ = after_the_vote("yes", ("RUS",))
    matter = Table(copy_of(game), ask=(DECISION,)).question.numbers
    stage = open_window(game, (DECISION,))
    stage.app.top.view.open("actions", "forces")
    stage.step(count=2)
    shown = " ".join(stage.ui.texts())
    assert len(matter["contingents"]) > 2
    for one in matter["contingents"]:
        assert short_day(date.fromisoformat(one["arrives"])) in shown
        assert one["state"] == "RUS" or f"{stage.app.top.view.state_name(one['state'])}: {one['troops']:,} troops" in shown
