"""A member's card on the calendar's screen: its odds, its words, and what it asks or is owed."""

from functools import partial

from sim.game.view.calendar import Answer, Odds
from sim.game.view.calendar_records import offence_against
from sim.gui.i18n import translate, translate_plural
from sim.gui.kit.boxes import Box
from sim.gui.kit.portrait_drawing import Mood
from sim.gui.kit.theme import mix_colours
from sim.gui.kit.tooltips import Tip
from sim.gui.screens.common.calendar_text import UNKNOWN, format_shift
from sim.gui.screens.summit.board import Board
from sim.gui.screens.summit.canvas import Canvas
from sim.gui.screens.summit.slips import describe_result, draw_slip, read_slip
from sim.gui.screens.voting.council_members import face_of
from sim.gui.view_state import View
from sim.vocab.number_format import percent

VOTE_WORDS = {"yes": "Votes yes", "no": "Votes no", "abstain": "Abstains"}
VOTE_HUES = {"yes": "good", "no": "bad", "abstain": "second"}
VOTE_MOODS: dict[str, Mood] = {"yes": "pleased", "no": "angry", "abstain": "neutral"}
ROOMY = 190.0
"""The width from which a card has a large portrait and the member's own line. A narrower one has the line in its tooltip."""
FEW = 5
"""The most members whose cards say whom they can lobby in words. More show an arrow, which the tooltip explains."""
ASK_HEIGHT, SCENE_HEIGHT = 136.0, 76.0
MOST_NOTES, NOTE_HEIGHT = 4, 16.0
"""The notes that fit below an ask. The card's tooltip has them all."""
LIKELY_VETO = 0.25
"""The chance of a no from which a card is marked."""
LIKELY_YES = 0.6
RELATION_HUES = {"friend": "good", "betrayed": "danger"}


def quote(line: str) -> str:
    """Give a line to an envoy, because no real leader has said it. An empty one stays empty."""
    return translate("Envoy: “{line}”", line=line) if line else ""


def line_of(board: Board, state: str) -> str:
    """Return what a member thinks of the player, in its own words, or ""."""
    ally, relation = board.calendar.entry.allies.get(state), board.allies[state].relation if state in board.allies else ""
    if ally is None:
        return ""
    is_owed = any(ask.entry.holder == state and ask.status == "owed" for ask in board.asks)
    line = {"friend": ally.friend, "betrayed": ally.betrayed}.get(relation, ally.hopeful if is_owed else None)
    if relation != "betrayed" and offence_against(board.asks, state):
        return ""
    return quote(board.calendar.say(line or ally.line))


def mood_of(board: Board, state: str, odds: Odds | None, vote: str) -> Mood:
    """Return a leader's expression: by the vote just cast, else by a broken word, else by the odds on the card."""
    relation = board.allies[state].relation
    if vote:
        return VOTE_MOODS[vote]
    if relation == "betrayed":
        return "angry"
    if odds is not None and odds.no >= LIKELY_VETO:
        return "worried"
    if odds is not None and odds.yes >= LIKELY_YES:
        return "pleased" if relation == "friend" else "hopeful"
    return "neutral"


def ally_scene(board: Board, state: str) -> str:
    """Return the illustration of a member's country, or ""."""
    ally = board.calendar.entry.allies.get(state)
    return ally.scene or "" if ally is not None else ""


def notes_of(view: View, board: Board, state: str) -> list[tuple[str, str]]:
    """Return a member's news, and its earlier pledges and red lines that can still matter, each with the name of its colour."""
    say, main, news = board.calendar.say, board.main_ask(state), [board.drifts[state]] if state in board.drifts else []
    if board.allies[state].is_boycotting:  # its box then shows no ask
        main = None
    if offence_against(board.asks, state):
        news.append((translate("You have crossed its red line."), "danger"))
    owed = (ask for ask in board.asks if ask.entry.holder == state and ask.status == "owed" and ask.occasions and ask != main)
    statuses = ("offered", "owed") if board.steps_left("visit") else ("owed",)
    live = (ask for ask in board.asks if ask.status in statuses and (ask.occasions or ask in (board.call or ())))
    lines = (
        translate("Red line: your pledge to {state}", state=view.the_state(ask.entry.holder))
        if ask.status == "owed"
        else translate("Red line: what {state} wants", state=view.the_state(ask.entry.holder))
        for ask in live
        if ask.entry.offends == state
    )
    return [
        *news,
        *((translate("You owe: {ask}", ask=say(ask.entry.title)), "violet") for ask in owed),
        *((line, "danger") for line in dict.fromkeys(lines)),
    ]


