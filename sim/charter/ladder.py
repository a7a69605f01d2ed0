"""The ladder of measures: a failed measure is retried one rung lower, and each rung is tested separately (`powers`)."""

from sim.compiler import rule
from sim.vocab import kinds
from sim.world.queries import has_measure
from sim.world.row_types import WorldRows


@rule
def matter_of(instrument):
    """Return the matter under which the council decides on an instrument. Clause 6.1."""
    return kinds.MATTER_OF[instrument]


@rule
def next_rung(world, organisation, measure):
    """Return the next lower measure of help on an organisation's ladder, or NO_INSTRUMENT at the bottom.

    For a measure that is not on the ladder, the milder measures in the default order count as lower.
    """
    here, found, place = world.rungs[organisation, measure].rung, kinds.NO_INSTRUMENT, 0
    for lower in range(1, kinds.ENVOYS_RECALLED):
        rung = world.rungs[organisation, lower].rung
        below = rung < here or (here == 0 and lower < measure)
        if place < rung and below and has_measure(world, organisation, lower):
            found, place = lower, rung
    return found


@rule
def rung_after_refusal(world: WorldRows, organisation: int, measure: int) -> int:
    """Return the rung to offer once the council has refused one. It does not vote again on the same troops by another name."""
    lower = next_rung(world, organisation, measure)
    while matter_of(measure) == kinds.USE_OF_FORCE and kinds.PEACEKEEPERS <= lower <= kinds.COLLECTIVE_DEFENCE:
        lower = next_rung(world, organisation, lower)
    return lower
