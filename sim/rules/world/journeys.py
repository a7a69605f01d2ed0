"""How long a contingent takes to reach its host, given its unit, its route and whose aircraft carry it."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.vocab import contingents, kinds
from sim.rules.vocab.arithmetic import ratio
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.crises.expeditions import is_own_help, is_scripted_expedition
from sim.rules.world.crises.rapid_force import standing_force
from sim.rules.world.forces import leader_of
from sim.rules.world.lift import NO_LINK, days_by_route, quickest_route
from sim.rules.world.military.arrivals import Flow, days_to_bring
from sim.rules.world.military.means import economy_left
from sim.rules.world.queries import allied
from sim.rules.world.routes import NO_ROAD, flight_length, road_length
from sim.rules.world.row_types import SettingRows, WorldRows

STRATEGIC_LIFT = 3000.0
"""Troops a day that a great power moves in an expedition that the scenario sends, with airliners and ships.

An assumption: the United States took about half a year to bring half a million to the Gulf in 1990.
"""


@rule
def garrison(world: WorldRows, host: int, state: int) -> float:
    """Return the combat troops that a contributor already has at open bases in the host."""
    total = 0.0
    for base in range(world.bases.shape[0]):
        record = world.bases[base]
        if record.host == host and record.holder == state and record.status == kinds.BASE_OPEN:
            total += record.personnel * record.combat
    return total


@rule
def is_available(world: WorldRows, force: int, state: int, unit: int) -> bool:
    """Return True for a unit that a state has assigned to this kind of force and that is not serving in another deployment."""
    record, deployment = world.units[unit], world.deployments[force]
    if record.owner != state or record.organisation != deployment.organisation:
        return False
    if record.force != standing_force(world, deployment.organisation, deployment.instrument):
        return False
    return record.since <= world.now[0].day < record.until and (record.deployment == 0 or record.deployment == deployment.serial)


@rule
def origin_of(world: WorldRows, setting: SettingRows, force: int, state: int) -> int:
    """Return the state from which a contingent sets out: its unit's station, or else the nearest of its available units'."""
    chosen, host = world.contingents[force, state].unit, world.deployments[force].host
    if chosen >= 0:
        return world.units[chosen].home if world.units[chosen].home >= 0 else state
    origin = state
    for unit in range(world.units.shape[0]):
        home = world.units[unit].home
        if home >= 0 and is_available(world, force, state, unit):
            if setting.roads[home, host].distance < setting.roads[origin, host].distance:
                origin = home
    return origin


@rule
def readiness_of(world: WorldRows, force: int, state: int) -> float:
    """Return a contingent's readiness: that of its army, averaged with its unit's if it is a single unit."""
    unit, army = world.contingents[force, state].unit, world.states[state].readiness
    return army if unit < 0 else 0.5 * (army + world.units[unit].readiness)


@rule
def expected_troops(world: WorldRows, force: int, state: int) -> float:
    """Return the troops that a state sends, or those that it is asked for while it has not answered."""
    contingent = world.contingents[force, state]
    return contingent.asked if contingent.answer == 0 else contingent.troops


@rule
def carrier_of(world: WorldRows, force: int, state: int) -> int:
    """Return the state whose aircraft carry a contingent."""
    lifter = world.contingents[force, state].lifter
    return lifter if lifter >= 0 else state


@rule
def waiting_for_lift(world: WorldRows, force: int, state: int) -> float:
    """Return the troops that a contingent's carrier flies before it: those of earlier forces, and its guests in this one."""
    total, carrier = 0.0, carrier_of(world, force, state)
    for other in range(world.now[0].deployments_used):
        deployment = world.deployments[other]
        if deployment.serial > 0:
            for sender in range(world.states.shape[0]):
                contingent = world.contingents[other, sender]
                if other == force:
                    total += expected_troops(world, force, sender) if sender != state and contingent.lifter == carrier else 0.0
                elif deployment.stage == kinds.MOVING and contingent.route == contingents.AIR:
                    if world.now[0].day < contingent.arrives < NEVER and carrier_of(world, other, sender) == carrier:
                        total += contingent.troops
    return total


@rule
def by_air(world: WorldRows, setting: SettingRows, force: int, state: int) -> tuple[float, float]:
    """Return the days before a contingent's first flight lands, and the troops flown a day.

    The leading power has more aircraft, and long flights or a ruined economy mean fewer sorties.
    """
    p, carrier = setting.parameters[0], carrier_of(world, force, state)
    way = flight_length(world, setting, force, state, origin_of(world, setting, force, state))
    leads = leader_of(world, force) == carrier or is_own_help(world.deployments[force])
    lift = (p.lift_capacity if leads else p.lift_others) * p.lift_range / max(way, p.lift_range)
    if is_scripted_expedition(world.deployments[force]) and world.states[carrier].great_power == 1:
        lift = max(lift, STRATEGIC_LIFT)
    lift *= economy_left(world, carrier)
    return way / p.lift_speed + ratio(waiting_for_lift(world, force, state), lift), lift


@rule
def days_by_road(world: WorldRows, setting: SettingRows, force: int, state: int) -> float:
    """Return the days that a contingent's first troops need overland, or `NO_ROAD`."""
    way = road_length(world, setting, force, state, origin_of(world, setting, force, state))
    return NO_ROAD if way >= NO_ROAD else way / setting.parameters[0].road_speed


