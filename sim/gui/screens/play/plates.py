"""The charter's plates as rows of chips, for a campaign's summit and its ending."""

from collections.abc import Sequence
from typing import NamedTuple

from sim.game.briefs.campaigns import holds_plain
from sim.game.view.campaign import Campaign
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import mix_colours

CHIP_GAP = 6.0


class Chip(NamedTuple):
    """A step on a plate, or the plate's first law.

    Attributes:
        move: The id of the move that adopts or repeals it, or "".
        kept: The forecast if that passes.
        merit: Its expected gain, whether it can pass and, since some steps help only together, its chance of troops.
        hint: Why it cannot be tabled, if it is a step.
    """

    label: str
    holds: bool
    move: str = ""
    kept: float = 0.0
    merit: tuple[float, ...] = ()
    hint: str = ""


class Plate(NamedTuple):
    """A lever of the treaty with its chips."""

    title: str
    chips: tuple[Chip, ...]

    @property
    def best(self) -> Chip | None:
        """The step with the most merit among those that can be tabled, or None."""
        return max((chip for chip in self.chips if chip.move), key=lambda chip: chip.merit, default=None)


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
