"""Wrapped text for the scene, which is never smaller than `LEAST_TEXT`."""

from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import Tint

LEAST_TEXT = 14.0


def size_within(
    ui: Ui, text: str, width: float, lines: int, size: float, weight: str = "regular", least: float = LEAST_TEXT
) -> float:
    """Return the largest size up to `size`, and not below `least`, at which a text needs no more than so many lines."""
    while size > least and len(ui.lines_of(text, width, size, weight)) > lines:
        size -= 1.0
    return size


def line_step(ui: Ui, size: float) -> float:
    """Return the distance between two lines."""
    return 1.24 * size * ui.theme.text_factor


def text_height(ui: Ui, text: str, width: float, size: float, weight: str = "regular") -> float:
    """Return the height that `draw_text` needs."""
    return line_step(ui, size) * len(ui.lines_of(text, width, size, weight)) if text else 0.0


def draw_text(ui: Ui, box: Box, text: str, size: float, colour: Tint, weight: str = "regular", align: str = "left") -> float:
    """Draw wrapped text from the top of a box, cut short if the box is too low for it. Return the height used."""
    step, x = line_step(ui, size), box.centre[0] if align == "middle" else box.x
    lines = ui.lines_within(max(1, int((box.h + 1.0) // step)), text, box.w, size, weight) if text else []
    for index, line in enumerate(lines):
        ui.text(x, box.y + step * index, line, size, colour, weight, align, most=box.w + 2)
    return step * len(lines)
