"""What a government wants, from its situation and its goals. A strength of 1 is a pressing want."""

from sim.rules.compiler import rule
from sim.rules.judgement.interests import need_for_help
from sim.rules.judgement.terms import outside_fear
from sim.rules.vocab import deals, kinds
from sim.rules.vocab.arithmetic import clamp, ratio, share
from sim.rules.world.business import RULE_CLAUSES, is_election_near
from sim.rules.world.campaigns.clauses import MAY_TABLE, clause_obstacle, gain_from_level, has_clauses
from sim.rules.world.law import FIRST_DECLARED, value_of_clause
from sim.rules.world.queries import is_member, is_ruling
from sim.rules.world.row_types import SettingRows, WorldRows

MAIN_GOAL = 2.0
"""The weight, in logits, of an interest that makes a pressing want."""
MODERATE = 0.5
"""The strength of an ordinary want."""
COMFORTABLE = 6000.0
"""GDP per head, in USD, above which a government has no special need of money. An assumption."""
HALF = 0.5
STRONGEST = 1.5
"""The greatest strength of a want. An assumption."""


@rule
def want(
    world: WorldRows, setting: SettingRows, organisation: int, state: int, term: int, motion: int, giver: int
) -> tuple[float, int, float]:
    """Return (strength, subject, value) of a state's want for a payment of one kind.

    Args:
        motion: The index of the motion under discussion, or -1. Its votes must have been weighed.
        giver: The state that would provide it, or -1 for any.
    """
    if term == deals.CLAUSE:
        return amendment_wanted(world, setting, organisation, state)
    if term == deals.BASE_OPEN or term == deals.BASE_CLOSED:
        strength, base = base_wanted(world, setting, state, term, giver)
        return strength, base, 0.0
    strength, subject = situation(world, setting, organisation, state, term=term, motion=motion), 0
    if term == deals.SHORTER_MANDATE and motion >= 0:
        subject = world.proposals[motion].serial
    if term != deals.OFFICE or strength > 0.0:
        for interest_slot in range(world.interests.shape[1]):
            if world.interests[state, interest_slot].kind == term:
                strength += world.interests[state, interest_slot].weight / MAIN_GOAL
    return clamp(strength, 0.0, STRONGEST), subject, 0.0


@rule
def situation(world: WorldRows, setting: SettingRows, organisation: int, state: int, term: int, motion: int) -> float:
    """Return how much a state's situation makes it want money, goods, troops, votes, an office or a shorter mandate."""
    record, group = world.states[state], world.organisations[organisation]
    if term == deals.MONEY:
        return MODERATE * share(1.0 - ratio(record.gdp, record.population) / COMFORTABLE)
    if term == deals.DEBT_RELIEF:
        return share(world.seats[organisation, state].arrears)
    if term == deals.OFFICE:
        may_stand = is_election_near(world, organisation) and is_member(world, organisation, state)
        return MODERATE if may_stand and group.secretary != state and group.leading != state else 0.0
    if term == deals.SHORTER_MANDATE:
        if motion < 0 or world.proposals[motion].matter != kinds.USE_OF_FORCE or is_ruling(world.proposals[motion]):
            return 0.0
        vote, is_cut = world.votes[motion, state], world.proposals[motion].burden <= setting.parameters[0].lowest_burden
        return 0.0 if is_cut else share(-(vote.term_cost + vote.term_overstretch) / MAIN_GOAL)
    if not is_member(world, organisation, state) and (term == deals.SUPPORT or term == deals.TROOPS):
        return 0.0
    if term == deals.SUPPORT:  # a leading power needs followers
        return MODERATE if group.leading == state else need_for_help(world, organisation, state)
    if group.leading < 0 or group.leading == state:
        return 0.0
    if term == deals.GAS:
        return world.pairs[state, group.leading].dependence * (1.0 - max(0.0, world.pairs[state, group.leading].pressure))
    fear = outside_fear(world, organisation, state)
    return fear * (STRONGEST - record.readiness) if term == deals.ARMS else fear


