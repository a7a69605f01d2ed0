"""How much of an army counts in another country: as an attacker, and as an ally that has to get there in time."""

from sim.rules.compiler import rule
from sim.rules.vocab.theatre import CHALLENGER
from sim.rules.world.military.at_hand import might_of, reach_at
from sim.rules.world.military.means import economy_left, share_lacking
from sim.rules.world.queries import is_member, keeps_troops_home
from sim.rules.world.row_types import CrisisRow, SettingRows, WorldRows


@rule
def reach_under_fire(reach: float, is_great_power: bool) -> float:
    """Return the share of its army that a state can land and supply in a hostile country, given its `reach_at` that distance.

    A great power has the fleet to reach as far as an ally does. Any other lacks ports, ships and air cover, so distance counts
    three times over.
    """
    return reach if is_great_power else reach * reach * reach


@rule
def reach_in_attack(world: WorldRows, setting: SettingRows, state: int, country: int) -> float:
    """Return the share of its army with which a state can attack a country: all of it across a land border."""
    road = setting.roads[state, country]
    if road.neighbours == 1:
        return 1.0
    return reach_under_fire(reach_at(road.distance, setting.parameters[0].lift_range), world.states[state].great_power == 1)


@rule
def invaders_in(world: WorldRows, setting: SettingRows, crisis: CrisisRow) -> float:
    """Return the ready troops with which a state attacks: those in the theatre, else the scenario's, else its usual force."""
    p, attacker = setting.parameters[0], world.states[crisis.aggressor]
    if crisis.theatre >= 0:
        return world.theatre_sides[crisis.theatre, CHALLENGER].start * attacker.readiness
    army = attacker.active_military * (1.0 - crisis.aggressor_away)
    men = p.army_at_front * min(army, p.attack_odds * world.states[crisis.target].active_military)
    if crisis.ground >= 0 and setting.grounds[crisis.ground].men > 0.0:
        men = setting.grounds[crisis.ground].men
    return min(men, army * reach_in_attack(world, setting, crisis.aggressor, crisis.target)) * attacker.readiness


@rule
def relief_from(world: WorldRows, setting: SettingRows, organisation: int, state: int, host: int) -> float:
    """Return the troops that a member can spare and carry to a host in `relief_days`: by air, and by road to a neighbour."""
    p, road = setting.parameters[0], setting.roads[state, host]
    lift = p.lift_capacity if world.organisations[organisation].leading == state else p.lift_others
    lift *= economy_left(world, state)
    daily = lift * p.lift_range / max(road.distance, p.lift_range) + p.road_capacity * road.neighbours
    return min(might_of(world, setting, state, host), p.relief_days * daily * (1.0 - share_lacking(world, state)))


@rule
def relief_from_allies(world: WorldRows, setting: SettingRows, organisation: int, host: int, enemy: int) -> float:
    """Return the `relief_from` an organisation's other members, without the host's enemy."""
    total = 0.0
    for state in range(world.states.shape[0]):
        if is_member(world, organisation, state) and state != host and state != enemy and not keeps_troops_home(world, state):
            total += relief_from(world, setting, organisation, state, host)
    return total
