"""Preview an appeal by simulating it in a copy of the world with the scripted future hidden."""

from collections.abc import Mapping
from typing import NamedTuple

import numpy as np

from sim.game.ai.vote_prediction import Rehearsal, aims_on
from sim.game.diplomacy import motion_view
from sim.game.diplomacy.motion_view import MotionFork, MotionReading, troop_chance
from sim.game.forecasting.rollouts import Rollouts
from sim.rules.engine.day import simulate_until
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.orders.order import Order
from sim.rules.vocab import kinds
from sim.rules.vocab.number_format import percent
from sim.utils.language.messages import Message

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
    ruling: Message | None = None
    """If a ruling must come first, a sentence on it and on the chance of each vote."""
    motion: MotionReading | None = None
    """The first vote, as it would open."""

    def chance_of(self, instrument: str) -> float:
        """Return the chance that the council grants exactly this instrument."""
        return self.chance if self.instrument == instrument else 0.0


def prospect(morning: Rehearsal, levels: Mapping[str, str], decision: OpenDecision, option: str) -> Prospect | None:
    """Preview an appeal for an instrument.

    Return None if no motion opens within a few days. `levels` holds the AI difficulty of the computer-governed states that pursue
    objectives. `morning` is a fork of the game. The trial uses a different random seed from the game.
    """
    asked = None if decision.organisation is None else str(decision.organisation)
    order = Order(str(decision.state), "appeal", option, decision.subject, organisation=asked)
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
        found = np.flatnonzero((rows["crisis"] == decision.subject) & (rows["stage"] == kinds.PROPOSAL_OPEN))
        if len(found):
            serial = int(rows["serial"][found[-1]])
            break
    if serial is None:
        return None
    aims = aims_on(stage, levels, serial)
    motion = motion_view.read(stage.space, stage.setting, names, serial, aims, with_bids=False)
    then = 1.0
    if motion.claim is not None:
        then = troop_chance(MotionFork(stage.space, stage.setting, serial, aims))
    chances = percent(motion.chance), percent(motion.troops_chance or 0.0)
    ruling = None if motion.claim is None else FIRST_RULING[motion.claim.case].fill(*chances)
    return Prospect(motion.instrument, motion.chance * then, ruling, motion)
