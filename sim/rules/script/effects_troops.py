"""The effects `send_troops` and `recall_troops`: a state joins or leaves a fight without a council."""

from sim.rules.charter.agreement_rapid_reaction import task_of
from sim.rules.charter.contributions import size_of_force
from sim.rules.compiler import rarely_called, rule
from sim.rules.dynamics.logistics import dispatch
from sim.rules.vocab import contingents, kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.vocab.theatre import CHALLENGER, HOLDER
from sim.rules.world.chronicle import log_event, schedule_wakeup
from sim.rules.world.crises.expeditions import (
    count_troops,
    enemy_in_war,
    is_on_expedition,
    is_scripted_expedition,
    is_staged,
    move_troops,
    open_expedition,
    recall_contingent,
)
from sim.rules.world.crises.memory import remember_troops
from sim.rules.world.crises.occupation import country_of
from sim.rules.world.deals import add_grievance
from sim.rules.world.forces import leave_force
from sim.rules.world.military.belligerents import is_open_war
from sim.rules.world.pools import has_made_peace
from sim.rules.world.queries import keeps_troops_home, strength
from sim.rules.world.row_types import SettingRows, WorldRows
from sim.rules.world.troops import commitment_under


@rule
def crisis_to_join(world: WorldRows, setting: SettingRows, line: int) -> int:
    """Return the gravest open crisis that fits the `send_troops` at instruction `line`, or -1."""
    step, event, gravest = setting.instructions[line], setting.instructions[line + 1].a, -1
    for crisis in range(world.now[0].crises_used):
        record = world.crises[crisis]
        if record.stage != kinds.CRISIS_OPEN or record.kind == kinds.PRESSURE:
            continue
        if event >= 0:
            fits = record.event == event
        elif step.c >= 0:  # the war that the same effect has opened
            fits = record.target == step.b and record.aggressor == step.c and record.opened == world.now[0].day
        else:
            fits = record.target == step.b and country_of(setting, record) == step.b
        if fits and (gravest < 0 or record.intensity > world.crises[gravest].intensity):
            gravest = crisis
    return gravest


@rule
def attacker_in(world: WorldRows, crisis: int) -> int:
    """Return the state whose own army is the challenger in a crisis, or -1. `crisis` may be -1."""
    is_war = crisis >= 0 and (world.crises[crisis].kind == kinds.AGGRESSION or world.crises[crisis].kind == kinds.BORDER_CLASH)
    return world.crises[crisis].aggressor if is_war else -1


@rule
def usual_force(world: WorldRows, setting: SettingRows, crisis: int) -> float:
    """Return the troops that a council would plan for a crisis, or a battalion if there is none (-1)."""
    if crisis < 0:
        return setting.parameters[0].planned_battalion
    is_war = world.crises[crisis].kind == kinds.AGGRESSION
    return size_of_force(world, setting, crisis, kinds.COLLECTIVE_DEFENCE if is_war else kinds.RAPID_REACTION_FORCE)


@rarely_called
@rule
def expedition_for(world: WorldRows, setting: SettingRows, line: int, crisis: int, host: int) -> int:
    """Return the expedition that others have sent today on the same terms, or else a new one; -1 if the pool is full."""
    step, side, now = setting.instructions[line], setting.instructions[line + 1].b, world.now[0]
    serial, until = world.crises[crisis].serial if crisis >= 0 else 0, now.day + int(step.y) if step.y > 0.0 else NEVER
    for force in range(now.deployments_used):
        other = world.deployments[force]
        if is_on_expedition(other) and other.decided == now.day and world.contingents[force, step.a].answer == 0:
            if other.host == host and other.crisis == serial and other.side == side and other.mandate_until == until:
                return force
    force = open_expedition(world, host, serial=serial, side=side, until=until)
    if force >= 0 and crisis >= 0:
        deployment, record = world.deployments[force], world.crises[crisis]
        deployment.event = record.event
        deployment.task = task_of(record.kind, deployment.instrument) if side == HOLDER else kinds.NO_TASK
    return force


@rule
def send_from_nearby(world: WorldRows, setting: SettingRows, line: int, crisis: int, host: int, wanted: float) -> float:
    """Send troops that the sender has stationed in the host or next to it, and return how many. They need no transport."""
    state, today, sent = setting.instructions[line].a, world.now[0].day, 0.0
    for source in range(world.now[0].deployments_used):
        station, idle = world.deployments[source], world.contingents[source, state]
        if sent < wanted and is_staged(world, setting, source, state, host):
            road = setting.roads[station.host, host]
            force = expedition_for(world, setting, line, crisis, host)
            if force >= 0:
                troops, contingent = min(idle.troops, wanted - sent), world.contingents[force, state]
                move_troops(world, state, source=source, force=force, troops=troops)
                day = today + max(1, int(road.distance / setting.parameters[0].road_speed))
                contingent.arrives, contingent.complete, contingent.route = day, day, contingents.ROAD
                contingent.unreported += troops
                contingent.caveat = setting.instructions[line + 1].c
                world.deployments[force].arrives = min(world.deployments[force].arrives, day)
                sent += troops
    return sent


