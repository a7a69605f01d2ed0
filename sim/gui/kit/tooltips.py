"""Nested, pinnable tooltips with a title, rows that add up, and a note.

A tooltip opens on hover or keyboard focus. Shift pins it, so that the pointer can reach its underlined terms. Shift again, or
Esc, closes the topmost one. No key has to be held down.
"""

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import NamedTuple

from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import Tint

PIN_WORDS = {
    (False, False): "to pin",
    (False, True): "to pin; underlined words open more",
    (True, False): "to close",
    (True, True): "to close; underlined words open more",
}
"""The hint after the pin key, by whether the tooltip is pinned and whether it has nested tooltips."""

TEXT = 14
WIDTH = 300.0
DELAY = 0.35
ROW = 20.0
FRESH = 0.2
"""Seconds for which a tooltip's content is cached."""
MOST_HEARD = 16
MOST_COVERED = 130.0
"""How far above the pointer a tooltip moves to clear its owner."""


class TipRow(NamedTuple):
    """A tooltip row: label, value, colour, icon and an optional nested tooltip."""

    label: str
    value: str = ""
    colour: Tint | None = None
    icon: str = ""
    tip: "Callable[[], Tip] | None" = None


@dataclass
class Tip:
    """The content of a tooltip."""

    title: str
    badge: str = ""
    rows: list[TipRow] = field(default_factory=list)
    note: str = ""
    flag: str = ""
    total: tuple[str, str] | None = None
    """The label and value of a total row, drawn below a line."""
    dock: Box | None = None
    """The room whose width and bottom it takes, if it would hide something beside the pointer."""


Tell = Callable[[], Tip]


class OpenTooltip(NamedTuple):
    """A tooltip that is on the screen."""

    owner: str
    tell: Tell
    x: float
    y: float
    pinned: bool
    top: float = float("inf")
    """The top of its owner, which it leaves in view if it has to open upwards."""


class TooltipStack:
    """The tooltips that are open, the innermost last."""

    def __init__(self) -> None:
        self.stack: list[OpenTooltip] = []
        self.wanted: tuple[str, Tell, Box] | None = None
        self.delay = DELAY
        self.hushed: tuple[float, float] | None = None
        self.heard: dict[str, tuple[Tell, float, Tip]] = {}

    def offer(self, ui: Ui, id: str, box: Box, tell: Tell) -> None:
        """Register a widget's tooltip; `tell` builds its content. Call this right after the widget's `hit`."""
        if ui.recording is not None:
            ui.recording.offers[id] = lambda: self.offer(ui, id, box, tell)
        pointed = ui.hot == id and ui.held is None and ui.instant - ui.hot_since >= self.delay
        focused = ui.focus == id and ui.focus_shown and ui.hot is None
        if pointed or focused:
            self.wanted = (id, tell, box)

    def want(self, id: str, box: Box, tell: Tell) -> None:
        """Open a tooltip for something that is not a widget. The caller does the hover test."""
        self.wanted = (id, tell, box)

    def hush(self, ui: Ui) -> None:
        """Hide tooltips until the pointer moves, so that they do not cover something that has just opened."""
        self.hushed = ui.place

    def finish(self, ui: Ui) -> None:
        """Draw the stack; call once, at the end of every frame."""
        self.follow(ui)
        with ui.above_all():
            if ui.action("pin"):
                self.pin()
            elif any(tip.pinned for tip in self.stack) and ui.take("escape"):
                self.drop_pinned()
            self.wanted = None
            for depth, tip in enumerate(list(self.stack)):
                draw_tip(ui, self, tip, depth)

    def follow(self, ui: Ui) -> None:
        """Open the requested tooltip and close an unpinned one that is no longer hovered."""
        loose = self.stack[-1] if self.stack and not self.stack[-1].pinned else None
        if self.wanted is not None and ui.place == self.hushed and not (ui.focus_shown and ui.focus == self.wanted[0]):
            self.wanted = None
        if self.wanted is None:
            if loose is not None:
                self.stack.pop()
            return
        id, tell, box = self.wanted
        if any(tip.owner == id and tip.pinned for tip in self.stack):
            return
        if loose is not None and loose.owner == id:
            self.stack[-1] = loose._replace(tell=tell)
            return
        if loose is not None:
            self.stack.pop()
        x, y = (ui.place[0] + 16, ui.place[1] + 14) if ui.hot == id else (box.x + 12, box.bottom + 6)
        self.stack.append(OpenTooltip(id, tell, x, y, False, max(box.y, y - MOST_COVERED)))

    def pin(self) -> None:
        """Pin the open tooltip, or close the topmost one if it is already pinned."""
        if self.stack and not self.stack[-1].pinned:
            self.stack[-1] = self.stack[-1]._replace(pinned=True)
        elif self.stack:
            self.stack.pop()

    def drop_pinned(self) -> None:
        """Close the topmost pinned tooltip."""
        for place in range(len(self.stack) - 1, -1, -1):
            if self.stack[place].pinned:
                del self.stack[place:]
                return

    def said(self, ui: Ui, tip: OpenTooltip) -> Tip:
        """Return a tooltip's content, cached for `FRESH` seconds because summing causes is slow."""
        known = self.heard.get(tip.owner)
        if known is None or known[0] is not tip.tell or not 0 <= ui.instant - known[1] < FRESH:
            if len(self.heard) > MOST_HEARD:
                self.heard.clear()
            known = self.heard[tip.owner] = (tip.tell, ui.instant, tip.tell())
        return known[2]

    def close(self) -> None:
        """Close all tooltips."""
        self.stack.clear()
        self.heard.clear()
        self.wanted = None


