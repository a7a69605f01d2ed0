"""The vote that a calendar has led up to. The ballots are shown one by one, the noes last, so that it stays open to the end."""

from functools import partial

from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.screens.common import calendar_text as text
from sim.gui.screens.summit.board import Board
from sim.gui.screens.summit.tiles import Tile, draw_tile
from sim.gui.screens.voting.vote_count import describe_blocking, follows, title_of, verdict_title, was_there
from sim.gui.screens.war.allies import draw_ally
from sim.gui.screens.war.page import TALL_BANNER, Page
from sim.gui.view_state import View
from sim.report.ruling_view import RulingView
from sim.report.rulings import VoteReason
from sim.vocab import kinds
from sim.vocab.number_format import percent

BEAT = 1.4
"""Seconds between two votes."""
VERDICT = 124.0
"""The height of the verdict's tile."""


class LastVote:
    """The scene of one vote.

    Attributes:
        revealed: How many ballots are shown. One more than there are also shows the verdict.
    """

    def __init__(self, view: View, ruling: RulingView, now: float) -> None:
        """Begin with no ballot shown at the time `now`."""
        self.view, self.ruling, self.since, self.revealed = view, ruling, now, 0
        self.votes = {vote.state: vote for vote in ruling.votes if vote.state != view.seat}
        ranked = sorted(self.votes.values(), key=lambda vote: (vote.choice == "no", was_there(vote), -vote.probability))
        self.order = [vote.state for vote in ranked]
        self.is_closed = False

    @property
    def is_complete(self) -> bool:
        """Whether the verdict is shown."""
        return self.revealed > len(self.votes)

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
        page, shown = Page(ui, self.view, self.is_complete), self.order[: self.revealed]
        hidden = board._replace(readings=board.readings._replace(expected=None))
        page.header(translate("The council votes"), board if self.is_complete else hidden)
        heading, cards, lower = page.divide(VERDICT, TALL_BANNER)
        page.banner("motion", heading, title_of(self.ruling), "hall", 24)
        members = [state for state in dict.fromkeys((*board.members, *self.votes)) if state in self.votes]
        for state, box in zip(members, page.columns(cards, len(members)), strict=True):
            vote = self.votes[state].choice if state in shown else ""
            draw = partial(draw_ally, page.canvas, self.view, board, state, box, odds_of(self.votes[state]), vote)
            page.stay(state, box, draw, vote)
        page.stay("verdict", lower, partial(self.draw_verdict, page, board, lower), self.revealed)

    def draw_verdict(self, page: Page, board: Board, box: Box) -> None:
        """Draw the count so far or the verdict, and the button."""
        choices = [self.votes[state].choice for state in self.order[: self.revealed]]
        figures = [(str(choices.count("yes")), translate("allies for")), (str(choices.count("no")), translate("allies against"))]
        if kinds.INSTRUMENTS.index(self.ruling.sought) in kinds.TROOPS:
            figures.append((percent(board.calendar.chance_at_crisis()), translate("chance of troops before the vote")))
        is_on_force = self.ruling.matter == kinds.MATTERS[kinds.USE_OF_FORCE]
        rule = describe_blocking(self.view, self.view.seen.wars.voting_rule()) if is_on_force else ""
        words = f"{rule} {translate('Nothing that you say now can change a vote.')}".strip()
        tile = Tile(translate("The members vote"), words, figures)
        if self.is_complete:
            figures.append((text.format_outcome(board.readings, "security"), translate("security to expect now")))
            hue = "good" if self.ruling.passed else "danger"
            tile = Tile(verdict_title(self.ruling), follows(self.view, self.ruling), figures, hue=hue)
        draw_tile(page.canvas, tile, box._replace(h=VERDICT), False)
        if page.main_button(box, translate("Go on") if self.is_complete else translate("Show all")):
            self.press(page.canvas.ui)


def odds_of(vote: VoteReason) -> str:
    """Return the chance that a member had of voting yes; nothing if it took no part."""
    return translate("yes {chance}", chance=percent(vote.probability)) if was_there(vote) else ""
