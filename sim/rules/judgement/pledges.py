"""Who pays for aid that a council grants. Alliances of this kind have no common fund, so those that vote yes are asked.

Members often vote yes and leave the bill to the leading power. Each vote on material aid therefore has a separate probability of
paying, and the verdict depends on the money as well as the votes (`sim.rules.charter.charter_12_decisions`). A member that owes
its aye always pays (`sim.rules.judgement.motives`).
"""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import logistic
from sim.rules.world.aid_costs import aid_needed, part_of_bill

SURELY = -1.0
"""Passed in place of a uniform number to force payment: a player or policy that votes for aid pays what it can afford."""


@rule
def chance_to_pay(world, setting, organisation, state, crisis, shared_threat):
    """Return the probability that a member pays its share. Affinity and shared threat raise it; its own wars lower it."""
    p = setting.parameters[0]
    liking = world.pairs[state, crisis.target].affinity
    utility = p.pay_habit + p.pay_affinity * (-liking if crisis.against == 1 else liking)
    utility += p.pay_threat * shared_threat - p.pay_overstretch * world.states[state].engaged
    if world.organisations[organisation].leading == state:
        utility += p.pay_leading
    if crisis.kind == kinds.DISASTER:
        utility += p.pay_disaster
    return logistic(utility)


@rule
def pledge(world, setting, motion, state, u):
    """Record what a member pays if it votes yes and the motion passes: its share in million USD, or nothing."""
    proposal, vote = world.proposals[motion], world.votes[motion, state]
    vote.pledge = 0.0
    if proposal.instrument == kinds.MATERIAL_AID and u < vote.pays and state != proposal.target:
        part = part_of_bill(world, proposal.organisation, state, proposal.target)
        vote.pledge = min(world.states[state].treasury, part * aid_needed(world, setting, motion))
