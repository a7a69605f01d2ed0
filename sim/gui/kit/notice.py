"""A notice that fills the screen, with a row of buttons."""

from collections.abc import Sequence
from typing import NamedTuple

from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.modal import dialog
from sim.gui.kit.scenes import draw_night
from sim.gui.kit.widgets import button

WIDTH, TEXT_SIZE, GAP, BUTTON_HEIGHT = 760.0, 15.0, 12.0, 42.0
FRAME_WIDTH, FRAME_HEIGHT = 40.0, 80.0
"""What a dialog's title and margins add to its content."""
DEAF_SECONDS = 1.0
"""How long a new notice ignores input, so that a key that was meant for the game does not dismiss it unread."""


class Choice(NamedTuple):
    """A button of a notice."""

    id: str
    text: str
    icon: str


def draw_notice(ui: Ui, id: str, title: str, paragraphs: Sequence[str], choices: Sequence[Choice], is_new: bool) -> str:
    """Draw a notice that fills the screen. Return the id of the choice that was made, or "". The first is the default."""
    if is_new:
        ui.ignore_input(DEAF_SECONDS)
    draw_night(ui)
    heights = [ui.paragraph_height(WIDTH - FRAME_WIDTH, text, TEXT_SIZE) + GAP for text in paragraphs]
    chosen = ""
    with dialog(ui, id, title, WIDTH, FRAME_HEIGHT + sum(heights) + BUTTON_HEIGHT, "ban", closable=False) as opened:
        inner, y = opened.inner, opened.inner.y + 4
        for text, height in zip(paragraphs, heights, strict=True):
            ui.paragraph(Box(inner.x, y, inner.w, height), text, TEXT_SIZE, ui.colours.text)
            y += height
        width = (inner.w + GAP) / len(choices)
        for index, choice in enumerate(choices):
            box = Box(inner.x + index * width, inner.bottom - BUTTON_HEIGHT, width - GAP, BUTTON_HEIGHT)
            if button(ui, f"{id}.{choice.id}", box, choice.text, choice.icon, primary=index == 0, default=index == 0):
                chosen = choice.id
    return chosen
