"""The stakes of a vote: the crisis outcomes and events whose probability depends on whether the motion passes.

Both forecasts use common random numbers. `sim.gui.vote_stakes` adds the titles and icons.
"""

from typing import NamedTuple

from sim.batch.intervals import Estimate
from sim.game.forecasting.service import Pair
from sim.vocab import theatre as words

YEARS = 1.0
"""The horizon of the events, in years. A fight is forecast to its end (`crisis_outcomes`)."""
MOST = 5
"""Maximum number of outcomes and events reported."""
SEEN = 0.02
"""The probability below which a crisis outcome is left out."""
WORTH = 0.05
"""The smallest difference between two probabilities that matters for a decision."""
NEW_CRISIS = "crisis opened"
EVENTS = ("contribution refused", "notice of withdrawal", "froze participation", "suspended", "joined", NEW_CRISIS)
"""The kinds of event that are compared. A new crisis counts only in the motion's target."""
REACTIONS = ("attacker withdraws", "attacker presses on")
"""The attacker's reactions to the council's answer, in the order of `FightForecast.reactions`."""


class Consequence(NamedTuple):
    """One of `words.OUTCOMES`, `REACTIONS` or `EVENTS`, with its probability if the motion passes and if it is blocked."""

    id: str
    passed: Estimate
    blocked: Estimate

    @property
    def gap(self) -> float:
        """How much likelier it is if the motion passes."""
        return self.passed.value - self.blocked.value

    @property
    def matters(self) -> bool:
        """Whether the vote changes its probability by at least `WORTH`."""
        return abs(self.gap) >= WORTH


def consequences(pair: Pair, target: str | None) -> list[Consequence]:
    """Return up to `MOST` consequences of a vote: crisis outcomes, the attacker's reactions, then the most affected events.

    Args:
        pair: The motion's (blocked, passed) forecasts.
        target: The state that the motion is about, if any.
    """
    blocked, passed = pair.first.so_far(), pair.second.so_far()
    events = []
    for kind in EVENTS:
        if kind != NEW_CRISIS or target is not None:
            state = target if kind == NEW_CRISIS else None
            events.append(Consequence(kind, passed.chance(kind, state), blocked.chance(kind, state)))
    events.sort(key=lambda event: -abs(event.gap))
    outcomes = crisis_outcomes(pair)
    # If the vote affects no outcome, the likeliest one is still worth showing.
    outcomes = [outcome for outcome in outcomes if outcome.matters] or outcomes[:1]
    reactions = [one for one in attacker_reactions(pair) if max(one.passed.value, one.blocked.value) >= WORTH]
    return [*outcomes[: MOST - len(reactions)], *reactions, *(event for event in events if event.matters)][:MOST]


def attacker_reactions(pair: Pair) -> list[Consequence]:
    """Return the chances that the attacker withdraws or presses on after the final answer. Empty without a fight."""
    blocked, passed = (fate.reactions for fate in pair.fates) if pair.fates else (None, None)
    return [*map(Consequence, REACTIONS, passed, blocked)] if passed and blocked else []


def crisis_outcomes(pair: Pair) -> list[Consequence]:
    """Return the possible outcomes of the motion's crisis, likeliest first. Empty if it has no theatre."""
    if pair.fates is None:
        return []
    blocked, passed = pair.fates
    outcomes = [Consequence(end, passed.chance(end), blocked.chance(end)) for end in words.OUTCOMES]
    possible = [one for one in outcomes if max(one.passed.value, one.blocked.value) >= SEEN]
    return sorted(possible, key=lambda one: -one.passed.value - one.blocked.value)


def deaths(pair: Pair) -> tuple[float, float] | None:
    """Return the further deaths expected in the motion's crisis if it (passes, is blocked), or None if it has no theatre."""
    return (pair.fates[1].dead, pair.fates[0].dead) if pair.fates else None
