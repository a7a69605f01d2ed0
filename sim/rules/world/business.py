"""What routine motions cost, and when they can be tabled. Shared by the vote, the law and the members that table them."""

from sim.rules.compiler import rule
from sim.rules.vocab import deals, kinds
from sim.rules.world.law import procedure_clause
from sim.rules.world.row_types import SettingRows, WorldRows

MILLION = 1.0e6
ELECTION_DAYS = 365
"""A secretary general can be replaced by a vote in the last year of the term."""
RULE_CLAUSES = tuple(procedure_clause(matter, "rule") for matter in range(len(kinds.MATTERS)))
"""The number of the clause that holds the voting rule, for each matter."""


@rule
def usual_bill(world: WorldRows, setting: SettingRows, state: int) -> float:
    """Return a state's full share of the bill for a routine motion, in million USD."""
    p = setting.parameters[0]
    return p.business_bill * p.treasury_share * world.states[state].gdp / MILLION


@rule
def bill_of(world: WorldRows, setting: SettingRows, motion: int, state: int) -> float:
    """Return what a routine motion would cost a member, in million USD.

    Everybody pays for an exercise. Everybody else pays for a programme, but no more than twice the receiver's own share.
    """
    proposal, bill = world.proposals[motion], usual_bill(world, setting, state)
    if proposal.business == deals.PROGRAMME and state != proposal.target:
        return proposal.burden * min(bill, 2.0 * usual_bill(world, setting, proposal.target))
    return proposal.burden * bill if proposal.business == deals.EXERCISE else 0.0


@rule
def is_election_near(world: WorldRows, organisation: int) -> bool:
    """Return True if the organisation has a secretary general whose term ends within a year."""
    group = world.organisations[organisation]
    return group.secretary >= 0 and 0 < group.secretary_until - world.now[0].day <= ELECTION_DAYS
