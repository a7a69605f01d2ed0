"""How long a contingent takes to reach its host, given where its units stand, their routes and whose aircraft carry them."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.vocab import contingents, kinds
from sim.rules.vocab.arithmetic import clamp, ratio
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.crises.expeditions import is_own_help, is_scripted_expedition
from sim.rules.world.forces import leader_of
from sim.rules.world.lift import NO_LINK, days_by_route, quickest_route
from sim.rules.world.military.assigned_troops import men_sent
from sim.rules.world.military.flows import NO_STREAM, Flow, Stream, days_to_bring
from sim.rules.world.military.means import economy_left
from sim.rules.world.queries import allied, strength
from sim.rules.world.routes import NO_ROAD, flight_length, road_length
from sim.rules.world.row_types import SettingRows, WorldRows
from sim.rules.world.units import unit_readiness, unit_station

STRATEGIC_LIFT = 3000.0
"""Troops a day that a great power moves in an expedition that the scenario sends, with airliners and ships.

An assumption: the United States took about half a year to bring half a million to the Gulf in 1990.
"""
Source = tuple[int, float, float]
"""A place from which part of a contingent sets out, its troops, and those of them that can leave at once."""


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
def units_in(world: WorldRows, force: int, state: int, station: int) -> tuple[float, float]:
    """Return the men that a state sends to a force from its units in one station, and those of them that are ready."""
    men, ready = 0.0, 0.0
    for index in range(world.units.shape[0]):
        unit = world.units[index]
        if unit.owner == state and unit_station(world, unit) == station:
            sent = men_sent(world, force, state, index)
            men, ready = men + sent, ready + sent * unit_readiness(world, unit)
    return men, ready


@rule
def troops_in_host(world: WorldRows, force: int, state: int) -> float:
    """Return the troops that a contributor already has in a force's host, at bases and in assigned units."""
    host = world.deployments[force].host
    return garrison(world, host, state) + units_in(world, force, state, host)[0]


@rule
def largest_station(world: WorldRows, force: int, state: int) -> int:
    """Return the third state in which a contributor has most of its units, or -1."""
    found, most = -1, 0.0
    for index in range(world.units.shape[0]):
        station = unit_station(world, world.units[index]) if world.units[index].owner == state else state
        if station != state and station != world.deployments[force].host and station != found:
            men = units_in(world, force, state, station)[0]
            found, most = station if men > most else found, max(most, men)
    return found


@rule
def must_sail(world: WorldRows, setting: SettingRows, force: int, state: int, origin: int) -> bool:
    """Return True if a declared route links an origin to a force's host, and no road does."""
    host = world.deployments[force].host
    if setting.resource_counts[0].routes == 0 or quickest_route(world, setting, origin, host) == NO_LINK:
        return False
    return days_by_road(world, setting, force, state, origin) >= NO_ROAD


@rarely_called
@rule
def sources_of(world: WorldRows, setting: SettingRows, force: int, state: int, troops: float) -> tuple[float, Source, Source]:
    """Return a contingent's troops in the host, the source of its main stream, and that of its detached troops.

    Units abroad are sent before troops from home. Units in any further station follow with the army. A contingent has one
    voyage, which belongs to its main stream.
    """
    present, station = min(troops, troops_in_host(world, force, state)), largest_station(world, force, state)
    abroad, ready_abroad = units_in(world, force, state, station) if station >= 0 else (0.0, 0.0)
    abroad = min(abroad, troops - present)
    on_call = setting.parameters[0].standby_share * strength(world, state) + units_in(world, force, state, state)[1]
    home, away, nobody = (state, troops - present - abroad, on_call), (station, abroad, ready_abroad), (state, 0.0, 0.0)
    if abroad <= 0.0:
        return present, home, nobody
    if home[1] < 1.0:
        return present, (station, troops - present, ready_abroad), nobody
    if not must_sail(world, setting, force, state, station):
        return present, home, away
    if must_sail(world, setting, force, state, state):
        return present, (state, troops - present, on_call), nobody
    return present, away, home


