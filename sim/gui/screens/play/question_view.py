"""The open question on the player's screen: its answers, their previews, and the member or unit that is selected."""

from functools import partial
from typing import Protocol

from sim.game.turns.questions import HAND, PASS, PLAN
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.widgets import tips_of
from sim.gui.screens.play.answers import count_words, draw_tiles, tile_in_view, words_drawn
from sim.gui.screens.play.prompts import Offers, Page, Prompt
from sim.gui.screens.scene.controls import Control, draw_row, width_of
from sim.gui.screens.scene.drawing import EDGE, Drawn
from sim.gui.screens.scene.stage import Stage
from sim.gui.screens.scene.war.marks import TOWN, UNIT
from sim.gui.view_state import View

HEADING, TILES = 38.0, 112.0
FOOT = HEADING + TILES + 12.0
MOST_TILES, MOST_BARGAINS = 4, 3
"""The answers and the bargains that are shown at a time."""


class Host(Protocol):
    """What a question needs of its screen."""

    view: View

    def draw_stage(self, ui: Ui, stage: Stage, day: int, *, lit: str = "", foot: float = FOOT) -> Drawn: ...
    def offers(self, prompt: Prompt, partner: str) -> Offers | None: ...
    def answer(self, id: str) -> None: ...
    def postpone(self) -> None: ...


def foot_of(ui: Ui) -> tuple[Box, Box]:
    """Return the boxes of the heading and of the answers."""
    heading = Box(EDGE, ui.screen.h - FOOT, ui.screen.w - 2 * EDGE, HEADING - 6.0)
    return heading, heading._replace(y=heading.y + HEADING, h=TILES)


def passing_label(kind: str) -> str:
    """Return what it is called to pass on a kind of question."""
    if kind == PLAN:
        return translate("Leave it to the General Staff")
    return translate("Leave the rest to ministers" if kind == HAND else "Leave it to ministers")


