"""What is left of a state's means. Its units, bases, lift and payments are written for its dated army and GDP."""

from sim.rules.compiler import rule
from sim.rules.vocab.arithmetic import square_root
from sim.rules.world.row_types import WorldRows
from sim.rules.world.tables.setting import T_ACTIVE_MILITARY, T_GDP, T_POPULATION

SMALLEST_SHARE = 0.01
"""The lower limit of `economy_left`. Travel times and a recovery both divide by that share."""


@rule
def economy_against_series(world: WorldRows, state: int) -> float:
    """Return a state's GDP relative to its dated one, for which its payments are written."""
    transfer = world.transfers[state, T_GDP]
    return 1.0 if transfer.added > 0.0 else max(SMALLEST_SHARE, transfer.factor)  # one that was set anew from zero has no series


@rule
def economy_left(world: WorldRows, state: int) -> float:
    """Return the share of its dated GDP that a state still has, at most 1. A boom builds no ships by itself."""
    return min(1.0, economy_against_series(world, state))


@rule
def army_left(world: WorldRows, state: int) -> float:
    """Return the share of its dated army that a state still has, at most 1. A larger army adds nothing to a named unit."""
    transfer = world.transfers[state, T_ACTIVE_MILITARY]
    return 1.0 if transfer.added > 0.0 else min(1.0, transfer.factor)  # an army raised anew has no series to fall short of


@rule
def share_lacking(world: WorldRows, state: int) -> float:
    """Return the share of its dated army that a state cannot offer an ally, because it is tied down or no longer exists."""
    engaged = world.states[state].engaged
    return engaged + (1.0 - engaged) * (1.0 - army_left(world, state))


@rule
def leadership_lacking(world: WorldRows, organisation: int) -> float:
    """Return how far an alliance lacks its leading power's command and transport: wholly if it has left, or as it has shrunk."""
    group = world.organisations[organisation]
    if group.leading >= 0:
        return 1.0 - army_left(world, group.leading)
    return 1.0 if group.absent_leader >= 0 else 0.0


@rule
def upkeep_left(world: WorldRows, state: int) -> float:
    """Return the factor on the readiness of a state that is poorer than its series, a head.

    It is the square root of the income that is left, because a government cuts its army's budget last. An assumption.
    """
    gdp, people = economy_left(world, state), min(1.0, world.transfers[state, T_POPULATION].factor)
    return square_root(gdp / people) if gdp < people else 1.0
