"""Lasting changes to the size of a state, by merger, split, `shift` or `set`.

A state follows its dated series in proportion: one that gains a tenth stays a tenth above its series. Only where the series is
zero, as for a state without an army, is the amount added instead.
"""

from sim.rules.compiler import rule
from sim.rules.world.garrisons import own_army
from sim.rules.world.military.means import economy_left
from sim.rules.world.row_types import TransferRow, WorldRows
from sim.rules.world.tables.setting import T_ACTIVE_MILITARY, T_GDP, T_POPULATION


@rule
def transferred(world: WorldRows, state: int, quantity: int, documented: float) -> float:
    """Return a state's population, GDP or forces (`TREND_NAMES`), given the value of its dated series."""
    transfer = world.transfers[state, quantity]
    return 0.0 if world.states[state].ended == 1 else max(0.0, documented) * transfer.factor + transfer.added


@rule
def record_change(transfer: TransferRow, before: float, after: float) -> None:
    """Make the change of a quantity from `before` to `after` last."""
    if before > 0.0:
        transfer.factor *= after / before
        transfer.added *= after / before
    else:
        transfer.added = after


@rule
def peacetime_army(world: WorldRows, state: int) -> float:
    """Return a state's own forces or, while it is occupied, those that it will have again."""
    return own_army(world, state) + world.states[state].stood_down


@rule
def set_army(world: WorldRows, state: int, forces: float) -> None:
    """Set a state's own forces for today. They are stood down while it is occupied."""
    record = world.states[state]
    record.stood_down = forces if record.occupied == 1 else 0.0
    record.active_military = forces - record.stood_down + world.resources[state].troops_commanded


@rule
def resize(world: WorldRows, state: int, population: float, gdp: float, forces: float) -> None:
    """Set a state's population, GDP and own forces for good. The garrisons that it commands are added to those.

    Its pool of lift shrinks and recovers with its economy.
    """
    record, economy = world.states[state], economy_left(world, state)
    record_change(world.transfers[state, T_POPULATION], record.population, population)
    record_change(world.transfers[state, T_GDP], record.gdp, gdp)
    record_change(world.transfers[state, T_ACTIVE_MILITARY], peacetime_army(world, state), forces)
    record.population, record.gdp = population, gdp
    world.resources[state].lift *= economy_left(world, state) / economy
    set_army(world, state, forces)
