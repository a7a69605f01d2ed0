"""Shared layout for the right-hand panels: header with back and close buttons, headline and scrolling body."""

from collections.abc import Iterator
from contextlib import contextmanager

from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.lists import scroll
from sim.gui.kit.widgets import button
from sim.gui.view_state import View
from sim.narration.names import sentence_case


def head(ui: Ui, view: View, box: Box, icon: str, title: str, right: str = "") -> float:
    """Draw a panel's background and header. Return the y coordinate below the header."""
    c = ui.colours
    ui.panel(box)
    ui.block("panel", box)
    x, far = box.x + 16, box.right - 16
    ui.icon(icon, x, box.y + 13, 16, c.gold)
    ui.text(x + 24, box.y + 10, title.upper(), 13, c.gold, "bold", spacing=0.8, most=None)
    if right:
        # Put the text before the back arrow; after it, it would read as the arrow's destination.
        ui.text(far - (58 if view.back else 30), box.y + 10, right, 13, c.second, align="right")
    if view.back and button(ui, "panel.back", Box(far - 48, box.y + 6, 24, 24), icon="arrow-left", quiet=True):
        view.close()
    if button(ui, "panel.close", Box(far - 20, box.y + 6, 24, 24), icon="x", quiet=True):
        view.leave()
    return box.y + 36


@contextmanager
def body(ui: Ui, id: str, box: Box, top: float, bottom: float) -> Iterator["Flow"]:
    """Open a panel's scrolling body and yield its `Flow`, whose final height sets the scroll range."""
    area = Box(box.x + 8, top, box.w - 20, max(10.0, bottom - top))
    known = ui.memory.get(id + ".high", 0.0)
    high = float(known) if isinstance(known, (int, float)) else 0.0
    with scroll(ui, id, area, high) as y:
        flow = Flow(ui, area.x + 8, y, area.w - 8 - (12 if high > area.h else 4))
        yield flow
        ui.memory[id + ".high"] = flow.y - y + 8


class Flow:
    """A top-to-bottom layout column."""

    def __init__(self, ui: Ui, x: float, y: float, w: float) -> None:
        self.ui, self.x, self.y, self.w = ui, x, y, w

    @property
    def right(self) -> float:
        """The right edge."""
        return self.x + self.w

    def take(self, high: float, gap: float = 0.0) -> Box:
        """Reserve a row of height `high` and return its box."""
        box = Box(self.x, self.y, self.w, high)
        self.y += high + gap
        return box

    def rule(self) -> None:
        """Draw a separator line."""
        self.ui.line(self.x, self.y + 4, self.right, self.y + 4)
        self.y += 12

    def title(self, text: str, right: str = "") -> None:
        """Draw a section heading."""
        c = self.ui.colours
        self.ui.text(self.x, self.y, text, 13, c.second, "bold")
        if right:
            self.ui.text(self.right, self.y, right, 13, c.third, align="right")
        self.y += 22

    def words(self, text: str, size: float = 14, colour: tuple[int, ...] | None = None) -> None:
        """Draw a paragraph."""
        self.y += self.ui.paragraph(Box(self.x, self.y, self.w, 9999), text, size, colour or self.ui.colours.second) + 4

    def fact(self, name: str, value: str, colour: tuple[int, ...] | None = None) -> Box:
        """Draw a name with its right-aligned value. Return the row's box."""
        c = self.ui.colours
        row = self.take(20)
        wide = self.ui.text(row.right, row.y, value, 13, colour or c.text, "bold", "right", most=row.w * 0.62)
        self.ui.text(row.x, row.y, sentence_case(name), 13, c.second, most=row.w - wide - 10)
        return row
