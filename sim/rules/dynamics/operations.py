"""What a deployed force achieves and when it may leave, and the standing operation against drugs."""

from sim.rules.compiler import rule
from sim.rules.dynamics.logistics import charge_upkeep
from sim.rules.dynamics.stability import pay_for_intervention
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import ratio, share
from sim.rules.vocab.calendar import year_of
from sim.rules.vocab.theatre import FROZEN_LINE, GOVERNMENT_FALLEN, SETTLED
from sim.rules.world.chronicle import log_event, schedule_wakeup
from sim.rules.world.crises.expeditions import is_scripted_expedition
from sim.rules.world.forces import attach_to_next_crisis, order_home
from sim.rules.world.military.arrivals import force_there
from sim.rules.world.pools import crisis_slot
from sim.rules.world.queries import is_dormant
from sim.rules.world.rng import L_SEIZURE, random_uniform
from sim.rules.world.row_types import CrisisRow, DeploymentRow
from sim.rules.world.yearly_counters import this_year

ON_THE_LINE = 180.0
"""The days for which allies stay after a ceasefire that leaves the invader in the country. An assumption."""


@rule
def relief(world, setting, force, crisis):
    """Return the share of a non-theatre crisis that a force removes per week. Higher intensity needs more troops."""
    p = setting.parameters[0]
    most, half = p.relief_crime, p.half_force_crime
    if crisis.kind == kinds.DISASTER:
        most, half = p.relief_disaster, p.half_force_disaster
    task = world.deployments[force].task
    troops = force_there(world, force, world.now[0].day)
    effect = most * ratio(troops, troops + half * crisis.intensity)
    return effect if task == kinds.CRIME_AND_DRUGS or task == kinds.DISASTER_RELIEF else effect * p.off_task


@rule
def days_of_watch(world, setting, deployment, crisis):
    """Return the days that a force stays on the line of a frozen war, or peacekeepers after a civil war is settled."""
    if crisis >= 0 and world.crises[crisis].kind == kinds.AGGRESSION and world.crises[crisis].outcome == FROZEN_LINE:
        return 0.0 if is_scripted_expedition(deployment) else ON_THE_LINE
    if crisis < 0 or deployment.instrument != kinds.PEACEKEEPERS:
        return 0.0
    record = world.crises[crisis]
    is_peace = record.kind == kinds.INSURGENCY and record.outcome == SETTLED
    return setting.parameters[0].watch_over_peace * float(world.now[0].day - record.opened) if is_peace else 0.0


@rule
def wind_down(world, setting, force, watch):
    """Schedule a force's withdrawal in a few days, or after `watch` days if longer. The mandate may end it sooner."""
    deployment = world.deployments[force]
    leaves = world.now[0].day + int(max(watch, setting.parameters[0].winding_down_days))
    if leaves < deployment.leaves:
        deployment.leaves = leaves
        schedule_wakeup(world, leaves)


@rule
def is_stationed(deployment: DeploymentRow, crisis: CrisisRow) -> bool:
    """Return True for an expedition that was sent before this crisis, and so stays on while the host's government does."""
    return deployment.organisation < 0 and deployment.serial < crisis.serial and crisis.outcome != GOVERNMENT_FALLEN


@rule
def keeps_line(world, deployment, crisis):
    """Return True for peacekeepers on a frozen front line, who stay until their mandate ends."""
    return crisis >= 0 and deployment.instrument == kinds.PEACEKEEPERS and world.crises[crisis].outcome == FROZEN_LINE


@rule
def work(world, setting, force):
    """Simulate a week of one deployed force."""
    deployment = world.deployments[force]
    charge_upkeep(world, setting, force)
    if deployment.crisis == 0:  # staying on at the host's request has a political cost
        if deployment.organisation >= 0:  # an expedition is stationed like the troops of a base
            pay_for_intervention(world, setting, force)
        attach_to_next_crisis(world, force)
        return
    crisis = crisis_slot(world, deployment.crisis)
    if crisis < 0 or world.crises[crisis].stage != kinds.CRISIS_OPEN:
        if crisis >= 0 and is_stationed(deployment, world.crises[crisis]) and world.states[deployment.host].occupied == 0:
            deployment.crisis = 0
        elif not keeps_line(world, deployment, crisis):
            wind_down(world, setting, force, days_of_watch(world, setting, deployment, crisis))
        return
    record = world.crises[crisis]
    if record.theatre < 0:
        record.intensity = share(record.intensity * (1.0 - relief(world, setting, force, record)))
    is_guard = deployment.task == kinds.GUARD or deployment.task == kinds.COUNTER_TERROR
    if record.kind == kinds.UNREST and is_guard and record.against == 0:
        pay_for_intervention(world, setting, force)
    if record.theatre < 0 and record.intensity < setting.parameters[0].under_control:
        wind_down(world, setting, force, 0.0)


@rule
def act(world, setting):
    """Simulate a week of every deployed force. Called on Mondays."""
    for force in range(world.now[0].deployments_used):
        deployment = world.deployments[force]
        is_out = deployment.serial > 0 and (deployment.stage == kinds.MOVING or deployment.stage == kinds.IN_PLACE)
        if is_out and deployment.organisation >= 0 and is_dormant(world, deployment.organisation):  # nobody is left to keep it up
            order_home(world, force)
            schedule_wakeup(world, world.now[0].day + 1)
        elif is_out and deployment.stage == kinds.IN_PLACE:
            work(world, setting, force)


@rule
def seize_drugs(world, setting):
    """Sample the year's seizures by the standing operation against drugs, at 0.5 to 1.5 times the usual amount."""
    now = world.now[0]
    group = world.organisations[now.focus]
    if group.channel <= 0.0 or group.present == 0:
        return
    u = random_uniform(now.seed, L_SEIZURE, year_of(now.day), group.number, 0)
    tonnes = setting.parameters[0].seizure_tonnes * group.channel * (0.5 + u)
    world.years[this_year(world)].drugs_seized += tonnes
    log_event(world, kinds.E_SEIZED, organisation=now.focus, value=tonnes)