@rule
def standby_of(world: WorldRows, setting: SettingRows, force: int, state: int) -> float:
    """Return the troops that a state can send at once: its units for this force, or else the part of any army that is on call."""
    assigned = 0.0
    for unit in range(world.units.shape[0]):
        assigned += world.units[unit].personnel if is_available(world, force, state, unit) else 0.0
    return max(assigned, setting.parameters[0].standby_share * world.states[state].active_military)


@rule
def days_to_mobilise(world: WorldRows, setting: SettingRows, force: int, state: int) -> float:
    """Return the days from a contributor's yes to its departure."""
    p = setting.parameters[0]
    return p.mobilisation_days + p.mobilisation_unready * (1.0 - readiness_of(world, force, state))


@rarely_called
@rule
def flow_of(world: WorldRows, setting: SettingRows, force: int, state: int, troops: float) -> tuple[int, int, Flow]:
    """Return the main route of a contingent's lead battalion, the days from its government's yes to its arrival, and the flow.

    The lead battalion arrives as one body, whatever follows it, and the rest by both air and road. Troops at bases in the host
    arrive the next day. Between the ends of a declared route, troops without a road go by that route, all together.
    """
    p, host, origin = setting.parameters[0], world.deployments[force].host, origin_of(world, setting, force, state)
    based, notice = garrison(world, host, state), days_to_mobilise(world, setting, force, state)
    standby, at_once = max(based, standby_of(world, setting, force, state)), (troops, troops, 0.0, 0.0, 0.0)
    if state != host and troops <= based:
        return contingents.IN_COUNTRY, 1, at_once
    if state == host or (origin == host and troops <= standby):
        return contingents.IN_COUNTRY, max(1, int(notice)), at_once
    road = days_by_road(world, setting, force, state)
    if setting.resource_counts[0].routes > 0 and road >= NO_ROAD and quickest_route(world, setting, origin, host) != NO_LINK:
        return contingents.SEA, int(notice + days_by_route(world, setting, origin, host)), at_once
    air, lift = by_air(world, setting, force, state)
    overland = p.road_capacity if road < NO_ROAD else 0.0
    rate, second_rate = (lift, overland) if air < road else (overland, lift)
    lead, lag = min(p.first_echelon, standby), float(int(abs(road - air))) if overland > 0.0 else 0.0
    route = contingents.AIR if air + lead / lift < road + lead / p.road_capacity else contingents.ROAD
    if based >= lead or origin == host:
        return route, 1, (standby if origin == host else based, standby, rate, second_rate, lag)
    first = min(lead, based + rate)
    gathers = days_to_bring(min(troops, lead), (first, standby, rate, second_rate, lag), 0)
    return route, max(1, int(notice + min(air, road))) + gathers, (lead, standby, rate, second_rate, max(0.0, lag - gathers))


@rule
def journey(world: WorldRows, setting: SettingRows, force: int, state: int, troops: float) -> tuple[int, int]:
    """Return a contingent's route (`contingents.ROUTES`) and the days from its government's yes until all of it has arrived."""
    route, days, flow = flow_of(world, setting, force, state, troops)
    return route, days + days_to_bring(troops, flow, int(setting.parameters[0].notice_of_others))


@rule
def travel_days(world: WorldRows, setting: SettingRows, force: int, state: int, troops: float) -> int:
    """Return the days of `journey`."""
    return journey(world, setting, force, state, troops)[1]


@rule
def days_to_half_strength(world: WorldRows, setting: SettingRows, force: int, state: int, troops: float) -> int:
    """Return the days until half of a contingent has arrived."""
    _, days, flow = flow_of(world, setting, force, state, troops)
    return days + days_to_bring(0.5 * troops, flow, int(setting.parameters[0].notice_of_others))


@rule
def days_to_first_echelon(world: WorldRows, setting: SettingRows, force: int, state: int, troops: float) -> int:
    """Return the days until a contingent's lead battalion has arrived."""
    return flow_of(world, setting, force, state, troops)[1]


@rarely_called
@rule
def arrival_without_airhead(world: WorldRows, setting: SettingRows, force: int, state: int) -> int:
    """Return the day on which a contingent arrives if no airport is open, or `NEVER` if it has no other way in.

    A state with a base in the host lands there. One without a road gathers next door, which takes the usual notice.
    """
    contingent, deployment = world.contingents[force, state], world.deployments[force]
    if contingent.route != contingents.AIR or garrison(world, deployment.host, state) > 0.0:
        return contingent.arrives
    road = days_by_road(world, setting, force, state)
    staging = staging_state(world, setting, state, deployment.host) if road >= NO_ROAD else -1
    if staging >= 0:
        p = setting.parameters[0]
        road = p.notice_of_others + setting.roads[staging, deployment.host].distance / p.road_speed
    return NEVER if road >= NO_ROAD else deployment.decided + 1 + int(days_to_mobilise(world, setting, force, state) + road)


@rarely_called
@rule
def staging_state(world: WorldRows, setting: SettingRows, state: int, host: int) -> int:
    """Return the host's nearest neighbour that is the sender or an ally of both, or -1."""
    best = -1
    for other in range(world.states.shape[0]):
        if other != host and world.states[other].present == 1 and setting.roads[other, host].neighbours == 1:
            is_open = other == state or (allied(world, other, state) and allied(world, other, host))
            if is_open and (best < 0 or setting.roads[other, host].distance < setting.roads[best, host].distance):
                best = other
    return best
