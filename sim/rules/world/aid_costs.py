"""The cost of material aid and each member's share of it. Used both by voters and when the verdict is computed."""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import ratio
from sim.rules.world.pools import crisis_slot
from sim.rules.world.queries import is_member


@rule
def aid_needed(world, setting, motion):
    """Return the cost of a motion for material aid in million USD, or 0 for any other motion."""
    proposal = world.proposals[motion]
    crisis = crisis_slot(world, proposal.crisis)
    if proposal.instrument != kinds.MATERIAL_AID or crisis < 0:
        return 0.0
    return setting.parameters[0].aid_price * world.crises[crisis].intensity * proposal.burden


@rule
def part_of_bill(world, organisation, state, target):
    """Return a member's share of the bill for aid to `target`, from 0 to 1, in proportion to its treasury."""
    if state == target:
        return 0.0
    whole = 0.0
    for member in range(world.states.shape[0]):
        if member != target and is_member(world, organisation, member):
            whole += world.states[member].treasury
    return ratio(world.states[state].treasury, whole)


@rule
def is_paid_for(world, setting, motion):
    """Return True if the members that voted yes pledged enough of the money that a motion requires."""
    needed = aid_needed(world, setting, motion)
    if needed <= 0.0:
        return True
    found = 0.0
    for state in range(world.states.shape[0]):
        if world.votes[motion, state].choice == kinds.YES:
            found += world.votes[motion, state].pledge
    return found >= setting.parameters[0].aid_enough * needed
