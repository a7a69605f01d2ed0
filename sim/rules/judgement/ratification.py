"""Whether a member accepts new terms: in its vote on an amendment, and when it must ratify one or leave."""

from sim.rules.compiler import rule
from sim.rules.judgement.attachment import tie_apart_from_terms
from sim.rules.judgement.membership import chance_to_sign, support_for_treaty
from sim.rules.judgement.treaty import judge_amendment, worth_of_terms
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import log, ratio
from sim.rules.world.rng import L_RENEWAL, random_uniform
from sim.rules.world.row_types import DecisionRow, SettingRows, WorldRows

LEAST_CHANCE = 1e-4
"""Keeps the logarithm of a sure refusal finite."""


@rule
def chance_to_sign_again(world: WorldRows, setting: SettingRows, organisation: int, before: float, gain: float) -> float:
    """Return the chance that a member signs after a loss of support, given that it would have signed `before`."""
    return ratio(
        chance_to_sign(world, setting, organisation, before + gain), chance_to_sign(world, setting, organisation, before)
    )


@rule
def chance_to_accept(world: WorldRows, setting: SettingRows, organisation: int, state: int, gain: float, is_law: bool) -> float:
    """Return the chance that a member accepts a change worth `gain`, given that it has accepted what went before.

    So nobody leaves over a change that does it no harm, however weak its tie. The leading power always accepts.
    """
    if gain >= 0.0 or world.organisations[organisation].leading == state:
        return 1.0
    before = support_for_treaty(world, setting, organisation, state) - (gain if is_law else 0.0)
    return chance_to_sign_again(world, setting, organisation, before, gain)


@rule
def weigh_amendment(world: WorldRows, setting: SettingRows, motion: int, state: int) -> None:
    """Write a member's judgement of an amendment into its vote. Its odds of a yes fall with its chance of ratifying."""
    proposal, vote = world.proposals[motion], world.votes[motion, state]
    vote.term_treaty, vote.treaty_gain, vote.is_obliged = 0.0, 0.0, 0
    if proposal.matter == kinds.AMENDMENT:
        organisation = proposal.organisation
        gain, is_obliged = judge_amendment(
            world, setting, organisation, state, clause=proposal.subject, value=proposal.value, motion=motion
        )
        ratifies = (
            chance_to_accept(world, setting, organisation, state, gain=gain, is_law=False)
            if organisation == world.now[0].focus
            else 1.0
        )
        vote.term_treaty, vote.treaty_gain, vote.is_obliged = (
            gain + log(max(LEAST_CHANCE, ratifies)),
            gain,
            1 if is_obliged else 0,
        )


@rule
def judge_ratification(world: WorldRows, setting: SettingRows, decision: DecisionRow, cause: int) -> tuple[int, float]:
    """Return (option, probability of ratifying), where option 1 ratifies an amendment."""
    probability = chance_to_accept(world, setting, decision.organisation, decision.state, gain=decision.value, is_law=True)
    u = random_uniform(world.now[0].seed, L_RENEWAL, cause, world.states[decision.state].number, 0)
    return (1 if u < probability else 0), probability


@rule
def chance_to_refuse_terms(world: WorldRows, setting: SettingRows, organisation: int, state: int) -> float:
    """Return the chance that a state would refuse today's terms if they were put to it in place of a plain treaty."""
    gain = 0.0 if world.organisations[organisation].leading == state else worth_of_terms(world, setting, organisation, state)
    if gain >= 0.0:
        return 0.0
    before = setting.parameters[0].renew_habit + tie_apart_from_terms(world, setting, organisation, state)
    return 1.0 - chance_to_sign_again(world, setting, organisation, before, gain)
