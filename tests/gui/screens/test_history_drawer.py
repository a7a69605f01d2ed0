"""The history drawer lists and rewinds, and a crisis on the full map opens in the council scene."""

from datetime import date

import pytest
from gui.games import game_on
from gui.scene import blank_maps  # noqa: F401
from gui.stage import Stage
from gui.test_keyboard import press

from sim.gui.screens.common.decision_text import order_words
from sim.gui.screens.flow.routes import map_screen
from sim.gui.screens.inspectors.history import TOPICS
from sim.gui.screens.play.still import StillScreen, crisis_screen
from sim.rules.orders.order import Order

pytestmark = pytest.mark.extended


@pytest.fixture
def stage():
    stage = Stage(lambda app: map_screen(app, game_on("2022-01-09")), (1280, 720), reduced_motion=True)
    yield stage
    stage.app.close()


def test_the_keyboard_finds_an_event_rewinds_to_it_and_returns(stage):
    game = stage.app.top.view.game
    stage.key("f")
    stage.write("2010-06")
    day = next(one.day for one in reversed(game.events) if one.date < date(2010, 7, 1) and not one.is_quiet)
    stage.key("tab")
    stage.key("tab")
    assert stage.ui.focus == "history.rewind.0"
    stage.key("return")
    assert game.day == day and game.is_past
    press(stage, "history.latest")
    assert game.today == date(2022, 1, 9) and len(game.branches) == 1


def test_a_vote_in_the_history_opens_its_roll_call_and_leads_back(stage):
    stage.key("k")
    stage.click("history.topic.votes")
    assert stage.note("history.list.0").text.startswith("CSTO: Peacekeepers for Kazakhstan · Adopted")
    stage.click("history.list.0")
    assert isinstance(stage.app.top, StillScreen) and stage.has("Roll call")
    stage.key("escape")
    assert stage.note("history.topic.votes").state == "on"


def test_a_new_branch_lists_its_order_and_what_differs(stage):
    view = stage.app.top.view
    view.visit(date(2021, 1, 1).toordinal())
    assert view.give(Order("KAZ", "propose", "exercise"))
    view.game.pass_time(date(2021, 6, 1), answers=False)
    assert next(TOPICS["orders"][1](view)).text.startswith("Kazakhstan: Motion")
    first, second, *differences = TOPICS["branches"][1](view)
    assert (first.icon, second.icon) == ("git-branch", "circle-dot")
    assert differences and all(one.text.startswith("Only in") for one in differences)


def test_every_crisis_of_a_history_has_a_scene_that_ends_with_its_outcome(stage):
    view = stage.app.top.view
    ended = {one.subject for one in view.game.events if one.kind == "crisis ended"}
    opened = [one.subject for one in view.game.events if one.kind == "crisis opened"]
    for serial in opened[:: len(opened) // 12]:
        screen = crisis_screen(stage.app, view, serial)
        kickers = [page().stage.card.kicker for page in screen.pages]
        assert (kickers[-1] == "Outcome") == (serial in ended)
        screen.close()


def test_a_refused_offer_is_not_listed_as_the_players_own_answer(stage):
    entry = {"state": "KAZ", "kind": "deal", "option": "no", "subject": 10**6}
    assert order_words(stage.app.top.view, entry) == "Your government refused an offer"
