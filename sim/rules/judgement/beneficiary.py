"""Whom a motion concerns, whether that state's government gains or loses by it, and what resources it requires."""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import clamp
from sim.rules.world.pools import declines_troops
from sim.rules.world.queries import is_sanction


@rule
def concerned(world, motion):
    """Return the state a motion concerns: its target, else its proposer (as for an amendment), else -1."""
    proposal = world.proposals[motion]
    return proposal.target if proposal.target >= 0 else proposal.proposer


@rule
def is_good_offices(instrument):
    """Return True for an impartial measure: a fact-finding mission, mediation or an award."""
    return instrument == kinds.MISSION or instrument == kinds.MEDIATION or instrument == kinds.AWARD


@rule
def meets(shortfall):
    """Return how well a statement's text meets the wishes of the state it concerns: 1 fully, -1 the opposite.

    That state and its friends evaluate the text by this value.
    """
    return 1.0 - 2.0 * clamp(shortfall, 0.0, 1.0)


@rule
def service(world, motion, crisis, voter):
    """Return how far a motion benefits the government of the state concerned, from -1 (against it) to 1 (as it wishes).

    A weakened text benefits it less, and a sanction counts as -1. Help for a population against its own government counts against
    that government; other voters weight this by its legitimacy. The result scales the voter's attitudes to that state. `crisis`
    is a crisis index or -1.
    """
    proposal = world.proposals[motion]
    if is_sanction(world, motion):
        return -1.0
    if crisis >= 0 and world.crises[crisis].against == 1:
        if is_good_offices(proposal.instrument):
            return 0.0
        return -1.0 if voter == proposal.target else -world.states[proposal.target].legitimacy
    if crisis >= 0 and voter == proposal.target and proposal.matter == kinds.USE_OF_FORCE:
        if declines_troops(world.crises[crisis]):
            return -1.0  # it objects to foreign troops that it chose not to ask for
    if proposal.matter == kinds.DECLARATION and proposal.crisis == 0:
        return meets(proposal.value)
    return 1.0


@rule
def outlay(world, motion, served):
    """Return the troops and goods that a motion requires, from 0 to 1. Bans and texts that bring no benefit cost nothing."""
    proposal = world.proposals[motion]
    is_help = kinds.MISSION <= proposal.instrument <= kinds.AWARD
    return proposal.burden * (1.0 if is_help else max(0.0, served))
