"""Troop movement: when each contingent arrives and returns, and what it costs.

Contingents move separately, so distance, size and readiness decide which arrives first, and a late one does not delay the rest.
"""

from sim.rules.compiler import rarely_called, rule
from sim.rules.dynamics import statistics
from sim.rules.dynamics.economy import MILLION
from sim.rules.dynamics.voyages import embark, has_waiting, is_waiting
from sim.rules.vocab import contingents, kinds
from sim.rules.vocab.calendar import NEVER, WEEK
from sim.rules.vocab.theatre import GOVERNMENT_FALLEN, HELD_OUT, HOLDER
from sim.rules.world.chronicle import schedule_wakeup
from sim.rules.world.crises.expeditions import join_earlier_expedition
from sim.rules.world.crises.memory import remember_senders
from sim.rules.world.forces import leader_of, log_return, order_home, release_force
from sim.rules.world.journeys import flow_of, main_source
from sim.rules.world.lift import days_by_route
from sim.rules.world.military.arrivals import log_arrivals, log_half_strength, troops_there
from sim.rules.world.military.flows import days_to_bring, store_flow
from sim.rules.world.pools import crisis_slot
from sim.rules.world.row_types import SettingRows, WorldRows
from sim.rules.world.yearly_counters import count_cost, count_days


@rule
def dispatch(world: WorldRows, setting: SettingRows, force: int, state: int) -> None:
    """Set a contingent's route and timetable, and charge for its airlift. Troops that must sail may have to wait for lift."""
    deployment, contingent, today = world.deployments[force], world.contingents[force, state], world.now[0].day
    contingent.route, days, flow = flow_of(world, setting, force, state, contingent.troops)
    contingent.origin = 1 + main_source(world, setting, force, state, contingent.troops)[0]
    if contingent.route == contingents.SEA:
        present, ships, detached, other = flow
        carried = embark(world, setting, force, state, origin=contingent.origin - 1, troops=ships[1])
        if carried <= 0.0 and ships[0] == 0.0 and detached == 0.0:  # nobody would come before the ships
            world.voyages[force, state].waiting, contingent.troops = contingent.troops, 0.0
            return
        contingent.troops, flow = (
            present + detached + carried,
            (present, (ships[0], carried, carried, 0.0, 0.0, 0.0), detached, other),
        )
    store_flow(contingent, flow)
    contingent.notice, contingent.unreported = int(setting.parameters[0].notice_of_others), contingent.troops
    contingent.arrives = today + days
    contingent.complete = contingent.arrives + days_to_bring(contingent.troops, flow, contingent.notice)
    if contingent.lifter >= 0 and contingent.route == contingents.AIR:
        lifter, cost = world.states[contingent.lifter], setting.parameters[0].lift_cost * (contingent.troops - contingent.present)
        lifter.treasury = max(0.0, lifter.treasury - cost)
        count_cost(world, force, cost)
    deployment.arrives = min(deployment.arrives, contingent.arrives)
    deployment.troops += contingent.troops
    world.states[state].troops_abroad += contingent.troops


@rule
def ship_remainder(world: WorldRows, setting: SettingRows, force: int, state: int) -> None:
    """Send the troops that wait for lift after the rest of their contingent has set out, if there is any now."""
    deployment, contingent, voyage = world.deployments[force], world.contingents[force, state], world.voyages[force, state]
    carried = embark(world, setting, force, state, origin=voyage.origin, troops=voyage.waiting)
    if carried > 0.0:
        lands = world.now[0].day + int(days_by_route(world, setting, voyage.origin, deployment.host))
        contingent.lag, contingent.first, contingent.standby = max(0, lands - contingent.arrives), carried, carried
        contingent.troops, contingent.unreported = contingent.troops + carried, contingent.unreported + carried
        contingent.complete = max(contingent.complete, lands)
        deployment.troops += carried
        world.states[state].troops_abroad += carried
        schedule_wakeup(world, contingent.complete)


