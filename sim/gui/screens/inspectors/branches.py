"""The branches panel: rewind to any day, switch branches and compare two of them."""

from datetime import date

from sim.game.core.branch import GameBranch
from sim.game.review.alternatives import decisions_in
from sim.game.review.branch_comparison import branch_events
from sim.game.review.scoring import changes
from sim.gui.date_format import format_with_pattern, short_day
from sim.gui.i18n import translate, translate_term
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.textfield import text_field
from sim.gui.kit.widgets import button, slider
from sim.gui.screens.common.decision_text import order_words
from sim.gui.screens.common.panel import Flow, body, head
from sim.gui.view_state import View

ROW = 46.0
ORDERS = 24
"""Number of recent orders listed."""


def tree_panel(ui: Ui, view: View, box: Box) -> None:
    """Draw the branches panel."""
    y = head(ui, view, box, "git-branch", translate("Timeline branches"), str(len(view.game.branches)))
    with body(ui, "tree", box, y, box.bottom - 10) as flow:
        rewind(ui, view, flow)
        flow.rule()
        flow.title(translate("Branches"))
        for course in view.game.branches:
            branch(ui, view, course, flow)
        compared(ui, view, flow)
        decisions(ui, view, flow)


def rewind(ui: Ui, view: View, flow: Flow) -> None:
    """Draw the controls for going to any day of this branch."""
    game = view.game
    flow.title(translate("Go to a day of this branch"))
    first, tip = game.first_day, game.branch.tip.day
    known = ui.memory.get("tree.day", game.day)
    chosen = int(known) if isinstance(known, (int, float)) else game.day
    row = flow.take(36)
    value = slider(ui, "tree.day", row, min(max(chosen, first), tip), first, max(first + 1, tip), 1, short_day(chosen))
    ui.memory["tree.day"] = int(value)
    typed = text_field(
        ui, "tree.typed", Box(flow.x, flow.y, 130, 34), str(ui.memory.get("tree.words", "")), translate("YYYY-MM-DD"), most=10
    )
    ui.memory["tree.words"] = typed
    try:
        asked = date.fromisoformat(typed).toordinal() if typed else int(value)
        why = "" if first <= asked <= tip else translate("outside the dates of this branch")
    except ValueError:
        asked, why = game.day, translate("not a valid date")
    if button(ui, "tree.rewind", Box(flow.x + 138, flow.y, 120, 34), translate("Go there"), "history", reason=why, size=14):
        view.visit(asked)
    at_tip = translate("this is the latest day") if not game.is_past else ""
    if button(
        ui,
        "tree.tip",
        Box(flow.x + 264, flow.y, max(90.0, flow.w - 264), 34),
        translate("Latest day"),
        "skip-forward",
        reason=at_tip,
        size=14,
    ):
        view.visit(tip)
    flow.y += 44
    flow.words(translate("Viewing the past changes nothing. Giving an order there starts a new branch."), 13)


def branch(ui: Ui, view: View, course: GameBranch, flow: Flow) -> None:
    """Draw one branch, indented below its parent."""
    c, row = ui.colours, flow.take(ROW)
    depth, parent = 0, course.parent
    while parent is not None and depth < 8:
        depth, parent = depth + 1, view.game.branches[parent].parent
    x = row.x + 18 * depth
    here = course is view.game.branch
    id = f"tree.branch.{course.number}"
    hit = ui.hit(id, row, text=translate_term(course.name), state="here" if here else "", group="tree.branches")
    if hit.hovered or here:
        ui.box(row, c.raised if here else c.bar, 5, c.gold if here else None)
    ink = c.gold if here else c.second
    ui.icon("git-branch" if depth else "circle-dot", x + 8, row.y + 8, 16, ink)
    ui.text(x + 34, row.y + 3, translate_term(course.name), 14, c.text, "medium", most=row.w - 60 - 18 * depth)
    told = translate(
        "from {first} to {tip}, orders: {n}",
        first=short_day(course.forked_on),
        tip=short_day(course.tip.day),
        n=len(course.entries),
    )
    ui.text(x + 34, row.y + 22, told, 13, c.second, most=row.w - 60 - 18 * depth)
    ui.focus_ring(id, row, 5)
    if hit.clicked and not here:
        view.go_over(course.number)


def decisions(ui: Ui, view: View, flow: Flow) -> None:
    """Draw this branch's orders, newest first. A click rewinds to the order's day."""
    c, course = ui.colours, view.game.branch
    if not course.entries:
        return
    flow.rule()
    flow.title(translate("Orders on this branch"), translate("click one to go there"))
    given = view.read(("decisions", course.number), lambda: decisions_in(view.game))
    if view.seat and not view.game.is_over:  # the others' orders include sealed ballots
        given = [point for point in given if point.entry["state"] == view.seat]
    for point in reversed(given[-ORDERS:]):
        entry, day = point.entry, date.fromordinal(point.day)
        row, id = flow.take(26), f"tree.order.{course.orders_before(point.day) + point.given}"
        what = order_words(view, entry)
        hit = ui.hit(id, row, text=what, state=day.isoformat(), group="tree.orders")
        if hit.hovered:
            ui.box(row, c.bar, 4)
        ui.text(row.x + 4, row.y + 3, short_day(day), 13, c.third)
        x = row.x + 92 + ui.flag(view.flag(entry["state"]), row.x + 92, row.y + 7, 11) + 8
        ui.text(x, row.y + 3, what, 13, c.text, most=row.right - x - 4)
        ui.focus_ring(id, row, 4)
        if hit.clicked:
            view.visit(point.day)


def compared(ui: Ui, view: View, flow: Flow) -> None:
    """Draw the events that differ between this branch and its parent."""
    c, game = ui.colours, view.game
    others = [course for course in game.branches if course is not game.branch]
    if not others:
        return
    flow.rule()
    other = game.branches[game.branch.parent] if game.branch.parent is not None else others[-1]
    flow.title(translate("Compared with {name}", name=other.name))
    until = min(game.day, other.tip.day)
    found = view.read(
        ("branches", other.number),
        lambda: changes([e for e in game.events if e.day < until], branch_events(other, game.names, until=until)),
    )
    if not found:
        flow.words(translate("So far, nothing has changed."), 13)
    for change in found[:60]:
        row, event = flow.take(22), change.event
        ui.icon("plus" if change.is_yours else "minus", row.x, row.y + 4, 13, c.good if change.is_yours else c.bad)
        ui.text(row.x + 20, row.y + 1, format_with_pattern(event.date, "d MMM yy"), 13, c.third)
        ui.text(row.x + 84, row.y + 1, event.text, 13, c.text if change.is_yours else c.second, most=row.w - 86)
