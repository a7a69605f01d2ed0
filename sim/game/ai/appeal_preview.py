"""Preview an appeal or amendment by simulating it in a copy of the world with the scripted future hidden."""

from collections.abc import Callable, Mapping
from typing import NamedTuple

import numpy as np

from sim.engine.day import simulate_until
from sim.game.ai.vote_prediction import Rehearsal, aims_on
from sim.game.diplomacy import motion_view
from sim.game.diplomacy.levers import Lever, levers
from sim.game.diplomacy.motion_view import MotionFork, MotionReading, troop_chance
from sim.game.forecasting.rollouts import Rollouts
from sim.orders.dispatch import OpenDecision
from sim.orders.order import Order
from sim.utils.messages import Message
from sim.vocab import kinds
from sim.vocab.number_format import percent

LOST, TURNS = 0.1, 0.05
"""The chance below which a motion counts as lost, and the minimum gain for a lever to be suggested."""
FIRST_RULING = {
    "attack": Message("The council must first rule it an armed attack ({}). Troops of some kind then have a {} chance."),
    "meddling": Message("The council must first rule it foreign meddling ({}). Troops of some kind then have a {} chance."),
}


class Prospect(NamedTuple):
    """The instrument that the council would vote on, and its chance of passing (0 to 1).

    If the charter rules out the requested instrument, `instrument` is a weaker one. If a ruling must come first, `chance` is
    that of both votes.
    """

    instrument: str
    chance: float
    against: str = ""
    """The member that would block the motion, if it counts as lost."""
    lever: Lever | None = None
    """The lever that would improve the chance most, if any."""
    ruling: Message | None = None
    """If a ruling must come first, a sentence on it and on the chance of each vote."""

    def chance_of(self, instrument: str) -> float:
        """Return the chance that the council grants exactly this instrument."""
        return self.chance if self.instrument == instrument else 0.0


def prospect(morning: Rehearsal, levels: Mapping[str, str], decision: OpenDecision, option: str) -> Prospect | None:
    """Preview an appeal for an instrument.

    Return None if no motion opens within a few days. `levels` holds the AI difficulty of the computer-governed states that pursue
    objectives. The result has no lever.
    """
    asked = None if decision.organisation is None else str(decision.organisation)
    order = Order(str(decision.state), "appeal", option, decision.subject, organisation=asked)
    return tabled(morning, levels, order, lambda rows: rows["crisis"] == decision.subject, with_lever=False)


def prospect_of_amendment(morning: Rehearsal, levels: Mapping[str, str], order: Order) -> Prospect | None:
    """Preview an amendment to a clause. Return None if no motion opens."""
    return tabled(morning, levels, order, lambda rows: (rows["matter"] == kinds.AMENDMENT) & (rows["subject"] == order.subject))


def tabled(
    morning: Rehearsal,
    levels: Mapping[str, str],
    order: Order,
    is_it: Callable[[np.ndarray], np.ndarray],
    with_lever: bool = True,
) -> Prospect | None:
    """Simulate an order and evaluate the resulting motion on the day it opens; `is_it` selects that motion.

    `morning` is a fork of the game. The trial hides the scripted future and uses a different random seed from the game.
    """
    rollouts = Rollouts.of(morning, "appeal")
    stage = Rehearsal(morning, *rollouts.masked)
    world, names = stage.space.world, stage.names
    world.now["seed"] = np.uint64(rollouts.key)
    if stage.give(order) is not None:
        return None
    serial = None
    for _ in range(3):
        simulate_until(world, stage.setting, stage.day + 1, 0)
        rows = world.proposals
        found = np.flatnonzero(is_it(rows) & (rows["stage"] == kinds.PROPOSAL_OPEN))
        if len(found):
            serial = int(rows["serial"][found[-1]])
            break
    if serial is None:
        return None
    aims = aims_on(stage, levels, serial)
    motion = motion_view.read(stage.space, stage.setting, names, serial, aims, with_bids=False)  # as its lever
    then = 1.0
    if motion.claim is not None:
        then = troop_chance(MotionFork(stage.space, stage.setting, serial, aims))
    against, lever = "", None
    if motion.chance < LOST and motion.refusal is None:
        against = blocker(motion, order.state)
        tried = levers(stage.space, stage.setting, names, serial, order.state, aims) if with_lever else []
        gains = (one._replace(gain=(one.gain or 0.0) * then) for one in tried if one.order.kind != "press")
        lever = next((one for one in gains if (one.gain or 0.0) >= TURNS), None)
    chances = percent(motion.chance), percent(motion.troops_chance or 0.0)
    ruling = None if motion.claim is None else FIRST_RULING[motion.claim.case].fill(*chances)
    return Prospect(motion.instrument, motion.chance * then, against, lever, ruling)


def blocker(motion: MotionReading, asking: str) -> str:
    """Return the member most likely to vote no, or an empty string if only the appellant can vote."""
    others = [one for one in motion.voters if one.barred is None and one.state != asking]
    worst = max(others, key=lambda one: one.no + 0.01 * (1.0 - one.yes), default=None)
    return worst.state if worst is not None else ""
