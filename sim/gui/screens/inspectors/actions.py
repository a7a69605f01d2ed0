"""The orders panel: everything that a government can do unasked, each with its price or the reason why it is ruled out."""

from collections.abc import Iterable, Sequence
from itertools import takewhile

from sim.game.view.council import Action
from sim.gui.i18n import translate, translate_term
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import Colour
from sim.gui.kit.widgets import button
from sim.gui.screens.common.measure_text import effect_preview, price_words, refusal_words
from sim.gui.screens.common.panel import Flow, body, head
from sim.gui.screens.inspectors.action_topics import CATEGORY_TITLES, Topic, categories_of
from sim.gui.view_state import View
from sim.narration.names import sentence_case

COLUMNS = 3
PREVIEWED = ("assign", "garrison", "finance", "propose", "amend")
"""The kinds of order whose rows show their effects. Others show them when chosen, because they take an amount or rollouts."""


def actions_panel(ui: Ui, view: View, box: Box, usual: str = "council") -> None:
    """Draw the panel. `view.shown` may name a category other than the `usual` one, and its open topic: `states.ARM`."""
    ui.fill(box.inset(3), ui.colours.panel)
    top = Flow(ui, box.x + 16, head(ui, view, box, "scroll-text", translate("Orders")), box.w - 32)
    if view.seat is None or view.absent(view.seat):
        top.words(f"{view.absent(view.seat)}." if view.seat else translate("You are only watching."))
    categories = categories_of(view)
    if not categories:
        return
    chosen, _, opened = str(view.shown or usual).partition(".")
    chosen = chosen if chosen in categories else next(iter(categories))
    cells = [cell for _ in range(0, len(categories), COLUMNS) for cell in top.take(30, 4).columns(COLUMNS, 4)]
    for name, cell in zip(categories, cells, strict=False):
        if button(ui, f"actions.tab.{name}", cell, translate(CATEGORY_TITLES[name]), on=name == chosen, size=14):
            view.shown = name
    entries = [*categories[chosen](view)]
    if topics := [one for one in entries if isinstance(one, Topic) and one.id == opened]:
        entries = [*takewhile(lambda one: isinstance(one, str), entries), *topics]
    with body(ui, f"actions.list.{chosen}.{opened}", box, top.y + 6, box.bottom - 10) as flow:
        for entry in entries:
            if isinstance(entry, str):
                flow.words(entry)
            elif isinstance(entry, Action):
                action_rows(ui, view, [entry], flow, "actions")
            else:
                _draw_topic(ui, view, flow, chosen, entry, entry.id == opened)


def _draw_topic(ui: Ui, view: View, flow: Flow, category: str, topic: Topic, is_open: bool) -> None:
    c, top, place = ui.colours, flow.y, f"{category}.{topic.id}"
    lines = [(topic.title, c.gold if is_open else c.text), (topic.status, c.bad if topic.is_urgent else c.second)]
    if _draw_row(ui, flow, f"actions.{place}", lines, "on" if is_open else "", view.flag(topic.state)):
        view.shown = category if is_open or topic.follow else place
        if topic.follow:
            topic.follow()
    icon = "arrow-right" if topic.follow else "arrow-left" if is_open else "chevron-right"
    ui.icon(icon, flow.right - 22, top + 9, 15, c.second)
    if is_open:
        action_rows(ui, view, topic.actions(), flow, "actions")


def action_rows(ui: Ui, view: View, actions: Iterable[Action], flow: Flow, prefix: str) -> None:
    """Draw a row for each action, the possible ones first. A click asks for its amount and for confirmation."""
    c, listed = ui.colours, sorted(actions, key=lambda action: action.refusal is not None)
    if not listed:
        flow.words(translate("No actions of this type are available today."))
    for action in listed:
        order, label, reason = action.order, translate_term(action.label), refusal_words(view, action.refusal)
        amount = None if action.value_span else f"{order.value:g}"
        parts = (prefix, order.kind, order.option, order.whom, order.organisation, str(order.subject), amount)
        id = ".".join(filter(None, parts))
        if reason:
            if _draw_row(ui, flow, id, [(label, c.third), (reason, c.third)], f"disabled: {reason}"):
                ui.sounds.append("refuse")
            continue
        effects = effect_preview(view, order) if order.kind in PREVIEWED else []
        lines = [(label, c.text), (price_words(view, action), c.gold), *((effect, c.second) for effect in effects)]
        if _draw_row(ui, flow, id, lines):
            view.dialog = ("sure", action)


def _draw_row(ui: Ui, flow: Flow, id: str, lines: Sequence[tuple[str, Colour]], state: str = "", flag: str = "") -> bool:
    """Draw some paragraphs as one button, and return whether it was clicked."""
    c, indent = ui.colours, 42 if flag else 10
    lines, wide = [(sentence_case(text), colour) for text, colour in lines if text], flow.w - indent - 24
    row = flow.take(sum(ui.paragraph_height(wide, text, 14) for text, _ in lines) + 12, 4)
    hit = ui.hit(id, row, text=" · ".join(text for text, _ in lines), state=state, group="actions.rows")
    ui.box(row, c.bar if state else c.pressed if hit.hovered else c.raised, 5, c.gold if state == "on" else c.line)
    if flag:
        ui.flag(flag, row.x + 10, row.y + 10, 12)
    y = row.y + 6
    for text, colour in lines:
        y += ui.paragraph(Box(row.x + indent, y, wide, row.h), text, 14, colour)
    ui.focus_ring(id, row, 5)
    return hit.clicked
