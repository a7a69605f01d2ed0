"""What is left of a state's means. Its units, bases and airlift are written for the army that its dated series has."""

from sim.compiler import rule
from sim.world.row_types import WorldRows
from sim.world.tables.setting import T_ACTIVE_MILITARY


@rule
def army_left(world: WorldRows, state: int) -> float:
    """Return the share of its dated army that a state still has, at most 1. A larger army adds nothing to a named unit."""
    return min(1.0, world.transfers[state, T_ACTIVE_MILITARY].factor)


@rule
def share_lacking(world: WorldRows, state: int) -> float:
    """Return the share of its dated army that a state cannot offer an ally, because it is tied down or no longer exists."""
    engaged = world.states[state].engaged
    return engaged + (1.0 - engaged) * (1.0 - army_left(world, state))