@rule
def send_from_home(world: WorldRows, setting: SettingRows, line: int, crisis: int, host: int, wanted: float) -> float:
    """Send troops at the sender's cost, as far as it has any at home, and return how many."""
    state = setting.instructions[line].a
    sender = world.states[state]
    troops = min(wanted, sender.active_military - sender.troops_abroad)
    force = expedition_for(world, setting, line, crisis, host) if troops >= 1.0 else -1
    if force < 0:
        return 0.0
    contingent, cost = world.contingents[force, state], troops * setting.parameters[0].mobilisation_cost
    contingent.answer, contingent.troops, contingent.caveat = 1, troops, setting.instructions[line + 1].c
    sender.treasury = max(0.0, sender.treasury - cost)
    world.deployments[force].cost += cost
    dispatch(world, setting, force, state)
    count_troops(world, force)
    return contingent.troops if contingent.troops > 0.0 else troops  # they may have to wait for lift


@rarely_called
@rule
def send_troops(world: WorldRows, setting: SettingRows, line: int, amount: float) -> None:
    """Apply `send_troops`. Nothing is sent by a party to the fight or a state that keeps its troops at home."""
    p, step, more = setting.parameters[0], setting.instructions[line], setting.instructions[line + 1]
    state, crisis = step.a, crisis_to_join(world, setting, line)
    if crisis < 0 and (step.b < 0 or more.b == CHALLENGER or world.states[step.b].occupied == 1):
        return
    target, attacker = world.crises[crisis].target if crisis >= 0 else step.b, attacker_in(world, crisis)
    host = country_of(setting, world.crises[crisis]) if crisis >= 0 else target
    are_present = world.states[state].present == 1 and world.states[host].present == 1
    if not are_present or state in (target, attacker) or keeps_troops_home(world, state):
        return
    wanted = amount if amount >= 0.0 else min(-amount * usual_force(world, setting, crisis), strength(world, state))
    sent = send_from_nearby(world, setting, line, crisis, host=host, wanted=wanted) if crisis >= 0 else 0.0
    sent += send_from_home(world, setting, line, crisis, host=host, wanted=wanted - sent)
    if sent <= 0.0:
        return
    serial = world.crises[crisis].serial if crisis >= 0 else 0
    if more.b == HOLDER:
        friend, enemy = target, attacker
        log_event(world, kinds.E_TROOPS_SENT, who=state, whom=host, crisis=serial, value=sent)
    else:
        friend, enemy = attacker, target
        log_event(world, kinds.E_FIGHT_JOINED, who=state, whom=target, crisis=serial, value=sent)
    if friend >= 0:
        part = min(1.0, sent / p.first_echelon) * commitment_under(setting, more.c)  # no council has set a quota
        remember_troops(world, setting, crisis, host=friend, state=state, part=part)
    if enemy >= 0:
        add_grievance(world, enemy, state, p.slight_of_troops)
    schedule_wakeup(world, world.now[0].day)


@rarely_called
@rule
def recall_troops(world: WorldRows, state: int, host: int) -> None:
    """Apply `recall_troops`."""
    for force in range(world.now[0].deployments_used):
        if is_on_expedition(world.deployments[force]) and world.deployments[force].host == host:
            recall_contingent(world, force, state)


@rule
def leave_war(world: WorldRows, state: int, enemy: int) -> None:
    """Recall the troops with which a state has joined a war against another, under any flag, and keep it out of that war."""
    for crisis in range(world.now[0].crises_used):
        if is_open_war(world.crises[crisis]) and world.crises[crisis].aggressor == enemy:
            world.positions[crisis, state].has_made_peace = 1
    for force in range(world.now[0].deployments_used):
        deployment = world.deployments[force]
        if is_scripted_expedition(deployment):
            if enemy_in_war(world, force) == enemy:
                recall_contingent(world, force, state)
        elif (
            deployment.serial > 0
            and deployment.instrument != kinds.PEACEKEEPERS
            and has_made_peace(world, deployment.crisis, state)
        ):
            leave_force(world, force, state, kinds.E_SEPARATE_PEACE, deployment.organisation)
