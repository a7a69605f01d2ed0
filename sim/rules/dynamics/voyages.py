"""Contingents that travel by a route: they take the lift that is free, shrink to fit it, or wait."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import ratio
from sim.rules.world.chronicle import log_event
from sim.rules.world.journeys import garrison, origin_of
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
def embark(world: WorldRows, setting: SettingRows, force: int, state: int) -> bool:
    """Find lift for a contingent, and return whether it sets out. One that has to wait has no troops in the meantime."""
    deployment, contingent, voyage = world.deployments[force], world.contingents[force, state], world.voyages[force, state]
    has_waited = voyage.deployment == deployment.serial and voyage.waiting > 0.0
    voyage.deployment, voyage.origin = deployment.serial, origin_of(world, setting, force, state)
    voyage.route = max(ALL_CLOSED, quickest_route(world, setting, voyage.origin, deployment.host))
    voyage.troops = contingent.troops - garrison(world, deployment.host, state)
    carried = troops_carried(world, setting, voyage.route, voyage.troops)
    if carried <= 0.0:
        if not has_waited:
            log_event(world, kinds.E_LIFT_AWAITED, who=state, whom=deployment.host, value=contingent.troops)
        voyage.waiting, contingent.troops = contingent.troops, 0.0
        return False
    if carried < voyage.troops:
        contingent.troops -= voyage.troops - carried
        log_event(world, kinds.E_LIFT_SHORT, who=state, whom=deployment.host, value=contingent.troops)
    voyage.troops, voyage.waiting = carried, 0.0
    take_lift(world, setting.route_definitions[voyage.route].carrier, lift_for(setting, voyage.route, carried))
    return True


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
