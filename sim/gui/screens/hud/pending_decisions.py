"""Banners below the top bar for pending decisions and motions, which players would miss in the alert counts."""

from collections.abc import Callable
from functools import partial
from typing import NamedTuple

from sim.gui.date_format import format_day
from sim.gui.i18n import translate, translate_plural
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import mix_colours
from sim.gui.screens.common.decision_text import title_of
from sim.gui.screens.common.icons import hexagon
from sim.gui.view_state import View
from sim.report.names import sentence_case

HIGH, GAP = 42.0, 8.0
WIDEST = 430.0
"""Logical pixels of one line, at most."""


class PendingItem(NamedTuple):
    """A pending item: its alert id and icon, its title, its deadline text and its click handler."""

    id: str
    icon: str
    what: str
    when: str
    go: Callable[[], None]


def waiting(view: View) -> list[PendingItem]:
    """The first decision that is the player's, and the gravest motion whose votes may still be won."""
    found = []
    cabinet = view.game.cabinet
    on_cards = cabinet.asked_on_cards() if cabinet is not None else ()  # these are already shown as cards
    own = [one for one in view.waiting() if one.kind != "vote" and one.kind not in on_cards]
    if own:
        until = translate("answer by {day}", day=format_day(own[0].deadline, False))
        if own[0].deadline.toordinal() <= view.game.day:
            until = translate("answer today")
        found.append(
            PendingItem("decisions", "hourglass", title_of(view, own[0]), more(until, len(own)), view.open_next_decision)
        )
    motions = view.seen.council.pending()
    if motions:
        first = max(motions.values(), key=lambda motion: motion.gravity)
        when = more(translate("the council votes on {day}", day=format_day(first.deadline, False)), len(motions))
        found.append(
            PendingItem("motions", "gavel", sentence_case(first.title), when, partial(view.open, "council", first.serial))
        )
    return found


def more(words: str, count: int) -> str:
    """Append the number of further items to the text about the first."""
    return f"{words} · {translate_plural('{n} more', '{n} more', count - 1)}" if count > 1 else words


def draw_waits(ui: Ui, view: View, room: Box) -> None:
    """Draw the banners as buttons, centred side by side, or stacked if they do not fit."""
    found = waiting(view)
    wides = [
        min(WIDEST, room.w, 64 + max(ui.text_width(one.what, 15, "bold"), ui.text_width(one.when, 13))) for one in found
    ]  # fmt: skip
    whole = sum(wides) + GAP * (len(wides) - 1)
    x, y = room.x + (room.w - whole) / 2, room.y
    for one, wide in zip(found, wides, strict=True):
        if whole > room.w:
            line(ui, one, Box(room.x + (room.w - wide) / 2, y, wide, HIGH))
            y += HIGH + GAP
        else:
            line(ui, one, Box(x, y, wide, HIGH))
            x += wide + GAP


def line(ui: Ui, one: PendingItem, box: Box) -> None:
    """Draw one banner with its alert icon."""
    c, id = ui.colours, f"waits.{one.id}"
    hit = ui.hit(id, box, text=one.what, state=one.when)
    ui.panel(box, 7, 250, c.gold)
    if hit.hovered:
        ui.box(box.inset(2), mix_colours(c.panel, c.gold, 0.16), 6)
    hexagon(ui, box.x + 24, box.y + box.h / 2, 14, c.gold)
    ui.icon(one.icon, box.x + 24, box.y + box.h / 2, 14, c.dark, centre=True)
    room = box.w - 56
    ui.text(box.x + 46, box.y + 2, one.what, ui.fitting(one.what, 15, room, "bold"), c.text, "bold", most=room)
    ui.text(box.x + 46, box.y + 21, one.when, 13, c.gold, most=room)
    ui.focus_ring(id, box, 7)
    if hit.clicked:
        one.go()
