"""The convoy board: a state's fleet and supply lines, and a draft of new assignments with its effects."""

import math

from sim.game.view.convoy_text import describe_plan
from sim.game.view.convoys import Fleet, Plan
from sim.game.view.situation import localise
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.widgets import button
from sim.gui.screens.common.panel import Flow, body, empty_panel, head
from sim.gui.screens.inspectors.convoy_cards import DRAFT, Board, fleet_bar, line_card, troops_card
from sim.gui.view_state import View
from sim.report.names import sentence_case

HEIGHT = 372.0
CARD_WIDTH, CARD_HEIGHT, GAP = 215.0, 252.0, 8.0
"""The least width of a card, its height, and the gap between cards."""


def convoys_panel(ui: Ui, view: View, box: Box) -> None:
    """Draw the convoy board. A receiver's seat sees it without controls."""
    fleet = view.seen.convoys.fleet()
    if fleet is None:
        empty_panel(ui, view, box, "ship", translate("Convoys"), translate("This state neither sends nor receives convoys."))
        return
    board = _board(ui, view, fleet)
    total = translate("{state} · convoys: {n}", state=view.state_name(fleet.state), n=board.number(fleet.total))
    y = head(ui, view, box, "ship", translate("Convoys"), total)
    fleet_bar(ui, board, Box(box.x + 16, y + 4, box.w - 32, 42))
    side = min(380.0, box.w * 0.27)
    with body(ui, "convoys.lines", box._replace(w=box.w - side), y + 58, box.bottom - 8) as flow:
        lines = [line for line in fleet.lines if not line.is_fixed]
        columns = max(1, min(len(lines) + 1, int((flow.w + GAP) // (CARD_WIDTH + GAP))))
        rows = math.ceil((len(lines) + 1) / columns)
        cells = [cell for _ in range(rows) for cell in flow.take(CARD_HEIGHT, GAP).columns(columns, GAP)]
        for line, cell in zip(lines, cells, strict=False):
            line_card(ui, board, line, cell)
        troops_card(ui, board, cells[len(lines)])
    _orders(ui, board, Box(box.right - side - 12, y + 58, side + 4, box.bottom - y - 58 - 18))


def _board(ui: Ui, view: View, fleet: Fleet) -> Board:
    """Return the board with the player's draft, unless the position has changed since it was made."""
    stored = ui.memory.get(DRAFT)
    plan: Plan = stored[2] if isinstance(stored, tuple) and stored[:2] == (view.seat, view.game.revision) else ()
    planned = view.seen.convoys.preview(plan) if plan else fleet
    return Board(view, fleet, plan, planned) if isinstance(planned, Fleet) else Board(view, fleet, (), fleet)


def _orders(ui: Ui, board: Board, box: Box) -> None:
    """Draw the draft's effects with the buttons that order or discard it, or without a draft what is at stake."""
    c, view = ui.colours, board.view
    with body(ui, "convoys.effects", box, box.y, box.bottom - (42 if board.plan else 0)) as flow:
        if board.plan:
            flow.title(translate("If you give these orders"))
            for text, sign in describe_plan(board.fleet, board.planned, board.plan, view.game.names):
                flow.words(sentence_case(text), 13, (c.text, c.good, c.bad)[sign])
        _stakes(ui, board, flow)
    if not board.plan:
        return
    discard, give = Box(box.x + 16, box.bottom - 36, box.w - 24, 36).columns(2, GAP)
    if button(ui, "convoys.discard", discard, translate("Discard"), size=14):
        board.draft(ui, ())
    if button(ui, "convoys.give", give, translate("Give the orders"), primary=True, size=14):
        for order in view.seen.convoys.orders(board.plan):
            view.give(order)


def _stakes(ui: Ui, board: Board, flow: Flow) -> None:
    c, fleet, names = ui.colours, board.fleet, board.view.game.names
    if not board.takes_orders:
        flow.words(translate("These convoys are assigned by: {state}", state=board.view.state_name(fleet.state)), 14, c.text)
    elif fleet.awaited > 0.0 and not board.plan:
        has_ships = fleet.idle + fleet.held >= min(1.0, fleet.awaited)
        flow.words(translate("The troops have their ships") if has_ships else translate("Troops wait for ships"), 17, c.gold)
        if not has_ships:
            advice = (
                "Take a convoy off a line. Otherwise your ministers do so on Monday, from a line of theirs that can spare one."
            )
            flow.words(translate(advice), 13, c.text)
    elif not board.plan:
        flow.words(translate("Change a number to see what it would do. A new order binds you for a voyage."), 13, c.text)
    flow.rule()
    shipped = sum(line.shipped for line in fleet.lines if not line.is_fixed)
    flow.fact(translate("convoys, mean of the past year"), board.number(shipped))
    for indicator in fleet.indicators:
        flow.words(localise(names, indicator.entry.text), 13)
