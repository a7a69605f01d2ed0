"""Points out of 100, drawn as bars along the foot of a tile."""

from collections.abc import Sequence
from typing import NamedTuple

from sim.game.view.calendar import Outcomes
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.screens.common.calendar_text import OUTCOME_HUES, OUTCOME_WORDS
from sim.gui.screens.summit.canvas import Canvas

ROOM = (("", ""),)
"""The figures of a tile that leaves its foot free for bars."""


class Part(NamedTuple):
    """Some points, with their label and the name of their colour."""

    points: int
    label: str
    hue: str


def draw_outcomes(canvas: Canvas, outcomes: Outcomes, tile: Box) -> None:
    """Draw the three outcomes. Weighing them is left to the player."""
    c, row = canvas.colours, Box(tile.x + 16, tile.bottom - 52, tile.w - 32, 28)
    for name, cell in zip(OUTCOME_WORDS, row.columns(3, 10), strict=True):
        value = getattr(outcomes, name)
        canvas.text(cell, f"{value:.0f}", 22, c.text, "bold")
        track = Box(cell.x + 38, cell.y + 12, cell.w - 44, 7)
        canvas.fill(track, c.line)
        canvas.fill(track._replace(w=track.w * value / 100), getattr(c, OUTCOME_HUES[name]))
        canvas.text(cell._replace(y=cell.bottom, h=17), translate(OUTCOME_WORDS[name]).lower(), 14, c.second)


def draw_parts(canvas: Canvas, parts: Sequence[Part], tile: Box) -> None:
    """Draw one bar of the points that are left, which come first, and of each loss."""
    c, track = canvas.colours, Box(tile.x + 16, tile.bottom - 50, tile.w - 32, 14)
    shown = [
        (f"{'−' if index else ''}{one.points} {one.label}", one) for index, one in enumerate(parts) if one.points or not index
    ]
    widths = [canvas.width(words, 17, "bold") + 22 for words, _ in shown]
    start, x, factor = track.x, track.x, min(1.0, track.w / sum(widths))
    canvas.fill(track, c.line)
    for (words, part), width in zip(shown, widths, strict=True):
        canvas.fill(track._replace(x=start, w=max(0.0, track.w * part.points / 100 - 2)), getattr(c, part.hue))
        canvas.text(Box(x, track.bottom + 5, width * factor - 6, 24), words, 17 * factor, getattr(c, part.hue), "bold")
        start, x = start + track.w * part.points / 100, x + width * factor
