"""The notifications of the game screen, placed where they cover nothing that is being read."""

from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.painter import overlap
from sim.gui.screens.hud.indicators import STRIP
from sim.gui.screens.hud.topbar import HEIGHT
from sim.gui.view_state import NOTE_SECONDS, View

READ_FIRST = ("panel", "waits.decisions", "waits.motions")
"""Ids of the widgets that notifications must not cover."""


def draw_messages(ui: Ui, view: View) -> None:
    """Draw the notifications below the top bar."""
    view.messages = [message for message in view.messages if view.app.now - message.since < NOTE_SECONDS]
    y = HEIGHT + 14.0 + (STRIP if view.seen.situation.indicators() else 0.0)
    c = ui.colours
    others = [other for name in READ_FIRST if (other := ui.place_of(name)) is not None]
    coming, orders = ui.place_of("operations.coming"), ui.place_of("operations.orders")
    beside = coming if coming is not None and orders is not None and orders.y - coming.bottom > 90 else None
    for message in view.messages:
        most = beside.w if beside is not None else min(620.0, ui.screen.w * 0.6)
        wide = min(most, ui.text_width(message.text, 14, "medium") + 52)
        high = ui.paragraph_height(wide - 46, message.text, 14, "medium")
        box = Box((ui.screen.w - wide) / 2, y, wide, high + 14)
        if beside is not None:  # keep the battle map clear
            box = box._replace(x=beside.right - wide, y=max(y, beside.bottom + 8))
        is_at_foot = False
        for other in sorted(others, key=lambda one: -one.h):  # next to a card, and below anything smaller
            if overlap(box, other):
                is_card = other.h > 0.6 * ui.screen.h
                if is_card and other.x < wide + 22:  # no space next to the card: cover its bottom, where no text starts
                    box = box._replace(x=(other.x + other.right - wide) / 2, y=other.bottom - box.h - 12 - (y - HEIGHT - 14))
                    is_at_foot = True
                elif is_card:
                    box = box._replace(x=other.x - wide - 14)
                else:
                    box = box._replace(y=other.bottom + 8)
        colour = c.danger if message.kind == "refusal" else c.gold
        ui.panel(box, 6, 255, colour)
        ui.icon("ban" if message.kind == "refusal" else "info", box.x + 12, box.y + 9, 16, colour)
        ui.paragraph(Box(box.x + 36, box.y + 7, wide - 46, high), message.text, 14, c.text, "medium")
        y = y + box.h + 6 if is_at_foot else box.bottom + 6
