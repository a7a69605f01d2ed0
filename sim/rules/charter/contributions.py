"""Raise troops for an adopted motion: size the force, request contingents and muster them."""

from sim.rules.charter.agreement_rapid_reaction import charge_mobilisation, contributes, is_committed, task_of
from sim.rules.charter.charter_12_decisions import is_bound
from sim.rules.charter.treaty_06_use_of_force import is_off_member_land
from sim.rules.compiler import rule
from sim.rules.vocab import contingents, deeds, kinds
from sim.rules.vocab.arithmetic import ratio
from sim.rules.world.calendars import compels_all
from sim.rules.world.chronicle import log_event
from sim.rules.world.crises.memory import note_deed
from sim.rules.world.deals import add_favour
from sim.rules.world.disputes import dispute_between
from sim.rules.world.military.assigned_troops import assigned, men_of_units
from sim.rules.world.military.belligerents import fighters_sent
from sim.rules.world.pools import crisis_slot, has_made_peace, open_decision, open_deployment
from sim.rules.world.queries import keeps_troops_home, strength
from sim.rules.world.row_types import SettingRows, WorldRows
from sim.rules.world.troops import troops_needed
from sim.rules.world.units import standing_force, unit_men

REFUSE, CONTRIBUTE = 1 << 0, 1 << 1
ANSWER_YES, ANSWER_NO = 1, 2
UNLIMITED = 1e9
"""A troop count that stands for no limit."""


@rule
def planned_troops(setting, kind, intensity, instrument):
    """Return the default force size in persons for an instrument and a crisis intensity."""
    p = setting.parameters[0]
    if instrument == kinds.PEACEKEEPERS:
        return p.planned_peacekeepers * intensity
    if instrument == kinds.COLLECTIVE_DEFENCE:
        return p.planned_collective_defence * intensity
    if kind == kinds.DISASTER or kind == kinds.TRAFFICKING:
        return p.planned_rapid_reaction * p.planned_relief_share * intensity
    return p.planned_rapid_reaction * intensity


@rule
def troops_for_task(world, setting, crisis, instrument):
    """Return the troops that a crisis calls for, derived from its theatre's locations and combatants if it has one."""
    record = world.crises[crisis]
    if record.theatre < 0:
        return planned_troops(setting, record.kind, record.intensity, instrument)
    return troops_needed(world, setting, record.theatre, instrument)


@rule
def size_of_force(world, setting, crisis, instrument):
    """Return `troops_for_task`, within the most that armies plan to spare for collective defence."""
    record, needed = world.crises[crisis], troops_for_task(world, setting, crisis, instrument)
    if instrument != kinds.COLLECTIVE_DEFENCE:
        return needed
    return min(needed, planned_troops(setting, record.kind, record.intensity, instrument))


@rule
def assigned_by_all(world, setting, motion):
    """Return the personnel assigned to a motion's instrument by all states asked for troops, or `UNLIMITED` if none."""
    proposal, total = world.proposals[motion], 0.0
    for state in range(world.states.shape[0]):
        if is_asked_for_troops(world, setting, motion, state):
            total += assigned(world, proposal.organisation, state, proposal.instrument, proposal.target)
    return total if total > 0.0 else UNLIMITED


@rule
def deploy(world, setting, motion, crisis):
    """Open the deployment for an adopted motion, send the required notifications, and ask each member for its share.

    Clauses 4.1, 4.3, 4.9, 12.5, PK.1, PK.4, PK.5, RR.2.
    """
    proposal, record = world.proposals[motion], world.crises[crisis]
    organisation, instrument = proposal.organisation, proposal.instrument
    needed = size_of_force(world, setting, crisis, instrument)
    most = UNLIMITED if instrument == kinds.COLLECTIVE_DEFENCE else assigned_by_all(world, setting, motion)
    planned = min(needed, most) * proposal.burden
    days = world.charters[organisation].mandate_days * proposal.burden
    task = task_of(record.kind, instrument)
    force = open_deployment(
        world,
        organisation,
        instrument,
        crisis=record.serial,
        event=record.event,
        host=record.target,
        task=task,
        planned=planned,
        mandate_days=days,
        occasion=proposal.occasion,
    )
    if force < 0:
        return
    if not is_off_member_land(world, organisation, crisis):
        log_event(
            world,
            kinds.E_CASUS_FOEDERIS,
            who=record.target,
            whom=record.aggressor,
            organisation=organisation,
            crisis=record.serial,
            detail=instrument,
            value=planned,
        )
    arbiter = world.charters[organisation].arbiter
    if arbiter >= 0:
        log_event(
            world,
            kinds.E_CASUS_FOEDERIS,
            who=record.target,
            whom=record.aggressor,
            organisation=arbiter,
            crisis=record.serial,
            detail=instrument,
            value=planned,
        )
    if ask_for_troops(world, setting, motion, force, troops_for_task(world, setting, crisis, instrument) * proposal.burden) == 0:
        cancel_deployment(world, force)


