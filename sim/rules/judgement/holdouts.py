"""The member for whose vote a sponsor reduces its request. On the eve of the vote it sounds out each of them in private."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.judgement.headcount import has_a_say
from sim.rules.judgement.vote import HAND, choice_at, leader_leaning, odds, vote_uniform, weigh
from sim.rules.judgement.vote_count import NO_VOTES, chance_of_count, count_voter
from sim.rules.vocab import kinds
from sim.rules.world.row_types import SettingRows, WorldRows


@rule
def sounded_out(world: WorldRows, setting: SettingRows, motion: int, state: int, lead: float) -> int:
    """Return how a member says that it will vote. A player says nothing, and is not taken for a holdout."""
    if world.states[state].played == 1:
        return kinds.YES
    is_leader = state == world.organisations[world.proposals[motion].organisation].leading
    yes, bearable = odds(world, setting, motion, state, weigh(world, setting, motion, state, 0.0 if is_leader else lead))
    return choice_at(yes, bearable, vote_uniform(world, motion, state, HAND))


@rule
def would_pass(world: WorldRows, setting: SettingRows, motion: int, burden: float) -> bool:
    """Give a motion a burden, and return whether the council would then adopt it."""
    proposal, count = world.proposals[motion], NO_VOTES
    proposal.burden = burden
    lead = leader_leaning(world, setting, motion)
    for state in range(world.states.shape[0]):
        if has_a_say(world, motion, state):
            choice = sounded_out(world, setting, motion, state, lead)
            yes, bearable = 1.0 if choice == kinds.YES else 0.0, 0.0 if choice == kinds.NO else 1.0
            count = count_voter(world, proposal.organisation, proposal.matter, count, state=state, yes=yes, bearable=bearable)
    return chance_of_count(world, proposal.organisation, proposal.matter, count) > 0.5


@rarely_called
@rule
def holdout_won_by_cut(world: WorldRows, setting: SettingRows, motion: int) -> int:
    """Return a member whose vote defeats the whole motion and lets the smaller one pass, or -1. The motion stays whole."""
    proposal, smaller, holdout, worst = world.proposals[motion], setting.parameters[0].amend_burden, -1, kinds.YES
    if would_pass(world, setting, motion, 1.0):
        return -1
    for state in range(world.states.shape[0] if would_pass(world, setting, motion, smaller) else 0):
        if has_a_say(world, motion, state):
            proposal.burden = smaller
            if_cut = sounded_out(world, setting, motion, state, leader_leaning(world, setting, motion))
            proposal.burden = 1.0
            if_whole = sounded_out(world, setting, motion, state, leader_leaning(world, setting, motion))
            if if_whole != if_cut and if_whole != kinds.YES and worst != kinds.NO:
                holdout, worst = state, if_whole
    would_pass(world, setting, motion, 1.0)  # which leaves the votes weighed as they were
    return holdout
