"""Who must be won for a motion: each voter's power over the result and its wants, measured with the council's own count."""

from typing import NamedTuple

from sim.game.diplomacy.deal_view import Want, wants
from sim.game.diplomacy.motion_view import Aims, MotionFork
from sim.scenario.models.name_index import Names
from sim.vocab import kinds
from sim.world.buffer import StateBuffer
from sim.world.layout import Setting

DRAWS = 200
"""Samples for a swing. Both of its ends use the same random numbers."""
PIVOTAL = 0.15
"""The swing from which a voter is called pivotal."""


class VoterPower(NamedTuple):
    """A voter's hold on a motion.

    Attributes:
        has_veto: Whether its no defeats the motion even if all others vote yes.
        swing: The chance of passing if it votes yes, less the chance if it votes no.
        is_needed: Whether it belongs to the likeliest smallest coalition that passes the motion against all other votes.
    """

    state: str
    has_veto: bool
    swing: float
    is_needed: bool
    wants: tuple[Want, ...]

    @property
    def is_pivotal(self) -> bool:
        """Whether the result is likely enough to turn on this vote."""
        return self.swing >= PIVOTAL


def vote_balance(space: StateBuffer, setting: Setting, names: Names, serial: int, aims: Aims | None = None) -> list[VoterPower]:
    """Return the voters on an open motion, those with a veto first and then the likeliest yes first.

    Raises:
        ValueError: The motion is not open.
    """
    reading = MotionFork(space, setting, serial, aims)
    odds, cast = reading.odds(), reading.fixed
    voters = reading.votes()
    present = [voter for voter in voters if odds[voter, 2] > 0.0 or cast[voter]]

    def passes(ayes: list[int]) -> bool:
        return reading.chance({voter: kinds.YES if voter in ayes else kinds.NO for voter in present}, draws=1) > 0.0

    can_pass = passes(present)
    vetoes = {voter for voter in present if can_pass and not passes([other for other in present if other != voter])}

    def reluctance(voter: int) -> tuple[bool, float]:
        return voter not in vetoes, -float(cast[voter] == kinds.YES if cast[voter] else odds[voter, 0])

    present.sort(key=reluctance)
    needed = next((present[:count] for count in range(1, len(present) + 1) if passes(present[:count])), [])
    return [
        VoterPower(
            names.states[voter],
            voter in vetoes,
            reading.chance({voter: kinds.YES}, DRAWS) - reading.chance({voter: kinds.NO}, DRAWS) if voter in present else 0.0,
            voter in needed,
            tuple(wants(space, setting, names, names.states[voter], serial)),
        )
        for voter in (*present, *(voter for voter in voters if voter not in present))
    ]
