"""Whether a member sends troops to a deployment, and under which caveat. Both follow from its position in the vote."""

from sim.rules.compiler import rule
from sim.rules.compiler.row_views import reals_at
from sim.rules.judgement.position import exposure, given_its_votes, reluctance
from sim.rules.judgement.war_terms import stake_and_price, would_fight
from sim.rules.vocab import contingents, deals, kinds, questions
from sim.rules.vocab.arithmetic import logistic
from sim.rules.world.consultation import noted
from sim.rules.world.facts import interest_in
from sim.rules.world.military.belligerents import fights_at_home
from sim.rules.world.military.means import army_left, leadership_lacking
from sim.rules.world.pools import crisis_slot
from sim.rules.world.promises import pull_to_send
from sim.rules.world.queries import is_boycotting
from sim.rules.world.rng import L_CONTRIBUTION, random_uniform
from sim.rules.world.row_types import RulingVoteRow, SettingRows, WorldRows
from sim.rules.world.tables.vote_terms import FIRST_TERM, TERMS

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
        return leading < 0 <= world.organisations[deployment.organisation].absent_leader
    return world.contingents[force, leading].asked <= 0.0 or world.contingents[force, leading].answer == REFUSED


@rule
def adopting_ruling(world: WorldRows, force: int) -> int:
    """Return the row of the log that holds the vote on a force, or -1. Contingents are due a day later, so it is still there."""
    deployment, written, size = world.deployments[force], world.now[0].rulings_written, world.rulings.shape[0]
    for back in range(min(size, written)):
        row = (written - 1 - back) % size
        ruling = world.rulings[row]
        is_about_it = ruling.crisis == deployment.crisis and ruling.instrument == deployment.instrument
        if is_about_it and ruling.organisation == deployment.organisation and ruling.day == deployment.decided:
            return row
    return -1


@rule
def lasting_motives(world: WorldRows, setting: SettingRows, force: int, state: int, vote: RulingVoteRow) -> float:
    """Return the sum of the motives that a contribution takes from the vote. An offer of lift removes part of the distance.

    In a war, a member now weighs its stake and the price of fighting, as the leading power did in its vote. Its grievance with
    the alliance keeps it from fighting for others, though it may have voted for them.
    """
    p, deployment, support = setting.parameters[0], world.deployments[force], 0.0
    organisation, crisis = deployment.organisation, crisis_slot(world, deployment.crisis)
    stake, price, grudge = 0.0, vote.term_entrapment, 0.0
    if crisis >= 0 and state != world.organisations[organisation].leading:
        record = world.crises[crisis]
        if would_fight(world, record, deployment.instrument, state):
            weight = exposure(world, setting, record, kinds.USE_OF_FORCE, deployment.instrument)
            stake, price = stake_and_price(world, setting, organisation, state, record, weight=weight)
            grudge = -p.contribute_abandoned * world.seats[organisation, state].grievance
    values = reals_at(vote, FIRST_TERM, TERMS)
    for term in range(TERMS):
        if not kinds.CARRIES_OVER[term] or term == kinds.T_HABIT or term == kinds.T_INTEREST or term == kinds.T_PROMISES:
            continue  # `contribution_utility` adds these three, together with what has changed since the vote
        value = price if term == kinds.T_ENTRAPMENT else values[term]
        if term == kinds.T_COST and world.contingents[force, state].lifter >= 0:
            value *= 1.0 - p.contribute_lifted
        value += stake if term == kinds.T_SOLIDARITY else grudge if term == kinds.T_RECIPROCITY else 0.0
        support += noted(world, questions.OF_VOTE_TERM[term], value)
    return support


@rule
def goes_along(world: WorldRows, force: int, state: int, choice: int) -> bool:
    """Return True if the council's decision itself moves a member to send troops. To abstain on a war is to stay out of it."""
    crisis = crisis_slot(world, world.deployments[force].crisis)
    if choice == kinds.ABSTAIN and crisis >= 0:
        return not would_fight(world, world.crises[crisis], world.deployments[force].instrument, state)
    return choice != kinds.NO


