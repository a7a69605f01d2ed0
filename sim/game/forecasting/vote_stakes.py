"""The stakes of a vote: the crisis outcomes and events whose probability depends on whether the motion passes.

Both cases are simulated with common random numbers, and with votes that are sampled conditional on the result. The seeds
depend only on the day, so a blind copy of the game has exactly the same stakes.
"""

import math
from typing import NamedTuple

import numpy as np

from sim.game.core.protocols import Played
from sim.game.diplomacy.motion_view import Aims, MotionFork, draw_until
from sim.game.forecasting.crisis_outcomes import Fight, FightForecast
from sim.game.forecasting.forecast import Prepare
from sim.game.forecasting.hidden_information import fork_rng_key
from sim.game.forecasting.rollouts import Rollouts
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting
from sim.utils.intervals import Estimate, share

YEARS = 1.0
"""The horizon of the events, in years. A fight is forecast to its end (`crisis_outcomes`)."""
ROLLOUTS, BATCH = 250, 50
"""The rollouts of each case, and the number after which it is checked whether any event can still matter."""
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


class VoteStakes(NamedTuple):
    """What depends on a vote.

    Attributes:
        consequences: Up to `MOST` of them: crisis outcomes, the attacker's reactions, then the most affected events.
        deaths: The further deaths expected in the motion's crisis if it (passes, is blocked); None if it has no theatre.
    """

    consequences: tuple[Consequence, ...]
    deaths: tuple[float, float] | None

    @property
    def matters(self) -> bool:
        """Whether the vote materially changes the probability of any consequence."""
        return any(one.matters for one in self.consequences)


def forecast_stakes(position: Played, serial: int, state: str | None, aims: Aims) -> VoteStakes:
    """Simulate an open motion passing and being blocked, as `state` sees its fight. Raises ValueError if it is not open."""
    events = compare_events(position, serial, aims)
    fights = forecast_fight(position, position.space, serial, state, aims)
    if fights is None:
        return VoteStakes(tuple(events[:MOST]), None)
    blocked, passed = fights
    outcomes = [Consequence(end, passed.chance(end), blocked.chance(end)) for end in words.OUTCOMES]
    outcomes = [one for one in outcomes if max(one.passed.value, one.blocked.value) >= SEEN]
    outcomes.sort(key=lambda one: -one.passed.value - one.blocked.value)
    # If the vote affects no outcome, the likeliest one is still worth showing.
    outcomes = [one for one in outcomes if one.matters] or outcomes[:1]
    reactions = map(Consequence, REACTIONS, passed.reactions or (), blocked.reactions or ())
    reactions = [one for one in reactions if max(one.passed.value, one.blocked.value) >= WORTH]
    return VoteStakes((*outcomes[: MOST - len(reactions)], *reactions, *events)[:MOST], (passed.dead, blocked.dead))


def compare_events(position: Played, serial: int, aims: Aims) -> list[Consequence]:
    """Return the `EVENTS` whose probability a vote changes materially, most affected first."""
    rollouts, motions = Rollouts.of(position)._replace(key=key_of_day(position)), position.space.world.proposals
    votes = (draw_votes(*rollouts.masked, serial, passes, aims) for passes in (True, False))
    tickets = [rollouts.ticket(YEARS, ROLLOUTS, prepare, every=12) for prepare in votes]
    target = int(motions["target"][motions["serial"] == serial][0])
    states = {kind: [target] if kind == NEW_CRISIS else slice(None) for kind in EVENTS if kind != NEW_CRISIS or target >= 0}
    events = []
    for count in (*range(BATCH, ROLLOUTS, BATCH), ROLLOUTS):
        for ticket in tickets:
            ticket.live(until=count)
        events, may_matter = [], False
        for kind, columns in states.items():
            passed, blocked = (one.told[:count, kinds.EVENT_KINDS.index(kind)][:, columns].any(axis=1) for one in tickets)
            events.append(Consequence(kind, share(int(passed.sum()), count), share(int(blocked.sum()), count)))
            error = math.sqrt(1 + np.count_nonzero(passed != blocked)) / count  # of the paired difference
            may_matter = may_matter or abs(events[-1].gap) + 2 * error >= WORTH
        if not may_matter:
            break
    return sorted((one for one in events if one.matters), key=lambda one: -abs(one.gap))


def forecast_fight(
    game: Played, known: StateBuffer, serial: int, state: str | None, aims: Aims
) -> tuple[FightForecast, FightForecast] | None:
    """Return the forecasts of a motion's fight if it is (blocked, passed), or None without a fight.

    The votes are sampled from `known`, the world as `state` knows it. After a blocked motion, the council still votes on the
    lesser measures.
    """
    motions = known.world.proposals
    fight = Fight.of(game, int(motions["crisis"][motions["serial"] == serial].max(initial=0)), state)
    if fight is None:
        return None
    fight = fight._replace(first=key_of_day(game) >> 2)
    blocked, passed = (fight.forecast(draw_votes(known, game.setting, serial, passes, aims)) for passes in (False, True))
    return blocked, passed


def key_of_day(game: Played) -> int:
    """Return the RNG key of today's stakes."""
    return fork_rng_key(0, 0, game.day, "stakes")


def draw_votes(space: StateBuffer, setting: Setting, serial: int, passes: bool, aims: Aims) -> Prepare:
    """Return a callback that sets the members' votes in a rollout so that the motion passes, or fails."""
    motion = MotionFork(space, setting, serial, aims)
    is_ballot = np.isin(np.arange(len(kinds.CHOICES)), (kinds.YES, kinds.NO, kinds.ABSTAIN, kinds.ABSENT))

    def vote(rollout: StateBuffer, number: int) -> None:
        rows = rollout.world.decisions
        choices = draw_until(motion, passes, number)[rows["state"]]
        chosen = (rows["serial"] > 0) & (rows["kind"] == kinds.VOTE) & (rows["subject"] == serial) & is_ballot[choices]
        rows["option"][chosen], rows["chosen_by"][chosen] = choices[chosen], kinds.BY_POLICY

    return vote
