"""An ally's card in a calendar's crisis: what it was pledged, what came of that, and how it votes."""

from sim.game.view.calendar import AskView
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.theme import mix_colours
from sim.gui.screens.summit.board import Board
from sim.gui.screens.summit.canvas import Canvas
from sim.gui.screens.summit.members import ROOMY, SCENE_HEIGHT, VOTE_HUES, VOTE_WORDS, ally_scene, line_of
from sim.gui.screens.summit.slips import STATUS_HUES, STATUS_WORDS
from sim.gui.screens.voting.council_members import face_of
from sim.gui.view_state import View

ABSENCE_WORDS = {"absent": "Stays away", "barred": "Has no vote"}
ENTRY, WITH_SCENE = 58.0, 112.0
"""The height of an ask on a card, and that from which it also tells what followed."""


def record_of(board: Board, state: str) -> list[AskView]:
    """Return an ally's asks that were pledged or that the rival took, oldest first."""
    asks = (ask for ask in board.asks if ask.entry.holder == state and ask.status not in ("offered", "withdrawn"))
    return sorted(asks, key=lambda ask: ask.since)


def draw_ally(canvas: Canvas, view: View, board: Board, state: str, box: Box, odds: str, vote: str = "") -> None:
    """Draw an ally's card. `odds` is its chance of a yes in words, and `vote` one of `kinds.CHOICES` once it is revealed."""
    c, inner = canvas.colours, box.inset(12 if box.w >= ROOMY else 8, 10)
    hue, ballot = getattr(c, VOTE_HUES.get(vote, "second")), translate((VOTE_WORDS | ABSENCE_WORDS)[vote]) if vote else ""
    canvas.box(box, mix_colours(c.bar, hue, 0.1) if vote else c.bar, 8, hue if vote else c.line, 2 if vote else 1)
    if scene := ally_scene(board, state):
        canvas.scene(scene, Box(box.x + 2, box.y + 2, box.w - 4, SCENE_HEIGHT), 0.62, 6, c.bar)
    canvas.hit(f"war.ally.{state}", box, f"{view.state_name(state)}: {ballot or odds}", focusable=False)
    (office, tint), side = face_of(view, state), 54.0 if box.w >= ROOMY else 36.0
    canvas.face(office, getattr(c, tint), inner.x, inner.y, side, view.flag(state))
    beside = Box(inner.x + side + 12, inner.y + side / 2 - 23, inner.w - side - 12, 26)
    canvas.text(beside, view.state_name(state), 20, c.text, "bold")
    canvas.text(beside._replace(y=beside.bottom, h=19), odds, 15, c.text)
    y = inner.y + side + 8
    if box.h >= 300:
        banner = Box(inner.x, y, inner.w, 44)
        canvas.box(banner, mix_colours(c.bar, hue, 0.4) if vote else c.raised, 6)
        canvas.text(banner.inset(4, 0), ballot or "?", 24, c.text if vote else c.third, "bold", "middle")
        y = banner.bottom + 10
    draw_record(canvas, board, state, Box(inner.x, y, inner.w, inner.bottom - y))


def draw_record(canvas: Canvas, board: Board, state: str, box: Box) -> None:
    """Draw what became of each of an ally's asks. One that was pledged nothing says why it hesitates."""
    c, say, asks = canvas.colours, board.calendar.say, record_of(board, state)
    if all(ask.status == "taken" for ask in asks):
        canvas.text(box._replace(h=17), translate("You pledged nothing").upper(), 13, c.third, "bold")
        room = Box(box.x, box.y + 20, box.w, box.h - 20 - ENTRY * len(asks))
        used = 26 + (canvas.paragraph(room, line_of(board, state), 16, c.second) if room.h >= 50 else 0.0)
        box = Box(box.x, box.y + used, box.w, box.h - used)
    for left, ask in zip(range(len(asks), 0, -1), asks, strict=True):
        high, y = box.h / left, box.y
        label = translate("Taken by {rival}", rival=say(board.calendar.entry.rival.name))
        label = label if ask.status == "taken" else translate(STATUS_WORDS[ask.status])
        canvas.text(box._replace(h=17), label.upper(), 13, getattr(c, STATUS_HUES[ask.status]), "bold")
        y += 18 + canvas.paragraph(Box(box.x, y + 18, box.w, min(42.0, high - 20)), say(ask.entry.title), 16, c.text, "medium")
        scene = {"kept": ask.entry.kept, "broken": ask.entry.broken, "taken": ask.entry.taken}.get(ask.status)
        if high >= WITH_SCENE:
            y += 2 + canvas.paragraph(Box(box.x, y + 2, box.w, box.y + high - y - 6), say(scene), 14, c.second)
        y = min(y + 8, box.y + high)
        box = Box(box.x, y, box.w, box.bottom - y)
