"""Share each state's lift between forces and supply lines, over the quickest open routes.

A force takes only lift that is free when it sets out, and then keeps it until it is home. Supply lines share what is not
reserved, in the order of the scenario: first up to what each was promised, then beyond it. No more is ever assigned than a state
has, and nothing is assigned to a closed route.
"""

from sim.rules.compiler import rarely_called, rule
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import clamp, ratio
from sim.rules.vocab.calendar import NEVER, next_week_start
from sim.rules.world.chronicle import schedule_wakeup
from sim.rules.world.row_types import SettingRows, SupplyRow, WorldRows

NO_LINK, ALL_CLOSED = -2, -1
"""Results of `quickest_route` other than a route."""


@rule
def links(setting: SettingRows, route: int, first: int, second: int) -> bool:
    """Return True if a route runs between two states, in either direction."""
    carrier = setting.route_definitions[route].carrier
    if carrier == first:
        return setting.route_states[route, second].is_end == 1
    return carrier == second and setting.route_states[route, first].is_end == 1


@rule
def quickest_route(world: WorldRows, setting: SettingRows, first: int, second: int) -> int:
    """Return the quickest open route between two states, or `ALL_CLOSED`, or `NO_LINK` if the scenario declares none."""
    found, is_there = NO_LINK, world.states[first].present == 1 and world.states[second].present == 1
    for route in range(setting.resource_counts[0].routes):
        if links(setting, route, first, second):
            found = max(found, ALL_CLOSED)
            if is_there and world.routes[route].is_open == 1:
                if found < 0 or world.routes[route].days < world.routes[found].days:
                    found = route
    return found


@rule
def days_by_route(world: WorldRows, setting: SettingRows, first: int, second: int) -> float:
    """Return the days by the quickest open route between two linked states. While all are closed, the slowest is the estimate."""
    quickest = quickest_route(world, setting, first, second)
    if quickest >= 0:
        return world.routes[quickest].days
    days = 0.0
    for route in range(setting.resource_counts[0].routes):
        if links(setting, route, first, second):
            days = max(days, world.routes[route].days)
    return days


@rule
def take_lift(world: WorldRows, state: int, wanted: float) -> float:
    """Assign as much of the lift wanted as a state has free, and return that amount."""
    pool = world.resources[state]
    taken = min(wanted, pool.lift_free)
    pool.lift_free -= taken
    pool.lift_used = pool.lift - pool.lift_free
    pool.lift_wanted += wanted
    return taken


@rule
def lift_for(setting: SettingRows, route: int, troops: float) -> float:
    """Return the lift that troops need on a route."""
    definition = setting.route_definitions[route]
    return definition.lift_factor * ratio(troops, definition.carries)


@rule
def has_voyage(world: WorldRows, setting: SettingRows, force: int, state: int) -> bool:
    """Return True for a contingent that travels by a route or waits for lift."""
    serial = world.deployments[force].serial
    if setting.resource_counts[0].routes == 0 or serial == 0:
        return False
    return world.voyages[force, state].deployment == serial and world.contingents[force, state].answer == 1


@rule
def delay_arrival(world: WorldRows, force: int, state: int, day: int) -> None:
    """Postpone to `day` the ships of a contingent that are on their way. Its troops that come earlier keep their days."""
    contingent, deployment = world.contingents[force, state], world.deployments[force]
    if not world.now[0].day < contingent.arrives + contingent.lag < day:
        return
    contingent.complete = max(contingent.complete, day)
    schedule_wakeup(world, day)
    if contingent.lag > 0 or contingent.detached > 0.0:
        contingent.lag = day - contingent.arrives
        return
    contingent.arrives = day
    if deployment.stage == kinds.MOVING:
        deployment.arrives = NEVER
        for sender in range(world.states.shape[0]):
            deployment.arrives = min(deployment.arrives, world.contingents[force, sender].arrives)


@rule
def carry_contingent(world: WorldRows, setting: SettingRows, force: int, state: int) -> None:
    """Assign lift to a contingent. One whose route has closed loses the days of the detour, or waits for a route to open."""
    voyage, contingent = world.voyages[force, state], world.contingents[force, state]
    route = max(ALL_CLOSED, quickest_route(world, setting, voyage.origin, world.deployments[force].host))
    if voyage.waiting > 0.0:
        if route >= 0:
            world.resources[setting.route_definitions[route].carrier].lift_wanted += lift_for(setting, route, voyage.troops)
        return
    if route < 0:
        delay_arrival(world, force, state, next_week_start(world.now[0].day) + 1)
        return
    if voyage.route >= 0 and route != voyage.route:
        detour = int(world.routes[route].days - world.routes[voyage.route].days)
        delay_arrival(world, force, state, contingent.arrives + contingent.lag + detour)
    voyage.route = route
    take_lift(world, setting.route_definitions[route].carrier, lift_for(setting, route, min(voyage.troops, contingent.troops)))


@rule
def lift_assigned(line: SupplyRow) -> float:
    """Return the lift that a supply line's sender assigns to it."""
    return max(0.0, line.lift + line.extra)


@rule
def serve_supply(world: WorldRows, setting: SettingRows, supply: int, units: float) -> None:
    """Find lift for some of a supply line's units, and add it to the share of its load that moves."""
    line, definition, factor = world.supplies[supply], setting.supply_definitions[supply], 1.0
    if line.is_active == 0:
        return
    if definition.receiver >= 0:
        route = quickest_route(world, setting, definition.sender, definition.receiver)
        if route < 0:
            return
        factor = setting.route_definitions[route].lift_factor
    line.served = min(1.0, line.served + ratio(take_lift(world, definition.sender, units * factor), line.assigned * factor))


@rarely_called
@rule
def assign_lift(world: WorldRows, setting: SettingRows) -> None:
    """Assign all lift anew: first to the forces that are under way, then to the reserve, then to the supply lines."""
    for state in range(world.states.shape[0]):
        pool = world.resources[state]
        pool.lift_used, pool.lift_free, pool.lift_wanted = 0.0, pool.lift, 0.0
    for force in range(world.now[0].deployments_used):
        for state in range(world.states.shape[0]):
            if has_voyage(world, setting, force, state):
                carry_contingent(world, setting, force, state)
    for state in range(world.states.shape[0]):
        pool = world.resources[state]
        pool.lift_for_troops, pool.lift_held = pool.lift_used, clamp(pool.lift_reserved - pool.lift_used, 0.0, pool.lift_free)
        pool.lift_free -= pool.lift_held
    for supply in range(setting.resource_counts[0].supplies):
        line = world.supplies[supply]
        line.assigned, line.served = lift_assigned(line), 0.0
        serve_supply(world, setting, supply, min(line.assigned, line.lift))
    for supply in range(setting.resource_counts[0].supplies):
        if world.supplies[supply].extra > 0.0:
            serve_supply(world, setting, supply, world.supplies[supply].extra)
    for state in range(world.states.shape[0]):
        pool = world.resources[state]
        pool.lift_free += pool.lift_held
        pool.lift_used = max(0.0, pool.lift - pool.lift_free)
