"""Operations on a deployed force, shared by the law (when a mandate ends) and by the force's own schedule."""

from sim.compiler import rule
from sim.vocab import kinds, law
from sim.vocab.calendar import NEVER
from sim.world.chronicle import log_event
from sim.world.pools import crisis_slot, free_deployment
from sim.world.row_types import WorldRows


@rule
def order_home(world, force):
    """Begin the withdrawal of a force and log it."""
    deployment = world.deployments[force]
    deployment.stage = kinds.WITHDRAWING
    if deployment.organisation < 0:  # an expedition is logged when it is home
        return
    log_event(
        world,
        kinds.E_LEAVING,
        who=deployment.host,
        organisation=deployment.organisation,
        subject=deployment.serial,
        detail=deployment.instrument,
        value=deployment.troops,
    )


@rule
def leader_of(world: WorldRows, force: int) -> int:
    """Return the leading power of the organisation that has sent a force, or -1."""
    organisation = world.deployments[force].organisation
    return world.organisations[organisation].leading if organisation >= 0 else -1


@rule
def log_contingent(world: WorldRows, force: int, state: int, kind: int, troops: float) -> None:
    """Log `E_ARRIVED` or `E_BROUGHT_HOME`. An expedition has kinds of its own, so that it never counts as an alliance's help."""
    deployment = world.deployments[force]
    if deployment.organisation < 0:
        own = kinds.E_TROOPS_ARRIVED if kind == kinds.E_ARRIVED else kinds.E_TROOPS_RETURNED
        log_event(world, own, who=state, whom=deployment.host, subject=deployment.crisis, value=troops)
    else:
        log_event(
            world, kind, who=state, whom=deployment.host, organisation=deployment.organisation, subject=deployment.serial,
            detail=deployment.instrument, value=troops,
        )  # fmt: skip


@rule
def log_return(world: WorldRows, force: int, troops: float) -> None:
    """Log that a force of so many troops is home. For an expedition, log what is left of each contingent."""
    deployment = world.deployments[force]
    if deployment.organisation >= 0:
        log_event(
            world, kinds.E_GONE, who=deployment.host, organisation=deployment.organisation, subject=deployment.serial,
            detail=deployment.instrument, value=troops,
        )  # fmt: skip
        return
    for state in range(world.states.shape[0]):
        if world.contingents[force, state].troops > 0.0:
            log_contingent(world, force, state, kinds.E_BROUGHT_HOME, world.contingents[force, state].troops)


@rule
def withdraw_contingent(world: WorldRows, force: int, state: int, reason: int) -> None:
    """Take a contingent out of a force today. An expedition logs the `reason`, such as `contingents.AFTER_LOSSES`."""
    contingent, deployment = world.contingents[force, state], world.deployments[force]
    if deployment.organisation < 0:
        log_event(
            world, kinds.E_TROOPS_RETURNED, who=state, whom=deployment.host, subject=deployment.crisis, detail=reason,
            value=contingent.troops,
        )  # fmt: skip
    else:
        log_contingent(world, force, state, kinds.E_BROUGHT_HOME, contingent.troops)
    world.states[state].troops_abroad = max(0.0, world.states[state].troops_abroad - contingent.troops)
    deployment.troops = max(0.0, deployment.troops - contingent.troops)
    contingent.troops = 0.0


@rule
def stays_to_the_end(world: WorldRows, force: int) -> bool:
    """Return True for a force that is owed and whose mandate was not cut short. It is renewed while its crisis lasts.

    Collective defence is owed, and so is any force after the council has upheld the host's claim. A force that the host had to
    ask for again in a rising stays too, as the Commonwealth's did in Tajikistan from 1993 to 2000.
    """
    deployment = world.deployments[force]
    if deployment.organisation < 0:
        return False
    is_whole = deployment.mandate_until - deployment.decided >= int(world.charters[deployment.organisation].mandate_days)
    crisis = crisis_slot(world, deployment.crisis)
    is_upheld = crisis >= 0 and world.crises[crisis].ruling == law.UPHELD
    is_recalled = crisis >= 0 and world.crises[crisis].kind == kinds.INSURGENCY and world.crises[crisis].appeals > 1
    return is_whole and (is_upheld or is_recalled or deployment.instrument == kinds.COLLECTIVE_DEFENCE)


@rule
def release_force(world: WorldRows, force: int) -> None:
    """Release a force's troops and its slot in the pool."""
    deployment = world.deployments[force]
    for state in range(world.states.shape[0]):
        contingent = world.contingents[force, state]
        if contingent.arrives < NEVER:
            world.states[state].troops_abroad = max(0.0, world.states[state].troops_abroad - contingent.troops)
        contingent.troops = 0.0
        contingent.arrives = NEVER
    for unit in range(world.units.shape[0]):
        if world.units[unit].deployment == deployment.serial:
            world.units[unit].deployment = 0
    free_deployment(world, force)