@rule
def is_unwelcome(world: WorldRows, motion: int, state: int) -> bool:
    """Return True for the host's rival, whose troops it takes only against an invader, or from the leading power."""
    proposal = world.proposals[motion]
    if proposal.instrument == kinds.COLLECTIVE_DEFENCE or state == world.organisations[proposal.organisation].leading:
        return False
    dispute = dispute_between(world, state, proposal.target)
    return dispute >= 0 and world.disputes[dispute].rivals == 1


@rule
def is_asked_for_troops(world, setting, motion, state):
    """Return True if a member is bound by an adopted motion and contributes to its instrument. Clauses 4.3, 12.5, RR.2.

    A state that has no army, or whose own law forbids deployment abroad, is not asked. Nor is the host's rival, or one
    that has made its own peace.
    """
    proposal = world.proposals[motion]
    if keeps_troops_home(world, state) or has_made_peace(world, proposal.crisis, state):
        return False
    if state == proposal.target or not contributes(world, proposal.organisation, state, proposal.instrument):
        return False
    return is_bound(world, motion, state, proposal.verdict) and not is_unwelcome(world, motion, state)


@rule
def abstains_from(world, setting, motion, state):
    """Return True for a member that could send troops but is not bound to, because it did not vote for the motion."""
    proposal = world.proposals[motion]
    could = contributes(world, proposal.organisation, state, proposal.instrument) and not keeps_troops_home(world, state)
    return could and not is_bound(world, motion, state, proposal.verdict)


@rule
def still_owed(world: WorldRows, setting: SettingRows, force: int, state: int, part: float) -> float:
    """Return a member's part of a force, less the troops that it already has in that war. It still owes a lead battalion.

    Otherwise a veto would pay: the patron would first come alone, and then again in full under a later mandate.
    """
    crisis = crisis_slot(world, world.deployments[force].crisis)
    sent = fighters_sent(world, world.crises[crisis], state)[0] if crisis >= 0 else 0.0
    return max(part - sent, min(part, setting.parameters[0].first_echelon))


@rule
def ask_for_troops(world, setting, motion, force, needed):
    """Ask each eligible member for its share of the troops and return how many were asked. Clauses 4.3, PK.4, RR.2, RR.3.

    A member is asked for its assigned units, in proportion if all of them exceed the troops `needed`. Armies serve in collective
    defence, and where nobody has assigned a unit. A member then owes at least its army's share of the plan, so that one member's
    units never excuse another's army. So it does when the rapid reaction force fights alone, as far as its units reach. A member
    without a share is asked for an ad hoc contingent. If the leading power opts out, its share is not redistributed.
    """
    proposal, planned = world.proposals[motion], world.deployments[force].planned
    organisation, instrument, host = proposal.organisation, proposal.instrument, proposal.target
    leading, units, forces = world.organisations[organisation].leading, 0.0, 0.0
    for state in range(world.states.shape[0]):
        has_opted_out = state == leading and state != host and abstains_from(world, setting, motion, state)
        if has_opted_out or is_asked_for_troops(world, setting, motion, state):
            units += assigned(world, organisation, state, instrument, host)
            forces += strength(world, state)
    asked, has_armies = 0, instrument == kinds.COLLECTIVE_DEFENCE or units <= 0.0
    crisis = crisis_slot(world, proposal.crisis)
    is_rapid_fight = instrument == kinds.RAPID_REACTION_FORCE and crisis >= 0 and world.crises[crisis].theatre >= 0
    standing = min(needed, units * proposal.burden) if has_armies else planned
    for state in range(world.states.shape[0]):
        if is_asked_for_troops(world, setting, motion, state):
            of_army, own = planned * ratio(strength(world, state), forces), assigned(world, organisation, state, instrument, host)
            quota = of_army if has_armies else 0.0
            part = max(quota, standing * ratio(own, units), min(own, of_army) if is_rapid_fight else 0.0)
            if part <= 0.0:
                part = planned * setting.parameters[0].ad_hoc_contingent
            if part > 0.0:
                world.contingents[force, state].quota = quota
                committed = is_committed(world, organisation, state, instrument, world.votes[motion, state].choice)
                committed = committed or compels_all(world, setting, organisation)
                ask_state(world, force, state, still_owed(world, setting, force, state, part), committed)
                asked += 1
    return asked


@rule
def ask_state(world, force, state, part, committed):
    """Ask one member for troops by tomorrow; one whose units are committed may not refuse. Clauses PK.4, RR.2."""
    deployment = world.deployments[force]
    world.contingents[force, state].asked = part
    legal = CONTRIBUTE if committed else REFUSE | CONTRIBUTE
    question = open_decision(
        world,
        state,
        kind=kinds.CONTRIBUTE,
        subject=deployment.serial,
        organisation=deployment.organisation,
        deadline=world.now[0].day + 1,
        legal=legal,
    )
    if question >= 0:
        world.decisions[question].value = part
        world.decisions[question].whom = deployment.host