def member_tip(view: View, board: Board, state: str) -> Tip:
    """Return a member's tooltip, which has what a narrow card leaves out."""
    lines, sways = [line_of(board, state), *(words for words, _ in notes_of(view, board, state))], board.allies[state].sways
    if sways:
        name = view.the_state(sways)
        lines.append(translate("If it returns a favour in the last night, {state} warms too.", state=name))
        lines.append(translate("If you betray it, {state} cools too.", state=name))
    if board.allies[state].is_leading:
        lines.append(translate("It leads the alliance: when it warms or cools, all the others follow a little."))
    note = "\n".join(filter(None, lines))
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
    notes = notes_of(view, board, state)
    if len(notes) > MOST_NOTES:
        notes[MOST_NOTES - 1 :] = [(translate_plural("{n} more", "{n} more", len(notes) - MOST_NOTES + 1), "second")]
    is_few = len(board.members) <= FEW
    has_line = is_roomy and len(notes) < 2
    says_all = has_line and board.kind in ("visit", "phone") and is_few
    tell = None if says_all else partial(member_tip, view, board, state)
    hit = canvas.hit(f"summit.member.{state}", box, view.state_name(state), is_on, tell)
    fill = mix_colours(c.bar, c.gold, 0.09) if is_on else c.raised if hit.hovered else c.bar
    canvas.box(box, fill, 8, getattr(c, VOTE_HUES[vote]) if vote else edge, 2 if vote or is_on else 1)
    if scene := ally_scene(board, state):
        canvas.scene(scene, Box(box.x + 2, box.y + 2, box.w - 4, SCENE_HEIGHT), 0.62, 6, c.bar)
    if board.plot is not None and state in board.plot.targets:
        draw_target_tag(canvas, box)
    face, hue = face_of(view, state, mood_of(board, state, after, vote))
    side = 36.0 if not is_roomy else 54.0 if is_few else 44.0
    canvas.face(face, getattr(c, hue), inner.x, inner.y, side, view.flag(state))
    beside = Box(inner.x + side + 12, inner.y + (4 if is_roomy else -5), inner.w - side - 12, 26)
    canvas.text(beside, view.state_name(state), 20, c.text, "bold")
    ally, below = board.allies[state], beside._replace(y=beside.bottom, h=17)
    if odds is not None and (is_motion or vote):
        canvas.text(below, translate("on this motion"), 14, c.gold)
    elif ally.sways and (ally.relation == "friend" or not board.is_night):
        words = translate("leads; can lobby {state}", state=view.state_name(ally.sways))
        words = words if ally.is_leading else translate("can lobby {state}", state=view.state_name(ally.sways))
        canvas.text(below, words if is_few else f"→ {view.state_name(ally.sways)}", 14, c.text)
    elif odds is not None:
        canvas.text(below, translate("on the ruling"), 14, c.third)
    y = inner.y + side + 8
    if vote:
        canvas.box(Box(inner.x, y, inner.w, 30), mix_colours(c.bar, getattr(c, VOTE_HUES[vote]), 0.25), 5)
        canvas.text(Box(inner.x, y, inner.w, 30), translate(VOTE_WORDS[vote]), 18, c.text, "bold", "middle")
    elif odds is not None and after is not None:
        has_veto = is_motion or board.rule.is_blocked_by_any_no or state in board.rule.vetoes
        draw_odds(canvas, odds, after, has_veto, Box(inner.x, y, inner.w, 32))
    else:
        canvas.paragraph(Box(inner.x, y, inner.w, 34), describe_absence(board, state), 15, c.bad if outlook else c.second)
    y += 36
    if has_line:
        ink = getattr(c, RELATION_HUES.get(ally.relation, "second"))
        is_belied = ally.relation == "friend" and vote == "no"
        high = 52 if is_few else 69  # a narrower card needs a fourth line, for which its portrait is smaller
        canvas.paragraph(Box(inner.x, y, inner.w, high), "" if is_belied else line_of(board, state), 14, ink)
        y += high + 4
    ask_box = Box(
        inner.x, y, inner.w, min(ASK_HEIGHT * (1.0 if is_roomy else 1.2), inner.bottom - y - NOTE_HEIGHT * max(2, len(notes)))
    )
    draw_slip(canvas, read_slip(view, board, state), describe_result(board, state), ask_box)
    y = ask_box.bottom + 4
    for left, (words, tint) in zip(range(len(notes), 0, -1), notes, strict=True):
        foot = Box(inner.x, y, inner.w, (box.bottom - 3 - y) / left)
        y += canvas.paragraph(foot, words, 14, mix_colours(getattr(c, tint), c.text, 0.25))
    return hit.clicked


def draw_target_tag(canvas: Canvas, card: Box) -> None:
    """Mark the card of a member at which the rival's plot is aimed."""
    words = translate("Target of the plot").upper()
    wide = min(card.w - 56, canvas.width(words, 11, "bold") + 12)
    tag = Box(card.right - wide - 3, card.y + 3, wide, 14)
    canvas.box(tag, canvas.colours.bad, 4)
    canvas.text(tag, words, 11, canvas.colours.bar, "bold", "middle")


def describe_absence(board: Board, state: str) -> str:
    """Say why a member has no odds."""
    if not board.members[state]:
        return translate("Has left the alliance: no vote")
    if board.calendar.stage != "open":
        return translate("The council shows its vote")
    return translate("Stays away from the council: no vote") if board.readings.outlook is not None else UNKNOWN


def draw_odds(canvas: Canvas, before: Odds, after: Odds, has_veto: bool, box: Box) -> None:
    """Draw the chances of a yes from the left and of a no from the right. What an answer would change is dimmed."""
    c, track = canvas.colours, box._replace(h=9)
    canvas.box(track, c.edge, 4.5)
    for share, strength in ((max, 0.5), (min, 1.0)):
        yes, no = track.w * share(before.yes, after.yes), track.w * share(before.no, after.no)
        canvas.box(track._replace(w=yes), mix_colours(c.edge, c.good, strength), 4.5)
        canvas.box(track._replace(x=track.right - no, w=no), mix_colours(c.edge, c.bad, strength), 4.5)
    yes, chance = translate("yes {chance}", chance=format_shift(before.yes, after.yes)), percent(after.no)
    no = translate("veto {chance}", chance=chance) if has_veto else translate("no {chance}", chance=chance)
    split = box.w * canvas.width(yes, 16) / (canvas.width(yes, 16) + canvas.width(no, 16))
    canvas.text(Box(box.x, box.y + 11, split - 3, 21), yes, 16, c.good)
    ink = c.bad if after.no >= LIKELY_VETO else c.second
    canvas.text(Box(box.x + split + 3, box.y + 11, box.w - split - 3, 21), no, 16, ink, align="right")
