"""The window and the text seat show the same fight and the same contingents, and the window forecasts neither while it draws."""

import re
import threading
from datetime import date

import pytest
from game.forecasting.test_fight_forecast import after_the_vote, before_the_vote
from gui.stage import Stage

from sim.game.forecasting.crisis_outcomes import Fight
from sim.game.storage.copies import copy_of
from sim.game.turns.questions import DECISION, FIGHT
from sim.game.turns.table import Table
from sim.gui.date_format import short_day
from sim.gui.screens.common.battle_text import format_troops
from sim.gui.screens.flow.game_screen import GameScreen


@pytest.fixture
def open_window(monkeypatch):
    """Open a game in a window that uses its background threads, and in which a fight's rollouts fail on the drawing thread."""
    stages, simulate = [], Fight.simulate

    def simulate_in_background(*arguments, **keywords):
        assert threading.current_thread() is not threading.main_thread()
        return simulate(*arguments, **keywords)

    def open_game(game, ask):
        monkeypatch.setattr(Fight, "simulate", simulate_in_background)
        stages.append(stage := Stage(size=(1920, 1080)))
        stage.app.waits_for_queries = False
        stage.app.push(GameScreen(stage.app, game))
        stage.app.top.view.schedule.ask = frozenset(ask)
        stage.step()
        return stage

    yield open_game
    for stage in stages:
        stage.app.close()


def test_both_show_the_same_strengths_and_outlook(open_window):
    game, _, _ = before_the_vote(("KAZ",))
    matter = Table(copy_of(game), ask=(FIGHT,)).question.matter
    stage, fight = open_window(game, (FIGHT,)), matter.facts["fight"]
    stage.app.top.view.open("operations", stage.app.top.view.schedule.next().subject)
    stage.until(lambda: stage.has("Further deaths expected") and stage.has("men ·"), 60)
    texts, front = stage.ui.texts(), stage.app.top.operations.front
    ends = {note.id.rpartition(".")[2]: note.text for note in stage.ui.notes if note.id.startswith("operations.end.")}
    assert {end: int(re.search(r": (\d+) %", text)[1]) / 100 for end, text in ends.items()} == fight["ends"]
    assert all(re.sub(r": (\d+) %.*", r" (\1%)", text) in matter.text for text in ends.values())
    deaths = int(re.search(r"Further deaths expected: (\d+)", matter.text)[1])
    assert texts[texts.index("Further deaths expected") - 1] == format_troops(deaths)
    enemies = [f"about {format_troops(place['enemy'])} enemy" for place in fight["places"] if place["enemy"]]
    assert enemies and [text for text in texts if text.endswith(" enemy")] == enemies
    assert stage.has(front.assumption) and front.assumption and front.assumption in matter.text
    for unit in fight["units"]:
        stage.click(f"operations.unit.{unit['unit']}")
        assert stage.has(f"{format_troops(unit['men'])} men ·")
    stage.key("6")
    draft = stage.app.top.operations.front.orders
    assert draft and game.give(game.actions("KAZ")[0].order) is None
    stage.step(count=2)
    assert stage.app.top.operations.front is not front and stage.app.top.operations.front.orders == draft


def test_both_show_the_same_contingents(open_window):
    game, _ = after_the_vote("yes", ("RUS",))
    matter = Table(copy_of(game), ask=(DECISION,)).question.matter
    stage = open_window(game, (DECISION,))
    stage.app.top.view.open("actions", "forces")
    stage.step(count=2)
    shown = " ".join(stage.ui.texts())
    assert len(matter.facts["contingents"]) > 2
    for one in matter.facts["contingents"]:
        line = next(line for line in matter.text.splitlines() if line.startswith(f"{one['state']}: {one['troops']:,} troops"))
        assert re.sub(r"\d{4}-\d\d-\d\d", lambda day: short_day(date.fromisoformat(day[0])), line.split(". ", 2)[2]) in shown
        assert one["state"] == "RUS" or f"{stage.app.top.view.state_name(one['state'])}: {one['troops']:,} troops" in shown
