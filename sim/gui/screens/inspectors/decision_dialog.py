"""The dialog for any pending decision: appeal, consent, escalation, renewal or scripted choice.

Each option shows its meaning and, where it can be computed, its likely result. If the player does not answer, the model decides
at the deadline.
"""

from typing import TYPE_CHECKING

from sim.game.view.council import Prospect
from sim.game.view.slow_query import SlowQuery
from sim.gui.date_format import short_day
from sim.gui.i18n import translate, translate_term
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.modal import dialog
from sim.gui.kit.theme import mix_colours
from sim.gui.kit.widgets import button
from sim.gui.screens.common.decision_text import ICONS, Answer, answer_of, story_of, subject_of, title_of
from sim.gui.screens.inspectors.contingent_dialog import contingent_dialog
from sim.gui.screens.voting.council_levers import lost_words
from sim.gui.view_state import View
from sim.orders.order import Order
from sim.vocab.number_format import percent

if TYPE_CHECKING:
    from sim.orders.dispatch import OpenDecision

WIDE = 720.0
INDENT = 44.0
"""Indent of an option's text."""
GAP = 8.0
FOOT = 54.0
"""Height of the last row, which holds the deadline and the Decide later button."""


def decision_dialog(ui: Ui, view: View, serial: int) -> None:
    """Draw the dialog of an open decision."""
    one = next((decision for decision in view.waiting() if decision.serial == serial), None)
    if one is None or view.seat is None:
        view.dialog = None
        return
    if one.kind == "contribute":
        contingent_dialog(ui, view, one.subject)
        return
    options = [option for option in one.options if option != "none" or one.kind == "appeal"]
    queries = {option: view.seen.council.appeal_prospect(one, option, advice=True) for option in options}
    answers = {option: with_prospect(view, answer_of(view, one, option), view.latest(queries[option])) for option in options}
    width = WIDE - 40
    heights = [answer_height(ui, answer, width) for answer in answers.values()]
    high = subject_height(ui, view, one, width) + sum(heights) + GAP * len(heights) + FOOT + 72
    with dialog(ui, "decision", title_of(view, one), WIDE, high, ICONS[one.kind]) as opened:
        inner = opened.inner
        y = inner.y + draw_subject(ui, view, one, inner)
        taken: Order | None = None
        for (option, answer), tall in zip(answers.items(), heights, strict=True):
            row = Box(inner.x, y, inner.w, tall)
            taken = draw_option(ui, view, one, option, answer, row) or taken
            if one.kind == "appeal" and option != "none":
                draw_prospect(ui, view, option, queries[option], row)
            y += tall + GAP
        later = Box(inner.right - 250, inner.bottom - 34, 250, 34)
        if button(ui, "decision.later", later, translate("Decide later"), "clock", size=14):
            opened.closed = True
        due = translate("If you do not answer, your ministers decide on {day}.", day=short_day(one.deadline))
        ui.text(inner.x, inner.bottom - 28, due, 13, ui.colours.third, most=inner.w - 260)
    if opened.closed or (taken is not None and view.give(taken)):  # close after drawing, so that no frame shows half a dialog
        view.dialog = None


def draw_subject(ui: Ui, view: View, one: "OpenDecision", box: Box) -> float:
    """Draw the decision's subject and background. Return the height used."""
    c, subject, y = ui.colours, subject_of(view, one), box.y
    if subject:
        x = box.x + ui.flag(view.flag(str(one.state)), box.x, box.y + 5, 15) + 8
        ui.text(x, box.y, subject, 16, c.text, "medium", most=box.right - x)
        y += 28
    ui.paragraph(Box(box.x, y, box.w, 90), story_of(view, one), 14, c.second)
    return subject_height(ui, view, one, box.w)


def subject_height(ui: Ui, view: View, one: "OpenDecision", width: float) -> float:
    """Return the height that `draw_subject` uses."""
    return (28 if subject_of(view, one) else 0) + ui.paragraph_height(width, story_of(view, one), 14) + 12


def with_prospect(view: View, answer: Answer, prospect: Prospect | None) -> Answer:
    """Add who would block an option to its text, if it is almost certain to fail, and any ruling that must come first."""
    notes = () if prospect is None else (translate_term(prospect.ruling or ""), lost_words(view, prospect))
    return answer._replace(effects=" ".join(filter(None, (answer.effects, *notes))))


def answer_height(ui: Ui, answer: Answer, width: float) -> float:
    """Return the height of an option, including its meaning and effects."""
    room = width - INDENT - 16
    return 34 + ui.paragraph_height(room, answer.text, 13) + ui.paragraph_height(room, answer.effects, 13)


def draw_option(ui: Ui, view: View, one: "OpenDecision", option: str, answer: Answer, box: Box) -> Order | None:
    """Draw one option with its meaning and effects. Return its order if it was chosen."""
    c = ui.colours
    id = f"decision.{option}"
    order = Order(str(one.state), one.kind, option, one.subject, 0.0, None, str(one.organisation) if one.organisation else None)
    reason = view.refusal(order)
    hit = ui.hit(id, box, text=answer.title, state=f"disabled: {reason}" if reason else "")
    ui.box(
        box,
        mix_colours(c.raised, c.panel, 0.4) if reason else c.pressed if hit.hovered else c.raised,
        6,
        c.line if reason else c.edge,
    )
    ui.circle(box.x + 22, box.y + 17, 8, c.gold if not reason else c.third, 1.6)
    if hit.hovered and not reason:
        ui.circle(box.x + 22, box.y + 17, 4, c.gold)
    ui.text(box.x + INDENT, box.y + 5, answer.title, 15, c.third if reason else c.text, "bold")
    words = Box(box.x + INDENT, box.y + 27, box.w - INDENT - 16, box.h - 27)
    below = words.y + ui.paragraph(words, reason or answer.text, 13, c.bad if reason else c.second)
    if not reason:
        ui.paragraph(words._replace(y=below), answer.effects, 13, c.second)
    ui.focus_ring(id, box)
    return order if hit.clicked and not reason else None


def draw_prospect(ui: Ui, view: View, option: str, query: SlowQuery[Prospect | None], box: Box) -> None:
    """Draw the chance that an appeal is granted, at the top right of its option."""
    c, prospect = ui.colours, view.latest(query)
    if view.is_pending(query):
        ui.text(box.right - 14, box.y + 3, "…", 14, c.third, "bold", "right")
    elif prospect is not None:
        text = translate("{chance} granted", chance=percent(prospect.chance))
        if prospect.instrument != option:
            text = translate("ruled out; {what} {chance}", what=translate_term(prospect.instrument), chance=text)
        ui.text(box.right - 14, box.y + 3, text, 14, c.good if prospect.chance_of(option) >= 0.5 else c.gold, "bold", "right")
        if prospect.likely is not None:
            low, high = prospect.likely
            spread = translate("likely {low} to {high} %", low=f"{100 * low:.0f}", high=f"{100 * high:.0f}")
            ui.text(box.right - 14, box.y + 23, spread, 13, c.third, align="right")
