"""Which assigned units serve in a measure. Those of the rapid reaction force also go first in collective defence."""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds, law
from sim.rules.world.crises.cases import power_in
from sim.rules.world.queries import has_measure
from sim.rules.world.row_types import WorldRows


@rule
def standing_force(world: WorldRows, organisation: int, instrument: int) -> int:
    """Return the kind of assigned units that serve in an organisation's measure.

    In collective defence that is the rapid reaction force, if it exists and the charter gives it the task of repelling an attack.
    """
    if instrument != kinds.COLLECTIVE_DEFENCE or organisation < 0:
        return instrument
    has_task = (world.powers[organisation, power_in(world, organisation, law.ATTACK)].measures >> kinds.RAPID_REACTION_FORCE) & 1
    is_used = has_task == 1 and has_measure(world, organisation, kinds.RAPID_REACTION_FORCE)
    return kinds.RAPID_REACTION_FORCE if is_used else instrument
