"""The motive that a batch gives as a voter's reason: the one that sets it apart from the members that voted otherwise."""

from sim.rules.compiler import rule
from sim.rules.compiler.row_views import reals_at
from sim.rules.vocab import kinds
from sim.rules.world.row_types import WorldRows
from sim.rules.world.tables.vote_terms import FIRST_TERM, LEAST_MOTIVE, TERMS, deciding_term

TELLING = 0.33
"""The share of the deciding motive from which a smaller one may be given as the reason. It affects no decision."""


@rule
def is_on_other_side(world: WorldRows, ruling: int, voter: int, other: int) -> bool:
    """Return True if another member judged the motion and voted the other way. The target's own case explains nothing."""
    vote = world.ruling_votes[ruling, other]
    if other == world.rulings[ruling].target or vote.chosen_by != kinds.BY_JUDGEMENT:
        return False
    if world.ruling_votes[ruling, voter].choice == kinds.YES:
        return kinds.NO <= vote.choice <= kinds.ABSTAIN
    return vote.choice == kinds.YES


@rule
def is_impersonal(term: int, is_for: bool, is_claim: bool) -> bool:
    """Return True for a motive that is about the motion and not about the voter."""
    return term == kinds.T_HABIT or (term == kinds.T_LEGALITY and is_for and not is_claim)


@rule
def stated_term(world: WorldRows, ruling: int, voter: int) -> int:
    """Return the index of the term to give as the reason for a logged vote, or -1 if none is on its side.

    Of the voter's own motives, it is the one in which the voter differs most from the mean of the other side. Where nobody voted
    otherwise, it is the window's reason (`sim.narration.positions.reasons.stated_motive`).
    """
    vote, is_claim = world.ruling_votes[ruling, voter], world.rulings[ruling].claim > 0
    deciding, is_for, others = deciding_term(vote), vote.choice == kinds.YES, 0
    for other in range(world.states.shape[0]):
        others += 1 if is_on_other_side(world, ruling, voter, other) else 0
    values, side = reals_at(vote, FIRST_TERM, TERMS), 1.0 if is_for else -1.0
    least = 0.0 if deciding < 0 or is_impersonal(deciding, is_for, is_claim) else TELLING * side * values[deciding]
    apart, widest, largest, most = -1, 0.0, -1, 0.0
    for term in range(TERMS):
        value = side * values[term]
        if value < LEAST_MOTIVE or is_impersonal(term, is_for, is_claim) or term == kinds.T_ANTICIPATION:
            continue
        if value > most:
            largest, most = term, value
        if others == 0 or value < least:
            continue
        gap = others * value
        for other in range(world.states.shape[0]):
            if is_on_other_side(world, ruling, voter, other):
                gap -= side * reals_at(world.ruling_votes[ruling, other], FIRST_TERM, TERMS)[term]
        if gap > others * LEAST_MOTIVE and gap > widest:
            apart, widest = term, gap
    if apart >= 0 or not is_impersonal(deciding, is_for, is_claim):
        return apart if apart >= 0 else deciding
    if largest < 0 and side * vote.term_anticipation >= LEAST_MOTIVE:
        return kinds.T_ANTICIPATION
    return largest if largest >= 0 else deciding
