"""The layout that the scenes of a war share: a header, a heading, a row of cards, a row of tiles and the buttons."""

from collections.abc import Callable, Hashable
from functools import partial

from sim.game.view.calendar import Outcomes
from sim.gui.date_format import format_day
from sim.gui.i18n import text_languages
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.scenes import NIGHT
from sim.gui.screens.summit.board import Board
from sim.gui.screens.summit.canvas import Canvas
from sim.gui.screens.summit.header import draw_header
from sim.gui.screens.summit.tiles import GAP
from sim.gui.view_state import View

MARGIN, HEADER, HEADING, FOOT = 24.0, 66.0, 46.0, 62.0
"""Lengths in page units."""
TALL_BANNER = 76.0
"""The height of the banner on a page without answers."""
WIDEST_CARD = 400.0


class Page:
    """One frame of a scene. Its parts are retained blocks, which appear one in a frame."""

    def __init__(self, ui: Ui, view: View, state: Hashable) -> None:
        """Begin a frame. A change of `state` redraws every part."""
        self.view, self.canvas, self.state = view, Canvas(ui), (view.past(), text_languages(), view.dialog, state)

    def stay(self, id: str, box: Box, draw: Callable[[], None], key: Hashable = None) -> None:
        """Show a part, which is also redrawn when `key` changes."""
        layers, id = self.canvas.ui.layers, f"war.{id}"
        layers.retain(id, self.canvas.logical(box), (self.state, key), draw, self.view.tick(), id not in layers.blocks)

    def divide(self, tiles: float, banner: float = HEADING + 8) -> tuple[Box, Box, Box]:
        """Return the boxes of the banner, of the cards, and of a part with the height `tiles` together with the buttons."""
        page = self.canvas.page.inset(MARGIN, 0)
        lower = Box(page.x, page.h - tiles - FOOT, page.w, tiles + FOOT)
        heading = Box(page.x, HEADER + 2, page.w, banner - 2)
        return heading, Box(page.x, heading.bottom, page.w, lower.y - heading.bottom - GAP), lower

    def columns(self, row: Box, count: int) -> list[Box]:
        """Divide a row between cards, centred."""
        wide = min(row.w, WIDEST_CARD * count)
        return Box(row.x + (row.w - wide) / 2, row.y, wide, row.h).columns(count, GAP) if count else []

    def header(self, title: str, board: Board | None, after: Outcomes | None = None) -> None:
        """Draw the title, with the three outcomes if the seat follows a calendar."""
        box = self.canvas.page._replace(h=HEADER)
        if board is None:
            self.stay("header", box, partial(self._plain_header, title, box.inset(MARGIN, 0)))
        else:
            draw = partial(draw_header, self.canvas, self.view, board, title, after, box.inset(MARGIN, 0))
            self.stay("header", box, draw, after)

    def _plain_header(self, title: str, box: Box) -> None:
        canvas, view, c = self.canvas, self.view, self.canvas.colours
        canvas.fill(canvas.page._replace(h=HEADER), c.bar)
        canvas.fill(Box(0, HEADER, canvas.page.w, 1), c.line)
        x = box.x + canvas.flag(view.flag(view.seat), box.x, 18, 30) + 14
        canvas.text(Box(x, 10, box.right - x, 28), title, 22, c.text, "bold")
        canvas.text(Box(x, 37, box.right - x, 20), f"{view.state_name(view.seat)} · {format_day(view.game.today)}", 15, c.second)

    def banner(self, id: str, heading: Box, text: str, scene: str, size: float = 20.0, hue: str = "text") -> None:
        """Show the line above the cards on a picture as wide as the page."""
        canvas, box = self.canvas, Box(0, heading.y, self.canvas.page.w, heading.h - 8)

        def draw() -> None:
            canvas.scene(scene, box, 0.55)
            line = heading._replace(h=box.h)
            plate = Box(line.x - 10, box.centre[1] - size * 0.8, min(line.w, canvas.width(text, size, "bold")) + 20, size * 1.6)
            canvas.box(plate, (*NIGHT, 190), 6)
            canvas.text(line, text, size, getattr(canvas.colours, hue), "bold")

        self.stay(id, box, draw)

    def main_button(self, lower: Box, text: str, reason: str = "") -> bool:
        """Draw the button that Enter presses, and return whether it was pressed."""
        box = Box(lower.right - 340, lower.bottom - FOOT + 10, 340, 42)
        return self.canvas.button("war.confirm", box, text, is_main=True, reason=reason)
