"""What is left of a state's economy. Its convoys, airlift and payments are written for the GDP that its dated series has."""

from sim.compiler import rule
from sim.vocab.arithmetic import clamp
from sim.world.row_types import WorldRows
from sim.world.tables.setting import T_GDP

SMALLEST_SHARE = 0.01
"""The lower limit of `economy_left`. Travel times and a recovery both divide by that share."""


@rule
def economy_left(world: WorldRows, state: int) -> float:
    """Return the share of its dated GDP that a state still has, at most 1. A boom builds no ships by itself."""
    transfer = world.transfers[state, T_GDP]
    if transfer.added > 0.0:  # a GDP that was set anew from zero has no series to fall short of
        return 1.0
    return clamp(transfer.factor, SMALLEST_SHARE, 1.0)
