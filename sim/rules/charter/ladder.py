"""The ladder of measures: a failed measure is retried one rung lower, and each rung is tested separately (`powers`)."""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds
from sim.rules.world.crises.cases import is_futile
from sim.rules.world.queries import has_measure
from sim.rules.world.row_types import CrisisRow, WorldRows


@rule
def matter_of(instrument):
    """Return the matter under which the council decides on an instrument. Clause 6.1."""
    return kinds.MATTER_OF[instrument]


@rule
def next_rung(world: WorldRows, crisis: CrisisRow, measure: int) -> int:
    """Return the next lower measure on the ladder that would be of use in a crisis, or NO_INSTRUMENT at the bottom.

    For a measure that is not on the ladder, the milder measures in the default order count as lower.
    """
    organisation = crisis.organisation
    here, found, place = world.rungs[organisation, measure].rung, kinds.NO_INSTRUMENT, 0
    for lower in range(1, kinds.ENVOYS_RECALLED):
        rung = world.rungs[organisation, lower].rung
        below = rung < here or (here == 0 and lower < measure)
        if place < rung and below and has_measure(world, organisation, lower) and not is_futile(crisis.kind, lower):
            found, place = lower, rung
    return found


@rule
def rung_after_refusal(world: WorldRows, crisis: CrisisRow, measure: int) -> int:
    """Return the rung to offer once the council has refused one. It does not vote again on the same troops by another name."""
    lower = next_rung(world, crisis, measure)
    while matter_of(measure) == kinds.USE_OF_FORCE and kinds.PEACEKEEPERS <= lower <= kinds.COLLECTIVE_DEFENCE:
        lower = next_rung(world, crisis, lower)
    return lower
