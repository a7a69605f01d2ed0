"""The first screen of a campaign's summit: the charter's plates, and for each one the change that is on offer."""

from collections.abc import Sequence
from typing import NamedTuple

from sim.game.briefs.campaigns import holds_plain
from sim.game.briefs.records import Brief, Reading
from sim.game.briefs.summits import move_id, stands_on
from sim.game.turns.questions import Question
from sim.game.view.campaign import Campaign
from sim.game.view.summit import Summit
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import mix_colours
from sim.gui.screens.play.prompts import Page, Prompt, stage_of, tiles_of
from sim.gui.screens.scene.stage import Stage

CHIP_GAP = 6.0


class Chip(NamedTuple):
    """A step on a plate, or the plate's first law.

    Attributes:
        move: The id of the move that adopts or repeals it, or "".
        kept: The forecast if that passes.
        hint: Why it cannot be tabled, if it is a step.
    """

    label: str
    holds: bool
    move: str = ""
    kept: float = 0.0
    hint: str = ""


class Plate(NamedTuple):
    """A lever of the treaty with its chips."""

    title: str
    chips: tuple[Chip, ...]

    @property
    def best(self) -> Chip | None:
        """The step with the best forecast among those that can be tabled, or None."""
        return max((chip for chip in self.chips if chip.move), key=lambda chip: chip.kept, default=None)


class SummitPage(NamedTuple):
    """The plates, and the forecast as things stand."""

    plates: tuple[Plate, ...]
    kept: float


def plates_of(seen: Campaign, in_force: frozenset[int]) -> tuple[Plate, ...]:
    """Return the plates of a charter with some steps, without any moves."""
    steps, plates = [*enumerate(seen.entry.plate_steps)], []
    for id, plate in seen.entry.plates.items():
        chips = [Chip(seen.say(step.label), index in in_force) for index, (owner, _, step) in steps if owner == id]
        plates.append(Plate(seen.say(plate.title), (Chip(seen.say(plate.plain), holds_plain(seen, id, in_force)), *chips)))
    return tuple(plates)


def _with_moves(seen: Summit, question: Question) -> tuple[Plate, ...]:
    plates, indices = [], iter(range(len(seen.entry.plate_steps)))
    for plate in plates_of(seen, seen.in_force()):
        chips = [plate.chips[0]]
        for chip, index in zip(plate.chips[1:], indices, strict=False):
            if question.move(id := move_id(seen.reform(index))):
                chips.append(chip._replace(move=id, kept=seen.if_passed(index).kept))
            elif chip.holds:
                chips.append(chip._replace(hint=translate("A later step rests on it.")))
            elif seen.at_home() < seen.entry.plate_steps[index][2].ties:
                chips.append(chip._replace(hint=translate("You have nothing left to tie to the alliance.")))
            else:
                chips.append(chip._replace(hint=translate("Adopt “{step}” first.", step=chips[-1].label)))
        plates.append(plate._replace(chips=tuple(chips)))
    return tuple(plates)


def _stage(seen: Summit, brief: Brief, palette: str) -> Stage:
    """Return a stage that leaves room for the plates: without the player's own chair, and with a short card."""
    kicker = brief.kicker if seen.crisis.recorded else translate("{summit} · an invented crisis", summit=brief.kicker)
    later = seen.next_crisis()
    readings = (*brief.readings, *([Reading(translate("In the next act"), "", detail=seen.say(later.title))] if later else ()))
    stage = stage_of(seen.game, seen.seat, brief._replace(kicker=kicker, note="", lines=(), readings=readings), palette)
    return stage._replace(seats=tuple(seat for seat in stage.seats if seat.state != seen.seat))


def summit_prompt(seen: Summit, question: Question, palette: str) -> Prompt:
    """Return how the choice of a step is shown. Each step's preview has the members' stands on it. Do it outside a frame."""
    (brief,), plates = question.briefs, _with_moves(seen, question)
    reforms = (seen.reform(index) for index in range(len(seen.entry.plate_steps)))
    previews = {
        move_id(reform): _stage(seen, brief._replace(stands=stands_on(seen, reform)), palette)
        for reform in reforms
        if question.move(move_id(reform))
    }
    best = max((chip for plate in plates for chip in plate.chips if chip.move), key=lambda chip: chip.kept)
    page = Page(previews[best.move], brief.ask, tiles_of(question, {**brief.captions}), "", previews)
    return Prompt(question, (page,), frozenset(), summit=SummitPage(plates, seen.prospect().kept))


def chip_boxes(ui: Ui, chips: Sequence[Chip], row: Box) -> list[Box]:
    """Divide a row among some chips by the lengths of their labels."""
    needs = [ui.text_width(chip.label, 15, "medium") + 34.0 for chip in chips]
    factor, x, boxes = (row.w - CHIP_GAP * (len(chips) - 1)) / sum(needs), row.x, []
    for need in needs:
        boxes.append(row._replace(x=x, w=need * factor))
        x += need * factor + CHIP_GAP
    return boxes


def draw_chip(ui: Ui, chip: Chip, box: Box, is_offered: bool = False, is_hovered: bool = False) -> None:
    """Draw a chip: blue if it is law, and with a gold edge if its change is on offer."""
    c = ui.colours
    fill = mix_colours(c.panel, c.blue, 0.28) if chip.holds else c.raised if is_hovered else c.panel
    ui.box(box, fill, 7, c.gold if is_offered else c.blue if chip.holds else c.edge if chip.move else c.line, 1.4)
    icon = ("minus" if chip.holds else "plus") if is_offered else "check" if chip.holds else ""
    ink = c.gold if is_offered else c.text if chip.holds else c.second
    room = box.w - 10.0 - 18.0 * bool(icon)
    size = ui.fitting(chip.label, 15, room, "medium", 14)
    x = box.centre[0] - (min(room, ui.text_width(chip.label, size, "medium")) - 18.0 * bool(icon)) / 2
    if icon:
        ui.icon(icon, x - 10.0, box.centre[1], 14, ink, centre=True)
    ui.text(x, box.centre[1] - ui.line_height(size) / 2, chip.label, size, ink, "medium", most=room)
