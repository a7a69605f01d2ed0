"""A single-line text field with a caret, select-all and the usual clipboard keys.

It accepts any script. The caret moves by grapheme, so an accent is never separated from its base letter.
"""

from itertools import accumulate

import pygame

from sim.gui.kit import fonts
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.graphemes import clean_line, split_graphemes
from sim.gui.kit.theme import mix_colours

LONGEST = 200
SIZE = 14
LEFT_TO_SCREEN = ("return", "enter", "escape", "tab", "up", "down", "page up", "page down")
"""Keys that the field leaves to the screen, with any modifier."""


class EditBuffer:
    """The text being edited, its caret, and whether all of it is selected (`chosen`)."""

    def __init__(self, text: str, caret: int, chosen: bool, most: int) -> None:
        self.text, self.caret, self.chosen, self.most = text, max(0, min(caret, len(text))), chosen and bool(text), most

    def put(self, new: str) -> None:
        """Insert text at the caret or replace the selection, up to the maximum length."""
        new = clean_line(new)
        if not new:
            return
        self.drop_chosen()
        new = new[: max(0, self.most - len(self.text))]
        self.text = self.text[: self.caret] + new + self.text[self.caret :]
        self.caret += len(new)

    def drop_chosen(self) -> bool:
        """Delete the selection and return whether there was one."""
        was, self.chosen = self.chosen, False
        if was:
            self.text, self.caret = "", 0
        return was

    def near(self, step: int) -> int:
        """Return the caret index one grapheme forward (1) or back (-1)."""
        places = [0, *accumulate(len(letter) for letter in split_graphemes(self.text))]
        if step > 0:
            return next((place for place in places if place > self.caret), self.caret)
        return next((place for place in reversed(places) if place < self.caret), self.caret)

    def press(self, command: str) -> bool:
        """Handle a key. Return False if the field does not use it."""
        if command in ("backspace", "delete"):
            if not self.drop_chosen():
                low, high = sorted((self.caret, self.near(-1 if command == "backspace" else 1)))
                self.text, self.caret = self.text[:low] + self.text[high:], low
        elif command in ("left", "right", "home", "end"):
            ends = {"home": 0, "end": len(self.text), "left": self.near(-1), "right": self.near(1)}
            self.caret, self.chosen = ends[command], False
        elif command == "ctrl+a":
            self.chosen = bool(self.text)
        elif command in ("ctrl+c", "ctrl+x"):
            copy(self.text)
            if command == "ctrl+x":
                self.text, self.caret, self.chosen = "", 0, False
        elif command in ("ctrl+v", "shift+insert"):
            self.put(pasted())
        elif command == "ctrl+u":
            self.text, self.caret, self.chosen = "", 0, False
        else:
            return len(command.removeprefix("shift+")) == 1 or command in ("space", "shift+space")
        return True


def text_field(ui: Ui, id: str, box: Box, text: str, hint: str = "", icon: str = "", most: int = LONGEST) -> str:
    """Draw a text field and return its edited text. Enter and Esc are left to the screen."""
    c = ui.colours
    hit = ui.hit(id, box, keeps="text arrows", text=text or hint, state="field")
    known = ui.memory.get(id + ".caret")
    line = EditBuffer(text, known if isinstance(known, int) else len(text), bool(ui.memory.get(id + ".chosen")), most)
    room = Box(box.x + (30 if icon else 9), box.y, box.w - (42 if icon else 21), box.h)
    if hit.clicked:
        ui.focus = id
        line.caret, line.chosen = caret_at(ui, room, line), hit.double and bool(text)
    writing = ui.focus == id and ui.hears
    if writing:
        ui.writing = True
        ui.keys[:] = [key for key in ui.keys if key.name in LEFT_TO_SCREEN or not line.press(key.command)]
        line.put(ui.typed)
    ui.memory[id + ".caret"], ui.memory[id + ".chosen"] = line.caret, line.chosen and ui.focus == id
    shown = EditBuffer(line.text, line.caret, line.chosen, len(line.text) + len(ui.composing))
    composing = clean_line(ui.composing) if writing else ""
    shown.put(composing)
    ui.box(box, mix_colours(c.panel, c.raised, 0.5), 5, c.gold if ui.focus == id else c.edge)
    if icon:
        ui.icon(icon, box.x + 9, box.y + (box.h - SIZE) / 2, SIZE, c.second)
    y, x = box.y + (box.h - ui.line_height(SIZE)) / 2, room.x - shift_of(ui, room, shown)
    with ui.clip(room._replace(w=room.w + 6)):
        if shown.chosen and ui.focus == id:
            ui.fill((x, y, ui.text_width(shown.text, SIZE), ui.line_height(SIZE)), mix_colours(c.panel, c.gold, 0.35))
        ui.text(x, y, shown.text or hint, SIZE, c.text if shown.text else c.third)
        if composing:
            start, end = (caret_x(ui, shown.text, place) for place in (shown.caret - len(composing), shown.caret))
            ui.fill((x + start, y + ui.line_height(SIZE), end - start, 1), c.text)
        if ui.focus == id and (ui.theme.reduced_motion or int(ui.now * 2) % 2 == 0):
            ui.fill((x + caret_x(ui, shown.text, shown.caret), y + 1, 1.5, ui.line_height(SIZE) - 2), c.gold)
    return line.text


def choose_all(ui: Ui, id: str) -> None:
    """Focus a field and select all its text, so that typing replaces it."""
    ui.focus, ui.focus_shown = id, False
    ui.memory[id + ".chosen"] = True


def caret_x(ui: Ui, text: str, place: int) -> float:
    """Return the caret's offset from the start of the text, in logical pixels."""
    return fonts.caret_x(text, place, ui.theme.text_px(SIZE)) / ui.theme.scale


def shift_of(ui: Ui, room: Box, line: EditBuffer) -> float:
    """Return how far to scroll long text to the left so that the caret stays visible."""
    return max(0.0, caret_x(ui, line.text, line.caret) - room.w)


def caret_at(ui: Ui, room: Box, line: EditBuffer) -> int:
    """Return the caret index nearest to the pointer."""
    x = ui.mouse[0] - room.x + shift_of(ui, room, line)
    places = [0, *accumulate(len(letter) for letter in split_graphemes(line.text))]
    return min(places, key=lambda place: abs(caret_x(ui, line.text, place) - x))


def copy(text: str) -> None:
    """Copy text to the clipboard, if one is available."""
    try:
        pygame.scrap.put_text(text)
    except pygame.error:
        return


def pasted() -> str:
    """Return the clipboard text, or an empty string if no clipboard is available."""
    try:
        return pygame.scrap.get_text()
    except pygame.error:
        return ""
