"""In a game with cards a price is a part of what stands in the top bar: no dollars, and one kind of influence."""

import re

import pytest
from gui.stage import Stage

from sim.game.session import Game
from sim.game.turns.table import Table
from sim.gui.screens.common.card_text import format_budget
from sim.gui.screens.common.measure_text import price_words
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.inspectors.action_dialogs import limits


@pytest.fixture
def stage(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))
    game = Game.start("real-timeline", 3, {"RUS": "person"}, bookmark="bloody-january")
    stage = Stage(lambda app: GameScreen(app, game), size=(1600, 900))
    yield stage
    stage.app.close()


def test_a_small_matter_costs_no_billions(stage):
    briefs = Table(stage.app.top.game).question.briefs
    prices = [caption.price for brief in briefs for caption in brief.captions.values()]
    assert any("Money" in price for price in prices) and not [price for price in prices if re.search(r"\$|\bbn\b", price)]


def test_an_act_of_ones_own_is_priced_in_points_of_the_season(stage):
    view = stage.app.top.view
    view.game.pass_time(view.game.day + 1, answers=False)
    found = {action.order.kind: action for action in view.seen.council.actions()}
    assert price_words(view, found["lobby"]) == "costs 0.7 influence, and a favour owed; uses a visit", "6 of 9 points"
    low, high, step = limits(view, found["lobby"])
    assert price_words(view, view.seen.council.with_amount(found["lobby"], low)).startswith("costs 1 influence")
    assert high <= step * view.game.cabinet.ledger.left
    assert "of your money" in price_words(view, found["pay"])


def test_no_action_is_priced_in_the_points_that_the_top_bar_does_not_show(stage):
    view = stage.app.top.view
    view.game.pass_time(view.game.day + 1, answers=False)
    priced = [action for action in (*view.seen.council.actions(), *view.game.proposals("RUS")) if action.price.influence]
    assert {"propose", "amend"} & {action.order.kind for action in priced}
    assert not [action.label for action in priced if "points of influence" in price_words(view, action)]


def test_money_is_told_as_it_is_seen():
    assert [format_budget(one) for one in (0.0, 0.01, 1.0, 2.98, 5.34)] == ["0", "< 0.1", "1", "3", "5.3"]