class QuestionView:
    """Draws the question of one round.

    Attributes:
        page: The index of the question's matter, such as one of the month's cards.
        first: The index of the first answer that is shown.
        selected: The member whose asks or bargains take the place of the answers, the unit whose moves do, or "".
    """

    def __init__(self, host: Host) -> None:
        self.host, self.page, self.first, self.selected = host, 0, 0, ""
        self._words = 0
        """The words beside the answers. They are not counted during a preview, which must not change the answers."""

    def select(self, partner: str = "") -> None:
        """Show what is offered under a member or a unit, or else the question's own answers."""
        self.selected, self.first = partner, 0

    def draw(self, ui: Ui, prompt: Prompt) -> None:
        """Draw the stage and the answers, and give the one that is pressed."""
        (self._draw_question if prompt.plans is None else self._draw_turning_point)(ui, prompt, prompt.pages[self.page])

    def _draw_question(self, ui: Ui, prompt: Prompt, page: Page) -> None:
        question, (heading, row) = prompt.question, foot_of(ui)
        seats = {seat.state: seat for seat in page.stage.seats}
        members = seats.keys() if prompt.partners else {tile.caption.whom for tile in page.tiles}
        stage = page.previews.get(tile_in_view(ui), page.stage)
        has_map, pressed = self.host.draw_stage(ui, stage, question.day.toordinal(), lit=self.selected or page.speaker)
        if pressed:
            self.select(pressed if pressed != self.selected and pressed in members else "")
        bargains = self.host.offers(prompt, self.selected)
        tiles = [*(tile for tile in page.tiles if tile.caption.whom == self.selected), *(bargains[0] if bargains else ())]
        ask = translate("With {state}", state=seats[self.selected].name) if self.selected else page.ask
        ask = translate("Before you answer") if self.selected == question.seat else ask
        x = heading.x + ui.text(heading.x, heading.y + 3.0, ask, 20, ui.colours.gold, "bold") + 16.0
        if prompt.partners - {question.seat} and not self.selected:
            ui.text(x, heading.y + 8.0, translate("Press an ally to bargain first."), 15, ui.colours.second)
        if bargains is None:
            ui.middle_text(row, translate("Your staff is estimating the outcomes …"), 16, ui.colours.second)
        elif self.selected and not tiles:
            ui.middle_text(row, translate("You have no offer to make here now."), 16, ui.colours.second)
        draw_row(ui, "play", heading, (), self._side_controls(prompt, page, len(tiles)), is_quiet=True)
        flag_of = {state: seat.flag for state, seat in seats.items()}
        if stage is page.stage or not self._words:
            labels = [*(f"{spot.label} {spot.detail}" for spot in stage.spots), *(journey.troops for journey in stage.journeys)]
            self._words = words_drawn(ui) + (0 if has_map else count_words(" ".join(labels)))  # they come with the map
        if id := draw_tiles(
            ui, row, tiles[self.first : self.first + self._room], lambda state: flag_of.get(state, ""), self._words
        ):
            self.host.answer(id)

    def _draw_turning_point(self, ui: Ui, prompt: Prompt, page: Page) -> None:
        (heading, row), unit = foot_of(ui), int(self.selected.removeprefix(UNIT) or -1)
        offers = self.host.offers(prompt, self.selected) if self.selected else (page.tiles, page.previews)
        tiles, previews = offers or ((), page.previews)
        stage = previews.get(tile_in_view(ui) or (ui.hot or "").replace(TOWN, f"unit:{unit}:"), page.stage)
        assert stage.war is not None
        marked = stage._replace(war=stage.war._replace(selected=unit))
        pressed = self.host.draw_stage(ui, marked, prompt.question.day.toordinal()).pressed
        ask = translate("{unit}: where to?", unit=stage.war.units[unit]) if self.selected else page.ask
        controls = self._side_controls(prompt, page, len(tiles))
        ui.text(heading.x, heading.y + 3.0, ask, 20, ui.colours.gold, "bold", most=heading.w - width_of(ui, *controls))
        if offers is None:
            ui.middle_text(row, translate("Your staff is estimating the outcomes …"), 16, ui.colours.second)
        id = draw_tiles(ui, row, tiles[self.first : self.first + self._room], str, None)
        draw_row(ui, "play", heading, (), controls, is_quiet=True)
        if pressed in prompt.partners:
            self.select("" if pressed == self.selected else pressed)
        elif pressed and self.selected and not prompt.question.move(id := pressed.replace(TOWN, f"unit:{unit}:")):
            self.host.view.tell(translate("This unit cannot go there."), "refusal")
        elif id:
            tips_of(ui).hush(ui)
            self.host.answer(id)

    def _next_unit(self, prompt: Prompt) -> None:
        self.select(min((one for one in prompt.partners if one > self.selected), default=min(prompt.partners)))

    @property
    def _room(self) -> int:
        return MOST_BARGAINS if self.selected else MOST_TILES

    def _side_controls(self, prompt: Prompt, page: Page, count: int) -> list[Control]:
        controls, kind = [], prompt.question.kind
        if count > self._room:
            following = self.first + self._room if self.first + self._room < count else 0
            controls.append(
                Control("more", translate("More answers"), "chevron-right", partial(setattr, self, "first", following), "right")
            )
        if self.selected and prompt.plans is not None and len(prompt.partners) > 1:
            controls.append(Control("unit", translate("Next unit"), "move", partial(self._next_unit, prompt), "u"))
        if self.selected:
            return [*controls, Control("back", translate("Back"), "arrow-left", self.select, "backspace")]
        if prompt.question.turn == self.host.view.schedule.early:
            controls.append(Control("back", translate("Back"), "arrow-left", self.host.postpone, "backspace"))
        if len(prompt.pages) > 1:
            controls.append(Control("page", translate("Next card"), "skip-forward", partial(self._turn_page, prompt), "n"))
        if prompt.plans is not None and prompt.partners:
            controls.append(Control("unit", translate("Move a unit"), "move", partial(self._next_unit, prompt), "u"))
        if all(tile.id != PASS for tile in page.tiles):
            label = passing_label(kind)
            controls.append(Control("pass", label, "users", partial(self.host.answer, PASS), "0"))
        return controls

    def _turn_page(self, prompt: Prompt) -> None:
        self.page, self.first = (self.page + 1) % len(prompt.pages), 0
