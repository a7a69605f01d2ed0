"""Wrapped text that stays inside its box in any language."""

from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import Colour


def draw_fitted(ui: Ui, box: Box, text: str, size: float, colour: Colour) -> float:
    """Draw wrapped text, as much smaller as its box demands, and truncated if that is not enough. Return the height used."""
    while size > 14 and ui.paragraph_height(box.w, text, size) > box.h:
        size -= 1
    step = ui.line_height(size) + 2 * ui.growth(size)
    lines = ui.lines_within(max(1, int((box.h + 0.5) // step)), text, box.w, size)
    for index, line in enumerate(lines):
        ui.text(box.x, box.y + step * index, line, size, colour, most=box.w + 2)
    return step * len(lines)
