"""The troops at hand in a country: its own, the allies that stand there, and those that could come.

Deterrence, the request, the vote and the fight all count them here.
"""

from sim.rules.compiler import rarely_called, rule
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import ratio
from sim.rules.world.military.assigned_troops import share_deployed, spare_men
from sim.rules.world.military.guards import engaged_elsewhere
from sim.rules.world.military.means import army_left
from sim.rules.world.queries import allied, is_member, keeps_troops_home, strength
from sim.rules.world.row_types import CrisisRow, SettingRows, WorldRows
from sim.rules.world.units import unit_readiness, unit_station


@rule
def army_in_country(world: WorldRows, setting: SettingRows, state: int) -> float:
    """Return a state's army without its garrisons in other states. A government without territory has them all."""
    army = world.states[state].active_military
    if world.resources[state].troops_commanded > 0.0 and setting.traits[state].is_landless == 0:
        for index in range(world.garrisons.shape[0]):
            garrison = world.garrisons[index]
            army -= garrison.troops if garrison.commander == state and garrison.location != state else 0.0
    return max(0.0, army)


@rule
def own_defenders(world: WorldRows, setting: SettingRows, state: int, enemy: int) -> float:
    """Return the part of a state's `strength` that stands in its own country, with its guards against an enemy (or -1)."""
    record = world.states[state]
    ready = max(0.0, record.active_military - record.troops_abroad) * record.readiness
    ready *= 1.0 - engaged_elsewhere(world, state, enemy)
    return ready * ratio(army_in_country(world, setting, state), record.active_military)


@rule
def stands_by(world: WorldRows, owner: int, host: int, enemy: int) -> bool:
    """Return True if troops of `owner` would be drawn into an attack on their host: it is the host's ally and not the enemy's."""
    if owner < 0 or owner in (host, enemy) or not allied(world, host, owner):
        return False
    return enemy < 0 or not allied(world, owner, enemy)


@rarely_called
@rule
def stationed_in(world: WorldRows, host: int, enemy: int) -> tuple[float, float, int]:
    """Return the allied combat troops that stand in a state, their mean readiness, and the owner of the largest body or -1."""
    owner, largest, total, ready = -1, 0.0, 0.0, 0.0
    for index in range(world.units.shape[0]):
        unit = world.units[index]
        if unit_station(world, unit) == host and stands_by(world, unit.owner, host, enemy):
            troops = spare_men(world, unit, host) * (1.0 - share_deployed(world, unit, -1, host))
            total, ready = total + troops, ready + troops * unit_readiness(world, unit)
            if troops > largest:
                owner, largest = unit.owner, troops
    for index in range(world.bases.shape[0]):
        base = world.bases[index]
        holder = base.holder if base.holder >= -1 else world.organisations[-2 - base.holder].leading
        if base.host == host and base.status == kinds.BASE_OPEN and stands_by(world, holder, host, enemy):
            troops = base.personnel * base.combat * army_left(world, holder)
            total, ready = total + troops, ready + troops * world.states[holder].readiness
            if troops > largest:
                owner, largest = holder, troops
    for index in range(world.garrisons.shape[0]):
        garrison = world.garrisons[index]
        if garrison.location == host and stands_by(world, garrison.commander, host, enemy):
            total += garrison.troops
            ready += garrison.troops * world.states[garrison.commander].readiness
            if garrison.troops > largest:
                owner, largest = garrison.commander, garrison.troops
    return total, ratio(ready, total), owner


@rule
def idle_forces_in(world: WorldRows, host: int, enemy: int) -> float:
    """Return the ready troops of the forces that have stayed on in a state without a crisis. They join its next fight."""
    total = 0.0
    for force in range(world.now[0].deployments_used):
        deployment = world.deployments[force]
        is_idle = deployment.serial > 0 and deployment.stage == kinds.IN_PLACE and deployment.crisis == 0
        if is_idle and deployment.host == host and (enemy < 0 or world.contingents[force, enemy].troops <= 0.0):
            for state in range(world.states.shape[0]):
                total += world.contingents[force, state].troops * world.states[state].readiness
    return total


@rule
def guests_at_hand(world: WorldRows, setting: SettingRows, host: int, enemy: int, covered: int) -> float:
    """Return the ready foreign troops that an attack would meet before any vote.

    `covered` is 1 for an attack on treaty territory. Elsewhere, stationed troops stay in their barracks.
    """
    troops, readiness, _ = stationed_in(world, host, enemy)
    return covered * setting.parameters[0].tripwire * troops * readiness + idle_forces_in(world, host, enemy)


@rule
def defenders_in(world: WorldRows, setting: SettingRows, crisis: CrisisRow) -> float:
    """Return the ready troops that defend the target of a crisis without a vote."""
    own = own_defenders(world, setting, crisis.target, crisis.aggressor)
    if crisis.kind != kinds.AGGRESSION:
        return own
    stationed = setting.parameters[0].tripwire * crisis.stationed if crisis.stationed_by >= 0 else 0.0
    return own + stationed + crisis.idle_troops


@rule
def note_troops_at_onset(world: WorldRows, crisis: CrisisRow) -> None:
    """Store with a new crisis the allies that stand in its target, and how far each side's army is tied down elsewhere.

    The event that opens a crisis may raise a war effort on the same day, which must not count against its own war.
    """
    troops, readiness, owner = stationed_in(world, crisis.target, crisis.aggressor)
    crisis.stationed, crisis.stationed_by = troops * readiness, owner if crisis.treaty_territory == 1 else -1
    crisis.idle_troops = idle_forces_in(world, crisis.target, crisis.aggressor)
    crisis.target_away = share_away(world, crisis.target, crisis.aggressor)
    crisis.aggressor_away = share_away(world, crisis.aggressor, crisis.target) if crisis.aggressor >= 0 else 0.0


@rule
def share_away(world: WorldRows, state: int, enemy: int) -> float:
    """Return the share of a state's army that is abroad, or tied down away from an enemy (or -1)."""
    record = world.states[state]
    abroad = min(1.0, ratio(record.troops_abroad, record.active_military))
    return 1.0 - (1.0 - engaged_elsewhere(world, state, enemy)) * (1.0 - abroad)


@rule
def reach_at(distance: float, lift_range: float) -> float:
    """Return the share of its army that a state can keep in the field so many km away, where it has ports and airfields."""
    return 1.0 / (1.0 + distance / lift_range)


@rule
def might_of(world: WorldRows, setting: SettingRows, state: int, host: int) -> float:
    """Return the ready soldiers that a state could bring to bear in another, which fall with distance."""
    return strength(world, state) * reach_at(setting.roads[state, host].distance, setting.parameters[0].lift_range)


@rule
def might_of_allies(world: WorldRows, setting: SettingRows, organisation: int, host: int, enemy: int) -> float:
    """Return the `might_of` an organisation's other members in a state, without its enemy. For -1, of all its allies."""
    total = 0.0
    for state in range(world.states.shape[0]):
        is_ally = is_member(world, organisation, state) if organisation >= 0 else allied(world, host, state)
        if is_ally and state != host and state != enemy and not keeps_troops_home(world, state):
            total += might_of(world, setting, state, host)
    return total
