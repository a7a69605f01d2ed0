"""A member's card on the calendar's screen: its odds, its words, and what it asks or is owed."""

from functools import partial

from sim.game.view.calendar import Answer, AskView, Odds
from sim.gui.i18n import translate, translate_plural
from sim.gui.kit.boxes import Box
from sim.gui.kit.theme import mix_colours
from sim.gui.kit.tooltips import Tip
from sim.gui.screens.common.calendar_text import UNKNOWN, describe_bill, format_shift
from sim.gui.screens.summit.board import Board
from sim.gui.screens.summit.canvas import Canvas
from sim.gui.screens.voting.council_members import face_of
from sim.gui.view_state import View
from sim.vocab.number_format import percent

STATUS_WORDS = {
    "offered": "Asks", "owed": "You pledged", "kept": "You kept your word", "broken": "You broke your word",
    "released": "No longer owed",
}  # fmt: skip
STATUS_HUES = {"offered": "second", "owed": "violet", "kept": "good", "broken": "danger", "taken": "bad", "released": "third"}
VOTE_WORDS = {"yes": "Votes yes", "no": "Votes no", "abstain": "Abstains"}
VOTE_HUES = {"yes": "good", "no": "bad", "abstain": "second"}
ROOMY = 190.0
"""The width from which a card has a large portrait and the member's own line. A narrower one has the line in its tooltip."""
ASK_HEIGHT = 126.0
MOST_NOTES = 3
"""The notes that fit below an ask. The card's tooltip has them all."""
LIKELY_VETO = 0.25
"""The chance of a no from which a card is marked."""


def quote(line: str) -> str:
    """Put a line in quotation marks. An empty one stays empty."""
    return translate("“{line}”", line=line) if line else ""


def line_of(board: Board, state: str) -> str:
    """Return why a member hesitates, in its own words, or ""."""
    ally = board.calendar.entry.allies.get(state)
    return quote(board.calendar.say(ally.line)) if ally is not None else ""


def warnings_of(view: View, board: Board, ask: AskView) -> list[str]:
    """Return whose red line keeping an ask crosses, and who else is owed the same thing."""
    offended = [ask.entry.offends] if board.members.get(ask.entry.offends or "") else []
    return [
        *(translate("Crosses a red line: {state}", state=view.state_name(state)) for state in offended),
        *(translate("Also pledged to: {state}", state=view.state_name(state)) for state in dict.fromkeys(ask.conflicts)),
    ]


def notes_of(board: Board, state: str) -> list[tuple[str, str]]:
    """Return a member's earlier pledges and its red lines that can still matter, each with the name of its colour."""
    say, main = board.calendar.say, board.main_ask(state)
    owed = (ask for ask in board.asks if ask.entry.holder == state and ask.status == "owed" and ask.occasions and ask != main)
    lines = (ask for ask in board.asks if ask.entry.offends == state and ask.status in ("offered", "owed") and ask.occasions)
    return [
        *((translate("You owe: {ask}", ask=say(ask.entry.title)), "violet") for ask in owed),
        *((translate("Red line: {ask}", ask=say(ask.entry.title)), "danger") for ask in lines),
    ]


def member_tip(view: View, board: Board, state: str) -> Tip:
    """Return a member's tooltip, which has what a narrow card leaves out."""
    note = "\n".join(filter(None, (line_of(board, state), *(words for words, _ in notes_of(board, state)))))
    return Tip(view.state_name(state), note=note, flag=view.flag(state))


def draw_member(
    canvas: Canvas, view: View, board: Board, state: str, box: Box, selected: Answer | None, is_on: bool, vote: str
) -> bool:
    """Draw a member's card, and return whether it was pressed.

    Args:
        selected: The answer whose effect on the member's odds is shown.
        is_on: Whether the card is the selected one.
        vote: How the member has just voted at the summit, or "".
    """
    c, inner, is_roomy = canvas.colours, box.inset(12 if box.w >= ROOMY else 8, 10), box.w >= ROOMY
    outlook, is_motion = board.readings.outlook, selected is not None and bool(selected.votes)
    odds = after = outlook.odds.get(state) if outlook is not None else None
    if selected is not None:
        odds, after = (selected.votes.get(state),) * 2 if is_motion else (odds, selected.after.odds.get(state))
    edge = c.gold if is_on else c.bad if after is not None and after.no >= LIKELY_VETO else c.line
    notes = notes_of(board, state)
    if len(notes) > MOST_NOTES:
        notes[MOST_NOTES - 1 :] = [(translate_plural("{n} more", "{n} more", len(notes) - MOST_NOTES + 1), "second")]
    has_line = is_roomy and len(notes) < 2
    tell = None if has_line else partial(member_tip, view, board, state)
    hit = canvas.hit(f"summit.member.{state}", box, view.state_name(state), is_on, tell)
    fill = mix_colours(c.bar, c.gold, 0.09) if is_on else c.raised if hit.hovered else c.bar
    canvas.box(box, fill, 8, getattr(c, VOTE_HUES[vote]) if vote else edge, 2 if vote or is_on else 1)
    (office, hue), side = face_of(view, state), 54.0 if is_roomy else 36.0
    canvas.face(office, getattr(c, hue), inner.x, inner.y, side, view.flag(state))
    beside = Box(inner.x + side + 12, inner.y + side / 2 - 23, inner.w - side - 12, 26)
    canvas.text(beside, view.state_name(state), 20, c.text, "bold")
    if odds is not None:
        is_motion = is_motion or bool(vote)
        subject = translate("on this motion") if is_motion else translate("on the ruling")
        canvas.text(beside._replace(y=beside.bottom, h=17), subject, 14, c.gold if is_motion else c.third)
    y = inner.y + side + 8
    if vote:
        canvas.box(Box(inner.x, y, inner.w, 30), mix_colours(c.bar, getattr(c, VOTE_HUES[vote]), 0.25), 5)
        canvas.text(Box(inner.x, y, inner.w, 30), translate(VOTE_WORDS[vote]), 18, c.text, "bold", "middle")
    elif odds is not None and after is not None:
        draw_odds(canvas, odds, after, Box(inner.x, y, inner.w, 32))
    else:
        canvas.paragraph(Box(inner.x, y, inner.w, 34), describe_absence(board, state), 15, c.bad if outlook else c.second)
    y += 36
    if has_line:
        canvas.paragraph(Box(inner.x, y, inner.w, 50), line_of(board, state), 13, c.second)
        y += 52
    ask_box = Box(inner.x, y, inner.w, min(ASK_HEIGHT * (1.0 if is_roomy else 1.2), inner.bottom - y - 32))
    draw_ask(canvas, view, board, board.main_ask(state), ask_box)
    y = ask_box.bottom + 4
    for left, (words, tint) in zip(range(len(notes), 0, -1), notes, strict=True):
        foot = Box(inner.x, y, inner.w, (box.bottom - 3 - y) / left)
        y += canvas.paragraph(foot, words, 14, mix_colours(getattr(c, tint), c.text, 0.25))
    return hit.clicked