@rarely_called
@rule
def dispatch_waiting(world: WorldRows, setting: SettingRows, force: int) -> None:
    """Try again to send the contingents that wait for lift. They stand down when the crisis is over or the force is leaving."""
    deployment = world.deployments[force]
    crisis = crisis_slot(world, deployment.crisis)
    is_needed = crisis >= 0 and world.crises[crisis].stage == kinds.CRISIS_OPEN
    is_needed = is_needed or (deployment.organisation < 0 and deployment.crisis == 0)
    is_needed = is_needed and (deployment.stage == kinds.MOVING or deployment.stage == kinds.IN_PLACE)
    for state in range(world.states.shape[0]):
        if is_waiting(world, setting, force, state):
            contingent, voyage = world.contingents[force, state], world.voyages[force, state]
            if contingent.arrives < NEVER:
                if is_needed and contingent.troops > 0.0:
                    ship_remainder(world, setting, force, state)
                else:
                    voyage.waiting = voyage.troops = 0.0
                continue
            if is_needed:
                contingent.troops = voyage.waiting
                dispatch(world, setting, force, state)
                schedule_wakeup(world, contingent.arrives)
            if not is_needed or contingent.route != contingents.SEA:
                voyage.deployment, voyage.waiting = 0, 0.0
    if deployment.organisation < 0:
        deployment.peak = max(deployment.peak, deployment.troops)
    if not is_needed and deployment.arrives == NEVER:
        deployment.stage = kinds.GONE
        log_return(world, force, 0.0)


@rule
def set_out(world, setting, force):
    """Dispatch a force's contingents, and record which members sent troops."""
    deployment = world.deployments[force]
    deployment.troops = 0.0
    for state in range(world.states.shape[0]):
        if world.contingents[force, state].answer == 1 and world.contingents[force, state].troops > 0.0:
            dispatch(world, setting, force, state)
    schedule_wakeup(world, deployment.arrives)
    remember_senders(world, setting, force)
    statistics.count_deployment(world, force)


@rule
def receive(world: WorldRows, force: int) -> None:
    """Log a contingent's troops on its first and last day of arrival, and when a year closes. Put the force in place."""
    deployment = world.deployments[force]
    today = world.now[0].day
    for state in range(world.states.shape[0]):
        contingent = world.contingents[force, state]
        if contingent.unreported > 0.0 and today in (contingent.arrives, contingent.complete, world.now[0].close_due):
            log_arrivals(world, force, state)
            statistics.note_troops(world)
    log_half_strength(world, force)
    if deployment.stage == kinds.MOVING and deployment.arrives <= today:
        deployment.stage = kinds.IN_PLACE


@rule
def begin_withdrawal(world, setting, force):
    """Compute when the last troops of a withdrawing force get home. The order to leave has already been logged."""
    p = setting.parameters[0]
    deployment = world.deployments[force]
    today = world.now[0].day
    longest = 0.0
    for state in range(world.states.shape[0]):
        contingent = world.contingents[force, state]
        if contingent.answer == 1 and contingent.route == contingents.SEA:
            if contingent.arrives < NEVER:
                longest = max(longest, days_by_route(world, setting, world.voyages[force, state].origin, deployment.host))
        elif contingent.answer == 1 and contingent.route != contingents.IN_COUNTRY:
            way = setting.roads[contingent.origin - 1 if contingent.origin > 0 else state, deployment.host].distance
            longest = max(longest, way / p.lift_speed)
    count_days(world, force, today - 1)
    statistics.note_troops(world)
    deployment.leaves = today
    deployment.gone = today + int(p.withdrawal_days + longest)
    schedule_wakeup(world, deployment.gone)


