"""Draws the plates of a campaign's summit, with one proposal under each."""

from functools import partial

from sim.game.briefs.summits import NOTHING
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import explain
from sim.gui.screens.play.answers import GAP, draw_tiles, tile_in_view
from sim.gui.screens.play.plates import Chip, Plate, SummitPage, chip_boxes, draw_chip
from sim.gui.screens.play.prompts import Prompt
from sim.gui.screens.play.question_view import FOOT, HEADING, TILES, Host
from sim.gui.screens.scene.controls import Control, draw_row, width_of
from sim.gui.screens.scene.drawing import EDGE

PLATE = 66.0
SUMMIT_FOOT = FOOT + PLATE + 6.0
BAR = 110.0


class SummitView:
    """The choice of a step.

    Attributes:
        offered: The step that each plate offers. At first that is its best.
        shown: The id of the move on which the table shows the members' stands.
    """

    def __init__(self, host: Host, page: SummitPage) -> None:
        self.host, self.page = host, page
        self.offered = [plate.best for plate in page.plates]
        self.shown = max(filter(None, self.offered), key=lambda chip: chip.merit).move

    def draw(self, ui: Ui, prompt: Prompt) -> None:
        """Draw the stage, the plates and their proposals, and give the one that is pressed."""
        (page,), c = prompt.pages, ui.colours
        self.shown = id if (id := tile_in_view(ui)) in page.previews else self.shown
        self.host.draw_stage(ui, page.previews[self.shown], prompt.question.day.toordinal(), foot=SUMMIT_FOOT)
        heading = Box(EDGE, ui.screen.h - SUMMIT_FOOT, ui.screen.w - 2 * EDGE, HEADING - 6.0)
        tiles = {tile.id: tile for tile in page.tiles}
        nothing = Control("nothing", tiles[NOTHING].caption.title, "minus", partial(self.host.answer, NOTHING), "0")
        ui.text(heading.x, heading.y + 3.0, page.ask, 20, c.gold, "bold", most=heading.w - width_of(ui, nothing))
        columns = heading._replace(y=heading.y + HEADING, h=PLATE).columns(len(self.page.plates), GAP)
        pressed = ""
        for index, (plate, column) in enumerate(zip(self.page.plates, columns, strict=True)):
            self._draw_plate(ui, index, plate, column)
            box = column._replace(y=column.bottom + 6.0, h=TILES)
            if (chip := self.offered[index]) is None:
                ui.middle_text(box, translate("No change is possible here today."), 16, c.second)
                continue
            pressed = draw_tiles(ui, box, [tiles[chip.move]], str, 0, first=index + 1, lit=self.shown, widest=box.w) or pressed
            self._draw_bar(ui, chip, Box(box.right - BAR - 16.0, box.y + 47.0, BAR, 8.0))
        draw_row(ui, "play", heading, (), [nothing], is_quiet=True)
        if pressed:
            self.host.answer(pressed)

    def _draw_plate(self, ui: Ui, index: int, plate: Plate, box: Box) -> None:
        ui.box(box, ui.colours.panel, 10, ui.colours.line)
        ui.text(box.x + 14.0, box.y + 5.0, plate.title.upper(), 14, ui.colours.second, "medium", most=box.w - 28.0)
        row = Box(box.x + 12.0, box.y + 28.0, box.w - 24.0, 30.0)
        for number, (chip, cell) in enumerate(zip(plate.chips, chip_boxes(ui, plate.chips, row), strict=True)):
            id, is_offered = f"play.step.{index}.{number}", chip == self.offered[index]
            hit = ui.hit(id, cell, bool(chip.move), text=chip.label, state="on" if chip.holds else "", group="play.steps")
            draw_chip(ui, chip, cell, is_offered, hit.hovered and bool(chip.move))
            ui.focus_ring(id, cell, 7)
            if chip.hint:
                explain(ui, id, cell, partial(Tip, chip.label, note=chip.hint))
            if hit.clicked and chip.move:
                self.offered[index], self.shown = chip, chip.move

    def _draw_bar(self, ui: Ui, chip: Chip, box: Box) -> None:
        """Draw the part of the forecast that stays in grey, and the gain or the loss in colour."""
        c, (low, high) = ui.colours, sorted((self.page.kept / 100, chip.kept / 100))
        ui.box(box, c.raised, 4)
        ui.box(box._replace(w=max(4.0, box.w * high)), c.good if chip.kept > self.page.kept else c.bad, 4)
        ui.box(box._replace(w=max(4.0, box.w * low)), c.third, 4)
