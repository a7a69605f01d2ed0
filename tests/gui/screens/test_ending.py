"""The ending shows the history that the player made, and leads back to the decisions that made it."""

import re
import threading
from datetime import date

import pygame
import pytest
from gui.scene import assert_readable
from gui.stage import Stage

from sim.game.review.alternatives import Alternatives, leave_to_ministers
from sim.game.session import Game
from sim.gui.screens.flow.ending import TILES, Ending
from sim.gui.screens.flow.ending_briefs import campaign_brief
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.flow.records import remember
from sim.rules.orders.order import Order
from sim.rules.vocab import kinds

pytestmark = pytest.mark.extended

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
    ending, digest = Ending(stage.app, game), game.digest()
    stage.app.push(ending)
    ending.wait()
    stage.step(count=3)
    assert stage.has("SEED 3") and stage.note("ending.score.yours").text == f"Your score: {game.score('ARM'):.0f}"
    stage.click("ending.history")
    ending.wait()
    stage.step()
    index, change = next((index, one) for index, one in enumerate(ending.changes) if one.topic == "Armenia in CSTO")
    assert (change.results["Your history"], change.results["As recorded"]) == ("Outside", "Member")
    for _ in range(index // TILES):
        stage.click("ending.right")
    stage.click(f"play.answer.{index}")
    assert stage.has("Without you")
    stage.step([pygame.event.Event(pygame.MOUSEMOTION, pos=(0, 0), rel=(0, 0), buttons=(0, 0, 0))], count=40)  # no tooltip
    assert_readable(stage)
    stage.click("ending.rewind")
    assert isinstance(stage.app.top, GameScreen) and (game.today, game.branch.number) == (NOTICE, 1)
    game.switch(0)
    assert game.digest() == digest


def test_a_comparison_that_finishes_late_is_drawn(stage, monkeypatch):
    gate, differences = threading.Event(), Alternatives.differences
    monkeypatch.setattr(Alternatives, "differences", lambda self: gate.wait(600) and differences(self))
    ending = Ending(stage.app, stage.app.top.view.game, page="changes")
    stage.app.push(ending)
    stage.step(count=30)
    assert stage.has("Comparing the histories …")
    gate.set()
    ending.wait()
    stage.step(count=20)
    assert stage.has("Your history")


def test_a_campaign_names_who_came_and_whom_the_player_helped():
    game = Game.start("real-timeline", 2, {"KAZ": "person", "RUS": "person"}, bookmark="bloody-january")
    leave_to_ministers(game, date(2022, 2, 1))
    senders = {event.who for event in game.events if event.kind == kinds.EVENT_KINDS[kinds.E_ARRIVED] and event.whom == "KAZ"}
    host, sender = campaign_brief(game, "KAZ"), campaign_brief(game, "RUS")
    assert {*host.readings[0].stands} == senders - {"KAZ"} and host.stands["RUS"].label == "Sent you troops"
    assert [*sender.readings[1].stands] == ["KAZ"] and sender.stands["KAZ"].label == "You sent it troops"
    assert sender.readings[0].result == host.readings[1].result == "Nobody"


def test_the_goals_reached_are_remembered_for_the_first_screen(stage):
    game = stage.app.top.view.game
    won = sum(goal.is_won for goal in game.goals("ARM"))
    remember(stage.app, game)
    assert stage.app.settings.won.get("real-timeline/bloody-january/ARM", 0) == won


def test_the_ending_writes_the_article_beside_the_saves(stage, tmp_path, monkeypatch):
    opened = []
    monkeypatch.setattr("webbrowser.open", opened.append)
    monkeypatch.setattr(Ending, "_compare", lambda self: None)
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))
    ending = Ending(stage.app, stage.app.top.view.game)
    stage.app.push(ending)
    stage.step(count=2)
    stage.click("ending.article")
    ending.wait()
    (page,) = (tmp_path / "saves").glob("*.html")
    assert ending.files.status == f"Saved as {page}" and not opened
    assert "Armenia gave notice of withdrawal from the CSTO" in re.sub(r"<[^>]+>", "", page.read_text(encoding="utf-8"))
    with monkeypatch.context() as windowed:
        windowed.setattr(stage.app, "headless", False)
        ending.files.open_article()
        ending.wait()
    assert opened == [page.as_uri()]
    page.write_text("edited", encoding="utf-8")
    ending.files.open_article()
    ending.wait()
    assert page.read_text(encoding="utf-8") == "edited" and ending.files.status == f"Saved as {page.with_stem(page.stem + '-2')}"
    for _ in range(2):
        ending.files.save_screenshot()
    assert len([*page.parent.glob("*.png")]) == 2
    monkeypatch.setenv("ARTICLE4_HOME", str(page))
    stage.click("ending.article")
    ending.wait()
    assert ending.files.status.startswith("The article could not be saved: ")
