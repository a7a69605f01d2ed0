"""Routes between states: who grants transit, and how far troops must travel overland or by air.

Every permission goes through `grants_transit`, so that is the one place in which a route can close.
"""

from sim.rules.compiler import rarely_called, rule
from sim.rules.vocab.theatre import CHALLENGER
from sim.rules.world.military.belligerents import at_war_with
from sim.rules.world.pools import crisis_slot
from sim.rules.world.queries import is_boycotting, is_member
from sim.rules.world.row_types import SettingRows, WorldRows

NO_ROAD = 1e9
"""The length of a road that does not exist or is closed."""


@rarely_called
@rule
def grants_transit(world: WorldRows, setting: SettingRows, force: int, sender: int, through: int) -> bool:
    """Return True if a state lets a contingent cross its land and airspace.

    The enemy never does. Active members always do. Others refuse if they are neutral by law or dislike the sender or the host.
    """
    deployment = world.deployments[force]
    host, crisis = deployment.host, crisis_slot(world, deployment.crisis)
    if crisis >= 0 and deployment.side == CHALLENGER:  # what counts is the attacker that it joins, not the country invaded
        if world.crises[crisis].target == through or world.crises[crisis].aggressor == through:
            return world.crises[crisis].aggressor == through
        host = sender
    if (crisis >= 0 and world.crises[crisis].aggressor == through) or world.states[through].occupied == 1:
        return False
    if at_war_with(world, through, sender) or at_war_with(world, through, host):
        return False
    organisation = deployment.organisation
    if organisation >= 0 and is_member(world, organisation, through) and not is_boycotting(world, organisation, through):
        return True
    affinity = min(world.pairs[through, sender].affinity, world.pairs[through, host].affinity)
    return world.states[through].neutral == 0 and affinity >= setting.parameters[0].transit_affinity


@rule
def is_third(world: WorldRows, state: int, sender: int, origin: int, host: int) -> bool:
    """Return True for an existing state that is neither the sender nor an end of the route."""
    return state != sender and state != origin and state != host and world.states[state].present == 1


@rarely_called
@rule
def road_length(world: WorldRows, setting: SettingRows, force: int, sender: int, origin: int) -> float:
    """Return the km of the shortest open road from `origin` to a force's host, through at most two other states, or `NO_ROAD`."""
    host, roads = world.deployments[force].host, setting.roads
    if roads[origin, host].neighbours == 1:
        return roads[origin, host].distance
    best = NO_ROAD
    for first in range(world.states.shape[0]):
        if roads[origin, first].neighbours == 0 or not is_third(world, first, sender, origin, host):
            continue
        if not grants_transit(world, setting, force, sender, first):
            continue
        leg = roads[origin, first].distance
        if roads[first, host].neighbours == 1:
            best = min(best, leg + roads[first, host].distance)
        for second in range(world.states.shape[0]):
            is_link = roads[first, second].neighbours == 1 and roads[second, host].neighbours == 1
            if is_link and is_third(world, second, sender, origin, host):
                if grants_transit(world, setting, force, sender, second):
                    best = min(best, leg + roads[first, second].distance + roads[second, host].distance)
    return best


@rarely_called
@rule
def closed_airspace(world: WorldRows, setting: SettingRows, force: int, sender: int, origin: int) -> int:
    """Return the state nearest to the direct flight from `origin` to a force's host that refuses overflight, or -1.

    A flight crosses a state if going by way of its capital would add little distance. Neighbours cross nobody.
    """
    host, roads = world.deployments[force].host, setting.roads
    if roads[origin, host].neighbours == 1:
        return -1
    found, longest = -1, (1.0 + setting.parameters[0].corridor_width) * roads[origin, host].distance
    for state in range(world.states.shape[0]):
        by_way_of = roads[origin, state].distance + roads[state, host].distance
        if by_way_of < longest and is_third(world, state, sender, origin, host):
            if not grants_transit(world, setting, force, sender, state):
                found, longest = state, by_way_of
    return found


@rule
def flight_length(world: WorldRows, setting: SettingRows, force: int, sender: int, origin: int) -> float:
    """Return the km that aircraft fly from `origin` to a force's host, around any closed airspace."""
    direct = setting.roads[origin, world.deployments[force].host].distance
    is_open = closed_airspace(world, setting, force, sender, origin) < 0
    return direct if is_open else direct * (1.0 + setting.parameters[0].corridor_detour)
