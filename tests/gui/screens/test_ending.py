"""The ending shows the history that the player made, and leads back to the decisions that made it."""

import re
import threading
from datetime import date

import pytest
from gui.stage import Stage

from sim.game.review.alternatives import Alternatives, leave_to_ministers
from sim.game.session import Game
from sim.gui.screens.flow.epilogue import Epilogue
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.flow.records import remember
from sim.orders.order import Order

NOTICE = date(2022, 4, 10)


@pytest.fixture
def stage():
    game = Game.start("real-timeline", 3, {"ARM": "person"}, bookmark="bloody-january")
    leave_to_ministers(game, NOTICE)
    assert game.give(Order("ARM", "membership", "give_notice", organisation="CSTO")) is None
    leave_to_ministers(game, date(2023, 12, 1))
    made = Stage(lambda app: GameScreen(app, game), size=(1600, 900))
    yield made
    made.app.close()


def test_a_difference_leads_back_to_its_decision(stage):
    game = stage.app.top.view.game
    ending, digest = Epilogue(stage.app, game), game.digest()
    stage.app.push(ending)
    ending.wait()
    stage.step(count=3)
    index, row = next((index, row) for index, row in enumerate(ending.rows) if row.topic == "Armenia in CSTO")
    assert (row.cells[0], row.cells[2]) == ("Outside", "Member")
    assert stage.has("WITHOUT YOU") and stage.has(f"{game.score('ARM'):.0f} of 100 points")
    stage.click(f"epilogue.back.{index}")
    assert isinstance(stage.app.top, GameScreen) and (game.today, game.course.number) == (NOTICE, 1)
    game.switch(0)
    assert game.digest() == digest


def test_a_comparison_that_finishes_late_is_drawn(stage, monkeypatch):
    gate, differences = threading.Event(), Alternatives.differences
    monkeypatch.setattr(Alternatives, "differences", lambda self: gate.wait(600) and differences(self))
    ending = Epilogue(stage.app, stage.app.top.view.game)
    stage.app.push(ending)
    stage.step(count=30)
    assert stage.has("Replaying with your ministers alone …")
    gate.set()
    ending.thread.join(60)
    stage.step(count=20)
    assert stage.has("YOUR HISTORY")


def test_the_goals_reached_are_remembered_for_the_first_screen(stage):
    game = stage.app.top.view.game
    won = sum(goal.is_won for goal in game.goals("ARM"))
    remember(stage.app, game)
    assert stage.app.settings.won.get("real-timeline/bloody-january/ARM", 0) == won


@pytest.mark.extended
def test_the_ending_writes_the_article_beside_the_saves(stage, tmp_path, monkeypatch):
    opened = []
    monkeypatch.setattr("webbrowser.open", opened.append)
    monkeypatch.setattr(Epilogue, "_compare", lambda self: None)
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))
    ending = Epilogue(stage.app, stage.app.top.view.game)
    stage.app.push(ending)
    stage.step(count=2)
    stage.click("epilogue.article")
    ending.wait()
    (page,) = (tmp_path / "saves").glob("*.html")
    assert ending.told == f"Saved as {page}" and not opened
    assert "Armenia gave notice of withdrawal from the CSTO" in re.sub(r"<[^>]+>", "", page.read_text(encoding="utf-8"))
    with monkeypatch.context() as windowed:
        windowed.setattr(stage.app, "headless", False)
        ending.open_article()
        ending.wait()
    assert opened == [page.as_uri()]
    monkeypatch.setenv("ARTICLE4_HOME", str(page))
    stage.click("epilogue.article")
    ending.wait()
    assert ending.told.startswith("The article could not be saved: ")
