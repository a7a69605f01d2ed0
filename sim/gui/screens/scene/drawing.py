"""Draw a `Stage` between a header and the controls of whichever screen shows it."""

from collections.abc import Sequence
from functools import partial
from typing import NamedTuple

from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.screens.common.emblem import emblem
from sim.gui.screens.scene.backdrop import Backdrop
from sim.gui.screens.scene.panels import draw_card, draw_tally
from sim.gui.screens.scene.stage import Block, Stage
from sim.gui.screens.scene.table import BUST, CURVE, MOST_SEATS, Table
from sim.gui.screens.scene.war.coalition import draw_coalition
from sim.gui.screens.scene.war.marks import draw_legend
from sim.gui.screens.scene.war.news import toll_words
from sim.gui.screens.scene.war.panels import draw_panels

HEADER, EDGE, CARD, TALLY, SEATS = 56.0, 24.0, 372.0, 262.0, 142.0
"""The header's height, the margin, the widths of card and tally, and the height of the members' names, stances and reasons."""
JOURNEY_SECONDS = 4.5
"""The time in which contingents cover their way."""
WAR_CARD, WAR_SECONDS = 340.0, 26.0
"""The width of the card beside a fight, and the most time for all of its mornings."""
BALLOT_SECONDS, MANY_BALLOTS_SECONDS = 0.85, 6.0
"""The time for each member in a roll call, and for all of them if they are grouped."""
SUSPENSE_SECONDS = 2.0
"""The pause before the last member votes."""


class Moment(NamedTuple):
    """How far a stage has played: the members that have been called, and the contingents' progress from 0 to 1."""

    called: int
    progress: float = 1.0


class Drawn(NamedTuple):
    """Whether the stage's map was ready, and the member, town or unit that was pressed, if any."""

    is_ready: bool
    pressed: str


def ballot_seconds(stage: Stage) -> float:
    """Return the time between two members of a roll call."""
    return BALLOT_SECONDS if len(stage.seats) <= MOST_SEATS else MANY_BALLOTS_SECONDS / len(stage.seats)


def members_called(stage: Stage, seconds: float) -> int:
    """Return how many members have voted after some time, or one more than all once the verdict is due."""
    interval, voters = ballot_seconds(stage), len(stage.call_order)
    paused = max(0.0, min(SUSPENSE_SECONDS, seconds - interval * (voters - 0.5)))
    return max(0, min(voters + 1, int((seconds - paused) / interval + 1e-9)))


def tally_so_far(stage: Stage, called: int) -> tuple[Block, ...]:
    """Return the tally during a roll call. If nobody has said no and one member is left, it names that member."""
    waiting = [seat for seat in stage.seats if seat.state in stage.call_order[called:]]
    has_no = any(seat.stance and seat.stance.tone == "danger" for seat in stage.seats if seat not in waiting)
    if len(waiting) != 1 or has_no or not stage.tally_before:
        return stage.tally_before
    count, *others = stage.tally_before
    return count._replace(result=translate("The last word: {state}", state=waiting[0].name)), *others


def draw_header(ui: Ui, title: str, subtitle: str, most: float, flag: str = "") -> None:
    """Draw the bar at the top, with texts that are no wider than `most`, behind a flag or else the emblem."""
    c = ui.colours
    ui.fill((0, 0, ui.screen.w, HEADER), c.bar)
    ui.line(0, HEADER - 1, ui.screen.w, HEADER - 1)
    if flag:
        with ui.clip(Box(EDGE, 0.0, 38.0, HEADER)):
            ui.flag(flag, EDGE, HEADER / 2 - 12.0, 24)
    else:
        emblem(ui, EDGE + 16.0, HEADER / 2 - 1.0, 0.95)
    ui.text(EDGE + 46.0, 6.0, title, ui.fitting(title, 18, most, "bold", 14), c.text, "bold", most=most)
    ui.text(EDGE + 46.0, 30.0, subtitle, 14, c.second, most=most)


def motion_seconds(stage: Stage) -> float:
    """Return the time in which a stage's contingents cover their way, or its days of fighting pass."""
    return JOURNEY_SECONDS if stage.war is None else min(WAR_SECONDS, sum(stage.war.pace))


