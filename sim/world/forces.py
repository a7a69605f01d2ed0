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
def stays_to_the_end(world: WorldRows, force: int) -> bool:
    """Return True for a force that is owed and whose mandate was not cut short. It is renewed while its crisis lasts.

    Collective defence is owed, and so is any force after the council has upheld the host's claim. A force that the host had to
    ask for again in a rising stays too, as the Commonwealth's did in Tajikistan from 1993 to 2000.
    """
    deployment = world.deployments[force]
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