@rule
def main_source(world: WorldRows, setting: SettingRows, force: int, state: int, troops: float) -> Source:
    """Return the source of a contingent's main stream."""
    return sources_of(world, setting, force, state, troops)[1]


@rule
def readiness_of(world: WorldRows, force: int, state: int) -> float:
    """Return a contingent's readiness. Its units add half of their lead over the army that supports them, by their share."""
    army, men, lead = world.states[state].readiness, 0.0, 0.0
    for index in range(world.units.shape[0]):
        sent = men_sent(world, force, state, index)
        men, lead = men + sent, lead + sent * max(0.0, unit_readiness(world, world.units[index]) - army)
    return army + 0.5 * ratio(lead, max(men, expected_troops(world, force, state)))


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
def waiting_for_lift(world: WorldRows, setting: SettingRows, force: int, state: int, lift: float) -> float:
    """Return the troops that a contingent's carrier flies before it: those of earlier forces, and its earlier guests.

    Guests never delay the carrier. Those beyond one day's `lift` therefore follow its own ready troops.
    """
    total, guests, carrier = 0.0, 0.0, carrier_of(world, force, state)
    for other in range(world.now[0].deployments_used):
        deployment = world.deployments[other]
        if deployment.serial > 0:
            for sender in range(world.states.shape[0]):
                contingent = world.contingents[other, sender]
                if other == force:
                    is_ahead = sender < state and state != carrier and contingent.lifter == carrier
                    guests += expected_troops(world, force, sender) if is_ahead else 0.0
                elif deployment.stage == kinds.MOVING and contingent.route == contingents.AIR:
                    if world.now[0].day < contingent.arrives < NEVER and carrier_of(world, other, sender) == carrier:
                        total += contingent.troops
    if state != carrier and guests + expected_troops(world, force, state) > lift:
        _, main, detached = sources_of(world, setting, force, carrier, expected_troops(world, force, carrier))
        total += min(main[1], main[2]) + min(detached[1], detached[2])
    return total + guests


@rule
def by_air(world: WorldRows, setting: SettingRows, force: int, state: int, origin: int) -> tuple[float, float]:
    """Return the days before a contingent's first flight lands, and the troops flown a day.

    The leading power has more aircraft, and long flights or a ruined economy mean fewer sorties.
    """
    p, carrier = setting.parameters[0], carrier_of(world, force, state)
    way = flight_length(world, setting, force, state, origin)
    leads = leader_of(world, force) == carrier or is_own_help(world.deployments[force])
    lift = (p.lift_capacity if leads else p.lift_others) * p.lift_range / max(way, p.lift_range)
    if is_scripted_expedition(world.deployments[force]) and world.states[carrier].great_power == 1:
        lift = max(lift, STRATEGIC_LIFT)
    lift *= economy_left(world, carrier)
    return way / p.lift_speed + ratio(waiting_for_lift(world, setting, force, state, lift), lift), lift


@rule
def days_by_road(world: WorldRows, setting: SettingRows, force: int, state: int, origin: int) -> float:
    """Return the days that a contingent's first troops need overland, or `NO_ROAD`."""
    way = road_length(world, setting, force, state, origin)
    return NO_ROAD if way >= NO_ROAD else way / setting.parameters[0].road_speed


@rule
def days_to_mobilise(world: WorldRows, setting: SettingRows, force: int, state: int) -> float:
    """Return the days from a contributor's yes to its departure."""
    p = setting.parameters[0]
    return p.mobilisation_days + p.mobilisation_unready * (1.0 - readiness_of(world, force, state))


