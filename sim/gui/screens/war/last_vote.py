"""A vote that a calendar has led up to. The ballots are shown one by one, the noes last, so that it stays open to the end."""

from functools import partial

from sim.gui.i18n import translate, translate_plural
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.screens.common import calendar_text as text
from sim.gui.screens.scene.roll_call import sequel_words
from sim.gui.screens.summit.board import Board
from sim.gui.screens.summit.members import VOTE_HUES, VOTE_WORDS
from sim.gui.screens.summit.tiles import GAP, Tile, draw_tile
from sim.gui.screens.voting.vote_count import describe_blocking, title_of, verdict_title, was_there
from sim.gui.screens.war.allies import Stand, show_allies
from sim.gui.screens.war.page import FOOT, TALL_BANNER, Page
from sim.gui.screens.war.progress import WIDTH, draw_progress
from sim.gui.view_state import View
from sim.report.ruling_view import RulingView
from sim.report.rulings import VoteReason
from sim.vocab import kinds
from sim.vocab.number_format import percent

ABSENCE_WORDS = {"absent": "Stays away", "barred": "Has no vote"}
BEAT = 1.4
"""Seconds between two votes."""
VERDICT, BAND = 128.0, 54.0
"""The heights of the verdict's tile and of an ally's ballot."""


class LastVote:
    """The scene of one vote.

    Attributes:
        revealed: How many ballots are shown. One more than there are also shows the verdict.
        step: The key in `progress.STEP_WORDS` that the vote decides; "" for lesser help.
    """

    def __init__(self, view: View, ruling: RulingView, now: float) -> None:
        """Begin with no ballot shown at the time `now`."""
        self.view, self.ruling, self.since, self.revealed = view, ruling, now, 0
        self.votes = {vote.state: vote for vote in ruling.votes if vote.state != view.seat}
        ranked = sorted(self.votes.values(), key=lambda vote: (vote.choice == "no", was_there(vote), -vote.probability))
        self.order = [vote.state for vote in ranked]
        self.is_closed = False
        is_on_troops = kinds.INSTRUMENTS.index(ruling.instrument) in kinds.TROOPS
        self.step = "ruling" if ruling.claim is not None else "troops" if is_on_troops else ""

    @property
    def is_complete(self) -> bool:
        """Whether the verdict is shown."""
        return self.revealed > len(self.votes)

    @property
    def is_latest(self) -> bool:
        """Whether no further vote has been held, whose result a forecast would give away."""
        return all(vote.serial <= self.ruling.serial for vote in self.view.seen.wars.last_votes())

    def reveal(self, ui: Ui, count: int) -> None:
        """Show the first `count` steps, with the sound of the last new one."""
        count = min(count, len(self.votes) + 1)
        if count > self.revealed:
            self.revealed = count
            ui.sounds.append("ballot" if not self.is_complete else "passed" if self.ruling.passed else "failed")

    def press(self, ui: Ui) -> None:
        """Show everything, or else end the scene."""
        self.is_closed = self.is_complete
        self.reveal(ui, len(self.votes) + 1)

    def draw(self, ui: Ui, board: Board) -> None:
        """Draw the scene. The outcomes are hidden until the verdict, which they would give away."""
        self.reveal(ui, len(self.votes) + 1 if ui.theme.reduced_motion else int((ui.instant - self.since) / BEAT))
        if ui.action("pause") or ui.action("menu"):
            self.press(ui)
        page, shown = Page(ui, self.view, (self.ruling.serial, self.is_complete)), self.order[: self.revealed]
        hidden = board._replace(readings=board.readings._replace(expected=None))
        page.header(translate("The council votes"), board if self.is_complete and self.is_latest else hidden)
        heading, cards, lower = page.divide(VERDICT, TALL_BANNER)
        page.banner("motion", heading, title_of(self.ruling), "hall", 24)
        members = [state for state in dict.fromkeys((*board.members, *self.votes)) if state in self.votes]
        show_allies(page, board, {state: stand_of(self.votes[state], state in shown) for state in members}, cards, BAND)
        page.stay("verdict", lower, partial(self.draw_verdict, page, board, lower), self.revealed)

    def draw_verdict(self, page: Page, board: Board, box: Box) -> None:
        """Draw the count so far or the verdict, and the button."""
        choices = [self.votes[state].choice for state in self.order[: self.revealed]]
        ayes, noes = choices.count("yes"), choices.count("no")
        figures = [
            (str(ayes), translate_plural("ally for", "allies for", ayes)),
            (str(noes), translate_plural("ally against", "allies against", noes)),
        ]
        if self.step and self.view.seen.wars.last_votes()[:1] == (self.ruling,):
            figures.append((percent(board.calendar.chance_at_crisis()), translate("chance of troops before the vote")))
        is_on_force = self.ruling.matter == kinds.MATTERS[kinds.USE_OF_FORCE]
        rule = describe_blocking(self.view, self.view.seen.wars.voting_rule()) if is_on_force else ""
        words = f"{rule} {translate('The odds move with the fighting, but no words can change a vote now.')}".strip()
        tile = Tile(translate("The members vote"), words, figures, hue="gold")
        if self.is_complete:
            if self.is_latest:
                figures.append((text.format_outcome(board.readings, "security"), translate("security to expect now")))
            hue = "good" if self.ruling.passed else "danger"
            words = sequel_words(self.view.game.names, self.ruling)
            if self.step == "ruling" and not self.ruling.passed:
                words = translate("Without the ruling, the charter allows no troops.")
            if not self.ruling.passed and (self.step == "ruling" or not self.ruling.is_last):  # lesser help gets no scene
                words += " " + translate("The ending shows any help short of troops.")
            tile = Tile(verdict_title(self.ruling), words, figures, hue=hue)
        self.draw_foot(page, tile, box)

    def draw_foot(self, page: Page, tile: Tile, box: Box) -> None:
        """Draw a tile beside the steps that lead to allied troops, and the button."""
        row = box._replace(h=box.h - FOOT)
        draw_tile(page.canvas, tile, row._replace(w=row.w - WIDTH - GAP) if self.step else row, False)
        if self.step:
            has_ruling = self.step == "ruling" or any(vote.claim and vote.passed for vote in self.view.seen.wars.last_votes())
            draw_progress(page.canvas, row._replace(x=row.right - WIDTH, w=WIDTH), self.step, tile.hue, has_ruling)
        if page.main_button(box, translate("Go on") if self.is_complete else translate("Show all")):
            self.press(page.canvas.ui)


def stand_of(vote: VoteReason, is_shown: bool) -> Stand:
    """Return a member's ballot, or its odds until that is shown."""
    if not was_there(vote):
        return Stand(translate(ABSENCE_WORDS[vote.choice]))
    if not is_shown:
        return Stand(translate("Chance of a yes: {chance}", chance=percent(vote.probability)), chance=vote.probability)
    note = translate("the chance of a yes was {chance}", chance=percent(vote.probability))
    return Stand(translate(VOTE_WORDS[vote.choice]), note, VOTE_HUES[vote.choice])
