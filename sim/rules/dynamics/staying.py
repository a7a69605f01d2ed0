"""A patron's contingent that stays in a war when the council's mandate lapses. It changes its flag, and nothing else."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import ratio, share
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.chronicle import log_event
from sim.rules.world.crises.expeditions import count_troops, open_own_help
from sim.rules.world.forces import order_home
from sim.rules.world.lift import has_voyage
from sim.rules.world.military.arrivals import log_arrivals, log_half_strength, troops_there
from sim.rules.world.pools import crisis_slot
from sim.rules.world.row_types import CrisisRow, SettingRows, WorldRows


@rule
def force_awaiting(world: WorldRows, decision: int) -> int:
    """Return the force whose withdrawal waits for the patron's decision with this serial, or -1."""
    for force in range(world.now[0].deployments_used):
        if world.deployments[force].serial > 0 and world.deployments[force].awaited_decision == decision:
            return force
    return -1


@rule
def transfer_contingent(world: WorldRows, setting: SettingRows, source: int, force: int, state: int, troops: float) -> None:
    """Move some of a contingent to an empty force, with its timetable, unit and lift. Troops in place are taken first."""
    log_half_strength(world, source)
    log_arrivals(world, source, state)
    world.contingents[force, state] = world.contingents[source, state]
    old, new, deployment = world.contingents[source, state], world.contingents[force, state], world.deployments[force]
    there = troops_there(old, world.now[0].day)
    new.troops, new.unreported, deployment.arrives = troops, max(0.0, troops - there), old.arrives
    if has_voyage(world, setting, source, state):
        world.voyages[force, state] = world.voyages[source, state]
        world.voyages[force, state].deployment, world.voyages[source, state].deployment = deployment.serial, 0
    leaving = max(0.0, there - troops)
    world.states[state].troops_abroad = max(0.0, world.states[state].troops_abroad - (old.troops - troops - leaving))
    world.deployments[source].troops = max(0.0, world.deployments[source].troops - old.troops + leaving)
    old.troops, old.unreported = leaving, 0.0
    count_troops(world, force)


@rule
def transfer_formation(world: WorldRows, theatre: int, source: int, force: int, state: int) -> None:
    """Give a transferred contingent the formation in which it has fought: its own, or else its part of the pooled one."""
    row = -1
    for index in range(words.FIRST[2], words.FIRST[3]):
        guest = world.formations[theatre, index]
        if guest.deployment == world.deployments[source].serial and (guest.owner == state or (guest.owner < 0 and row < 0)):
            row = index
    if row >= 0:
        guest, troops = world.formations[theatre, row], world.contingents[force, state].troops
        guest.lost *= share(ratio(troops, guest.men))  # a government's patience depends on the share that it has lost
        guest.deployment, guest.owner, guest.men, guest.leaves = world.deployments[force].serial, state, troops, NEVER


@rule
def log_own_troops(world: WorldRows, crisis: CrisisRow, patron: int, kind: int, troops: float) -> None:
    """Log that some of a patron's troops stay or are sent, unless they are less than one soldier."""
    if troops >= 1.0:
        log_event(
            world, kind, who=patron, whom=crisis.target, organisation=crisis.organisation, crisis=crisis.serial, value=troops
        )


@rarely_called
@rule
def end_lapsed_force(world: WorldRows, setting: SettingRows, lapsed: int, patron: int, staying: float) -> int:
    """Order a force home, except for up to `staying` of the patron's troops. Return the force that these become, or -1.

    Those of them that have yet to arrive are logged as sent by the patron, so that results count no arrival twice.
    """
    deployment, troops = world.deployments[lapsed], min(staying, world.contingents[lapsed, patron].troops)
    deployment.awaited_decision, force = 0, -1
    if deployment.stage != kinds.MOVING and deployment.stage != kinds.IN_PLACE:
        return force
    if troops > 0.0:
        crisis = world.crises[crisis_slot(world, deployment.crisis)]
        force = open_own_help(world, crisis)
        if force >= 0:
            transfer_contingent(world, setting, lapsed, force, state=patron, troops=troops)
            transfer_formation(world, crisis.theatre, lapsed, force, state=patron)
            coming = world.contingents[force, patron].unreported
            log_own_troops(world, crisis, patron, kinds.E_TROOPS_STAY, troops - coming)
            log_own_troops(world, crisis, patron, kinds.E_TROOPS_SENT, coming)
    deployment.leaves = world.now[0].day
    order_home(world, lapsed)
    return force