def tip_height(ui: Ui, tip: Tip, width: float) -> float:
    """Return the height of a tooltip."""
    high = 40.0 + ROW * len(tip.rows)
    if tip.total:
        high += ROW + 6
    if tip.note:
        high += ui.paragraph_height(width - 24, tip.note, TEXT) + 6
    return high + 22


def tip_width(ui: Ui, tip: Tip) -> float:
    """Return the width of a tooltip: enough for its longest row, within limits."""
    widest = max((ui.text_width(r.label, TEXT) + ui.text_width(r.value, TEXT, "bold") + 62 for r in tip.rows), default=0.0)
    title = ui.text_width(tip.title, 16, "bold") + ui.text_width(tip.badge, TEXT) + 60
    return max(WIDTH, min(460.0, max(widest, title)))


def draw_tip(ui: Ui, tips: TooltipStack, tip: OpenTooltip, depth: int) -> None:
    """Draw one tooltip. A pinned one accepts the pointer."""
    said = tips.said(ui, tip)
    width, has_hint = said.dock.w if said.dock else tip_width(ui, said), tip.pinned or said.dock is None
    screen = ui.screen.inset(4)
    box = Box(tip.x, tip.y, width, tip_height(ui, said, width) - (0.0 if has_hint else ROW))
    if said.dock is not None:
        box = box._replace(x=said.dock.x, y=said.dock.bottom - box.h)
    elif box.bottom > screen.bottom:
        box = box._replace(y=min(tip.y - 24, tip.top - 6) - box.h)
    box = box.within(screen)
    c = ui.colours
    ui.panel(box, 6, 255, c.gold if tip.pinned else c.line)
    if tip.pinned:
        ui.block(f"tip.{depth}", box)
    x, right, y = box.x + 12, box.right - 12, box.y + 9
    left = x + ui.flag(said.flag, x, y + 4, TEXT) + 7 if said.flag else x
    badge = ui.text(right, y + 3, said.badge, TEXT, c.third, align="right") if said.badge else 0.0
    most = right - left - badge - 8
    ui.text(left, y, said.title, ui.fitting(said.title, 16, most, "bold", TEXT), c.text, "bold", most=most)
    y += 29
    for place, row in enumerate(said.rows):
        tip_row(ui, tips, row, Box(x, y, right - x, ROW), f"tip.{depth}.{place}", tip.pinned)
        y += ROW
    if said.total:
        ui.line(x, y + 2, right, y + 2)
        ui.text(x, y + 5, said.total[0], TEXT, c.text, "medium")
        ui.text(right, y + 5, said.total[1], TEXT, c.text, "bold", "right")
        y += ROW + 6
    if said.note:
        y += ui.paragraph(Box(x, y + 3, right - x, 400), said.note, TEXT, c.second) + 6
    if not has_hint:
        return
    ui.line(x, box.bottom - 25, right, box.bottom - 25)
    pinned = ui.translate(PIN_WORDS[bool(tip.pinned), any(row.tip for row in said.rows)])
    wide = ui.text(x, box.bottom - 23, ui.hint("pin"), TEXT, c.second, "bold")
    ui.text(x + wide + 6, box.bottom - 23, pinned, TEXT, c.third, most=right - x - wide - 6)


def tip_row(ui: Ui, tips: TooltipStack, row: TipRow, box: Box, id: str, live: bool) -> None:
    """One row of a tooltip; one with a tooltip of its own is underlined."""
    c = ui.colours
    x = box.x
    if row.icon:
        ui.icon(row.icon, x, box.y + 3, TEXT, c.third)
        x += 19
    value = ui.text(box.right, box.y, row.value, TEXT, row.colour or c.text, "bold", "right")
    wide = ui.text(x, box.y, row.label, TEXT, c.second, most=box.right - x - value - 10)
    if row.tip is not None:
        ui.dotted(x, box.y + 17 + ui.growth(TEXT), wide)
        if live:
            ui.hit(id, box, focusable=False, text=row.label)
            tips.offer(ui, id, box, row.tip)
