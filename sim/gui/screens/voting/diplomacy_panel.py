"""The diplomacy panel: motions and reforms that the player can table, offers about membership, and deals with their due dates."""

from collections.abc import Callable

import numpy as np

from sim.game.turns.schedule import turn_of
from sim.game.view.bargains import Deal
from sim.game.view.council import Action
from sim.gui.date_format import short_day, translate_refusal
from sim.gui.i18n import translate, translate_term
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.tooltips import Tip, TipRow
from sim.gui.kit.widgets import button, choice_chip, explain, tabs
from sim.gui.screens.common.panel import Flow, body, empty_panel, head
from sim.gui.screens.voting.offer_rows import (
    HEADER,
    ROW,
    answer_words,
    draw_header,
    draw_row,
    influence_words,
    last_offer,
    offer_row,
)
from sim.gui.view_state import View
from sim.orders.order import is_clause_motion
from sim.report.names import sentence_case
from sim.vocab.number_format import percent

REQUEST_WORDS = {"stay": "to stay", "leave": "to leave", "join": "to apply"}
STATUS_WORDS = {"kept": "kept", "broken": "broken", "lapsed": "lapsed"}


def diplomacy_panel(ui: Ui, view: View, box: Box) -> None:
    """Draw the panel. It also stands in for the council while no motion is pending."""
    if view.seat is None or view.absent(view.seat):
        idle = translate("No motion is before the council. New motions appear here.")
        empty_panel(ui, view, box, "gavel", translate("Council"), translate("You are only watching.") if view.motions() else idle)
        return
    ui.fill(box.inset(3), ui.colours.panel)
    y = head(ui, view, box, "handshake", translate("Diplomacy"), translate_term(view.focus))
    known = ui.memory.get("diplomacy.tab")
    titles = [translate("Motions"), translate("Membership"), translate("Deals and promises")]
    tab = tabs(ui, "diplomacy.tab", Box(box.x + 16, y, box.w - 32, 30), titles, known if isinstance(known, int) else 0)
    ui.memory["diplomacy.tab"] = tab
    with body(ui, f"diplomacy.{tab}", box, y + 40, box.bottom - 10) as flow:
        (motions_tab, membership_tab, deals_tab)[tab](ui, view, view.seat, flow)


# -- motions --


def motions_tab(ui: Ui, view: View, seat: str, flow: Flow) -> None:
    """Draw the pending motions, then the reforms and routine motions that the player can table."""
    council = view.seen.council
    if not view.motions():
        flow.words(translate("No motion is before the council. New motions appear here."), 13)
    for serial, motion in council.pending().items():
        words = sentence_case(motion.title)
        if button(ui, f"diplomacy.pending.{serial}", flow.take(32, 6), words, "gavel", on=True, size=14, align="left"):
            view.show_motion(serial)
    if refusal := council.calendar_refusal():
        flow.words(sentence_case(translate_refusal(refusal.text)), 13)
        return
    own, reforms = council.proposals(), council.reforms()
    treaty = [one for one in own if is_clause_motion(one.order)]
    wanted = [one for one in own if one.order.kind == "amend" and all(one.order != other.order for other in (*reforms, *treaty))]
    sections = (
        *([(translate("Change a clause of the treaty"), treaty)] if treaty else []),
        (translate("Change the charter at the next session"), wanted + reforms),
        (translate("Table a motion"), [one for one in own if one.order.kind != "amend"]),
    )
    for title, actions in sections:
        flow.title(title, translate("chance as things stand"))
        for action in actions:
            proposal_row(ui, view, action, flow.take(44, 4))
    if button(ui, "diplomacy.clauses", flow.take(34), translate("All clauses"), "file-pen-line", size=14):
        view.dialog = ("amend", view.focus)


