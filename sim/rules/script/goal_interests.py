"""Turn a government's open goals into interests, which enter its votes, bargains, motions, contingents and membership.

What a goal depends on is derived from its condition (`sim.scenario.bytecode.goal_analysis`). Only the goals of a bookmark's seats
make interests, for players and computer governments alike. Batches and the replay of recorded history have none.
"""

from sim.rules.compiler import rule
from sim.rules.vocab import deals, goals, kinds, law
from sim.rules.world.business import RULE_CLAUSES
from sim.rules.world.facts import TROOP_MEASURES, by_ballot, troops_allowed
from sim.rules.world.law import NUMBER, value_of_clause
from sim.rules.world.queries import power_in
from sim.rules.world.row_types import GoalWantRow, WorldRows

GOAL_WEIGHT = 2.0
"""The logits that a goal of weight 1 is worth. An assumption: enough to turn a doubtful vote, and little enough to be bought."""
STRONGEST = 20.0
"""The most logits, either way, that a state's goals add to one interest."""
MEASURE_CLAUSES = tuple(NUMBER[f"in_case_of.{case}.measures"] for case in law.CASES)
INTERVENTION = (1 << kinds.PEACEKEEPERS) | (1 << kinds.RAPID_REACTION_FORCE)
"""The measures that a state proposes to allow when it wants troops to be lawful in a case."""
HALF = 0.5


@rule
def wanted_clause(world: WorldRows, want: GoalWantRow) -> tuple[int, float]:
    """Return the clause that a want is about and the value that satisfies it. That is the present value if it does already."""
    focus, is_for = world.now[0].focus, want.sign > 0.0
    if want.kind == goals.CLAUSE:
        present = value_of_clause(world, focus, want.subject)
        return want.subject, max(present, want.value) if is_for else min(present, want.value)
    if want.kind == goals.BALLOT:
        procedure = world.procedures[focus, want.subject]
        ballot = kinds.SIMPLE_MAJORITY if procedure.majority <= HALF else kinds.QUALIFIED_MAJORITY
        changed = ballot if is_for else kinds.CONSENSUS
        return RULE_CLAUSES[want.subject], float(procedure.rule if by_ballot(world, focus, want.subject) == is_for else changed)
    if troops_allowed(world, focus, want.subject) == is_for:
        return MEASURE_CLAUSES[want.subject], float(world.powers[focus, want.subject].measures)
    measures = world.powers[focus, power_in(world, focus, want.subject + 1)].measures
    without = (measures | TROOP_MEASURES) - TROOP_MEASURES
    return MEASURE_CLAUSES[want.subject], float(measures | INTERVENTION if is_for else without)


@rule
def add_interest(world: WorldRows, state: int, kind: int, subject: int, value: float, weight: float) -> None:
    """Add an interest, or strengthen the same one. When all rows are taken, the earlier goals have priority."""
    for interest_slot in range(world.interests.shape[1]):
        interest = world.interests[state, interest_slot]
        if interest.kind == deals.NOTHING or (interest.kind == kind and interest.subject == subject and interest.value == value):
            interest.kind, interest.subject, interest.value = kind, subject, value
            interest.weight = max(-STRONGEST, min(STRONGEST, interest.weight + weight))
            return


@rule
def add_want(world: WorldRows, state: int, want: GoalWantRow, weight: float) -> None:
    """Add the interest that follows from one want of a goal with this weight."""
    kind, subject, value, logits = deals.NOTHING, want.subject, 0.0, GOAL_WEIGHT * weight * want.sign
    if want.kind >= goals.BALLOT:
        subject, value = wanted_clause(world, want)
        kind, logits = deals.CLAUSE, GOAL_WEIGHT * weight
    elif want.kind == goals.BASE:
        kind, logits = deals.BASE_OPEN if want.sign > 0.0 else deals.BASE_CLOSED, GOAL_WEIGHT * weight
    elif want.kind == goals.TROOPS_FOR:
        kind = deals.HELP
    elif want.kind == goals.MEMBER:
        kind = deals.MEMBER
    elif want.kind == goals.OWN_TROOPS:
        kind, subject = deals.SEND, state if subject < 0 else subject
    else:
        kind = deals.OFFICE if want.kind == goals.OFFICE else deals.MONEY if want.kind == goals.MONEY else deals.DEBT_RELIEF
        subject = 0
    add_interest(world, state, kind, subject, value=value, weight=logits)


@rule
def clear_interests(world: WorldRows, state: int) -> None:
    """Remove all of a government's interests."""
    for interest_slot in range(world.interests.shape[1]):
        interest = world.interests[state, interest_slot]
        interest.kind, interest.subject, interest.value, interest.weight = deals.NOTHING, 0, 0.0, 0.0
