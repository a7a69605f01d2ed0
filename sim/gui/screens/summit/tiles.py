"""The row of tiles below the members. A tile is an answer, a scene, or something that followed an answer."""

from collections.abc import Sequence
from typing import NamedTuple

from sim.gui.kit.boxes import Box
from sim.gui.kit.theme import mix_colours
from sim.gui.screens.summit.canvas import Canvas

GAP = 12.0
LONGEST_LINE = 760.0
FIGURES = 44.0
"""The height of a tile's figures with their labels."""
SCENE_DIM = 0.82


class Tile(NamedTuple):
    """One tile.

    Attributes:
        figures: Numbers, each with its label.
        move: The move id of the answer that it selects, or "".
        weight: Its width relative to the others in its row.
        hue, warning_hue: The names of the colours of its heading and its warning.
        scene: The illustration behind a tile that is not an answer, or "".
    """

    heading: str
    text: str = ""
    figures: Sequence[tuple[str, str]] = ()
    move: str = ""
    warning: str = ""
    weight: float = 1.0
    hue: str = "text"
    scene: str = ""
    warning_hue: str = "bad"


class Question(NamedTuple):
    """The lower part of the screen: its heading, its tiles, the rule that matters, and the label of its button."""

    heading: str
    tiles: list[Tile]
    rule: str
    button: str


def place_tiles(tiles: Sequence[Tile], row: Box) -> list[Box]:
    """Divide a row between tiles by their weights."""
    unit, x, boxes = (row.w - GAP * (len(tiles) - 1)) / max(1.0, sum(tile.weight for tile in tiles)), row.x, []
    for tile in tiles:
        boxes.append(Box(x, row.y, unit * tile.weight, row.h))
        x += unit * tile.weight + GAP
    return boxes


def draw_tile(canvas: Canvas, tile: Tile, box: Box, is_on: bool) -> bool:
    """Draw a tile, and return whether it is an answer and was pressed."""
    c, inner, hue = canvas.colours, box.inset(16, 8), getattr(canvas.colours, tile.hue)
    hit = canvas.hit(f"summit.answer.{tile.move}", box, tile.heading, is_on) if tile.move else None
    if hit is None:
        canvas.box(box, c.panel, 8, c.line if tile.hue == "text" else mix_colours(c.panel, hue, 0.6))
        if tile.scene:
            canvas.scene(tile.scene, box.inset(1, 1), SCENE_DIM, 7)
    elif is_on:
        canvas.box(box, mix_colours(c.bar, c.gold, 0.11), 8, c.gold, 2)
    else:
        canvas.box(box, c.raised if hit.hovered else c.bar, 8, c.edge)
    canvas.text(inner._replace(h=27), tile.heading, 19, hue, "bold")
    body = Box(inner.x, inner.y + 28, min(LONGEST_LINE, inner.w), inner.h - 28 - (FIGURES if tile.figures else 0.0))
    ink = c.second if tile.move and not is_on else c.text
    canvas.paragraphs(body, (tile.text, 17, ink, "regular"), (tile.warning, 16, getattr(c, tile.warning_hue), "regular"))
    draw_figures(canvas, tile.figures, Box(inner.x, inner.bottom - FIGURES, inner.w, FIGURES))
    return hit is not None and hit.clicked


def draw_figures(canvas: Canvas, figures: Sequence[tuple[str, str]], box: Box) -> None:
    """Draw numbers side by side above their labels. They shrink alike if the box is too narrow."""
    widths = [max(canvas.width(value, 23, "bold"), canvas.width(label, 14)) + 24 for value, label in figures]
    x, factor = box.x, min(1.0, (box.w + 12) / max(1.0, sum(widths)))
    for (value, label), width in zip(figures, widths, strict=True):
        canvas.text(Box(x, box.y, width * factor - 12, 28), value, 23 * factor, canvas.colours.text, "bold")
        canvas.text(Box(x, box.y + 27, width * factor - 12, 17), label, 14, canvas.colours.second)
        x += width * factor
