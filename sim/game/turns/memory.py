"""What a schedule remembers: the turns that are closed, and what it has decided to ask."""

from collections.abc import Collection

from sim.game.core.bookmarks import HOUR
from sim.game.session import Game
from sim.game.turns.questions import DECISION, VOTE, Turn
from sim.game.turns.war_decisions import WarDecisions
from sim.rules.orders.dispatch import OpenDecision
from sim.scenario.models.bookmarks import ADDED_CRISIS

type Key = tuple[int, int, Turn]
"""A turn with its branch and its day."""


class Memory:
    """The state of a schedule. All else follows from the game, so it can be attached to any position.

    Attributes:
        ask: The kinds of question that are put. Ministers and commanders answer the others.
        closed: The turns that need no more input.
        closings: Counts the calls of `close`, for caches.
        worth: Whether a vote is put to its player. It is decided once a day, so that lobbying cannot take the question away.
        early: A turn that is put first, even if it is not due.
    """

    def __init__(self, game: Game, ask: Collection[str]) -> None:
        """Start with no turn seen."""
        self.game, self.ask, self.wars = game, frozenset(ask), WarDecisions(game)
        self.closed: set[Key] = set()
        self.closings = 0
        self.worth: dict[Key, bool] = {}
        self.early: Turn | None = None

    @property
    def seats(self) -> tuple[str, ...]:
        """The players who are still in office."""
        return tuple(seat for seat in self.game.seats.people if self.game.in_office(seat))

    @property
    def main_war(self) -> int:
        """The serial of the only crisis that is asked about in a what-if's shortest game, or 0."""
        is_story = (self.game.setup.bookmark, self.game.setup.length) == (ADDED_CRISIS, HOUR)
        return int(self.game.space.world.main_fight["crisis"].max(initial=0)) if is_story else 0

    def key(self, turn: Turn) -> Key:
        """Return a turn of today as it is remembered."""
        return self.game.branch.number, self.game.day, turn

    def is_closed(self, turn: Turn) -> bool:
        """Return whether a turn has been closed today."""
        return self.key(turn) in self.closed

    def decision_of(self, turn: Turn) -> OpenDecision | None:
        """Return the open decision behind a decision or a vote, or None once it is answered."""
        return next((one for one in self.game.waiting(turn.seat) if turn_of(one) == turn), None)

    def copy_from(self, other: "Memory", before: Key | None = None) -> None:
        """Remember what another schedule does. With `before`, forget the answers to that turn and of later days."""

        def is_past(key: Key) -> bool:
            return before is None or (key[1] <= before[1] and key != before)

        self.closed, self.worth, self.early = {*filter(is_past, other.closed)}, dict(other.worth), other.early
        self.wars.copy_from(other.wars, is_past)


def turn_of(decision: OpenDecision) -> Turn:
    """Return the turn that presents an open decision."""
    if decision.kind == VOTE:
        return Turn(str(decision.state), VOTE, decision.subject)
    return Turn(str(decision.state), DECISION, decision.serial)