def describe_absence(board: Board, state: str) -> str:
    """Say why a member has no odds."""
    if not board.members[state]:
        return translate("Has left the alliance: no vote")
    if board.calendar.stage != "open":
        return translate("The council shows its vote")
    return translate("Stays away from the council: no vote") if board.readings.outlook is not None else UNKNOWN


def draw_odds(canvas: Canvas, before: Odds, after: Odds, box: Box) -> None:
    """Draw the chances of a yes from the left and of a veto from the right. What an answer would change is dimmed."""
    c, track = canvas.colours, box._replace(h=9)
    canvas.box(track, c.edge, 4.5)
    for share, strength in ((max, 0.5), (min, 1.0)):
        yes, no = track.w * share(before.yes, after.yes), track.w * share(before.no, after.no)
        canvas.box(track._replace(w=yes), mix_colours(c.edge, c.good, strength), 4.5)
        canvas.box(track._replace(x=track.right - no, w=no), mix_colours(c.edge, c.bad, strength), 4.5)
    yes, no = (
        translate("yes {chance}", chance=format_shift(before.yes, after.yes)),
        translate("veto {chance}", chance=percent(after.no)),
    )
    split = box.w * canvas.width(yes, 16) / (canvas.width(yes, 16) + canvas.width(no, 16))
    canvas.text(Box(box.x, box.y + 11, split - 3, 21), yes, 16, c.good)
    ink = c.bad if after.no >= LIKELY_VETO else c.second
    canvas.text(Box(box.x + split + 3, box.y + 11, box.w - split - 3, 21), no, 16, ink, align="right")


def draw_ask(canvas: Canvas, view: View, board: Board, ask: AskView | None, box: Box) -> None:
    """Draw what a member asks or is owed, with its bill and, at a visit, what pledging it does for the ruling."""
    c, inner, calendar = canvas.colours, box.inset(9, 6), board.calendar
    if ask is None:
        canvas.box(box, c.bar, 6, c.line)
        canvas.text(inner, translate("Asks for nothing"), 15, c.third, align="middle")
        return
    hue, is_live = getattr(c, STATUS_HUES[ask.status]), ask.status in ("offered", "owed")
    is_owed = ask.status == "owed"
    canvas.box(box, mix_colours(c.bar, hue, 0.13) if is_owed else c.bar, 6, hue if is_owed else c.edge)
    if ask.status == "taken":
        label = translate("Taken by {rival}", rival=calendar.say(calendar.entry.rival.name))
    else:
        label = translate(STATUS_WORDS[ask.status])
    answer, used = board.answer(f"visit:pledge:{ask.entry.holder}"), 0.0
    if answer is not None and board.readings.ruling is not None:
        shift = format_shift(board.readings.ruling, answer.after.ruling)
        shift = translate("ruling {chance}", chance=shift) if box.w >= ROOMY else shift
        used = 6 + canvas.text(Box(inner.x + 40, inner.y, inner.w - 40, 17), shift, 15, c.gold, "bold", "right")
    canvas.text(Box(inner.x, inner.y, inner.w - used, 17), label.upper(), 12, hue, "bold")
    title = Box(inner.x, inner.y + 19, inner.w, (inner.h - 19) * 0.52)
    y = title.y + 2 + canvas.paragraph(title, calendar.say(ask.entry.title), 17, c.text if is_live else c.third, "medium")
    rest = Box(inner.x, y, inner.w, box.bottom - y - 2)
    if not is_live:
        canvas.paragraph(rest, calendar.say(ask.entry.taken) if ask.status == "taken" else "", 14, c.second)
        return
    is_due = bool(ask.occasions) or (board.call is not None and board.call[0] == ask)
    bill = describe_bill(ask.entry.bill) if is_due else translate("Can no longer be called")
    warnings = " · ".join(warnings_of(view, board, ask)) if is_due else ""
    used = canvas.paragraph(rest._replace(h=rest.h / 2) if warnings else rest, bill, 14, c.second)
    canvas.paragraph(Box(rest.x, y + used, rest.w, rest.h - used), warnings, 14, c.bad)
