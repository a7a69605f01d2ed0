"""What happens when a force's mandate runs out: it goes home, or the council votes on keeping it in a fight."""

from sim.compiler import rarely_called, rule
from sim.vocab import deals, kinds
from sim.world.chronicle import log_event, schedule_wakeup
from sim.world.forces import order_home
from sim.world.pools import crisis_slot, deployment_slot, open_proposal
from sim.world.rng import derive_key
from sim.world.row_types import DeploymentRow, WorldRows

LONGEST_RENEWAL = 365
"""Days. Beyond the charter's own term, no renewal is longer."""


@rule
def extend_mandate(world: WorldRows, deployment: DeploymentRow, days: int) -> None:
    """Let a mandate run for so many days from today."""
    deployment.mandate_until = world.now[0].day + max(1, days)
    deployment.leaves = deployment.mandate_until
    schedule_wakeup(world, deployment.mandate_until)


@rarely_called
@rule
def end_mandate(world: WorldRows, force: int) -> None:
    """Act on a mandate that has run out. Clauses 4.3, PK.1.

    Collective defence is owed while the attack lasts, unless the council cut its mandate short. Any other force that is still
    in a fight stays until the council has voted on it again.
    """
    deployment, today = world.deployments[force], world.now[0].day
    crisis = crisis_slot(world, deployment.crisis) if deployment.organisation >= 0 else -1
    if crisis >= 0 and world.crises[crisis].stage == kinds.CRISIS_OPEN and deployment.troops > 0.0:
        charter = world.charters[deployment.organisation]
        if deployment.instrument == kinds.COLLECTIVE_DEFENCE and today - deployment.decided >= int(charter.mandate_days):
            extend_mandate(world, deployment, int(charter.mandate_days))
            return
        is_heard_here = world.crises[crisis].organisation == deployment.organisation
        if world.crises[crisis].theatre >= 0 and is_heard_here and table_renewal(world, deployment, max(1, int(charter.days))):
            return
    deployment.leaves = today
    order_home(world, force)


@rule
def table_renewal(world: WorldRows, deployment: DeploymentRow, days: int) -> bool:
    """Move that a force stay, for a vote in so many days. The motion's `value` is the force's serial. False if it has no room."""
    today = world.now[0].day
    motion = open_proposal(
        world, deployment.organisation, matter=kinds.USE_OF_FORCE, instrument=deployment.instrument,
        sought=deployment.instrument, crisis=deployment.crisis, target=deployment.host, proposer=deployment.host, subject=-1,
        value=float(deployment.serial), deadline=today + days, occasion=derive_key(deployment.occasion, today, 0), attempt=0,
    )  # fmt: skip
    if motion >= 0:
        world.proposals[motion].business = deals.RENEWAL
        extend_mandate(world, deployment, days + 1)
    return motion >= 0


@rule
def settle_renewal(world: WorldRows, motion: int, is_adopted: bool) -> None:
    """Keep a force for as long again as it has been there, or send it home. One whose fight is over leaves as it would have."""
    proposal, today = world.proposals[motion], world.now[0].day
    force = deployment_slot(world, int(proposal.value))
    if force < 0 or not kinds.MOVING <= world.deployments[force].stage <= kinds.IN_PLACE:
        return
    deployment = world.deployments[force]
    days = max(int(world.charters[proposal.organisation].mandate_days), min(LONGEST_RENEWAL, today - deployment.decided))
    if proposal.verdict != kinds.NO_VERDICT:
        log_event(
            world, kinds.E_MANDATE_RENEWED if is_adopted else kinds.E_MANDATE_NOT_RENEWED, who=deployment.host,
            organisation=proposal.organisation, subject=proposal.serial, value=float(days),
        )  # fmt: skip
    if is_adopted:
        extend_mandate(world, deployment, days)
    else:
        deployment.leaves = today
        order_home(world, force)