@rule
def stream_from(
    world: WorldRows, setting: SettingRows, force: int, state: int, source: Source, aircraft_busy: float
) -> tuple[int, Stream]:
    """Return the route of a source's lead battalion and its stream, whose lag counts from the government's yes.

    The lead battalion arrives as one body, and the rest by both air and road. The aircraft are free after `aircraft_busy` days.
    By a declared route, all go together.
    """
    p, (origin, troops, ready) = setting.parameters[0], source
    notice = days_to_mobilise(world, setting, force, state)
    if must_sail(world, setting, force, state, origin):
        days = int(notice + days_by_route(world, setting, origin, world.deployments[force].host))
        return contingents.SEA, (float(days), troops, troops, 0.0, 0.0, 0.0)
    road, (air, lift) = days_by_road(world, setting, force, state, origin), by_air(world, setting, force, state, origin)
    air, overland = air + aircraft_busy, p.road_capacity if road < NO_ROAD else 0.0
    rate, second_rate = (lift, overland) if air < road else (overland, lift)
    lead, lag = clamp(ready, 1.0, p.first_echelon), float(int(abs(road - air))) if overland > 0.0 else 0.0
    body = min(troops, p.first_echelon)  # a smaller lead gains no time, or an unready army would be there sooner
    route = contingents.AIR if air + p.first_echelon / lift < road + p.first_echelon / p.road_capacity else contingents.ROAD
    gathers = days_to_bring(body, (0.0, (0.0, min(body, rate), body, rate, second_rate, lag), 0.0, NO_STREAM), 0)
    days = max(1, int(notice + min(air, road))) + gathers
    return route, (float(days), lead, ready, rate, second_rate, max(0.0, lag - gathers))


@rule
def shifted_to(stream: Stream, day: float) -> Stream:
    """Return a stream whose lag counts from a later day."""
    return max(0.0, stream[0] - day), stream[1], stream[2], stream[3], stream[4], stream[5]


@rarely_called
@rule
def flow_of(world: WorldRows, setting: SettingRows, force: int, state: int, troops: float) -> tuple[int, int, Flow]:
    """Return the route of a contingent's main stream, the days from its government's yes to its first arrival, and the flow.

    Troops in the host are there the next day, if they make a battalion. The aircraft fetch detached troops first.
    """
    if state == world.deployments[force].host:
        days = max(1, int(days_to_mobilise(world, setting, force, state)))
        return contingents.IN_COUNTRY, days, (troops, NO_STREAM, 0.0, NO_STREAM)
    present, source, detached = sources_of(world, setting, force, state, troops)
    if present >= troops:
        return contingents.IN_COUNTRY, 1, (troops, NO_STREAM, 0.0, NO_STREAM)
    other = stream_from(world, setting, force, state, source=detached, aircraft_busy=0.0)[1] if detached[1] > 0.0 else NO_STREAM
    route, main = stream_from(
        world, setting, force, state, source=source, aircraft_busy=ratio(min(detached[1], detached[2]), other[3] + other[4])
    )
    first = min(main[0], other[0]) if detached[1] > 0.0 else main[0]
    first = 1.0 if present >= setting.parameters[0].first_echelon else first
    return route, int(first), (present, shifted_to(main, first), detached[1], shifted_to(other, first))


@rule
def journey(world: WorldRows, setting: SettingRows, force: int, state: int, troops: float) -> tuple[int, int]:
    """Return a contingent's route (`contingents.ROUTES`) and the days from its government's yes until all of it has arrived."""
    route, days, flow = flow_of(world, setting, force, state, troops)
    return route, days + days_to_bring(troops, flow, int(setting.parameters[0].notice_of_others))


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

    A state with troops in the host lands at their base. One without a road gathers next door, which takes the usual notice.
    """
    contingent, deployment = world.contingents[force, state], world.deployments[force]
    if contingent.route != contingents.AIR or troops_in_host(world, force, state) > 0.0:
        return contingent.arrives
    _, main, detached = sources_of(world, setting, force, state, contingent.troops)
    road = days_by_road(world, setting, force, state, main[0])
    if detached[1] > 0.0:
        road = min(road, days_by_road(world, setting, force, state, detached[0]))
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
