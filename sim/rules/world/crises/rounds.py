"""When the parties to a war decide again."""

from sim.rules.compiler import rule
from sim.rules.vocab.calendar import NEVER, WEEK
from sim.rules.world.row_types import TheatreRow


@rule
def has_rounds(contest: TheatreRow) -> bool:
    """Return True for a war on a front whose end the scenario has not dated."""
    return contest.is_front == 1 and contest.until == NEVER


@rule
def is_round(contest: TheatreRow, day: int) -> bool:
    """Return True if a round is held on a day. The first follows a week of fighting."""
    return has_rounds(contest) and day >= max(contest.round_on, contest.opened + WEEK)
