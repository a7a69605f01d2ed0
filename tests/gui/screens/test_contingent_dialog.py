"""The dialog after a vote for troops, as Russia on 7 January 2022."""

import pytest
from game.forecasting.test_fight_forecast import after_the_vote, request_of
from gui.stage import Stage

from sim.gui.screens.flow.game_screen import GameScreen


def opened(**settings) -> Stage:
    game, _ = after_the_vote("yes", ("RUS",))
    stage = Stage(lambda app: GameScreen(app, game), size=(1280, 720), **settings)
    view = stage.app.top.view
    view.dialog = ("contingents", request_of(game).subject)
    stage.step(count=30)
    return stage


@pytest.fixture
def stage():
    return opened()


def test_nothing_below_the_dialog_hears_a_key_and_escape_closes_it(stage):
    view = stage.app.top.view
    view.dialog = ("contingents", request_of(view.game).subject)
    stage.step(count=2)
    before = view.game.day, view.panel, view.speed, view.paused
    for key in ("c", "5", ".", "space"):
        stage.key(key)
    assert view.dialog is not None and (view.game.day, view.panel, view.speed, view.paused) == before
    stage.key("escape")
    assert view.dialog is None


def test_a_caveat_and_an_offer_of_lift_are_orders_and_the_answer_closes_the_dialog(stage):
    view = stage.app.top.view
    force = request_of(view.game).subject
    stage.click("decision.guard_only")
    stage.click("decision.offers.BLR")
    stage.click("decision.lift")
    now = {one.state: one for one in view.game.contingents(force)}
    assert now["RUS"].caveat == "guard_only" and now["BLR"].lifter is None
    stage.click("decision.yes")
    assert not [one for one in view.game.waiting("RUS") if one.kind == "contribute"]
