"""Let time pass to a player's next question, and prepare all that the screen shows of it. Nothing here draws."""

from typing import NamedTuple

from sim.game.briefs.records import Brief
from sim.game.briefs.summits import NOTHING
from sim.game.core.position import next_month
from sim.game.turns.questions import PLAN, Question
from sim.game.turns.table import Table
from sim.game.view.summit import Summit
from sim.gui.date_format import format_day
from sim.gui.i18n import translate
from sim.gui.screens.play.header import Header, header_of
from sim.gui.screens.play.narration import Narration
from sim.gui.screens.play.prompts import Prompt, prompt_of, stage_of, war_prompt
from sim.gui.screens.play.summit_page import summit_prompt
from sim.gui.screens.scene.stage import Stage
from sim.gui.screens.watch.beats import Beat
from sim.gui.screens.watch.timeline import Stop, stops_of
from sim.gui.view_state import View


class Round(NamedTuple):
    """What has happened, the crises so far, the next question, and who is asked.

    There is no question once the game is over, while it stands in its own past, or at a monthly stop.
    """

    beats: tuple[Beat, ...]
    stops: tuple[Stop, ...]
    prompt: Prompt | None
    header: Header
    current: int = 0
    """The index of the first beat for which the header's gauges are true."""
    pause: Stage | None = None
    """The stage of a monthly stop."""
    past: Stage | None = None
    """The stage of a game that stands in its own past."""


class PausingTable(Table):
    """Lets a player without monthly cards stop to give orders."""

    def advance_until(self, day: int) -> Question | None:
        """Like `advance` in the present, but return None on reaching `day` with nothing to ask."""
        while self._question is None and not self.game.is_over:
            if (turn := self.schedule.next()) is not None:
                self._question = self._put(turn)
            elif self.game.day < day:
                self.schedule.pass_time(day)
            else:
                return None
        return self.advance()


class Rounds:
    """Prepares the rounds of one game, on the screen's worker thread."""

    def __init__(self, table: PausingTable, view: View) -> None:
        self.table, self.view = table, view
        self.narration: Narration | None = None
        self.stop_on = table.game.today.replace(day=1).toordinal()
        """The day of the latest or the next monthly stop."""

    def prepare(self, answer: str, palette: str) -> Round:
        """Return the next round. `answer` is the title of the player's last answer, or ""."""
        game, narration = self.table.game, self.narration
        is_new = narration is None and not game.branch.orders_on(game.day)
        if narration is None or not narration.story.leads_to(game):
            narration = self.narration = Narration(game)
        seat = str(self.view.seat)
        if game.is_past:
            text = translate("Play on from this day, and history takes a new branch. The old one is kept.")
            past = Brief(translate("The past"), format_day(game.day), text, "", {})
            return Round((), (), None, header_of(game, seat), past=stage_of(game, seat, past, palette))
        self.table.refresh()
        beats = narration.opening(palette) if is_new else narration.answered(palette)
        if (question := self._advance()) is not None:
            narration.note(question)
        narration.fights.note_taken(self.table.schedule.wars.taken, game.branch.number)
        report, prompt = narration.catch_up(question, answer, palette), None
        if question is not None and question.kind == PLAN:
            plans = self.table.schedule.wars.plans(question.turn)
            prompt = war_prompt(question, plans, palette, narration.fights.report(int(question.turn.subject), plans.point))
        elif question is not None and question.move(NOTHING) and (summit := Summit(game, question.seat)).exists:
            prompt = summit_prompt(summit, question, palette)
        elif question is not None:
            has_result = any(block.heading for block in report.aside)
            prompt = prompt_of(game, question, palette, "" if has_result else narration.headlines(question.seat))
            first, *others = prompt.pages
            first = first._replace(stage=first.stage._replace(tally=(*first.stage.tally, *report.aside)))
            prompt = prompt._replace(pages=tuple(narration.with_lost_land(page) for page in (first, *others)))
        header = header_of(game, question.seat if question else seat, report.shifts)
        current = len(beats) + report.current if report.beats else 0
        pause = None
        if question is None and not game.is_over:
            text = translate("No decision is waiting for you.")
            brief = Brief(translate("A new month"), format_day(game.day), text, "", {}, narration.headlines(seat))
            pause = stage_of(game, seat, brief, palette)
        return Round((*beats, *report.beats), stops_of(narration.story), prompt, header, current, pause)

    def _advance(self) -> Question | None:
        if not self.view.stops_monthly:
            return self.table.advance()
        if self.stop_on != self.table.game.day:
            self.stop_on = next_month(self.table.game.day)
        return self.table.advance_until(self.stop_on)
