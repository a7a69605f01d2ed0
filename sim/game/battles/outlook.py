"""The expected results of some orders in a fight, and their value to one side."""

from functools import cached_property

import numpy as np

from sim.game.forecasting.crisis_outcomes import FightForecast
from sim.rules.fights.order_preview import LEFT, PLACE, SEEN
from sim.rules.vocab import theatre as words
from sim.utils.intervals import Estimate

WORTHS = {
    "held": (1.0, 0.0), "settled": (0.8, 0.5), "frozen_line": (0.45, 0.8), "territory_lost": (0.1, 1.0),
    "government_fallen": (0.0, 1.0), "running": (0.4, 0.4),
}  # fmt: skip
"""The value of each outcome to the holder and to the challenger (a judgement)."""
GROUND = 0.5
"""The weight of the ground held when an order expires, relative to the final outcome."""
LIFE = 20.0
"""The weight of deaths in points. The usual toll costs half of it and half that toll a third, so halving is worth 3 points."""
ALL_THAT_COUNTS = 60.0
"""Replaces `LIFE` where territory is not at stake, as in communal violence, and only survival counts."""
FEW_DEAD = 20.0
"""A floor on the death toll used for scaling, so that one death out of two does not dominate the score."""


class Outlook:
    """A summary of rollouts. What only a screen shows is computed on first use, because the staff weighs dozens of outlooks.

    Attributes:
        ended: Each rollout's outcome, as an index into `theatre.OUTCOMES`.
        keeps: The side's final part of the ground in each rollout, from 0 to 1.
        worth: The mean value of the outcome to the side, from 0 to 100.
        ground: The side's part of the ground when an order expires, from 0 to 100; `kept` is the same at the end.
        dead: The mean number of further deaths by the end; `soon` counts only those until an order expires.
        lost: The side's mean losses by the end.
    """

    def __init__(self, rollouts: np.ndarray, side: int, places: list[int]) -> None:
        """Summarise the rows of `look_ahead` for a side, in a theatre with these locations."""
        self._rollouts, self._places = rollouts, places
        self._columns = columns = dict(zip(SEEN, rollouts.T, strict=True))
        self.ended = columns["outcome"].astype(int)
        worths = np.array([100.0 * WORTHS[end][side] for end in words.OUTCOMES])[self.ended]
        held, self.keeps = (columns[name] if side == words.HOLDER else 1.0 - columns[name] for name in ("ground", "kept"))
        self.worth, self.kept = float(worths.mean()), 100.0 * float(self.keeps.mean())
        self.ground = float(np.where(columns["ground"] < 0.0, worths, 100.0 * held).mean())
        self.dead, self.soon, self.lost = (float(columns[name].mean()) for name in ("dead", "soon", "lost"))

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Outlook) and np.array_equal(self._rollouts, other._rollouts) and self.worth == other.worth

    @cached_property
    def ends(self) -> dict[str, Estimate]:
        """The probability of each outcome (`theatre.OUTCOMES`)."""
        return FightForecast.of(self._rollouts).ends

    @cached_property
    def places(self) -> tuple[tuple[float, ...], ...]:
        """Each location's probabilities of being lost, contested and held after this turn, from the holder's side."""
        statuses = (self._rollouts[:, PLACE + place] for place in self._places)
        return tuple(tuple(float(np.mean(after == status)) for status in range(3)) for after in statuses)

    def fates_under(self, end: str) -> tuple[str, ...]:
        """Return each location's most frequent final status under an outcome, or () if no rollout ends that way."""
        final = self._rollouts[self.ended == words.OUTCOMES.index(end), LEFT:].astype(int)
        return tuple(words.STATUSES[int(np.bincount(final[:, place]).argmax())] for place in self._places if len(final))

    def points(self, usual: "Outlook", is_for_land: bool, is_front: bool = False) -> float:
        """Return the value of outcome and ground minus the cost of deaths, which are scaled by those of `usual`."""
        if not is_for_land:
            return self.worth - ALL_THAT_COUNTS * self.dead / max(FEW_DEAD, self.dead + usual.dead)
        # On a front, the next days mislead: running away saves lives in them, and a sound retreat loses ground.
        ground, dead, usual_dead = (self.kept, self.dead, usual.dead) if is_front else (self.ground, self.soon, usual.soon)
        return (1.0 - GROUND) * self.worth + GROUND * ground - LIFE * dead / max(FEW_DEAD, dead + usual_dead)
