"""Test whether an order's effect is statistically significant, using paired rollouts.

If two rollouts in 300 end worse and one better, the order has changed nothing. Reporting that as a loss would warn against an
attack that wins a location.
"""

from sim.game.battles.outlook import WORTHS, Outlook
from sim.vocab import theatre as words

SURE = 2.0
"""The standard errors from which a change is reported."""
WELCOME = 0.5
"""The value (0 to 1) from which an outcome counts as good for a side."""


def moved(before: Outlook, after: Outlook, end: str) -> float:
    """Return the change in an outcome's probability (-1 to 1), or 0 if it is not significant."""
    number = words.OUTCOMES.index(end)
    old, new = (one.ended == number for one in (before, after))
    more, fewer = int((new & ~old).sum()), int((old & ~new).sum())
    return (more - fewer) / len(old) if abs(more - fewer) > SURE * (more + fewer) ** 0.5 else 0.0


def keeps_otherwise(before: Outlook, after: Outlook) -> bool:
    """Return whether the side's final part of the ground changes significantly."""
    change = after.keeps - before.keeps
    return bool(abs(change.mean()) > SURE * change.std() / len(change) ** 0.5)


def is_welcome(end: str, side: int) -> bool:
    """Return whether an outcome is good for a side (0 for the holder, 1 for the challenger)."""
    return WORTHS[end][side] >= WELCOME
