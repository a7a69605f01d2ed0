"""The notifications of the game screen."""

from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.painter import overlap
from sim.gui.screens.scene.drawing import HEADER
from sim.gui.view_state import View

NOTE_SECONDS = 7.0
"""Seconds for which a notification is shown."""


def draw_messages(ui: Ui, view: View) -> None:
    """Draw the notifications below the header, and beside a panel where there is room."""
    view.messages = [message for message in view.messages if view.app.now - message.since < NOTE_SECONDS]
    c, y, panel = ui.colours, HEADER + 14.0, ui.place_of("panel")
    for message in view.messages:
        wide = min(620.0, ui.screen.w * 0.6, ui.text_width(message.text, 14, "medium") + 52)
        high = ui.paragraph_height(wide - 46, message.text, 14, "medium")
        box = Box((ui.screen.w - wide) / 2, y, wide, high + 14)
        if panel is not None and overlap(box, panel):
            box = box._replace(x=max(8.0, panel.x - wide - 14))
        colour = c.danger if message.kind == "refusal" else c.gold
        ui.panel(box, 6, 255, colour)
        ui.icon("ban" if message.kind == "refusal" else "info", box.x + 12, box.y + 9, 16, colour)
        ui.paragraph(Box(box.x + 36, box.y + 7, wide - 46, high), message.text, 14, c.text, "medium")
        y = box.bottom + 6
