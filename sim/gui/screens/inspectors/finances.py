"""The ledger's page of budgets, garrisons and clauses. A click on a row shows its orders at the foot (`finance_orders`)."""

from collections.abc import Sequence
from functools import partial
from itertools import pairwise

from sim.game.view.finances import HORIZON, BudgetReading, ClauseReading, GarrisonReading, ShareReading
from sim.gui.i18n import translate, translate_plural
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import Colour, mix_colours
from sim.gui.kit.tooltips import Tip, TipRow
from sim.gui.kit.widgets import bar, explain
from sim.gui.number_format import format_number
from sim.gui.screens.common.panel import Flow, body
from sim.gui.screens.inspectors.finance_orders import ORDERS_HEIGHT, Selection, draw_orders, select, selection_of
from sim.gui.view_state import View
from sim.report.names import sentence_case
from sim.vocab.number_format import percent

ROW, TILE, GAP = 23.0, 52.0, 8.0
SIDE_BY_SIDE = 1040.0
"""The width from which the contributors are drawn beside the garrisons."""
SOON = 6
"""Months within which an empty till or a change of sides is shown as a danger."""


def finances_page(ui: Ui, view: View, area: Box) -> None:
    """Draw the page."""
    seen, selection = view.seen.finances, selection_of(ui, view)
    foot = area.bottom - (ORDERS_HEIGHT if view.seat else 0.0)
    with body(ui, "finances", Box(area.x - 12, area.y, area.w + 28, area.h), area.y, foot - 4) as flow:
        for budget in seen.budgets():
            draw_totals(ui, view, budget, flow.take(TILE, 10))
        is_wide = flow.w >= SIDE_BY_SIDE and bool(seen.budgets() or seen.clauses()) and bool(seen.garrisons())
        left = Flow(ui, flow.x, flow.y, flow.w * 0.63 if is_wide else flow.w)
        draw_garrisons(ui, view, left, selection)
        right = Flow(ui, left.right + 20, flow.y, flow.w - left.w - 20) if is_wide else left
        for budget in seen.budgets():
            draw_shares(ui, view, right, budget, selection)
        draw_clauses(ui, right, seen.clauses())
        flow.y = max(left.y, right.y) - 14
    if view.seat:
        draw_orders(ui, view, Box(area.x, foot, area.w, ORDERS_HEIGHT), selection)


def millions(amount: float, sign: str = "") -> str:
    """Format million USD in full, with a sign before it."""
    return sign + translate("${n} m", n=format_number(abs(amount)))


def months_text(months: int) -> str:
    """Format a number of months."""
    return translate_plural("{n} month", "{n} months", months, n=months)


def draw_totals(ui: Ui, view: View, budget: BudgetReading, box: Box) -> None:
    """Draw a budget's cash, income, outlays, balance and months of cash as five tiles."""
    c, months = ui.colours, budget.months_of_cash
    sources = [
        TipRow(translate("contributions"), millions(budget.income - budget.revenue)),
        TipRow(translate("own revenue"), millions(budget.revenue)),
    ]
    uses = [
        TipRow(translate("garrisons"), millions(budget.payroll)),
        TipRow(translate("transfers"), millions(budget.outlays - budget.payroll - budget.other_outlays)),
        TipRow(translate("other spending"), millions(budget.other_outlays)),
    ]
    held = translate("Held by: {state}. Everything that it buys is paid from this cash.", state=view.state_name(budget.holder))
    short = translate("When the cash runs out, garrisons and transfers get the same share, and the last garrisons go unpaid.")
    if months is None:
        lasts = translate("Cash lasts"), translate("no deficit"), c.good
    elif months == 0 and budget.funded < 1.0:
        lasts = translate("Outlays paid last month"), percent(budget.funded), c.danger
    else:
        lasts = translate("Cash lasts"), months_text(months), c.danger if months <= SOON else c.gold
    sign, colour = ("+", c.good) if months is None else ("\N{MINUS SIGN}", c.bad)
    tiles = (
        ("wallet", translate("{budget}: cash", budget=budget.name), millions(budget.cash), c.violet, [], held),
        ("trending-up", translate("Monthly income"), millions(budget.income), c.text, sources, ""),
        ("trending-down", translate("Monthly outlays"), millions(budget.outlays), c.text, uses, ""),
        ("scale", translate("Monthly balance"), millions(budget.balance, sign), colour, [], ""),
        ("hourglass", *lasts, [], short),
    )
    wide = (box.w - GAP * (len(tiles) - 1)) / len(tiles)
    for place, (icon, label, value, ink, rows, note) in enumerate(tiles):
        tile, id = Box(box.x + place * (wide + GAP), box.y, wide, box.h), f"finances.{budget.id}.{icon}"
        ui.box(tile, c.bar, 6, c.line)
        ui.icon(icon, tile.x + 12, tile.y + 15, 22, c.second if ink == c.text else ink)
        ui.text(tile.x + 46, tile.y + 5, label, 13, c.second, most=wide - 52)
        ui.text(tile.x + 46, tile.y + 21, value, ui.fitting(value, 20, wide - 52, "bold"), ink, "bold", most=wide - 52)
        ui.hit(id, tile, text=f"{label} {value}")
        explain(ui, id, tile, partial(Tip, label, value, rows, note))
        ui.focus_ring(id, tile)