@rule
def amendment_wanted(world: WorldRows, setting: SettingRows, organisation: int, state: int) -> tuple[float, int, float]:
    """Return (strength, clause, value) of `clause_wanted`, or of a declared clause that the member can table and wants more."""
    strength, clause, value = clause_wanted(world, setting, organisation, state)
    for index in range(world.clauses.shape[0] if has_clauses(world) else 0):
        for level in range(world.clauses[index].levels if world.clauses[index].organisation == organisation else 0):
            gain = gain_from_level(world, index, level, state) - setting.parameters[0].interest_status_quo
            wish = min(STRONGEST, gain / MAIN_GOAL)
            if wish > strength and clause_obstacle(world, setting, index, level, state) == MAY_TABLE:
                strength, clause, value = wish, FIRST_DECLARED + index, float(level)
    return strength, clause, value


@rule
def clause_wanted(world: WorldRows, setting: SettingRows, organisation: int, state: int) -> tuple[float, int, float]:
    """Return (strength, clause, value) of the amendment of the charter that a member wants most.

    Without a goal, a member whose appeals have failed wants troops decided by majority, and so does the leading power. A member
    that is aggrieved under majority voting wants its veto back.
    """
    if not is_member(world, organisation, state):
        return 0.0, 0, 0.0
    for interest_slot in range(world.interests.shape[1]):
        goal = world.interests[state, interest_slot]
        if goal.kind == deals.CLAUSE and goal.weight > 0.0 and value_of_clause(world, organisation, goal.subject) != goal.value:
            return min(STRONGEST, goal.weight / MAIN_GOAL), goal.subject, goal.value
    procedure, seat = world.procedures[organisation, kinds.USE_OF_FORCE], world.seats[organisation, state]
    leads, clause = world.organisations[organisation].leading == state, RULE_CLAUSES[kinds.USE_OF_FORCE]
    if procedure.rule > kinds.UNANIMITY:
        return (0.0 if leads else seat.grievance), clause, float(kinds.CONSENSUS)
    ballot = kinds.SIMPLE_MAJORITY if procedure.majority <= HALF else kinds.QUALIFIED_MAJORITY
    let_down = seat.grievance if seat.asked + seat.asked_before > seat.helped + seat.helped_before else 0.0
    return (MODERATE * MODERATE if leads else let_down), clause, float(ballot)


@rule
def can_deliver_base(world: WorldRows, base: int, term: int, state: int) -> bool:
    """Return True if a state can open or close a base. Either party can close it; only the host can grant it."""
    record = world.bases[base]
    if record.number == 0 or record.host < 0 or record.holder < 0:
        return False
    if term == deals.BASE_CLOSED:
        return record.status == kinds.BASE_OPEN and (state < 0 or state == record.host or state == record.holder)
    exists = world.states[record.holder].present == 1 and world.states[record.host].present == 1
    return exists and record.status != kinds.BASE_OPEN and (state < 0 or state == record.host)


@rule
def base_wanted(world: WorldRows, setting: SettingRows, state: int, term: int, giver: int) -> tuple[float, int]:
    """Return (strength, base) of the base that a state most wants opened or closed, among those that `giver` can deliver.

    Without a goal, a host wants an unwelcome guest gone, the leading power wants outsiders' bases on members' soil closed, and a
    holder wants the base that it was refused.
    """
    best, found, focus = 0.0, 0, world.now[0].focus
    for base in range(world.bases.shape[0]):
        if can_deliver_base(world, base, term, giver):
            record, strength = world.bases[base], 0.0
            if term == deals.BASE_OPEN:
                strength = MODERATE if record.holder == state and record.status == kinds.BASE_REFUSED else 0.0
            elif record.host == state or (
                world.organisations[focus].leading == state
                and is_member(world, focus, record.host)
                and not is_member(world, focus, record.holder)
            ):
                strength = share(setting.parameters[0].welcome_affinity - world.pairs[state, record.holder].affinity)
            for interest_slot in range(world.interests.shape[1]):
                if world.interests[state, interest_slot].kind == term and world.interests[state, interest_slot].subject == base:
                    strength += world.interests[state, interest_slot].weight / MAIN_GOAL
            if strength > best:
                best, found = strength, base
    return min(STRONGEST, best), found
