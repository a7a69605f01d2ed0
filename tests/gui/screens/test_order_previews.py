"""Before a measure is ordered it says its price, its chance and its effect."""

from datetime import date

import pytest
from gui.stage import Stage

from sim.game.session import Game
from sim.gui.screens.flow.game_screen import GameScreen


@pytest.fixture(scope="module")
def stage():
    game = Game.start("real-timeline", 1, {"KAZ": "person"}, bookmark="bloody-january")
    game.pass_time(date(2022, 3, 2), answers=False)
    stage = Stage(lambda app: GameScreen(app, game), size=(1280, 800), reduced_motion=True)
    yield stage
    stage.app.close()


@pytest.mark.parametrize(
    ("option", "told"),
    [("do", ("Costs 0.4 influence", "of such talks succeed", "end by agreement")),
     ("give_notice", ("The notice period is 6 months", "allies would send troops in",
                      "Russia sells arms and gas to its allies"))],
)  # fmt: skip
def test_an_order_says_what_it_may_bring(stage, option, told):
    view = stage.app.top.view
    action = next(
        one for one in view.seen.council.actions() if one.order.option == option and one.order.kind != "lobby" and not one.refusal
    )
    view.dialog = ("sure", action)
    stage.step(count=2)
    texts = " ".join(stage.ui.texts())
    assert all(words in texts for words in told), texts
    stage.key("enter")
    assert view.dialog is None and any("The result will be reported" in message.text for message in view.messages)
