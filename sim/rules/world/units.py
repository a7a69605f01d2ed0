"""The units that members assign to a collective force: how many men each has today, how ready, where, and at what cost.

A charter may fix the men, the readiness and the station of its rapid reaction force. Those clauses overrule what the units list,
so every rule reads a unit through this module.
"""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds, law
from sim.rules.vocab.arithmetic import ratio
from sim.rules.vocab.calendar import DAYS_IN_YEAR
from sim.rules.world.queries import has_measure, in_force, is_member, power_in
from sim.rules.world.row_types import SettingRows, UnitRow, WorldRows

MILLION = 1.0e6


@rule
def is_rapid(unit: UnitRow) -> bool:
    """Return True for a unit of a rapid reaction force."""
    return unit.force == kinds.RAPID_REACTION_FORCE and unit.organisation >= 0


@rule
def shares_in_force(world: WorldRows, unit: UnitRow, organisation: int) -> bool:
    """Return True for a member's unit that takes a share of the men that a charter fixes. It need not have been formed."""
    is_listed = is_rapid(unit) and unit.organisation == organisation and world.now[0].day < unit.until
    return is_listed and unit.owner >= 0 and is_member(world, organisation, unit.owner)


@rule
def unit_men(world: WorldRows, unit: UnitRow) -> float:
    """Return a unit's men today.

    The members divide a number that the charter fixes in proportion to their listed units. None gives more than its army.
    """
    if not is_rapid(unit) or world.charters[unit.organisation].force_men < 0.0:
        return unit.personnel if unit.since <= world.now[0].day < unit.until else 0.0
    if not shares_in_force(world, unit, unit.organisation):
        return 0.0
    listed, own = 0.0, 0.0
    for index in range(world.units.shape[0]):
        other = world.units[index]
        if shares_in_force(world, other, unit.organisation):
            listed, own = listed + other.personnel, own + (other.personnel if other.owner == unit.owner else 0.0)
    scale = ratio(world.charters[unit.organisation].force_men, listed)
    return unit.personnel * min(scale, ratio(world.states[unit.owner].active_military, own))


@rule
def unit_readiness(world: WorldRows, unit: UnitRow) -> float:
    """Return the share of a unit that can leave at once."""
    is_fixed = is_rapid(unit) and world.charters[unit.organisation].force_readiness >= 0.0
    return world.charters[unit.organisation].force_readiness if is_fixed else unit.readiness


@rule
def unit_station(world: WorldRows, unit: UnitRow) -> int:
    """Return the state in which a unit stands. The units leave the charter's station when that state leaves the organisation."""
    station = world.charters[unit.organisation].force_station if is_rapid(unit) else law.AT_HOMES
    if station == law.AT_HOMES:
        return unit.home if unit.home >= 0 else unit.owner
    return station if station >= 0 and is_member(world, unit.organisation, station) else unit.owner


@rule
def men_kept(world: WorldRows, unit: UnitRow) -> float:
    """Return the men that a unit keeps for a treaty: none unless that is in force, has the force, and the owner is in."""
    men, organisation = unit_men(world, unit), unit.organisation
    if men <= 0.0 or organisation < 0 or unit.owner < 0 or not is_member(world, organisation, unit.owner):
        return 0.0
    return men if in_force(world, organisation) and has_measure(world, organisation, unit.force) else 0.0


@rule
def yearly_cost(world: WorldRows, setting: SettingRows, unit: UnitRow, men: float) -> float:
    """Return what it costs to keep so many men of a unit for a year, in million USD."""
    p = setting.parameters[0]
    share = p.unit_cost + p.unit_cost_ready * unit_readiness(world, unit)
    share += p.unit_cost_abroad if unit_station(world, unit) != unit.owner else 0.0
    return men * share * p.upkeep_cost * DAYS_IN_YEAR / MILLION


@rule
def share_of_leader(world: WorldRows, organisation: int) -> float:
    """Return the share of every unit's cost that the leading power bears. The owner pays the rest."""
    return world.charters[organisation].leader_pays if world.organisations[organisation].leading >= 0 else 0.0


@rule
def unit_facts(world: WorldRows, index: int) -> tuple[float, float, int]:
    """Return a unit's men, readiness and station today."""
    unit = world.units[index]
    return unit_men(world, unit), unit_readiness(world, unit), unit_station(world, unit)


@rule
def standing_force(world: WorldRows, organisation: int, instrument: int) -> int:
    """Return the kind of assigned units that serve in an organisation's measure.

    In collective defence that is the rapid reaction force, if the charter fixes its men or lets it repel an attack.
    """
    if instrument != kinds.COLLECTIVE_DEFENCE or organisation < 0:
        return instrument
    has_task = (world.powers[organisation, power_in(world, organisation, law.ATTACK)].measures >> kinds.RAPID_REACTION_FORCE) & 1
    is_used = has_task == 1 and has_measure(world, organisation, kinds.RAPID_REACTION_FORCE)
    is_used = is_used or world.charters[organisation].force_men > 0.0
    return kinds.RAPID_REACTION_FORCE if is_used else instrument
