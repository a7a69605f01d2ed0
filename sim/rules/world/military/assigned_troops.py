"""The assigned units that can serve in a force: those of its kind, less what other wars and other forces have taken."""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import ratio, share
from sim.rules.world.military.means import army_left, share_lacking
from sim.rules.world.row_types import UnitRow, WorldRows
from sim.rules.world.units import standing_force, unit_men, unit_station


@rule
def spare_men(world: WorldRows, unit: UnitRow, host: int) -> float:
    """Return the men that a unit can give to a host. Its owner's wars take none from a unit that already stands there."""
    is_there = unit_station(world, unit) == host
    return unit_men(world, unit) * (army_left(world, unit.owner) if is_there else 1.0 - share_lacking(world, unit.owner))


@rule
def assigned(world: WorldRows, organisation: int, state: int, instrument: int, host: int) -> float:
    """Return the men that a state has assigned to an instrument today, as far as it can spare them for a host."""
    total, kind = 0.0, standing_force(world, organisation, instrument)
    for index in range(world.units.shape[0]):
        unit = world.units[index]
        if unit.owner == state and unit.organisation == organisation and unit.force == kind:
            total += spare_men(world, unit, host)
    return total


@rule
def share_deployed(world: WorldRows, unit: UnitRow, apart_from: int, host: int) -> float:
    """Return the share of a unit that serves in forces other than `apart_from`, and in hosts other than `host`. Either may be -1.

    A state's units of one kind bear a contingent together. One that stays in a war without a mandate still counts.
    """
    away = 0.0
    for force in range(world.now[0].deployments_used):
        deployment, contingent = world.deployments[force], world.contingents[force, unit.owner]
        if contingent.from_units > 0.0 and deployment.serial > 0 and force != apart_from and deployment.host != host:
            kind = standing_force(world, deployment.organisation, deployment.instrument)
            is_its = deployment.organisation == unit.organisation and kind == unit.force
            if is_its or (deployment.organisation < 0 and unit.force == kinds.RAPID_REACTION_FORCE):
                away += min(contingent.from_units, contingent.troops)
    return share(ratio(away, assigned(world, unit.organisation, unit.owner, unit.force, host))) if away > 0.0 else 0.0


@rule
def available_men(world: WorldRows, force: int, state: int, index: int) -> float:
    """Return the men of a unit that a state could send to a force; 0 unless the unit is its own and of the force's kind."""
    unit, deployment = world.units[index], world.deployments[force]
    if unit.owner != state or unit.organisation != deployment.organisation:
        return 0.0
    if unit.force != standing_force(world, deployment.organisation, deployment.instrument):
        return 0.0
    return spare_men(world, unit, deployment.host) * (1.0 - share_deployed(world, unit, force, -1))


@rule
def men_sent(world: WorldRows, force: int, state: int, index: int) -> float:
    """Return the `available_men` of a unit, unless the state has chosen to send only another."""
    chosen = world.contingents[force, state].unit
    return available_men(world, force, state, index) if chosen < 0 or chosen == index else 0.0


@rule
def men_of_units(world: WorldRows, force: int, state: int) -> float:
    """Return the `men_sent` of all a state's units."""
    total = 0.0
    for index in range(world.units.shape[0]):
        total += men_sent(world, force, state, index)
    return total
