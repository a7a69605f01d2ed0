"""Whether a member sends troops to a deployment, and under which caveat."""

from sim.compiler import rule
from sim.judgement.terms import is_attack_on_member
from sim.vocab import contingents, deals, kinds, questions
from sim.vocab.arithmetic import logistic
from sim.world.consultation import noted
from sim.world.facts import interest_in
from sim.world.pools import crisis_slot
from sim.world.promises import pull_to_send
from sim.world.queries import is_boycotting
from sim.world.rng import L_CONTRIBUTION, random_uniform
from sim.world.row_types import SettingRows, WorldRows

A_WAR = 0.5
"""Intensity at or above which fighting at home ties down all of a state's troops."""
REFUSED = 2
"""The answer of a state that sends nothing."""


@rule
def enemy_beside(world, force, state):
    """Return a state's greatest hostility to any other state asked for troops, from 0 to 1. States avoid serving with enemies."""
    worst = 0.0
    for other in range(world.states.shape[0]):
        if other != state and world.contingents[force, other].asked > 0.0:
            worst = max(worst, -world.pairs[state, other].affinity)
    return worst


@rule
def marches_on_its_host(world, force):
    """Return True if a force is directed against the government of its host country."""
    crisis = crisis_slot(world, world.deployments[force].crisis)
    return crisis >= 0 and world.crises[crisis].against == 1


@rule
def is_unled(world, force):
    """Return True if a force lacks the leading power, which would provide command, transport and supply."""
    deployment = world.deployments[force]
    leading = world.organisations[deployment.organisation].leading
    if leading < 0 or leading == deployment.host:
        return False
    return world.contingents[force, leading].asked <= 0.0 or world.contingents[force, leading].answer == REFUSED


@rule
def contribution_utility(world, setting, force, state):
    """Return the net utility of contributing to a deployment, in logits.

    Affinity for the host's government favours a force that helps it and counts against a force that opposes it. Grievance has the
    opposite effect.
    """
    p = setting.parameters[0]
    deployment = world.deployments[force]
    organisation = deployment.organisation
    leading = world.organisations[organisation].leading
    seat = world.seats[organisation, state]
    pair = world.pairs[state, deployment.host]
    side = -1.0 if marches_on_its_host(world, force) else 1.0
    habit, crisis = p.contribute_habit, crisis_slot(world, deployment.crisis)
    if crisis >= 0 and is_attack_on_member(world, organisation, world.crises[crisis]):
        habit += world.organisations[organisation].help_habit
    utility = noted(world, questions.HABIT, habit)
    utility += noted(world, questions.SOLIDARITY, p.contribute_solidarity * pair.affinity * side)
    burden = 1.0 - p.contribute_lifted if world.contingents[force, state].lifter >= 0 else 1.0
    distance = -burden * p.contribute_distance * setting.roads[state, deployment.host].distance / p.distance_scale
    utility += noted(world, questions.DISTANCE, distance)
    utility += noted(world, questions.OVERSTRETCH, -p.contribute_overstretch * world.states[state].engaged)
    utility += noted(world, questions.OPINION, p.contribute_opinion * (seat.opinion - 0.5))
    utility += noted(world, questions.GRIEVANCE, -p.contribute_grievance * max(pair.grievance * side, seat.grievance))
    if state == leading:
        utility += noted(world, questions.LEADERSHIP, p.contribute_leading)
    elif is_unled(world, force):
        utility += noted(world, questions.LEADERSHIP, -p.contribute_unled)
    elif leading >= 0:
        utility += noted(world, questions.DEPENDENCE, p.contribute_dependence * world.pairs[state, leading].dependence)
    utility += noted(world, questions.ENEMY, -p.contribute_enemy * enemy_beside(world, force, state))
    interest = interest_in(world, state, deals.SEND, deployment.host) + interest_in(world, state, deals.SEND, state)
    utility += noted(world, questions.INTEREST, interest)
    if seat.case_by_case == 1:
        utility += noted(world, questions.CASE_BY_CASE, -p.contribute_case_by_case)
    return utility + noted(world, questions.PROMISES, pull_to_send(world, setting, state, force) + pair.stance * side)


@rule
def fights_at_home(world, state):
    """Return True if a state faces an intense attack or insurgency, and so has no troops to spare."""
    for crisis in range(world.now[0].crises_used):
        record = world.crises[crisis]
        if record.stage == kinds.CRISIS_OPEN and record.target == state and record.intensity >= A_WAR:
            if record.kind == kinds.AGGRESSION or record.kind == kinds.INSURGENCY:
                return True
    return False


@rule
def is_unable(world: WorldRows, force: int, state: int) -> bool:
    """Return True for a member that is boycotting, frozen or at war at home, and so sends nothing of its own accord."""
    return is_boycotting(world, world.deployments[force].organisation, state) or fights_at_home(world, state)


@rule
def willingness(world: WorldRows, setting: SettingRows, force: int, state: int) -> float:
    """Return the probability that a government which is free to refuse sends its contingent."""
    return 0.0 if is_unable(world, force, state) else logistic(contribution_utility(world, setting, force, state))


@rule
def judge_contribution(world, setting, force, state):
    """Return (option, probability of contributing), where option 1 sends the requested troops and 0 refuses.

    A member that is boycotting, frozen or at war at home always refuses. This also sets the contingent's caveat, unless a player
    has: the more narrowly a government says yes, the less its troops may do. One that is bound to send them against its will bars
    them from combat.
    """
    p, deployment, contingent = setting.parameters[0], world.deployments[force], world.contingents[force, state]
    utility = contribution_utility(world, setting, force, state)
    u = random_uniform(world.now[0].seed, L_CONTRIBUTION, deployment.occasion, world.states[state].number, 0)
    probability = willingness(world, setting, force, state)
    if contingent.caveat_ordered == 0:
        if u >= probability or u >= logistic(utility - p.caveat_no_combat):
            contingent.caveat = contingents.NO_COMBAT
        elif u >= logistic(utility - p.caveat_guard):
            contingent.caveat = contingents.GUARD_ONLY
    return (1 if u < probability else 0), probability
