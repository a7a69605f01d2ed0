"""Who is at war with whom, and what that ties down.

A belligerent is a state whose troops fight: the attacker, its target, and whoever has sent troops that may fire.
"""

from sim.rules.compiler import always_inlined, rarely_called, rule
from sim.rules.vocab import contingents, kinds
from sim.rules.vocab.arithmetic import ratio, share
from sim.rules.vocab.theatre import CHALLENGER, HOLDER
from sim.rules.world.military.guards import engaged_elsewhere
from sim.rules.world.row_types import CrisisRow, SettingRows, WorldRows

A_WAR = 0.5
"""Intensity at or above which fighting at home ties down all of a state's troops."""


@rule
def is_open_war(crisis: CrisisRow) -> bool:
    """Return True for an open aggression or border clash by a state."""
    is_attack = crisis.kind == kinds.AGGRESSION or crisis.kind == kinds.BORDER_CLASH
    return crisis.stage == kinds.CRISIS_OPEN and is_attack and crisis.aggressor >= 0


@rule
def is_fighting_force(world: WorldRows, force: int, crisis: CrisisRow) -> bool:
    """Return True for a force other than peacekeepers that is on its way to a crisis or in place, under any flag or none."""
    deployment = world.deployments[force]
    is_out = deployment.serial > 0 and (deployment.stage == kinds.MOVING or deployment.stage == kinds.IN_PLACE)
    return is_out and deployment.crisis == crisis.serial and deployment.instrument != kinds.PEACEKEEPERS


@rule
def fighters_in(world: WorldRows, force: int, state: int) -> float:
    """Return a state's troops in a force, unless they are barred from combat."""
    contingent = world.contingents[force, state]
    return contingent.troops if contingent.caveat != contingents.NO_COMBAT else 0.0


@rule
def enemy_of_force(world: WorldRows, force: int, crisis: CrisisRow) -> int:
    """Return the state against which a force fights in a war."""
    return crisis.target if world.deployments[force].side == CHALLENGER else crisis.aggressor


@rule
def fighters_sent(world: WorldRows, crisis: CrisisRow, state: int) -> tuple[float, int]:
    """Return the troops that a third state has sent to fight in a war, and their enemy or -1."""
    troops, enemy = 0.0, -1
    for force in range(world.now[0].deployments_used):
        if is_fighting_force(world, force, crisis) and fighters_in(world, force, state) > 0.0:
            troops, enemy = troops + fighters_in(world, force, state), enemy_of_force(world, force, crisis)
    return troops, enemy


@rule
def is_joined(world: WorldRows, crisis: CrisisRow) -> bool:
    """Return True if any third state may be fighting in a crisis. Few wars have one, so this saves asking each state."""
    for force in range(world.now[0].deployments_used):
        if is_fighting_force(world, force, crisis):
            return True
    return False


@always_inlined
@rule
def enemy_of(world: WorldRows, crisis: CrisisRow, state: int) -> int:
    """Return the state that another fights in a crisis; -1 if it is no belligerent in it."""
    if not is_open_war(crisis):
        return -1
    if state == crisis.target or state == crisis.aggressor:
        return crisis.target + crisis.aggressor - state
    return fighters_sent(world, crisis, state)[1]


@rarely_called
@rule
def at_war_with(world: WorldRows, first: int, second: int) -> bool:
    """Return True if either of two states fights the other in an open aggression or border clash, as a party or as an ally."""
    for crisis in range(world.now[0].crises_used):
        record = world.crises[crisis]
        if is_open_war(record) and first >= 0 and second >= 0:
            if enemy_of(world, record, first) == second or enemy_of(world, record, second) == first:
                return True
    return False


@rule
def demand_of_war(world: WorldRows, setting: SettingRows, crisis: CrisisRow, state: int) -> float:
    """Return the share of a state's army that an open aggression or insurgency ties down; 0 if it takes no part.

    A party's share grows with its enemy, up to the troops in the field or on their way to it. An ally's is what it has sent.
    """
    if crisis.stage == kinds.CRISIS_OPEN and crisis.kind == kinds.INSURGENCY and crisis.target == state:
        return setting.parameters[0].insurgency_binding * crisis.intensity
    enemy, army = enemy_of(world, crisis, state), world.states[state].active_military
    if enemy < 0 or crisis.kind != kinds.AGGRESSION:
        return 0.0
    if state != crisis.target and state != crisis.aggressor:
        return share(ratio(fighters_sent(world, crisis, state)[0], army))
    demand = share(ratio(setting.parameters[0].war_binding * world.states[enemy].active_military, army)) * crisis.intensity
    if crisis.theatre < 0:
        return demand
    side = world.theatre_sides[crisis.theatre, HOLDER if state == crisis.target else CHALLENGER]
    return min(demand, ratio(min(side.men, side.start) + side.distant, army))


@rule
def held_in_reserve(world: WorldRows, setting: SettingRows, crisis: CrisisRow, state: int) -> float:
    """Return the share of its army that an invaded state keeps from other wars: `war_binding` times the invaders, or else 0."""
    if state != crisis.target or crisis.kind != kinds.AGGRESSION or not is_open_war(crisis) or crisis.theatre < 0:
        return 0.0
    side = world.theatre_sides[crisis.theatre, CHALLENGER]
    wanted = setting.parameters[0].war_binding * min(side.men, side.start)
    return min(crisis.peak, ratio(wanted, world.states[state].active_military))


@rule
def free_for_war(world: WorldRows, setting: SettingRows, state: int, enemy: int) -> float:
    """Return the part of its `strength` that a state's wars with others leave it against an enemy, from their first day.

    `strength` allows for `engaged`, which follows those wars only after months. Guards against this enemy raise it above 1.
    """
    demand, engaged = engaged_elsewhere(world, state, enemy), world.states[state].engaged
    for crisis in range(world.now[0].crises_used):
        record = world.crises[crisis]
        if record.stage == kinds.CRISIS_OPEN and enemy_of(world, record, state) != enemy:
            demand = max(demand, demand_of_war(world, setting, record, state), held_in_reserve(world, setting, record, state))
    return (1.0 - demand) / (1.0 - engaged) if demand != engaged and engaged < 1.0 else 1.0


@rule
def fights_at_home(world: WorldRows, state: int) -> bool:
    """Return True if a state faces an intense attack or insurgency, and so has no troops to spare."""
    for crisis in range(world.now[0].crises_used):
        record = world.crises[crisis]
        if record.stage == kinds.CRISIS_OPEN and record.target == state and record.intensity >= A_WAR:
            if record.kind == kinds.AGGRESSION or record.kind == kinds.INSURGENCY:
                return True
    return False
