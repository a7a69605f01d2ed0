"""Determine which coalitions carry a motion, using the function that counts real votes (Charter 12).

The voting power indices in `sim.experiments.description.power` build on this, so that they describe the council that is actually
simulated.
"""

from sim.rules.charter.charter_12_decisions import verdict_on
from sim.rules.compiler import entry
from sim.rules.compiler.ffi import Reals, Wholes
from sim.rules.vocab import kinds
from sim.rules.world.layout import Setting, World


@entry
def note_carried(world: World, setting: Setting, motion: int, voters: Wholes, coalitions: Wholes, carried: Reals) -> None:
    """Set `carried` to 1.0 for each coalition that wins when its members vote yes and all other voters no, else to 0.0.

    The motion's votes are overwritten.

    Args:
        voters: State indices, at most 62.
        coalitions: Bit masks in which bit i stands for `voters[i]`.
    """
    for row in range(coalitions.shape[0]):
        yes = 0
        for index in range(voters.shape[0]):
            choice = kinds.NO
            if (coalitions[row] >> index) & 1 == 1:
                choice = kinds.YES
                yes += 1
            world.votes[motion, voters[index]].choice = choice
        verdict = verdict_on(world, setting, motion, yes=yes, no=voters.shape[0] - yes, abstain=0, absent=0)
        carried[row] = 1.0 if verdict == kinds.ADOPTED or verdict == kinds.ADOPTED_LIMITED else 0.0