def _panel_boxes(ui: Ui, foot: float, stage: Stage) -> tuple[Box, Box, Box]:
    """Return the boxes of the table, the card and the tally. A fight has only the foot in the table's place."""
    screen = ui.screen
    table = Box(0, screen.h - foot - SEATS, screen.w, SEATS)
    card = Box(EDGE, HEADER + 16.0, CARD, table.y - BUST + 18.0 - HEADER - 16.0)
    if stage.war is not None:
        table = Box(0, screen.h - foot - 8.0, screen.w, foot + 8.0)
        card = card._replace(w=WAR_CARD, h=table.y - card.y - 70.0)
    return table, card, card._replace(x=screen.w - EDGE - TALLY, w=TALLY)


def _map_boxes(ui: Ui, foot: float, stage: Stage) -> tuple[Box, Box]:
    table, card, tally = _panel_boxes(ui, foot, stage)
    covered, overlap = (BUST - 8.0, CURVE + 4.0) if stage.war is None else (12.0, 0.0)
    free = Box(card.right + 8.0, HEADER + 6.0, tally.x - card.right - 16.0, table.y - covered - HEADER)
    return Box(0, HEADER, ui.screen.w, table.y + overlap - HEADER), free


class CouncilScene:
    """The scene's drawing, with the pictures that it keeps from frame to frame."""

    def __init__(self, is_patient: bool) -> None:
        """With `is_patient`, a frame waits for its map."""
        self.is_patient = is_patient
        self._backdrop, self._table = Backdrop(), Table()
        self._called = 0

    def close(self) -> None:
        """Stop the map's thread."""
        self._backdrop.close()

    def draw(self, ui: Ui, stage: Stage, moment: Moment, foot: float, selected: str = "", coming: Sequence[Stage] = ()) -> Drawn:
        """Draw a stage below the header, and ring each ballot as it is shown.

        Args:
            foot: The height at the bottom of the window that the caller fills.
            selected: The member to highlight while nobody is being called.
            coming: The next stages, whose maps are prepared meanwhile.
        """
        table, card, tally = _panel_boxes(ui, foot, stage)
        is_ready = self._backdrop.draw(ui, partial(_map_boxes, ui, foot), stage, coming, moment.progress, self.is_patient)
        if (war := stage.war) is not None:
            is_passing = moment.progress < 1.0 and len(war.days) > 1
            ui.fill(table, ui.colours.bar)
            shown, index = stage.card, int(war.position(moment.progress))
            if is_passing and stage.card_before:
                toll = toll_words(war.days[index])
                shown = stage.card_before._replace(text=war.captions[index], note=toll, note_icon="heart-pulse")
            draw_card(ui, shown, card)
            draw_legend(ui, war, war.days[index], () if is_passing else war.lines, EDGE, table.y - 6.0)
            if stage.tally and not is_passing:
                draw_tally(ui, stage.tally, (), tally)
            elif war.renewal is not None:
                draw_coalition(ui, war, war.renewal, tally)
            else:
                draw_panels(ui, war, moment.progress, tally)
            return Drawn(is_ready, self._backdrop.pressed)
        hidden, is_counting = stage.call_order[moment.called :], bool(stage.call_order) and moment.called <= len(stage.call_order)
        speaker = stage.call_order[moment.called - 1] if is_counting and moment.called else ""
        if is_counting and moment.called > self._called:
            ui.sounds.append("ballot")
        elif stage.call_order and stage.tally and moment.called > len(stage.call_order) >= self._called:
            ui.sounds.append("passed" if stage.tally[0].tone == "good" else "failed")
        self._called = moment.called
        pressed = self._table.draw(ui, table, stage.seats, hidden, speaker or selected)
        draw_card(ui, stage.card_before if is_counting and stage.card_before else stage.card, card)
        stances = {seat.state: seat.stance for seat in stage.seats}
        ballots = [None if state in hidden else stances[state] for state in stage.call_order]
        draw_tally(ui, tally_so_far(stage, moment.called) if is_counting else stage.tally, ballots, tally)
        return Drawn(is_ready, pressed)
