"""The Union's budget and garrisons for a player: the ledger and the map in the window, and the moves of a program."""

from datetime import date

import pytest
from gui.stage import Stage

from sim.game.session import Game
from sim.game.storage.saves import load, save
from sim.game.turns.table import IllegalMove, Table
from sim.game.view.finances import Finances
from sim.gui.map.garrison_markers import garrison_markers
from sim.gui.screens.flow.game_screen import GameScreen
from sim.seats import SeatSession

pytestmark = pytest.mark.extended


@pytest.fixture(autouse=True)
def own_home(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))


def presidency(*overrides: str) -> Game:
    game = Game.start("preserved-ussr", 1, {"UNI": "person"}, overrides=overrides)
    game.advance(date(1991, 12, 12))
    return game


def test_a_program_gets_what_the_preview_says_and_a_save_keeps_it(tmp_path):
    table = Table.start("preserved-ussr", "UNI", "the-union-that-stayed", 1)
    before = table.question.facts["ledger"]["budgets"][0]
    assert "Union budget: +29 million USD a month" in table.question.move("finance:cut_transfer:union:UZB").text
    table.play("finance:cut_transfer:union:UZB")
    assert table.question.facts["ledger"]["budgets"][0]["balance"] == before["balance"] + 29
    while table.question.day < date(1992, 3, 1):
        table.play("pass")
    loaded = load(save(table.game, tmp_path / "game"))
    assert Finances(loaded, "UNI").budgets() == Finances(table.game, "UNI").budgets()


def test_a_program_is_told_that_it_does_not_command_a_garrison():
    table = Table.start("preserved-ussr", "KAZ", "the-union-that-stayed", 1)
    before = table.question.facts["ledger"]
    with pytest.raises(IllegalMove, match="does not command the garrison"):
        table.play("garrison:reduce:steppe-army")
    assert table.question.facts["ledger"] == before
    assert "does not command the garrison" in SeatSession(table).play("garrison:reduce:steppe-army").text
    masked = SeatSession(table, names="masked")
    assert "not a legal move" in masked.play("finance:cut_transfer:union:UZB").text, "a real name is not confirmed"
    second = masked.play(masked.mask.move_id("finance:cut_transfer:union:UZB"))
    assert second.has_passed and "does not hold the budget" in second.text


def test_the_ledger_previews_an_order_and_gives_it():
    game = presidency()
    stage = Stage(lambda app: GameScreen(app, game), size=(1280, 1400), reduced_motion=True)
    army = next(one for one in Finances(game, "UNI").garrisons() if one.id == "baku-army")
    stage.key("l")
    stage.click("ledger.budget")
    assert stage.has("The republics owe the Union fixed contributions")
    stage.click("actions.tab.garrisons")
    stage.click(f"actions.garrisons.{army.number}")
    stage.click(f"actions.garrison.hand_over.{army.number}.0")
    assert stage.has("Troops under your command \N{MINUS SIGN}25,000") and army in Finances(game, "UNI").garrisons()
    stage.click("sure.do")
    markers = garrison_markers(Finances(game, "UNI"), {"AZE": ("Baku", (49.9, 40.4))})
    assert [(one.name, one.commander) for one in markers] == [("4th Army", "AZE")]
