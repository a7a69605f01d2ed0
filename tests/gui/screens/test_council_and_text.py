"""The council screen shows a text seat's numbers, and forecasts none of them while it draws."""

import re
import threading

import pytest
from gui.games import leave_fights, under_consensus
from gui.stage import Stage

from sim.game.diplomacy.motion_view import MotionFork
from sim.game.forecasting.crisis_outcomes import Fight
from sim.game.forecasting.forecast import Ticket
from sim.game.turns.table import Table
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.hud.pending_decisions import waiting
from sim.orders.order import Order
from sim.vocab import kinds


@pytest.fixture(scope="module")
def at_vote():
    table = Table.start("real-timeline", "KAZ", "bloody-january", seed=1)
    while table.question.kind != "vote":
        table.play("pass")
    return table


@pytest.fixture
def stage(at_vote):
    game = under_consensus(at_vote.clone().game)
    made = Stage(lambda app: GameScreen(app, game), size=(1920, 1080), reduced_motion=True)
    leave_fights(made)
    yield made
    made.app.close()


def numbers_in(text):
    return [float(number.replace("−", "-")) for number in re.findall(r"[-−+]?\d+(?:\.\d+)?", text)]


def test_the_window_and_the_text_show_the_same_chances_prices_and_stakes(stage):
    view, serial = stage.app.top.view, stage.app.top.view.motions()[0]
    table = Table(view.game).clone()  # with a cache of its own
    while table.question.kind != "vote":
        table.play("pass")
    question = table.question
    view.open("council", serial)
    stage.ui.memory["council.all"] = True
    stage.step(count=3)

    chance = re.search(r"the motion passes with chance (\d+)%", question.text)[1]
    assert stage.note("council.forecast").text == f"passes {chance} %"
    leanings = re.findall(r"[A-Z]{3} (\d+)%", question.text.partition("from the others:")[2].partition("\n")[0])
    assert len(leanings) == 5 and all(f"{yes} %" in stage.ui.texts() for yes in leanings)

    stakes = [note.text for note in stage.ui.notes if note.id.startswith("council.follows.")]
    summary, *lines = question.stakes.split("\n")
    assert stakes and all(map(stage.has, summary.removeprefix("At stake:").strip().split(". ")))
    for shown, line in zip(stakes, lines, strict=True):
        title, passed, blocked = re.fullmatch(r"(.*): (\d+) % \(.*\) or (\d+) % \(.*\)", shown).groups()
        assert line == f"* {title}: {passed}% if it passes, {blocked}% if blocked."

    rows = [note for note in stage.ui.notes if note.id.startswith("council.offer.")]
    assert len(rows) > 1
    for row in rows:
        move, (_, price, accepts, gain) = question.move("offer:{}:{}".format(*row.id.split(".")[2:])), row.text.split(" · ")
        assert f"accepts {accepts.replace(' ', '')}" in move.text
        assert round(numbers_in(gain)[0]) == pytest.approx(100 * move.facts["gain"], abs=0.55)
        months = move.facts["million"] / view.game.cabinet.month_money
        assert sum(numbers_in(price)) == pytest.approx(months, abs=0.1)


def test_opening_the_council_and_making_an_offer_forecasts_nothing_while_drawing(stage, monkeypatch):
    threads = {}

    def record_thread(owner, name):
        original, seen_in = getattr(owner, name), threads.setdefault(name, [])

        def recording(*arguments, **keywords):
            seen_in.append(threading.current_thread())
            return original(*arguments, **keywords)

        monkeypatch.setattr(owner, name, recording)

    def settle():
        stage.step(count=2)
        while view.background.is_busy:
            view.background.wait()
            stage.step()

    for owner, name in ((Ticket, "live"), (Fight, "simulate"), (MotionFork, "chance")):
        record_thread(owner, name)
    view, stage.app.waits_for_queries = stage.app.top.view, False
    view.open("council", serial := view.motions()[0])
    settle()
    stage.click(next(note.id for note in stage.ui.notes if note.id.startswith("council.offer.") and not note.state))
    settle()
    assert view.game.deals("KAZ")[-1].subject == serial and stage.has("Order returns to Almaty")
    drawing = threading.current_thread()
    assert all(threads.values()) and drawing not in threads["live"] + threads["simulate"]
    assert threads["chance"].count(drawing) <= 2, "only the motion's own chance, before and after the offer"


def test_the_banner_names_the_gravest_motion(stage):
    view = stage.app.top.view
    appeal = view.motions()[0]
    assert view.give(Order("KAZ", "propose", "exercise"))
    motions = view.game.space.world.proposals
    motions["serial"][(motions["serial"] == appeal) & (motions["stage"] == kinds.PROPOSAL_OPEN)] = appeal + 100
    view.game._moved()
    assert view.game.motions()[1:] == [appeal + 100], "the routine motion is now the older one"
    assert waiting(view)[-1].what == "Peacekeepers for Kazakhstan"
