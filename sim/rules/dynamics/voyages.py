"""Contingents that travel by a route: they take the lift that is free, shrink to fit it, or wait."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import ratio
from sim.rules.world.chronicle import log_event
from sim.rules.world.lift import ALL_CLOSED, has_voyage, lift_for, quickest_route, take_lift
from sim.rules.world.row_types import SettingRows, WorldRows

LEAST_LOAD = 0.1
"""The smallest part of a contingent, or of a unit of lift's load, that is worth sending ahead. An assumption."""


@rule
def troops_carried(world: WorldRows, setting: SettingRows, route: int, troops: float) -> float:
    """Return how many of some troops the free lift carries on a route (negative for none open), or 0 if too few to send."""
    if route < 0:
        return 0.0
    definition = setting.route_definitions[route]
    fits = min(troops, ratio(world.resources[definition.carrier].lift_free * definition.carries, definition.lift_factor))
    return fits if fits >= LEAST_LOAD * min(troops, definition.carries) else 0.0


@rarely_called
@rule
def embark(world: WorldRows, setting: SettingRows, force: int, state: int, origin: int, troops: float) -> float:
    """Find lift for the troops of a contingent that must sail, and return how many do. If none do, they wait."""
    deployment, voyage = world.deployments[force], world.voyages[force, state]
    has_waited = voyage.deployment == deployment.serial and voyage.waiting > 0.0
    voyage.deployment, voyage.origin, voyage.troops = deployment.serial, origin, troops
    voyage.route = max(ALL_CLOSED, quickest_route(world, setting, origin, deployment.host))
    carried = troops_carried(world, setting, voyage.route, troops)
    if carried <= 0.0:
        if not has_waited:
            log_event(world, kinds.E_LIFT_AWAITED, who=state, whom=deployment.host, value=troops)
        voyage.waiting = troops
        return 0.0
    if carried < troops:
        log_event(world, kinds.E_LIFT_SHORT, who=state, whom=deployment.host, value=carried)
    voyage.troops, voyage.waiting = carried, 0.0
    take_lift(world, setting.route_definitions[voyage.route].carrier, lift_for(setting, voyage.route, carried))
    return carried


@rule
def is_waiting(world: WorldRows, setting: SettingRows, force: int, state: int) -> bool:
    """Return True for a contingent that waits for lift."""
    return has_voyage(world, setting, force, state) and world.voyages[force, state].waiting > 0.0


@rule
def has_waiting(world: WorldRows, setting: SettingRows, force: int) -> bool:
    """Return True if any contingent of a force waits for lift."""
    if setting.resource_counts[0].routes > 0:
        for state in range(world.states.shape[0]):
            if is_waiting(world, setting, force, state):
                return True
    return False
