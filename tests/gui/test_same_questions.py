"""The window and the Table put the same questions, and play the same game, for the same seed and moves."""

from datetime import date
from operator import itemgetter

import pytest
from game.cards.card_world import card, write_world
from gui.stage import Stage

from sim.game.turns.copies import restarted
from sim.game.turns.questions import FIGHT, HAND, VOTE, Turn
from sim.game.turns.table import Table
from sim.gui.screens.battle.screen import PANEL
from sim.gui.screens.flow.game_screen import GameScreen
from sim.orders.order import Order

UNTIL = date(2022, 4, 1)


def on_the_table(table: Table) -> tuple[list, list]:
    """Answer one card of each hand and every other card, vote no, and pass otherwise. Return the turns and the answers."""
    asked, answers = [], []
    while (question := table.question) is not None and question.day < UNTIL:
        is_new = asked[-1:] != [(question.day, question.turn)]
        cards = [move for move in question.moves[1:] if move.order is None]
        move = question.move("vote:no") or (cards[0] if cards and is_new else question.moves[0])
        if is_new:
            asked.append((question.day, question.turn))
            answers.append(move.id)
        table.play(move)
    return asked, answers


def shown(screen: GameScreen) -> str:
    """Return the kind of question on the screen, or ""."""
    view = screen.view
    if view.asked_card or (view.dialog or ("",))[0] == "decision":
        return "single"
    if screen.table.is_open:
        return HAND if screen.table.cabinet.ledger.is_dealt else ""
    return {"council": VOTE, PANEL: FIGHT}.get(view.panel, "")


def answer(stage: Stage, turn: Turn, move: str) -> None:
    screen = stage.app.top
    view, cabinet = screen.view, screen.table.cabinet
    if turn.kind == VOTE:
        assert view.shown == turn.subject
        assert view.give(Order(turn.seat, "vote", "no", turn.subject, organisation=view.motion(turn.subject).organisation))
    elif turn.kind == FIGHT:
        assert view.shown == turn.subject
        view.schedule.close(turn)
    elif move != "pass":
        assert cabinet.take(*move.split(":")) is None
    if turn.kind == HAND:
        screen.table.start_month()
    view.leave()
    view.dialog = None


@pytest.mark.parametrize("seats", [("KAZ",), ("RUS", "KAZ")])
@pytest.mark.extended
@pytest.mark.release(but=["seats0"])
def test_window_and_table_ask_the_same(seats, tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))
    table = Table.start("real-timeline", seats, "bloody-january", 3)
    asked, answers = on_the_table(table)
    assert {HAND, VOTE, FIGHT} <= {turn.kind for _, turn in asked}
    in_window, at_table = replay_in_the_window(table, asked, answers)
    assert in_window == at_table


def test_the_window_stops_for_triggered_cards(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))
    seats = ["ALF", "BET"]
    cards = {
        "after": card(after="early", delay=15, seats=seats),
        "when": card(when="flag(talked)"),
        "weekly": card(hazard=365, once=False, until="2000-02-16"),
        "hook": card(on="crisis_opened"),
    }
    table = Table.start(write_world(tmp_path, cards), seats, "start")
    asked, answers = on_the_table(table)
    assert [turn.subject for _, turn in asked[:6]] == ["after", "after", "when", "weekly", "weekly", "hook"]
    in_window, at_table = replay_in_the_window(table, asked[:6], answers[:6])
    by_seat = itemgetter("day", "state")  # the window closes two empty hands in another order
    assert sorted(in_window, key=by_seat) == sorted(at_table, key=by_seat)


def replay_in_the_window(table: Table, asked: list, answers: list) -> tuple[list, list]:
    """Expect a table's questions in the window, and return the orders of both games."""
    game = restarted(table.game, table.game.setup.seed)
    stage = Stage(lambda app: GameScreen(app, game), size=(1280, 720), reduced_motion=True)
    screen = stage.app.top
    view = screen.view

    def waits() -> bool:
        """Dismiss what only informs, keep the clock running, and return whether a question is shown."""
        if view.handing is not None:
            view.take_seat(view.handing)
        view.count = None
        if view.dialog is not None and view.dialog[0] != "decision":
            view.dialog = None
        kind = shown(screen)
        if kind == HAND and not any(not offer.refusal for card in screen.table.hand() for offer in card.offers):
            screen.table.start_month()  # the Table skips a hand that leaves no choice
        elif kind or game.today >= UNTIL:
            return True
        elif not screen.table.is_open:
            view.paused, view.speed, view.owed = False, 5, 3.0
        return False

    try:
        for (day, turn), move in zip(asked, answers, strict=True):
            stage.until(waits)
            kind = turn.kind if turn.kind in (HAND, VOTE, FIGHT) else "single"
            assert (game.today, view.seat, shown(screen)) == (day, turn.seat, kind)
            answer(stage, turn, move)
            stage.step()
        before = game.course.orders_before(asked[-1][0].toordinal())
        return game.course.entries[:before], table.game.course.entries[:before]
    finally:
        stage.app.close()
