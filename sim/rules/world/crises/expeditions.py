"""Expeditions: deployments that states send on their own. They have no organisation, and may fight for either side."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.vocab import contingents, kinds
from sim.rules.vocab.arithmetic import ratio
from sim.rules.vocab.calendar import NEVER
from sim.rules.vocab.theatre import CHALLENGER, HOLDER
from sim.rules.world.chronicle import schedule_wakeup
from sim.rules.world.forces import order_home
from sim.rules.world.pools import crisis_slot, open_deployment
from sim.rules.world.row_types import CrisisRow, DeploymentRow, SettingRows, TheatreSideRow, WorldRows


@rule
def is_on_expedition(deployment: DeploymentRow) -> bool:
    """Return True for an expedition that is on its way or in place."""
    is_out = deployment.stage == kinds.MOVING or deployment.stage == kinds.IN_PLACE
    return deployment.organisation < 0 and deployment.serial > 0 and is_out


@rule
def is_own_help(deployment: DeploymentRow) -> bool:
    """Return True for the expedition with which a patron defends an ally without its council (`sim.rules.dynamics.own_help`)."""
    return deployment.organisation < 0 and deployment.instrument == kinds.COLLECTIVE_DEFENCE


@rule
def is_scripted_expedition(deployment: DeploymentRow) -> bool:
    """Return True for troops that the scenario has sent, and no decision of a council or a patron."""
    return deployment.organisation < 0 and not is_own_help(deployment)


@rule
def is_staged(world: WorldRows, setting: SettingRows, force: int, state: int, country: int) -> bool:
    """Return True if a state has troops without a fight in this expedition, and all of them are in a country or next to it."""
    station, contingent = world.deployments[force], world.contingents[force, state]
    if not is_on_expedition(station) or station.crisis != 0 or contingent.troops <= 0.0:
        return False
    is_near = station.host == country or setting.roads[station.host, country].neighbours == 1
    return is_near and contingent.complete < world.now[0].day


@rule
def enemy_in_war(world: WorldRows, force: int) -> int:
    """Return the state that an expedition fights in an open aggression or border clash; -1 for any other force."""
    deployment = world.deployments[force]
    crisis = crisis_slot(world, deployment.crisis) if is_on_expedition(deployment) else -1
    if crisis < 0:
        return -1
    record = world.crises[crisis]
    if record.stage != kinds.CRISIS_OPEN or (record.kind != kinds.AGGRESSION and record.kind != kinds.BORDER_CLASH):
        return -1
    return record.target if deployment.side == CHALLENGER else record.aggressor


@rarely_called
@rule
def open_expedition(world: WorldRows, host: int, serial: int, side: int, until: int) -> int:
    """Open an empty expedition to the crisis with this serial (0 for none). Return its index, or -1 if the pool is full."""
    force = open_deployment(
        world, -1, kinds.RAPID_REACTION_FORCE, crisis=serial, event=-1, host=host, task=kinds.GUARD, planned=0.0,
        mandate_days=float(until - world.now[0].day), occasion=world.states[host].number,
    )  # fmt: skip
    if force >= 0:
        world.deployments[force].stage, world.deployments[force].side = kinds.MOVING, side
    return force


@rule
def open_own_help(world: WorldRows, crisis: CrisisRow) -> int:
    """Open an empty expedition in which a patron defends the target of a crisis. Return its index, or -1 if the pool is full."""
    force = open_expedition(world, crisis.target, serial=crisis.serial, side=HOLDER, until=NEVER)
    if force >= 0:
        deployment = world.deployments[force]
        deployment.instrument, deployment.task, deployment.event = kinds.COLLECTIVE_DEFENCE, kinds.REPEL_AGGRESSION, crisis.event
    return force


@rule
def count_troops(world: WorldRows, force: int) -> None:
    """Total the contingents of an expedition, and end one that has none left."""
    deployment, senders = world.deployments[force], 0
    deployment.troops = 0.0
    for state in range(world.states.shape[0]):
        contingent = world.contingents[force, state]
        deployment.troops += contingent.troops
        is_waiting = contingent.answer == 1 and contingent.arrives == NEVER
        senders += 1 if contingent.troops > 0.0 or is_waiting else 0
    deployment.planned, deployment.peak = deployment.troops, max(deployment.peak, deployment.troops)
    if senders == 0:
        deployment.stage = kinds.GONE
        schedule_wakeup(world, world.now[0].day)


@rule
def charge_staged_troops(world: WorldRows, setting: SettingRows, attacker: TheatreSideRow, country: int) -> None:
    """Deduct an attacker's losses from the troops that it had stationed nearby, as far as those made up its army."""
    army = attacker.men + attacker.lost
    rate = ratio(attacker.lost, army)
    for force in range(world.now[0].deployments_used):
        if attacker.state >= 0 and is_staged(world, setting, force, attacker.state, country):
            contingent, state = world.contingents[force, attacker.state], world.states[attacker.state]
            engaged = min(army, contingent.troops)
            army -= engaged
            contingent.troops -= rate * engaged
            state.troops_abroad = max(0.0, state.troops_abroad - rate * engaged)


@rarely_called
@rule
def move_troops(world: WorldRows, state: int, source: int, force: int, troops: float) -> None:
    """Move some of a state's troops from one expedition to another."""
    old, new = world.contingents[source, state], world.contingents[force, state]
    if new.troops <= 0.0:
        new.answer, new.arrives, new.complete, new.route, new.caveat = 1, old.arrives, old.complete, old.route, old.caveat
        if old.route == contingents.SEA:  # the way home is measured from here
            world.voyages[force, state].origin = state
    old.troops, new.troops = old.troops - troops, new.troops + troops
    old.answer = 1 if old.troops > 0.0 else 0
    count_troops(world, source)
    count_troops(world, force)


@rarely_called
@rule
def recall_contingent(world: WorldRows, force: int, state: int) -> None:
    """Order a state's part of an expedition home. The others stay."""
    deployment, troops = world.deployments[force], world.contingents[force, state].troops
    count_troops(world, force)
    if 0.0 < troops < deployment.troops:
        own = open_expedition(world, deployment.host, serial=deployment.crisis, side=deployment.side, until=world.now[0].day)
        if own >= 0:
            move_troops(world, state, source=force, force=own, troops=troops)
            order_home(world, own)
    elif world.contingents[force, state].answer == 1 and troops == deployment.troops:
        order_home(world, force)
    schedule_wakeup(world, world.now[0].day)


@rarely_called
@rule
def join_earlier_expedition(world: WorldRows, force: int) -> None:
    """Add contingents that have arrived in full to an earlier expedition on the same terms, so that reinforcements need no row.

    Those on a declared route keep their own, which holds their lift. So does a patron's own help, to keep its formation.
    """
    later, today = world.deployments[force], world.now[0].day
    for other in range(world.now[0].deployments_used):
        earlier = world.deployments[other]
        is_there = is_on_expedition(earlier) and earlier.stage == kinds.IN_PLACE and earlier.serial < later.serial
        is_alike = earlier.host == later.host and earlier.crisis == later.crisis and earlier.side == later.side
        is_scripted = is_scripted_expedition(earlier) and is_scripted_expedition(later)
        if is_there and is_alike and earlier.mandate_until == later.mandate_until and is_scripted:
            for state in range(world.states.shape[0]):
                old, new = world.contingents[other, state], world.contingents[force, state]
                fits = old.answer == 0 or (old.caveat == new.caveat and old.complete < today)
                if fits and new.troops > 0.0 and new.complete < today and new.route != contingents.SEA:
                    move_troops(world, state, source=force, force=other, troops=new.troops)
    count_troops(world, force)
