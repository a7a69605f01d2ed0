"""What happens when a force's mandate runs out: it goes home, or the council votes on keeping it in a fight."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.vocab import contingents, deals, kinds
from sim.rules.world.chronicle import log_event, schedule_wakeup
from sim.rules.world.crises.memory import remember_leaving
from sim.rules.world.crises.patrons import ask_for_own_help, patron_in_force
from sim.rules.world.crises.rounds import has_rounds
from sim.rules.world.forces import order_home, withdraw_contingent
from sim.rules.world.pools import crisis_slot, deployment_slot, open_proposal
from sim.rules.world.rng import derive_key
from sim.rules.world.row_types import DeploymentRow, SettingRows, WorldRows

LONGEST_RENEWAL = 365
"""Days. Beyond the charter's own term, no renewal is longer."""


@rule
def extend_mandate(world: WorldRows, deployment: DeploymentRow, days: int) -> None:
    """Let a mandate run for so many days from today."""
    deployment.mandate_until = world.now[0].day + max(1, days)
    deployment.leaves = deployment.mandate_until
    schedule_wakeup(world, deployment.mandate_until)


@rule
def is_renewed_without_vote(world: WorldRows, deployment: DeploymentRow, day: int) -> bool:
    """Return True for a council's force for collective defence that has served a full term by a day. Clause 4.3.

    In a war with rounds the duty to help stays, but the joint force needs a vote.
    """
    term, crisis = int(world.charters[deployment.organisation].mandate_days), crisis_slot(world, deployment.crisis)
    if crisis >= 0 and world.crises[crisis].theatre >= 0 and has_rounds(world.theatres[world.crises[crisis].theatre]):
        return False
    return deployment.instrument == kinds.COLLECTIVE_DEFENCE and day - deployment.decided >= term


@rarely_called
@rule
def end_mandate(world: WorldRows, force: int) -> None:
    """Act on a mandate that has run out. Clauses 4.3, PK.1.

    A force that is still in a fight, unless it `is_renewed_without_vote`, stays until the council has voted on it again.
    """
    deployment, today = world.deployments[force], world.now[0].day
    crisis = crisis_slot(world, deployment.crisis) if deployment.organisation >= 0 else -1
    if crisis >= 0 and world.crises[crisis].stage == kinds.CRISIS_OPEN and deployment.troops > 0.0:
        charter = world.charters[deployment.organisation]
        if is_renewed_without_vote(world, deployment, today):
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
def ask_patron_to_stay(world: WorldRows, setting: SettingRows, motion: int, force: int) -> bool:
    """After a failed renewal, hold a force for a day while its patron decides whether to stay. Return True if it was asked.

    One that has voted against the renewal has given its answer. `sim.rules.dynamics.staying` then orders the force home.
    """
    deployment, patron = world.deployments[force], patron_in_force(world, setting, force)
    if patron < 0 or world.votes[motion, patron].choice == kinds.NO:
        return False
    crisis = world.crises[crisis_slot(world, deployment.crisis)]
    question = ask_for_own_help(world, crisis, patron, world.contingents[force, patron].troops)
    if question >= 0:
        decision = world.decisions[question]
        deployment.awaited_decision, deployment.leaves = decision.serial, decision.deadline
        deployment.mandate_until = decision.deadline + 1  # or the law, which acts first, would table another renewal
    return question >= 0


@rule
def release_opponents(world: WorldRows, motion: int, force: int, is_adopted: bool) -> None:
    """Count a no to a renewal as leaving early, and let the members that were outvoted take their contingents home."""
    proposal = world.proposals[motion]
    for state in range(world.states.shape[0]):
        if world.votes[motion, state].choice == kinds.NO and world.contingents[force, state].troops > 0.0:
            if is_adopted:
                log_event(world, kinds.E_GAVE_UP, who=state, whom=proposal.target, crisis=proposal.crisis)
                withdraw_contingent(world, force, state, contingents.AS_ORDERED)
            remember_leaving(world, force, state)


@rule
def settle_renewal(world: WorldRows, setting: SettingRows, motion: int, is_adopted: bool) -> None:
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
            organisation=proposal.organisation, subject=proposal.serial, crisis=proposal.crisis, detail=proposal.crisis,
            value=float(days),
        )  # fmt: skip
    release_opponents(world, motion, force, is_adopted)
    if is_adopted:
        extend_mandate(world, deployment, days)
        deployment.has_priced = 0
    elif not ask_patron_to_stay(world, setting, motion, force):
        deployment.leaves = today
        order_home(world, force)
