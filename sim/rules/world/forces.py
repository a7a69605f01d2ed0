"""Operations on a deployed force, shared by the law (when a mandate ends) and by the force's own schedule."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.vocab import deeds, kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.vocab.contingents import AS_ORDERED
from sim.rules.world.chronicle import log_event
from sim.rules.world.military.arrivals import log_contingent, log_half_strength, stop_flow
from sim.rules.world.pools import crisis_slot, free_deployment
from sim.rules.world.row_types import WorldRows


@rule
def order_home(world, force):
    """Begin the withdrawal of a force and log it. Troops that have not arrived stay at home."""
    deployment = world.deployments[force]
    log_half_strength(world, force)
    for state in range(world.states.shape[0]):
        stop_flow(world, force, state)
    deployment.stage = kinds.WITHDRAWING
    if deployment.organisation < 0:  # an expedition is logged when it is home
        return
    log_event(
        world,
        kinds.E_LEAVING,
        who=deployment.host,
        organisation=deployment.organisation,
        subject=deployment.serial,
        crisis=deployment.crisis,
        detail=deployment.instrument,
        value=deployment.troops,
    )


@rule
def leader_of(world: WorldRows, force: int) -> int:
    """Return the leading power of the organisation that has sent a force, or -1."""
    organisation = world.deployments[force].organisation
    return world.organisations[organisation].leading if organisation >= 0 else -1


@rule
def log_return(world: WorldRows, force: int, troops: float) -> None:
    """Log that a force of so many troops is home. For an expedition, log what is left of each contingent."""
    deployment = world.deployments[force]
    if deployment.organisation >= 0:
        log_event(
            world, kinds.E_GONE, who=deployment.host, organisation=deployment.organisation, subject=deployment.serial,
            crisis=deployment.crisis, detail=deployment.instrument, value=troops,
        )  # fmt: skip
        return
    for state in range(world.states.shape[0]):
        if world.contingents[force, state].troops > 0.0:
            log_contingent(world, force, state, kinds.E_BROUGHT_HOME, world.contingents[force, state].troops)


@rule
def withdraw_contingent(world: WorldRows, force: int, state: int, reason: int) -> None:
    """Take a contingent out of a force today. An expedition logs the `reason`, such as `contingents.AFTER_LOSSES`."""
    contingent, deployment = world.contingents[force, state], world.deployments[force]
    stop_flow(world, force, state)
    if deployment.organisation < 0:
        log_event(
            world, kinds.E_TROOPS_RETURNED, who=state, whom=deployment.host, crisis=deployment.crisis, detail=reason,
            value=contingent.troops,
        )  # fmt: skip
    else:
        log_contingent(world, force, state, kinds.E_BROUGHT_HOME, contingent.troops)
    world.states[state].troops_abroad = max(0.0, world.states[state].troops_abroad - contingent.troops)
    deployment.troops = max(0.0, deployment.troops - contingent.troops)
    contingent.troops = 0.0


@rule
def attach_to_next_crisis(world: WorldRows, force: int) -> None:
    """Attach a force that stayed on at its host's request to the host's next theatre crisis."""
    deployment = world.deployments[force]
    for crisis in range(world.now[0].crises_used):
        record = world.crises[crisis]
        if record.stage == kinds.CRISIS_OPEN and record.target == deployment.host and record.theatre >= 0 and record.against == 0:
            is_senders = record.aggressor >= 0 and world.contingents[force, record.aggressor].troops > 0.0
            if deployment.organisation >= 0 or not is_senders:  # an expedition does not fight its own government
                deployment.crisis = record.serial


@rule
def release_force(world: WorldRows, force: int) -> None:
    """Release a force's troops and its slot in the pool."""
    for state in range(world.states.shape[0]):
        contingent = world.contingents[force, state]
        if contingent.arrives < NEVER:
            world.states[state].troops_abroad = max(0.0, world.states[state].troops_abroad - contingent.troops)
        contingent.troops = 0.0
        contingent.arrives = NEVER
    free_deployment(world, force)


@rarely_called
@rule
def leave_force(world: WorldRows, force: int, state: int, kind: int, organisation: int) -> None:
    """Take a state's troops out of a force, and log the reason as an event of this `kind`. It sends none that it has promised."""
    deployment, contingent = world.deployments[force], world.contingents[force, state]
    if deployment.stage == kinds.MOBILISING:
        contingent.answer, contingent.troops = 0, 0.0
    elif contingent.troops > 0.0 and (deployment.stage == kinds.MOVING or deployment.stage == kinds.IN_PLACE):
        log_event(world, kind, who=state, whom=deployment.host, organisation=organisation, crisis=deployment.crisis)
        withdraw_contingent(world, force, state, AS_ORDERED)
        if deployment.troops < 1.0:
            order_home(world, force)
    crisis = crisis_slot(world, deployment.crisis)
    if crisis >= 0 and world.positions[crisis, state].deed == deeds.SENT_TROOPS:
        world.positions[crisis, state].deed = deeds.LEFT_EARLY


@rarely_called
@rule
def leave_forces(world: WorldRows, organisation: int, state: int) -> None:
    """Take a state that has left an organisation out of its forces, and end the help that it gives a member as its patron."""
    for force in range(world.now[0].deployments_used):
        deployment, crisis = world.deployments[force], crisis_slot(world, world.deployments[force].crisis)
        is_as_patron = deployment.organisation < 0 and deployment.instrument == kinds.COLLECTIVE_DEFENCE
        is_as_patron = is_as_patron and crisis >= 0 and world.crises[crisis].organisation == organisation
        if deployment.serial > 0 and (deployment.organisation == organisation or is_as_patron):
            leave_force(world, force, state, kinds.E_LEFT_FORCE, organisation)
