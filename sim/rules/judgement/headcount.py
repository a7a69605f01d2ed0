"""Estimate a motion's chances before the vote, so that its sponsor can decide whether to proceed.

Consensus-seeking councils rarely vote a motion down. A sponsor that expects defeat withdraws and asks for less, unless it wants
the refusal on record.
"""

from sim.rules.compiler import rule
from sim.rules.judgement.terms import is_war
from sim.rules.judgement.vote import is_away, leader_leaning, odds, weigh
from sim.rules.judgement.vote_count import NO_VOTES, chance_of_count, count_voter, reaches
from sim.rules.vocab import deals, kinds
from sim.rules.vocab.arithmetic import logistic
from sim.rules.world.aid_costs import part_of_bill
from sim.rules.world.pools import IMAGINED, crisis_slot
from sim.rules.world.queries import adds_obligations, is_in_voting_body
from sim.rules.world.row_types import SettingRows, WorldRows

HALF = 0.5
"""The probability of yes for an undecided player."""


@rule
def has_a_say(world, motion, state):
    """Return True if a member sits in the council, may vote on this motion, and attends."""
    has_vote = is_in_voting_body(world, motion, state) and world.votes[motion, state].choice != kinds.BARRED
    return has_vote and not is_away(world, motion, state)


@rule
def record_declared_votes(world, motion):
    """Record the votes of members that have already declared their choice."""
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        if decision.serial > 0 and decision.kind == kinds.VOTE and decision.subject == world.proposals[motion].serial:
            has_vote = world.votes[motion, decision.state].choice != kinds.BARRED
            if has_vote and kinds.YES <= decision.option <= kinds.ABSENT:
                world.votes[motion, decision.state].choice = decision.option


@rule
def expected(world, setting, motion, state):
    """Return a voter's probabilities of (yes, yes or abstain) as others see them. A player's vote is unknown until declared."""
    vote = world.votes[motion, state]
    if vote.choice != kinds.NO_CHOICE:
        return (1.0 if vote.choice == kinds.YES else 0.0), (0.0 if vote.choice == kinds.NO else 1.0)
    if world.states[state].played == 1 and world.proposals[motion].serial != IMAGINED:  # deterrence treats all states alike
        return HALF, 1.0
    return odds(world, setting, motion, state, vote.utility)


@rule
def chance_of_adoption(world, setting, motion):
    """Return the probability that the council adopts a motion under its voting rule. Requires `weigh` for each member."""
    proposal, count, needs_yes = world.proposals[motion], NO_VOTES, adds_obligations(world, motion)
    for state in range(world.states.shape[0]):
        if has_a_say(world, motion, state):
            yes, bearable = expected(world, setting, motion, state)
            count = count_voter(
                world,
                proposal.organisation,
                proposal.matter,
                count,
                state=state,
                yes=yes,
                bearable=yes if needs_yes else bearable,
            )
    return chance_of_count(world, proposal.organisation, proposal.matter, count)


@rule
def chance_of_force(world: WorldRows, setting: SettingRows, motion: int, aggressor: int) -> float:
    """Return the chance that an imagined motion passes with the leading power's yes, unless that is a party. Free its row."""
    proposal = world.proposals[motion]
    lead, leading = leader_leaning(world, setting, motion), world.organisations[proposal.organisation].leading
    for state in range(world.states.shape[0]):
        if is_in_voting_body(world, motion, state):
            weigh(world, setting, motion, state, 0.0 if state == leading else lead)
    if leading < 0 or leading in (proposal.target, aggressor) or not has_a_say(world, motion, leading):
        chance = chance_of_adoption(world, setting, motion)
    else:
        world.votes[motion, leading].choice = kinds.YES
        chance = world.votes[motion, leading].probability * chance_of_adoption(world, setting, motion)
        world.votes[motion, leading].choice = kinds.NO_CHOICE
    proposal.serial = 0
    return chance


@rule
def chance_of_money(world, setting, motion):
    """Return the probability that the supporters of material aid also fund it; 1 for any other motion."""
    proposal = world.proposals[motion]
    if proposal.instrument != kinds.MATERIAL_AID:
        return 1.0
    mean, spread = 0.0, 0.0
    for state in range(world.states.shape[0]):
        if state != proposal.target and has_a_say(world, motion, state):
            part = part_of_bill(world, proposal.organisation, state, proposal.target)
            pays = logistic(world.votes[motion, state].utility) * world.votes[motion, state].pays
            mean += part * pays
            spread += part * part * pays * (1.0 - pays)
    return reaches(mean, spread, setting.parameters[0].aid_enough)


@rule
def wants_it_on_record(world, setting, motion, sponsor):
    """Return True if the sponsor is under attack by a state and aggrieved enough to want each refusal on record."""
    proposal = world.proposals[motion]
    crisis = crisis_slot(world, proposal.crisis)
    if crisis < 0 or proposal.target != sponsor or not is_war(world.crises[crisis].kind):
        return False
    return world.seats[proposal.organisation, sponsor].grievance >= setting.parameters[0].record_grievance


@rule
def is_hopeless(world, setting, motion):
    """Return True if a crisis motion is so unlikely to pass that its sponsor would prefer to withdraw it."""
    proposal = world.proposals[motion]
    crisis = crisis_slot(world, proposal.crisis)
    if crisis < 0 or world.crises[crisis].organisation != proposal.organisation or proposal.business == deals.RENEWAL:
        return False  # a mandate is requested whatever the likely answer
    record_declared_votes(world, motion)
    chance = chance_of_adoption(world, setting, motion) * chance_of_money(world, setting, motion)
    return chance < setting.parameters[0].withdraw_doubt
