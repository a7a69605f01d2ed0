"""The chance that a voting rule adopts a motion, from each voter's chances. Sponsors and judges of a treaty share this count."""

from sim.rules.compiler import rule
from sim.rules.judgement.terms import can_block
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import logistic, ratio, square_root
from sim.rules.world.queries import is_double, noes_tolerated, weight_of_vote
from sim.rules.world.row_types import WorldRows

HALF = 0.5
"""The continuity correction of half a vote."""
NORMAL = 1.702
"""Scale factor that makes the logistic function approximate the normal CDF to within 0.01."""
LEAST_SPREAD = 0.0001
"""Minimum variance of the vote share; avoids division by zero when all voters are certain."""
TIED_WEIGHT = 0.01
"""Lets a weighted share that is just reached count as enough, when all votes are certain."""
Count = tuple[float, float, float, float, float, float, float, float, float, float, float, float, float]
"""The chances of no veto and of the leading power's yes; the voters; the mean and variance of the ayes, and the votes that count;
the same three by weight; the covariance of both; and the chances of none, one and two noes without a veto."""
NO_VOTES = (1.0, 0.0, 0.0, 0.0, 0.0, 0.0, 0.0, 0.0, 0.0, 0.0, 1.0, 0.0, 0.0)


@rule
def reaches(mean: float, spread: float, needed: float) -> float:
    """Return the probability that a sum of votes or payments reaches `needed`, given its mean and variance (`spread`)."""
    return logistic(NORMAL * (mean - needed) / square_root(spread + LEAST_SPREAD))


@rule
def count_voter(world: WorldRows, organisation: int, matter: int, count: Count, state: int, yes: float, bearable: float) -> Count:
    """Return a count with one more voter, given its chances of a yes, and of a yes or an abstention."""
    unstopped, leads, voters, ayes, doubt, votes, mean, spread, whole, joint, none, one, two = count
    procedure, no = world.procedures[organisation, matter], 1.0 - bearable
    if can_block(world, organisation, matter, state):
        unstopped *= yes if procedure.rule == kinds.UNANIMITY else 1.0 - no
    else:
        none, one, two = none * bearable, one * bearable + none * no, two * bearable + one * no
    counts, variance = 1.0 if procedure.abstention_counts == 1 else yes + no, yes * (1.0 - yes)
    if procedure.rule >= kinds.WEIGHTED_MAJORITY:
        weight = weight_of_vote(world, organisation, procedure.rule, state)
        mean, spread, whole = mean + weight * yes, spread + weight * weight * variance, whole + weight * counts
        joint += weight * variance
    leads = yes if state == world.organisations[organisation].leading else leads
    return (
        unstopped,
        leads,
        voters + 1.0,
        ayes + yes,
        doubt + variance,
        votes + counts,
        mean,
        spread,
        whole,
        joint,
        none,
        one,
        two,
    )


@rule
def chance_of_count(world: WorldRows, organisation: int, matter: int, count: Count) -> float:
    """Return the chance of adoption once all voters are counted."""
    unstopped, leads, voters, ayes, doubt, votes, mean, spread, whole, joint, none, one, two = count
    procedure = world.procedures[organisation, matter]
    if procedure.rule <= kinds.UNANIMITY:
        tolerated = noes_tolerated(world, organisation, matter)
        return unstopped * (none + one + (two if tolerated > 1 else 0.0)) if tolerated > 0 else unstopped
    if procedure.rule == kinds.LEADING_POWER:
        return leads
    needed = HALF if is_double(procedure.rule) else procedure.majority
    tie = -HALF if procedure.rule == kinds.QUALIFIED_MAJORITY else HALF  # a tie fails a simple majority but passes the others
    by_votes = reaches(ratio(ayes, votes), ratio(doubt, votes * votes), needed + ratio(tie, voters))
    if procedure.rule < kinds.WEIGHTED_MAJORITY:
        return unstopped * by_votes
    variance = ratio(spread, whole * whole)
    allowance = min(ratio(HALF, voters), max(TIED_WEIGHT, square_root(variance)))
    by_weight = reaches(ratio(mean, whole), variance, procedure.majority - allowance)
    if procedure.rule == kinds.WEIGHTED_MAJORITY:
        return unstopped * by_weight
    correlation = ratio(joint, square_root(doubt * spread))  # the same votes decide both counts
    return unstopped * ((1.0 - correlation) * by_votes * by_weight + correlation * min(by_votes, by_weight))