def cells_of(row: Box, shares: Sequence[float]) -> list[Box]:
    """Divide a row into cells with these shares of its width."""
    starts = [row.x + 6 + (row.w - 6) * sum(shares[:place]) / sum(shares) for place in range(len(shares) + 1)]
    return [Box(start, row.y + 3, end - start - 8, row.h - 3) for start, end in pairwise(starts)]


def write(ui: Ui, cell: Box, text: str, colour: Colour, is_number: bool = False, weight: str = "regular") -> None:
    """Write a cell's text, numbers at the right."""
    ui.text(cell.right if is_number else cell.x, cell.y, text, 13, colour, weight, "right" if is_number else "left", most=cell.w)


def draw_header(ui: Ui, flow: Flow, columns: Sequence[tuple[str, float, bool]]) -> list[float]:
    """Draw the titles of columns, each with its share of the width and whether it holds numbers. Return the shares."""
    row, shares = flow.take(ROW, 2), [share for _, share, _ in columns]
    for place, (cell, (title, _, is_number)) in enumerate(zip(cells_of(row, shares), columns, strict=True)):
        write(ui, cell, title, ui.colours.third if place else ui.colours.gold, is_number, "regular" if place else "bold")
    ui.line(row.x, row.bottom, row.right, row.bottom, ui.colours.edge)
    return shares


def draw_row(ui: Ui, flow: Flow, own: Selection, selection: Selection | None, text: str, is_odd: bool) -> tuple[str, Box]:
    """Draw the background of a row that can be selected. Return its id and box."""
    c, row, id = ui.colours, flow.take(ROW), "finances." + ".".join(str(part) for part in own if part != "")
    hit = ui.hit(id, row, text=text, state="on" if own == selection else "", group=f"finances.{own.kind}")
    if own == selection:
        ui.box(row, mix_colours(c.panel, c.gold, 0.16), 4, c.gold)
    elif hit.hovered or is_odd:
        ui.box(row, c.pressed if hit.hovered else c.bar, 4)
    ui.focus_ring(id, row)
    if hit.clicked:
        select(ui, own)
    return id, row


def draw_state(ui: Ui, view: View, cell: Box, state: str, text: str, colour: Colour) -> None:
    """Draw a state's flag with a text after it."""
    ui.flag(view.flag(state), cell.x, cell.y + 3, 11)
    write(ui, Box(cell.x + 22, cell.y, cell.w - 22, cell.h), text, colour)


def draw_garrisons(ui: Ui, view: View, flow: Flow, selection: Selection | None) -> None:
    """Draw the table of garrisons."""
    c, garrisons = ui.colours, view.seen.finances.garrisons()
    if not garrisons:
        return
    columns = (
        (translate("Garrisons, in order of pay"), 28, False), (translate("Stands in"), 16, False),
        (translate("Obeys"), 7.5, False), (translate("Paid by"), 7.5, False), (translate("Troops"), 8.5, True),
        (translate("Pay"), 6.5, True), (translate("Back pay"), 12, False), (translate("Defects in"), 14, False),
    )  # fmt: skip
    shares = draw_header(ui, flow, columns)
    for place, one in enumerate(garrisons):
        id, row = draw_row(ui, flow, Selection("garrison", one.number), selection, one.name, place % 2 == 1)
        explain(ui, id, row, partial(garrison_tip, view, one))
        name, host, commander, payer, troops, pay, owed, turns = cells_of(row, shares)
        is_own = one.commander == view.seat
        write(ui, name, one.name, c.text if is_own or not view.seat else c.second, weight="medium" if is_own else "regular")
        draw_state(ui, view, host, one.location, view.state_name(one.location), c.second)
        ui.flag(view.flag(one.commander), commander.x + 6, commander.y + 2, 13)
        ui.flag(view.flag(one.payer), payer.x + 6, payer.y + 2, 13)
        write(ui, troops, format_number(one.troops), c.text, True)
        write(ui, pay, format_number(one.pay), c.text, True)
        anger = one.back_pay / one.patience
        bar(ui, Box(owed.x, owed.y + 6, owed.w - 28, 6), anger, c.danger if anger >= 0.5 else c.gold)
        write(ui, owed, format_number(one.back_pay, 1) if one.back_pay >= 0.05 else "–", c.text if anger else c.third, True)
        if one.turning is None:
            write(ui, turns, translate("stays", context="garrison"), c.third)
        else:
            colour = c.good if one.turning.to == view.seat else c.danger if one.turning.months <= SOON else c.gold
            draw_state(ui, view, turns, one.turning.to, months_text(one.turning.months), colour)
    flow.y += 8