@rule
def has_lost_purpose(world: WorldRows, force: int) -> bool:
    """Return True for a force that is still on its way when the government that it was to help has fallen, or has won alone.

    Peacekeepers come after a victory too, since their task is to keep the fighting from beginning again.
    """
    deployment = world.deployments[force]
    crisis = crisis_slot(world, deployment.crisis) if deployment.stage == kinds.MOVING and deployment.side == HOLDER else -1
    if crisis < 0 or world.crises[crisis].against == 1:
        return False
    has_won = world.crises[crisis].outcome == HELD_OUT and deployment.arrives > world.now[0].day
    return (has_won and deployment.instrument != kinds.PEACEKEEPERS) or world.crises[crisis].outcome == GOVERNMENT_FALLEN


@rule
def move_force(world, setting, force):
    """Advance one force through departure, arrival, withdrawal and return, as far as is due today."""
    deployment = world.deployments[force]
    today = world.now[0].day
    if has_waiting(world, setting, force):
        dispatch_waiting(world, setting, force)
    elif deployment.stage == kinds.MOVING and deployment.arrives == NEVER:
        set_out(world, setting, force)
    if has_lost_purpose(world, force):
        order_home(world, force)
    if deployment.stage == kinds.MOVING or deployment.stage == kinds.IN_PLACE:
        receive(world, force)
        if deployment.organisation < 0:
            join_earlier_expedition(world, force)
    if deployment.stage == kinds.IN_PLACE and deployment.leaves <= today:
        order_home(world, force)
    if deployment.stage == kinds.WITHDRAWING and deployment.gone == NEVER:
        begin_withdrawal(world, setting, force)
    elif deployment.stage == kinds.WITHDRAWING and deployment.gone <= today:
        log_return(world, force, deployment.peak)
        statistics.note_troops(world)
        release_force(world, force)
    elif deployment.stage == kinds.GONE:
        release_force(world, force)


@rule
def move(world, setting):
    """Advance every force as far as is due today. A force that received no troops only has its slot freed."""
    for force in range(world.now[0].deployments_used):
        if world.deployments[force].serial > 0:
            move_force(world, setting, force)


@rule
def charge_upkeep(world, setting, force):
    """Charge a week's upkeep of the contingents in place. The leading power pays its charter share and senders the rest."""
    deployment = world.deployments[force]
    leading, total = leader_of(world, force), 0.0
    for state in range(world.states.shape[0]):
        contingent = world.contingents[force, state]
        if contingent.answer == 1 and contingent.arrives <= world.now[0].day:
            millions = setting.parameters[0].upkeep_cost * WEEK * troops_there(contingent, world.now[0].day) / MILLION
            borne = 0.0
            if leading >= 0 and leading != state:
                borne = world.charters[deployment.organisation].leader_pays * millions
                world.states[leading].treasury = max(0.0, world.states[leading].treasury - borne)
            world.states[state].treasury = max(0.0, world.states[state].treasury - (millions - borne))
            total += millions
    count_cost(world, force, total)


@rule
def next_due(world):
    """Return the next day on which a force arrives or leaves, a crisis ends or awaits an official, or a year closes."""
    today = world.now[0].day
    due = world.now[0].close_due
    for force in range(world.now[0].deployments_used):
        deployment = world.deployments[force]
        if deployment.serial > 0:
            if deployment.stage == kinds.MOVING or deployment.stage == kinds.IN_PLACE:
                for state in range(world.states.shape[0]):
                    contingent = world.contingents[force, state]
                    arrives = contingent.arrives if today <= contingent.arrives else contingent.complete
                    if today <= arrives < due:
                        due = arrives
            if today <= deployment.leaves < due:
                due = deployment.leaves
            if today <= deployment.gone < due:
                due = deployment.gone
    for force in range(world.now[0].crises_used):
        crisis = world.crises[force]
        if crisis.stage == kinds.CRISIS_OPEN and crisis.until < due:
            due = max(crisis.until, today)
        if crisis.unheard > 0:
            due = today
    return due