@rule
def pay_aid(world, setting, motion):
    """Transfer the pledged aid from each member that voted yes to the target. Clause 12.11."""
    proposal = world.proposals[motion]
    for state in range(world.states.shape[0]):
        vote = world.votes[motion, state]
        if vote.choice == kinds.YES and vote.pledge > 0.0 and state != proposal.target:
            world.states[state].treasury = max(0.0, world.states[state].treasury - vote.pledge)
            world.states[proposal.target].treasury += vote.pledge
            add_favour(world, proposal.target, state, setting.parameters[0].aid_debt)


@rule
def take_contribution(world, force, state, contributes_now, troops, probability):
    """Record a member's contingent or its refusal. Clause PK.4."""
    deployment, contingent = world.deployments[force], world.contingents[force, state]
    contingent.probability = probability
    if contributes_now:
        contingent.answer = ANSWER_YES
        most = unit_men(world, world.units[contingent.unit]) if contingent.unit >= 0 else world.states[state].active_military
        contingent.troops = min(max(0.0, troops), min(most, world.states[state].active_military))
    else:
        contingent.answer = ANSWER_NO
        contingent.troops = 0.0
        crisis = crisis_slot(world, deployment.crisis)
        if crisis >= 0:
            note_deed(world, crisis, state, deeds.STOOD_ASIDE)
        log_event(
            world,
            kinds.E_CONTRIBUTION_REFUSED,
            who=state,
            whom=deployment.host,
            organisation=deployment.organisation,
            subject=deployment.serial,
            crisis=deployment.crisis,
            detail=deployment.instrument,
            value=contingent.asked,
        )


@rule
def awaits_contributions(world, serial):
    """Return True if any member has yet to answer the troop request for a deployment."""
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        if decision.serial > 0 and decision.kind == kinds.CONTRIBUTE and decision.subject == serial:
            return True
    return False


@rule
def cover_troop_shortfall(world, setting, force):
    """Let a leading power that takes part make up for the members that stay at home or will not fight.

    Where armies serve it draws on its own, and no member's surplus lessens its part. Otherwise it draws on its assigned units.
    """
    deployment = world.deployments[force]
    leading = world.organisations[deployment.organisation].leading
    if leading < 0 or world.states[leading].played == 1 or world.contingents[force, leading].troops <= 0.0:
        return
    own, lacking = world.contingents[force, leading], deployment.planned
    crisis = crisis_slot(world, deployment.crisis)
    is_fight = crisis >= 0 and world.crises[crisis].theatre >= 0
    for state in range(world.states.shape[0]):
        contingent = world.contingents[force, state]
        if state != leading and not (is_fight and contingent.caveat == contingents.NO_COMBAT):
            lacking -= min(contingent.troops, contingent.quota) if own.quota > 0.0 else contingent.troops
    most = assigned(world, deployment.organisation, leading, deployment.instrument, deployment.host)
    lacking = still_owed(world, setting, force, leading, lacking)
    own.troops = max(own.troops, min(lacking, strength(world, leading) if own.quota > 0.0 else most))
    if own.unit >= 0 and own.troops > unit_men(world, world.units[own.unit]):
        own.unit = -1


@rule
def muster(world, setting, force):
    """Start moving the force once all members have answered, or cancel it if no troops were offered. Clauses RR.1, RR.4."""
    deployment, troops, from_units = world.deployments[force], 0.0, 0.0
    organisation, instrument = deployment.organisation, deployment.instrument
    cover_troop_shortfall(world, setting, force)
    for state in range(world.states.shape[0]):
        contingent = world.contingents[force, state]
        if contingent.troops > 0.0:
            contingent.from_units = min(contingent.troops, men_of_units(world, force, state))
            troops, from_units = troops + contingent.troops, from_units + contingent.from_units
    if troops <= 0.0:
        cancel_deployment(world, force)
        return
    deployment.troops = troops
    deployment.stage = kinds.MOVING
    charge_mobilisation(world, setting, force)
    if from_units > 0.0 and standing_force(world, organisation, instrument) != instrument:
        log_event(
            world, kinds.E_RAPID_FORCE_FIRST, who=deployment.host, organisation=organisation, subject=deployment.serial,
            crisis=deployment.crisis, value=from_units,
        )  # fmt: skip


@rule
def cancel_deployment(world, force):
    """Cancel a deployment to which no member sent troops. The measure granted is downgraded to a statement."""
    deployment = world.deployments[force]
    deployment.stage = kinds.GONE
    deployment.leaves = world.now[0].day
    deployment.gone = world.now[0].day
    log_event(
        world,
        kinds.E_GONE,
        who=deployment.host,
        organisation=deployment.organisation,
        subject=deployment.serial,
        crisis=deployment.crisis,
        detail=deployment.instrument,
    )
    crisis = crisis_slot(world, deployment.crisis)
    if crisis >= 0 and world.crises[crisis].granted == deployment.instrument:
        world.crises[crisis].granted = kinds.STATEMENT