def proposal_row(ui: Ui, view: View, action: Action, row: Box) -> None:
    """Draw a motion that the player can table, with its likely support. A click asks for confirmation."""
    c, order = ui.colours, action.order
    id = f"diplomacy.table.{order.option if order.kind == 'propose' else order.subject}"
    id += f".{order.value:g}" if order.kind == "amend" else ""
    label, reason = sentence_case(action.label), translate_refusal(action.refusal.text) if action.refusal else ""
    support = None if reason else view.latest(view.seen.council.support(order))
    chance = percent(support.chance) if support else ""
    hit = ui.hit(id, row, text=f"{label} {chance}".strip(), state=f"disabled: {reason}" if reason else "", group="diplomacy.rows")
    ui.box(row, c.bar if reason else c.pressed if hit.hovered else c.raised, 5, c.line if reason else c.edge)
    room = row.w - 76
    ui.text(
        row.x + 10, row.y + 3, label, ui.fitting(label, 14, room, "medium"), c.third if reason else c.text, "medium", most=room
    )
    said = reason or influence_words(view, action.price.influence)
    if support and support.doubters:
        doubters = ", ".join(view.state_name(state) for state in support.doubters)
        said += " · " + translate("To win: {states}.", states=doubters)
    ui.text(row.x + 10, row.y + 22, said, 13, c.third if reason else c.second, most=room)
    if support:
        ui.text(row.right - 10, row.y + 10, chance, 16, c.good if support.chance >= 0.5 else c.gold, "bold", "right")
    ui.focus_ring(id, row, 5)
    votes = [TipRow(view.state_name(state), percent(yes)) for state, yes in support.ayes] if support else []
    explain(ui, id, row, lambda: Tip(translate("Likely support"), chance, votes, f"{label}.\n{sentence_case(said)}"))
    if hit.clicked and reason:
        ui.sounds.append("refuse")
    elif hit.clicked:
        view.dialog = ("sure", action)


# -- membership --


def membership_tab(ui: Ui, view: View, seat: str, flow: Flow) -> None:
    """Draw the other members and then the outsiders, friendliest first. The selected state lists the offers to it."""
    if refusal := view.seen.council.calendar_refusal():
        flow.words(sentence_case(translate_refusal(refusal.text)), 13)
        return
    names, world, members = view.game.names, view.snapshot.world, view.snapshot.members()
    by_ties = (names.states[int(index)] for index in np.argsort(-world.pairs["affinity"][:, names.state(seat)], kind="stable"))
    others = [state for state in by_ties if state != seat and state not in view.yet_to_come]
    for title, is_member in ((translate("Members"), True), (translate("Outside the alliance"), False)):
        flow.title(title)
        for state in (state for state in others if (state in members) == is_member):
            row, is_open, id = flow.take(30, 4), ui.memory.get("diplomacy.whom") == state, f"diplomacy.state.{state}"
            hit = ui.hit(id, row, text=view.state_name(state), state="on" if is_open else "", group="diplomacy.states")
            ui.box(row, ui.colours.pressed if hit.hovered else ui.colours.bar, 5, ui.colours.gold if is_open else ui.colours.line)
            ui.flag(view.flag(state), row.x + 10, row.y + 8, 14)
            ui.text(row.x + 42, row.y + 4, view.state_name(state), 15, ui.colours.text, "medium", most=row.w - 80)
            ui.icon("chevron-down" if is_open else "chevron-right", row.right - 24, row.y + 8, 15, ui.colours.second)
            ui.focus_ring(id, row, 5)
            if hit.clicked:
                ui.memory["diplomacy.whom"] = None if is_open else state
            if is_open:
                draw_membership_offers(ui, view, state, ("stay", "leave") if is_member else ("join",), flow)


