"""The council on a ruling, the standoff and the attacker's reaction in the window."""

import pytest
from game.contested import UNWILLING, WORLD, is_appeal, is_reaction, is_ruling, play_to, table_of, usual_move
from gui.scene import seated, to_the_question
from gui.stage import Stage

from sim.game.session import Game
from sim.game.turns.table import Table
from sim.gui import i18n
from sim.gui.screens.flow.game_screen import GameScreen
from sim.narration.standoffs import Relief

pytestmark = pytest.mark.extended


def stage_of(table):
    stage = Stage(lambda app: GameScreen(app, table.game), size=(1280, 720))
    stage.app.top.view.leave()
    return stage, stage.app.top.view


def test_the_council_shows_a_ruling_and_its_count():
    table = play_to(table_of("DUN"), is_ruling)
    stage, screen = seated(table.game, is_loaded=True)
    assert "Is Dunia under armed attack?" in " ".join(stage.ui.texts())
    screen.answer("vote:yes")
    while not (beats := to_the_question(stage, screen)):
        screen.answer("pass")
    verdict, sequel = next(beat for beat in beats if beat.name == "roll call").stage.tally
    assert verdict.result == "Claim upheld" and "if the council agrees to send them" in sequel.detail
    stage.app.close()


def test_the_crisis_shows_a_standoff():
    table = play_to(table_of("DUN", UNWILLING), is_appeal)
    game, crisis = table.game, table.question.facts["subject"]
    table.play(usual_move(table.question))
    while game.theatre(crisis).standoff is None or not any(one.claim and not one.passed for one in game.rulings):
        game.pass_time(game.day + 1, answers=False)
    stage, view = stage_of(table)
    view.open("crisis", crisis)
    stage.step(count=3)
    assert stage.has("Standoff: both sides wait")
    assert any(stage.key("left") or (stage.has("No troops for Dunia") and stage.has("Vetoed")) for _ in stage.app.top.pages)
    stage.app.close()


def test_an_attacker_without_cards_gets_the_reaction_as_a_question():
    table = play_to(Table(Game.start(WORLD, 1, {"EST": "person"})), is_reaction)
    stage, _ = seated(table.game, is_loaded=True)
    assert all(map(stage.has, ("Withdraw", "Hold", "Press on", "The allies send")))


def test_a_number_of_troops_is_written_the_russian_way(monkeypatch):
    monkeypatch.setitem(i18n.chosen, "language", "ru")
    assert " 30\N{NO-BREAK SPACE}000 военных" in i18n.translate_term(Relief(30_000.0, 3).text)