def garrison_tip(view: View, garrison: GarrisonReading) -> Tip:
    """Explain a garrison's row."""
    rows = [
        TipRow(translate("Obeys"), view.state_name(garrison.commander)),
        TipRow(translate("Paid by"), view.state_name(garrison.payer)),
        TipRow(translate("Monthly pay"), millions(garrison.pay)),
        TipRow(translate("Patience, months"), format_number(garrison.patience, 1)),
    ]
    note = translate(
        "It goes over to its host when its months of back pay reach its patience, or to another state that pays it for as long. "
        "Long before that, fewer of its men will fight for you. The forecast holds today's payments for {n} months.", n=HORIZON,
    )  # fmt: skip
    return Tip(garrison.name, rows=rows, note=note)


def draw_shares(ui: Ui, view: View, flow: Flow, budget: BudgetReading, selection: Selection | None) -> None:
    """Draw the table of the states that pay into a budget or receive from it, and its other income and outlays."""
    c = ui.colours
    columns = (
        (translate("$ m a month"), 32, False), (translate("Pays"), 19, True), (translate("Receives"), 19, True),
        (translate("Support", context="ledger"), 30, False),
    )  # fmt: skip
    shares = draw_header(ui, flow, columns)
    for place, one in enumerate(budget.shares):
        state = view.state_name(one.state)
        id, row = draw_row(ui, flow, Selection("finance", budget.number, one.state), selection, state, place % 2 == 1)
        explain(ui, id, row, partial(share_tip, state, one))
        name, pays, receives, support = cells_of(row, shares)
        draw_state(ui, view, name, one.state, state, c.gold if one.state == view.seat else c.text)
        paid = format_number(one.contribution * (1.0 - one.withheld))
        if one.withheld:
            paid = translate("{paid} of {due}", paid=paid, due=format_number(one.contribution))
        write(ui, pays, paid, c.danger if one.withheld else c.text, True)
        write(ui, receives, format_number(one.transfer) if one.transfer else "–", c.text if one.transfer else c.third, True)
        colour = c.danger if one.support < 40 else c.gold if one.support < 55 else c.good
        bar(ui, Box(support.x, support.y + 6, support.w - 28, 6), one.support / 100, colour)
        write(ui, support, f"{one.support:.0f}", colour, True, "bold")
    rest = (
        (translate("own revenue"), budget.revenue, 1), (translate("unpaid"), -budget.unpaid, 1),
        (translate("garrisons"), budget.payroll, 2), (translate("other spending"), budget.other_outlays, 2),
    )  # fmt: skip
    for label, amount, column in rest:  # so that the columns add up to the totals
        if round(amount):
            cells = cells_of(flow.take(ROW - 4), shares)
            write(ui, cells[0]._replace(w=cells[0].w + 20), sentence_case(label), c.second)
            write(ui, cells[column], format_number(amount), c.text, True)
    flow.y += 8


def share_tip(state: str, share: ShareReading) -> Tip:
    """Explain a contributor's row."""
    rows = [
        TipRow(translate("Monthly contribution"), millions(share.contribution)),
        TipRow(translate("withheld"), percent(share.withheld)),
        TipRow(translate("Monthly transfer"), millions(share.transfer)),
    ]
    return Tip(state, rows=rows, note=translate("With little support, a state that pays more than it receives may withhold."))


def draw_clauses(ui: Ui, flow: Flow, clauses: Sequence[ClauseReading]) -> None:
    """Draw the clauses in force, each with a mark for its level."""
    c = ui.colours
    if not clauses:
        return
    draw_header(ui, flow, ((translate("Clauses in force"), 1, False),))
    for clause in clauses:
        row, id, wording = flow.take(ROW - 3), f"finances.clause.{clause.id}", sentence_case(clause.wording)
        marks, text = cells_of(row, (10, 90))
        step = min(11.0, marks.w / clause.levels)
        for level in range(clause.levels):
            ui.circle(marks.x + 4 + step * level, marks.y + 9, 3.5, c.gold if level == clause.level else c.edge)
        write(ui, text, wording, c.text)
        ui.hit(id, row, text=wording)
        explain(ui, id, row, partial(Tip, clause.title, note=wording))
        ui.focus_ring(id, row)
    flow.y += 8
