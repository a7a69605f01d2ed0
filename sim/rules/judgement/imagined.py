"""Motions for troops that nobody has tabled. They occupy a free row while a state works out how it or the council would vote."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.judgement.motives import weigh_motives
from sim.rules.vocab import deals, kinds, law
from sim.rules.world.crises.cases import graver_case, measures_in_crisis
from sim.rules.world.pools import IMAGINED, clear_vote
from sim.rules.world.queries import is_member
from sim.rules.world.row_types import SettingRows, WorldRows

TROOPS = (1 << kinds.PEACEKEEPERS) | (1 << kinds.RAPID_REACTION_FORCE) | (1 << kinds.COLLECTIVE_DEFENCE)
"""The measures that send troops, as bits."""


@rule
def imagine_motion(world: WorldRows, crisis: int, measure: int, claim: int) -> int:
    """Put a motion for troops in a free row and return its index, or -1 if there is none. The caller frees the row."""
    record, motion = world.crises[crisis], world.now[0].proposals_used
    if motion >= world.proposals.shape[0]:
        return -1
    proposal = world.proposals[motion]
    proposal.serial, proposal.organisation, proposal.matter = IMAGINED, record.organisation, kinds.USE_OF_FORCE
    proposal.instrument, proposal.sought, proposal.crisis = measure, measure, record.serial
    proposal.target, proposal.proposer, proposal.subject = record.target, record.target, -1
    proposal.value, proposal.burden, proposal.attempt, proposal.business = 0.0, 1.0, 0, deals.NO_BUSINESS
    proposal.claim = claim
    proposal.organ = world.procedures[record.organisation, kinds.USE_OF_FORCE].organ
    for state in range(world.states.shape[0]):
        clear_vote(world.votes[motion, state])
    return motion


@rule
def allows_troops(world: WorldRows, crisis: int) -> bool:
    """Return True if the organisation that hears a crisis could send the target's government troops, if need be by a ruling."""
    record = world.crises[crisis]
    lawful, claimable = measures_in_crisis(world, record.organisation, crisis)
    return (lawful | claimable) & TROOPS != 0 and record.treaty_territory == 1 and record.against == 0


@rarely_called
@rule
def weigh_troops(world: WorldRows, setting: SettingRows, crisis: int, state: int, leaning: float) -> int:
    """Weigh how a member would vote on troops for the target today or, if they need a ruling, on the claim.

    Returns:
        The row of `votes` that holds the result until another motion is tabled or imagined; -1 if no row is free.
    """
    record = world.crises[crisis]
    lawful, claimable = measures_in_crisis(world, record.organisation, crisis)
    is_lawful = lawful & TROOPS != 0
    claim = law.NO_FUNCTION if is_lawful or claimable & TROOPS == 0 else graver_case(world, record.organisation, crisis)
    motion, owed = imagine_motion(world, crisis, kinds.COLLECTIVE_DEFENCE, claim), record.owed
    if motion >= 0:
        is_covered = record.treaty_territory == 1 and is_member(world, record.organisation, record.target)
        record.owed = 1 if is_lawful and is_covered and record.self_inflicted == 0 else 0
        weigh_motives(world, setting, motion, state, leaning)
        record.owed, world.proposals[motion].serial = owed, 0
    return motion