def draw_membership_offers(ui: Ui, view: View, whom: str, requests: tuple[str, ...], flow: Flow) -> None:
    """Draw the choice of request, the last answer and the offers to one state."""
    c, known, line = ui.colours, ui.memory.get("diplomacy.request"), flow.take(26)
    request = str(known) if known in requests else requests[0]
    x = line.x + ui.text(line.x, line.y + 2, translate("Ask it"), 14, c.gold, "medium") + 10
    for name in requests:
        pressed, wide = choice_chip(
            ui, f"diplomacy.request.{name}", x, line.y + 1, translate(REQUEST_WORDS[name]), name == request
        )
        x += wide + 4
        if pressed:
            ui.memory["diplomacy.request"] = name
    if (last := last_offer(view, whom, (request,))) is not None:
        flow.words(f"{short_day(last.opened)} · {answer_words(view, last)}", 14, c.bad if last.stage == "refused" else c.good)
    offers = view.latest(view.seen.council.membership_offers(whom, request))
    if offers and offers[0].give == "none" and offers[0].refusal is not None:
        flow.words(sentence_case(translate_refusal(offers[0].refusal.text)), 13)
    elif offers:
        draw_header(ui, view, flow.take(HEADER), translate("You give"), has_motion=False)
        for offer in offers:
            row = offer_row(view, offer, f"diplomacy.offer.{whom}", has_motion=False)
            draw_row(ui, view, row, flow.take(ROW - 3, 3), f"diplomacy.state.{whom}", has_motion=False)
    flow.y += 8


# -- deals --


def debtors(deal: Deal) -> list[str]:
    """Return the states that still owe their side of a deal."""
    sides = ((deal.giver, deal.give_status), (deal.taker, deal.get_status))
    return [state for state, status in sides if deal.stage == "agreed" and status == "owed"]


def deals_tab(ui: Ui, view: View, seat: str, flow: Flow) -> None:
    """Draw the player's open offers, what it owes, what it is owed, and its latest finished deals."""
    left = view.seen.council.deals()
    if not left and view.seen.council.calendar_refusal() is None:
        flow.words(translate("You have made no deals. Select a member in the council to bargain for its vote."))
    sections: tuple[tuple[str, Callable[[Deal], bool]], ...] = (
        (translate("Awaiting an answer"), lambda deal: deal.stage == "offered"),
        (translate("You owe"), lambda deal: seat in debtors(deal)),
        (translate("Owed to you"), lambda deal: bool(debtors(deal))),
        (translate("Finished"), lambda deal: True),
    )
    for title, belongs in sections:
        found, left = [deal for deal in left if belongs(deal)], [deal for deal in left if not belongs(deal)]
        if found:
            flow.title(title)
        for deal in sorted(found, key=lambda deal: deal.due.toordinal() if debtors(deal) else -deal.number):
            deal_row(ui, view, deal, flow)


def deal_row(ui: Ui, view: View, deal: Deal, flow: Flow) -> None:
    """Draw a deal with its due date or its outcome, and a button if it awaits the player's answer."""
    c, words, id = ui.colours, sentence_case(deal.text), f"diplomacy.deal.{deal.number}"
    asked = next((one for one in view.waiting() if one.kind in ("deal", "keep") and one.subject == deal.number), None)
    row = flow.take(ui.paragraph_height(flow.w - 130, words, 14) + 32, 4)
    outcome = next((one for one in ("broken", "lapsed", "kept") if one in (deal.get_status, deal.give_status)), "kept")
    status, colour = translate(STATUS_WORDS[outcome]), c.bad if outcome == "broken" else c.second
    if deal.stage == "refused":
        status, colour = translate("refused"), c.second
    elif deal.stage == "offered":
        status, colour = translate("answer by {day}", day=short_day(asked.deadline)) if asked else translate("offered"), c.gold
    elif debtors(deal):
        status, colour = translate("due by {day}", day=short_day(deal.due)), c.gold
    ui.hit(id, row, text=words, state=status, group="diplomacy.deals")
    ui.box(row, c.bar, 5, c.line)
    ui.paragraph(Box(row.x + 10, row.y + 5, row.w - 130, row.h), words, 14, c.text)
    ui.text(row.x + 10, row.bottom - 23, f"{short_day(deal.opened)} · {status}", 13, colour, "medium")
    ui.focus_ring(id, row, 5)
    if asked and button(ui, f"{id}.answer", Box(row.right - 112, row.y + 8, 104, 30), translate("Answer"), size=14):
        view.present(turn_of(asked))
