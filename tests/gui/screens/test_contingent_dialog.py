"""The orders after a vote for troops, as Russia on 7 January 2022."""

import pytest
from game.forecasting.test_fight_forecast import after_the_vote, request_of
from gui.stage import Stage

from sim.gui.screens.flow.game_screen import GameScreen


def opened(**settings) -> Stage:
    game, _ = after_the_vote("yes", ("RUS",))
    stage = Stage(lambda app: GameScreen(app, game), size=(1280, 720), **settings)
    view = stage.app.top.view
    view.open("actions", "forces")
    stage.step(count=2)
    return stage


@pytest.fixture
def stage():
    return opened()


def choose(stage, prefix):
    stage.click(next(note.id for note in stage.ui.notes if note.id.startswith(f"actions.contribute.{prefix}")))


def test_a_caveat_and_an_offer_of_lift_are_orders_and_the_answer_closes_the_dialog(stage):
    view = stage.app.top.view
    force = request_of(view.game).subject
    for state, option in (("BLR", "withdraw_lift"), ("RUS", "guard_only")):
        stage.click("actions.tab.forces")
        stage.click(f"actions.forces.{force}.{state}")
        choose(stage, option)
        stage.click("sure.do")
    now = {one.state: one for one in view.game.contingents(force)}
    assert now["RUS"].caveat == "guard_only" and now["BLR"].lifter is None
    choose(stage, "yes")
    stage.click("sure.amount")
    assert stage.has("Further deaths expected")
    stage.click("sure.do")
    assert view.dialog is None and 0 < view.game.branch.entries[-1]["value"] < now["RUS"].troops
    assert not [one for one in view.game.waiting("RUS") if one.kind == "contribute"]
