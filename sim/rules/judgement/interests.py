"""The vote term that comes from a government's own interest in a motion."""

from sim.rules.compiler import rule
from sim.rules.judgement.terms import outside_fear
from sim.rules.judgement.treaty import judge_amendment
from sim.rules.vocab import deals, kinds
from sim.rules.vocab.arithmetic import ratio
from sim.rules.world.business import bill_of, usual_bill
from sim.rules.world.campaigns.clauses import gain_from_level
from sim.rules.world.law import FIRST_DECLARED, value_of_clause
from sim.rules.world.row_types import InterestRow, SettingRows, WorldRows


@rule
def interest(world: WorldRows, setting: SettingRows, motion: int, voter: int, served: float) -> float:
    """The government's own goals and, in routine business, its share of the bill, a declared clause and its turn in office."""
    total = 0.0
    for interest_slot in range(world.interests.shape[1]):
        goal = world.interests[voter, interest_slot]
        if goal.kind == deals.NOTHING:
            break
        total += goal.weight * bearing(world, motion, voter, goal, served)
    proposal = world.proposals[motion]
    if proposal.business in (deals.NO_BUSINESS, deals.RENEWAL) or proposal.proposer == voter:
        return total
    p = setting.parameters[0]
    if proposal.business == deals.AMENDMENT:
        if proposal.subject < FIRST_DECLARED:  # the charter's own clauses have the term `treaty`
            return total
        return total + clause_interest(
            world, setting, proposal.organisation, voter, clause=proposal.subject, value=proposal.value
        )
    if proposal.business == deals.SECRETARY:
        return total - p.interest_status_quo
    part = ratio(bill_of(world, setting, motion, voter), usual_bill(world, setting, voter))
    if proposal.business == deals.EXERCISE:
        part *= 1.0 - outside_fear(world, proposal.organisation, voter)  # a threatened member gets something for its money
    return total - p.interest_bill * part


@rule
def bearing(world: WorldRows, motion: int, voter: int, goal: InterestRow, served: float) -> float:
    """Return how a motion bears on one of a voter's goals, from -1 (defeats it) to 1 (achieves it)."""
    proposal = world.proposals[motion]
    if goal.kind == deals.CLAUSE and proposal.matter == kinds.AMENDMENT and proposal.subject == goal.subject:
        if proposal.value == goal.value:
            return 1.0
        return -1.0 if value_of_clause(world, proposal.organisation, goal.subject) == goal.value else 0.0
    is_seat = proposal.matter == kinds.MEMBERSHIP or proposal.matter == kinds.SUSPENDING
    if goal.kind == deals.MEMBER and is_seat and proposal.target == goal.subject:
        if proposal.subject == kinds.MEMBER:
            return 1.0
        return -1.0 if proposal.subject == kinds.SUSPENDED or proposal.subject == kinds.EXPELLED else 0.0
    if goal.kind == deals.HELP and not is_seat and proposal.target == goal.subject:
        return served
    if proposal.matter == kinds.FOREIGN_BASE and proposal.subject == goal.subject:
        return 1.0 if goal.kind == deals.BASE_OPEN else -1.0 if goal.kind == deals.BASE_CLOSED else 0.0
    if goal.kind == deals.OFFICE and proposal.business == deals.SECRETARY:
        return 1.0 if proposal.target == voter else -1.0
    return 0.0


@rule
def need_for_help(world: WorldRows, organisation: int, state: int) -> float:
    """Return how much a state expects to need its allies, from 0 to 1: its fear of an outsider, or its instability."""
    return max(outside_fear(world, organisation, state), 1.0 - world.states[state].stability)


@rule
def clause_interest(world: WorldRows, setting: SettingRows, organisation: int, voter: int, clause: int, value: float) -> float:
    """Return a member's interest in giving a clause a new value, in logits.

    For a clause that it declares, the scenario says what each member gains, and that has to overcome a preference for the status
    quo. A clause of the charter is judged by its protection and its obligations.
    """
    if clause >= FIRST_DECLARED:
        return gain_from_level(world, clause - FIRST_DECLARED, int(value), voter) - setting.parameters[0].interest_status_quo
    return judge_amendment(world, setting, organisation, voter, clause=clause, value=value, motion=-1)[0]
