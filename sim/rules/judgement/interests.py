"""The vote term that comes from a government's own interest in a motion."""

from sim.rules.compiler import rule
from sim.rules.judgement.terms import outside_fear
from sim.rules.vocab import deals, kinds
from sim.rules.vocab.arithmetic import clamp, ratio
from sim.rules.world.business import RULE_CLAUSES, bill_of, usual_bill
from sim.rules.world.campaigns.clauses import gain_from_level
from sim.rules.world.law import FIRST_DECLARED, charter_clause, value_of_clause
from sim.rules.world.row_types import InterestRow, SettingRows, WorldRows

NO_EXIT = charter_clause("no_exit")
OTHER_ALLIANCES, BASE_CONSENT = charter_clause("other_alliances"), charter_clause("base_consent")
"""The clauses that limit members' ties with outside powers. Higher values are stricter."""


@rule
def interest(world: WorldRows, setting: SettingRows, motion: int, voter: int, served: float) -> float:
    """The government's own goals and, in routine business, its share of the bill, its veto and its turn in office."""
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

    The leading power gains from majority voting and from a ban on leaving. Another member loses its veto or its way out, which
    matters less the more it expects to ask for help itself. The leading power also gains from limits on outside ties, which cost
    the others as much as they have such ties. Any other change meets a preference for the status quo. For a clause that it
    declares, the scenario says what each member gains, and that has to overcome the same preference.
    """
    if clause >= FIRST_DECLARED:
        return gain_from_level(world, clause - FIRST_DECLARED, int(value), voter) - setting.parameters[0].interest_status_quo
    p, present, direction = setting.parameters[0], value_of_clause(world, organisation, clause), 0.0
    loss = 1.0 - need_for_help(world, organisation, voter)
    if clause == NO_EXIT:
        direction = value - present
    if clause in (OTHER_ALLIANCES, BASE_CONSENT):
        direction, loss = clamp(value - present, -1.0, 1.0), world.states[voter].outside_patron
    for rule_clause in RULE_CLAUSES:
        if clause == rule_clause:
            direction = (1.0 if value > kinds.UNANIMITY else 0.0) - (1.0 if present > kinds.UNANIMITY else 0.0)
            if value >= kinds.WEIGHTED_MAJORITY > present and world.organisations[organisation].leading != voter:
                direction += 1.0  # the largest member would decide alone
    if direction == 0.0:
        return -p.interest_status_quo
    if world.organisations[organisation].leading == voter:
        return direction * p.interest_status_quo
    return -p.interest_status_quo - direction * p.interest_veto * loss