@rule
def contribution_utility(world: WorldRows, setting: SettingRows, force: int, state: int) -> float:
    """Return a state's support for a force in logits: its vote without the tactics, and what it learned or promised since."""
    p, deployment = setting.parameters[0], world.deployments[force]
    row, utility, choice = adopting_ruling(world, force), 0.0, kinds.NO_CHOICE
    habit, promises = 0.0, pull_to_send(world, setting, state, force)
    interest = interest_in(world, state, deals.SEND, deployment.host) + interest_in(world, state, deals.SEND, state)
    if row >= 0:
        vote = world.ruling_votes[row, state]
        utility = lasting_motives(world, setting, force, state, vote)
        choice, habit = vote.choice, vote.term_habit
        interest += vote.term_interest + vote.own_motive
        promises += vote.term_promises
    utility += noted(world, questions.HABIT, habit + p.contribute_habit if goes_along(world, force, state, choice) else habit)
    if state != world.organisations[deployment.organisation].leading:
        unled = 1.0 if is_unled(world, force) else leadership_lacking(world, deployment.organisation)
        utility += noted(world, questions.LEADERSHIP, -p.contribute_unled * unled)
    elif choice == kinds.YES:
        utility += noted(world, questions.LEADERSHIP, p.contribute_leading * army_left(world, state))
    utility += noted(world, questions.ENEMY, -p.contribute_enemy * enemy_beside(world, force, state))
    utility += noted(world, questions.INTEREST, interest)
    if world.seats[deployment.organisation, state].case_by_case == 1:
        utility += noted(world, questions.CASE_BY_CASE, -p.contribute_case_by_case)
    return utility + noted(world, questions.PROMISES, promises)


@rule
def is_unable(world: WorldRows, force: int, state: int) -> bool:
    """Return True for a member that is boycotting, frozen or at war at home, and so sends nothing of its own accord."""
    return is_boycotting(world, world.deployments[force].organisation, state) or fights_at_home(world, state)


@rule
def chance_at(world: WorldRows, force: int, state: int, utility: float) -> float:
    """Return the chance that a utility outweighs a state's reluctance in a force's crisis, given its votes."""
    return given_its_votes(world, crisis_slot(world, world.deployments[force].crisis), state, logistic(utility))


@rule
def has_led_the_vote(world: WorldRows, force: int, state: int) -> bool:
    """Return True for a leading power that has voted for a force. It weighed its own troops then, and so sends them."""
    row = adopting_ruling(world, force)
    is_leader = state == world.organisations[world.deployments[force].organisation].leading
    return is_leader and row >= 0 and world.ruling_votes[row, state].choice == kinds.YES


@rule
def willingness(world: WorldRows, setting: SettingRows, force: int, state: int) -> float:
    """Return the probability that a government which is free to refuse sends its contingent."""
    if has_led_the_vote(world, force, state):
        return 1.0
    if is_unable(world, force, state):
        return 0.0
    chance = chance_at(world, force, state, contribution_utility(world, setting, force, state))
    return max(chance, world.contingents[force, state].obedience)


@rule
def judge_contribution(world: WorldRows, setting: SettingRows, force: int, state: int) -> tuple[int, float]:
    """Return (option, probability of contributing), where option 1 sends the requested troops and 0 refuses.

    A leading power that voted yes always sends them. Any other member that is boycotting, frozen or at war at home refuses. This
    also sets the contingent's caveat, unless a player has: the more narrowly a government says yes, the less its troops may do.
    One that is bound to send them against its will bars them from combat.
    """
    p, deployment, contingent = setting.parameters[0], world.deployments[force], world.contingents[force, state]
    utility, crisis = contribution_utility(world, setting, force, state), crisis_slot(world, deployment.crisis)
    if crisis >= 0:
        u = reluctance(world, crisis, state)
    else:  # the crisis and its positions are gone
        u = random_uniform(world.now[0].seed, L_CONTRIBUTION, deployment.occasion, world.states[state].number, 0)
    probability = 0.0 if is_unable(world, force, state) else max(chance_at(world, force, state, utility), contingent.obedience)
    probability = 1.0 if has_led_the_vote(world, force, state) else probability
    if contingent.caveat_ordered == 0:
        if u >= probability or u >= chance_at(world, force, state, utility - p.caveat_no_combat):
            contingent.caveat = contingents.NO_COMBAT
        elif u >= chance_at(world, force, state, utility - p.caveat_guard):
            contingent.caveat = contingents.GUARD_ONLY
    return (1 if u < probability else 0), probability
