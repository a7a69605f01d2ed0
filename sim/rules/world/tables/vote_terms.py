"""A vote's terms as one array, in the order of `kinds.VOTE_TERMS`, so that no rule has to list them."""

from sim.rules.compiler import rule
from sim.rules.compiler.row_views import reals_at
from sim.rules.vocab import kinds
from sim.rules.world.row_types import RulingVoteRow, VoteRow
from sim.rules.world.tables.polity import VOTES

FIRST_TERM = [field.name for field in VOTES.fields].index(f"term_{kinds.VOTE_TERMS[0]}")
TERMS = len(kinds.VOTE_TERMS)
"""`reals_at(vote, FIRST_TERM, TERMS)` is the array. Compiled functions cannot return one."""
LEAST_MOTIVE = 0.1
"""The logits that a motive needs to be given as a reason in place of a larger, impersonal one. It affects no decision."""


@rule
def deciding_term(vote: RulingVoteRow | VoteRow) -> int:
    """Return the index of the term that explains a cast vote, or -1 if none is on its side.

    That is the largest on its side. Habit and anticipation say little about a state, so they give way to another term without
    which it would lean the other way.
    """
    values, side = reals_at(vote, FIRST_TERM, TERMS), 1.0 if vote.choice == kinds.YES else -1.0
    largest, most, particular, weight = -1, 0.0, -1, 0.0
    for term in range(TERMS):
        value = side * values[term]
        if value > most:
            largest, most = term, value
        if value > weight and term != kinds.T_HABIT and term != kinds.T_ANTICIPATION:
            particular, weight = term, value
    return particular if 0.0 < side * vote.utility < weight else largest
