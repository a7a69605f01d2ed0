"""Fixed-capacity pools of crises, motions, decisions and deployments. References use serials that are never reused.

A full pool fails the run; nothing is dropped silently.

Pools are sized for the worst year and are usually almost empty, so scans stop at `now.<pool>_used`, after the last used row.
"""

from sim.rules.compiler import rule
from sim.rules.compiler.row_views import reals_at
from sim.rules.vocab import calendars, deeds, kinds, law
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.chronicle import fail, log_event, new_serial, schedule_wakeup
from sim.rules.world.military.at_hand import note_troops_at_onset
from sim.rules.world.military.flows import clear_flow
from sim.rules.world.queries import (
    has_measure,
    hearing_organisation,
    help_on_ladder,
    is_in_voting_body,
    peacekeeping_union,
    protects,
)
from sim.rules.world.row_types import CrisisRow, WorldRows
from sim.rules.world.tables.vote_terms import FIRST_TERM, TERMS
from sim.rules.world.yearly_counters import count_crisis

IMAGINED = 2**62
"""The serial of an imagined crisis and motion (`sim.rules.living_history.deterrence`). No run reaches it."""


@rule
def crisis_slot(world, serial):
    """Return the index of the crisis with this serial, or -1 if there is none or the serial is 0."""
    if serial > 0:
        for crisis in range(world.now[0].crises_used):
            if world.crises[crisis].serial == serial:
                return crisis
    return -1


@rule
def proposal_slot(world, serial):
    """Return the index of the motion with this serial, or -1."""
    if serial > 0:
        for motion in range(world.now[0].proposals_used):
            if world.proposals[motion].serial == serial:
                return motion
    return -1


@rule
def has_made_peace(world: WorldRows, serial: int, state: int) -> bool:
    """Return True if a third state has made its own peace in the war with this serial."""
    crisis = crisis_slot(world, serial)
    return crisis >= 0 and world.positions[crisis, state].has_made_peace == 1


@rule
def deployment_slot(world, serial):
    """Return the index of the deployment with this serial, or -1."""
    if serial > 0:
        for force in range(world.now[0].deployments_used):
            if world.deployments[force].serial == serial:
                return force
    return -1


@rule
def open_decision(world, state, kind, subject, organisation, deadline, legal):
    """Open a decision for a state and return its index. If the pool is full, fail the run and return -1.

    `deadline` is a day ordinal. `legal` has bit i set for each lawful option i.
    """
    for question in range(world.decisions.shape[0]):
        decision = world.decisions[question]
        if decision.serial == 0:
            decision.serial = new_serial(world)
            world.now[0].decisions_used = max(world.now[0].decisions_used, question + 1)
            decision.state = state
            decision.kind = kind
            decision.subject = subject
            decision.organisation = organisation
            decision.opened = world.now[0].day
            decision.deadline = deadline
            decision.legal = legal
            decision.whom = -1
            decision.option = -1
            decision.value = 0.0
            decision.chosen_by = kinds.BY_NOBODY
            decision.probability = 0.0
            schedule_wakeup(world, deadline)
            return question
    fail(world, kinds.FULL_DECISIONS)
    return -1


@rule
def close_decision(world, question):
    """Free the row of a decision that has been applied."""
    now = world.now[0]
    world.decisions[question].serial = 0
    world.decisions[question].kind = kinds.NO_DECISION
    while now.decisions_used > 0 and world.decisions[now.decisions_used - 1].serial == 0:
        now.decisions_used -= 1


@rule
def open_crisis(
    world,
    kind,
    target,
    aggressor,
    intensity,
    external,
    clarity,
    on_territory,
    delimited,
    until,
    decay,
    event,
    dispute,
    occasion,
):
    """Start a crisis today and ask its target whether to appeal.

    Args:
        intensity: From 0 to 1.
        external: Evidence of foreign involvement, from 0 to 1.
        clarity: How clear the facts are to other members, from 0 to 1.
        until: The day on which outside circumstances end the crisis, or NEVER.
        decay: The share of the intensity lost per week.
        event: The index of the scripted event that caused it, or -1.
        dispute: The index of the dispute that caused it, or -1.
        occasion: The RNG key for everything that follows from it.

    Returns:
        The index of the crisis, or -1 if the pool is full, which fails the run.
    """
    for crisis in range(world.crises.shape[0]):
        record = world.crises[crisis]
        if record.serial == 0:
            record.serial = new_serial(world)
            world.now[0].crises_used = max(world.now[0].crises_used, crisis + 1)
            record.stage = kinds.CRISIS_OPEN
            record.kind = kind
            record.target = target
            record.aggressor = aggressor
            record.intensity = intensity
            record.peak = intensity
            record.external = external
            record.clarity = clarity
            record.treaty_territory = on_territory
            record.delimited = delimited
            record.self_inflicted = 0
            record.event = event
            record.dispute = dispute
            record.opened = world.now[0].day
            record.until = until
            record.decay = decay
            record.occasion = occasion
            record.appeal = kinds.APPEAL_NONE
            record.organisation = -1
            record.sought = kinds.NO_INSTRUMENT
            record.granted = kinds.NO_INSTRUMENT
            record.granted_elsewhere = kinds.NO_INSTRUMENT
            record.granted_so_far = kinds.NO_INSTRUMENT
            record.first_asked, record.asked_below = -1, 0
            record.ruling = law.UNRULED
            note_troops_at_onset(world, record)
            record.mandated = 0
            record.host_consents = 0
            record.reviewed = world.now[0].day
            record.appeals = 0
            record.settled = 0
            record.owed = 0
            record.unheard = 0
            record.against = 1 if is_caused_by_government(kind) else 0
            record.ground = -1
            record.theatre = -1
            record.outcome = 0
            record.needed = kinds.NO_INSTRUMENT
            record.refused_by, record.second_appeal, record.places_lost, record.price = 0, kinds.NO_SECOND_APPEAL, 0, 0.0
            record.is_price_of_caveat, record.force_at_a_price, record.tired_ally = 0, 0, 0
            for state in range(world.states.shape[0]):
                position = world.positions[crisis, state]
                position.excluded_below, position.excluded_above, position.deed, position.entry = 0.0, 0.0, deeds.NO_DEED, 0.0
                position.asked_alone, position.has_priced_caveat, position.weariness, position.would_add = 0, 0, 0.0, 0.0
                position.appeased, position.dead, position.has_priced_staying, position.has_made_peace = 0.0, 0.0, 0, 0
            if kind == kinds.AGGRESSION and aggressor >= 0:
                end_hospitality(world, target, aggressor)
                end_hospitality(world, aggressor, target)
            world.now[0].theatre_due = min(world.now[0].theatre_due, world.now[0].day)
            log_event(
                world, kinds.E_CRISIS_OPENED, who=target, whom=aggressor, crisis=record.serial, detail=kind, value=intensity,
                event=event,
            )  # fmt: skip
            count_crisis(world, target)
            if is_caused_by_government(kind):
                schedule_wakeup(world, world.now[0].day + 1)  # no appeal: the organisation takes it up itself
            else:
                ask_for_appeal(world, crisis)
            return crisis
    fail(world, kinds.FULL_CRISES)
    return -1


@rule
def is_caused_by_government(kind):
    """Return True for a crisis caused by the government itself, which therefore does not appeal."""
    return kind == kinds.COUP or kind == kinds.ATROCITIES


OUTSIDE_HAND = 0.5
"""Evidence of foreign involvement at or above which a domestic crisis is treated as an attack, and so goes to the alliance."""


@rule
def is_fought_at_home(crisis):
    """Return True for internal fighting. Its target turns to an organisation that has peacekeepers."""
    return (crisis.kind == kinds.INSURGENCY or crisis.kind == kinds.UNREST) and crisis.external < OUTSIDE_HAND


@rule
def declines_troops(crisis: CrisisRow) -> bool:
    """Return True if a government chose to handle fighting at home alone: it neither appealed nor accepted an offer."""
    is_alone = crisis.appeal == kinds.APPEAL_NOT_ASKED and crisis.host_consents == 0
    return is_alone and crisis.treaty_territory == 1 and is_fought_at_home(crisis)


@rule
def help_received(crisis: CrisisRow) -> int:
    """Return the highest instrument that any organisation has granted in a crisis."""
    return max(crisis.granted, crisis.granted_elsewhere)


@rule
def turn_to(crisis: CrisisRow, organisation: int) -> None:
    """Put a crisis before an organisation. Another one's ruling, obligation and grant are not this one's."""
    if crisis.organisation >= 0 and crisis.organisation != organisation:
        crisis.granted_elsewhere, crisis.granted = help_received(crisis), kinds.NO_INSTRUMENT
        crisis.ruling, crisis.owed = law.UNRULED, 0
    crisis.organisation = organisation


@rule
def ask_for_appeal(world, crisis):
    """Ask the target to decide by tomorrow whether to appeal, if it has an organisation to turn to."""
    record = world.crises[crisis]
    organisation = hearing_organisation(world, record.target)
    if organisation < 0:
        return
    if world.calendar[0].stage == calendars.IN_CRISIS and world.calendar[0].state == record.target:
        focus = world.now[0].focus  # the council that it has courted, and whose odds it was shown
        organisation = focus if protects(world, focus, record.target) else organisation
    elif is_fought_at_home(record) and not has_measure(world, organisation, kinds.PEACEKEEPERS):
        keeper = peacekeeping_union(world, record.target)
        organisation = keeper if keeper >= 0 else organisation
    record.appeals += 1
    record.first_asked, record.asked_below = organisation, 0
    open_appeal(world, crisis, organisation)


@rule
def open_appeal(world: WorldRows, crisis: int, organisation: int) -> None:
    """Ask the target to decide by tomorrow whether to appeal to one organisation."""
    record = world.crises[crisis]
    turn_to(record, organisation)
    record.appeal = kinds.APPEAL_DECIDING
    record.settled = 0
    legal = help_on_ladder(world, organisation)
    open_decision(
        world,
        record.target,
        kind=kinds.APPEAL,
        subject=record.serial,
        organisation=organisation,
        deadline=world.now[0].day + 1,
        legal=legal,
    )


@rule
def end_hospitality(world: WorldRows, host: int, enemy: int) -> None:
    """End tomorrow the mandate of each force that a host has invited and that is mostly the troops of its enemy in a new war."""
    tomorrow = world.now[0].day + 1
    for force in range(world.now[0].deployments_used):
        deployment = world.deployments[force]
        is_guest = deployment.serial > 0 and deployment.organisation >= 0 and deployment.host == host
        if is_guest and 2.0 * world.contingents[force, enemy].troops > deployment.troops:
            crisis = crisis_slot(world, deployment.crisis)
            if crisis < 0 or world.crises[crisis].against == 0:
                deployment.mandate_until = min(deployment.mandate_until, tomorrow)
                schedule_wakeup(world, tomorrow)


@rule
def end_crisis(world, crisis):
    """End a crisis today. The row is freed by `free_ended_crises` once nothing refers to it."""
    record = world.crises[crisis]
    if record.stage == kinds.CRISIS_OPEN:
        record.stage = kinds.CRISIS_ENDED
        record.until = world.now[0].day
        if record.theatre >= 0:
            world.now[0].theatre_due = min(world.now[0].theatre_due, world.now[0].day)
        log_event(
            world,
            kinds.E_CRISIS_ENDED,
            who=record.target,
            whom=record.aggressor,
            organisation=record.organisation,
            crisis=record.serial,
            detail=record.kind,
            value=record.peak,
        )


@rule
def is_referred_to(world, serial):
    """Return True if a decision, motion or deployment still refers to a crisis."""
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        if decision.serial > 0 and decision.subject == serial and decision.kind != kinds.NO_DECISION:
            return True
    for motion in range(world.now[0].proposals_used):
        if world.proposals[motion].serial > 0 and world.proposals[motion].crisis == serial:
            return True
    for force in range(world.now[0].deployments_used):
        if world.deployments[force].serial > 0 and world.deployments[force].crisis == serial:
            return True
    return False


@rule
def free_ended_crises(world):
    """Free the rows of ended crises whose aftermath has been applied and to which nothing refers."""
    for crisis in range(world.now[0].crises_used):
        record = world.crises[crisis]
        if record.stage == kinds.CRISIS_ENDED and record.settled == 1 and not is_referred_to(world, record.serial):
            record.serial = 0
            record.stage = kinds.CRISIS_FREE
    now = world.now[0]
    while now.crises_used > 0 and world.crises[now.crises_used - 1].serial == 0:
        now.crises_used -= 1


@rule
def open_proposal(
    world, organisation, matter, instrument, sought, crisis, target, proposer, subject, value, deadline, occasion, attempt
):
    """Table a motion and ask the council to vote by `deadline`. Return its index, or -1 if the pool is full.

    All members of the deciding body are asked, but not signatories. Voting rights are checked at the count (Charter 12).
    """
    for motion in range(world.proposals.shape[0]):
        proposal = world.proposals[motion]
        if proposal.serial == 0:
            proposal.serial = new_serial(world)
            world.now[0].proposals_used = max(world.now[0].proposals_used, motion + 1)
            proposal.stage = kinds.PROPOSAL_OPEN
            proposal.organisation = organisation
            proposal.matter = matter
            proposal.instrument = instrument
            proposal.sought = sought
            proposal.crisis = crisis
            proposal.target = target
            proposal.proposer = proposer
            proposal.subject = subject
            proposal.value = value
            proposal.burden = 1.0
            proposal.opened = world.now[0].day
            proposal.deadline = deadline
            proposal.attempt = attempt
            proposal.business, proposal.riders, proposal.holdout = 0, 0, 0
            for index in range(world.riders.shape[1]):
                world.riders[motion, index].clause, world.riders[motion, index].value = 0, 0.0
            proposal.claim = law.NO_FUNCTION
            proposal.verdict = kinds.NO_VERDICT
            proposal.reason = kinds.NO_REASON
            proposal.article = 0
            proposal.occasion = occasion
            proposal.organ = world.procedures[organisation, matter].organ
            schedule_wakeup(world, deadline)
            log_event(
                world,
                kinds.E_PROPOSAL_OPENED,
                who=proposer,
                whom=target,
                organisation=organisation,
                subject=proposal.serial,
                crisis=crisis,
                detail=instrument,
                value=float(matter),
            )
            ask_for_votes(world, motion)
            return motion
    fail(world, kinds.FULL_PROPOSALS)
    return -1


@rule
def clear_vote(vote):
    """Reset a vote: no choice, no lobbying and no terms."""
    vote.choice = kinds.NO_CHOICE
    vote.chosen_by = kinds.BY_NOBODY
    vote.probability = 0.0
    vote.utility = 0.0
    vote.lobbied = 0.0
    vote.pays = 0.0
    vote.pledge = 0.0
    vote.own_motive, vote.treaty_gain, vote.is_obliged = 0.0, 0.0, 0
    vote.deed, vote.deed_day, vote.on_claim = deeds.NO_DEED, 0, kinds.NO_CHOICE
    vote.front, vote.beneficiary, vote.patron = -1, -1, -1
    values = reals_at(vote, FIRST_TERM, TERMS)
    for term in range(TERMS):
        values[term] = 0.0


@rule
def ask_for_votes(world, motion):
    """Clear the votes of a proposal and open a VOTE decision for each seat in the council."""
    proposal = world.proposals[motion]
    for state in range(world.states.shape[0]):
        clear_vote(world.votes[motion, state])
        if is_in_voting_body(world, motion, state):
            legal = (1 << kinds.YES) | (1 << kinds.NO) | (1 << kinds.ABSTAIN) | (1 << kinds.ABSENT)
            open_decision(
                world,
                state,
                kind=kinds.VOTE,
                subject=proposal.serial,
                organisation=proposal.organisation,
                deadline=proposal.deadline,
                legal=legal,
            )


@rule
def close_vote_decisions(world, motion):
    """Close every open voting decision on a motion."""
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        if decision.serial > 0 and decision.kind == kinds.VOTE and decision.subject == world.proposals[motion].serial:
            close_decision(world, question)


@rule
def refer_to(world, motion, organ):
    """Refer a newly tabled motion to another organ."""
    if world.proposals[motion].organ != organ:
        close_vote_decisions(world, motion)
        world.proposals[motion].organ = organ
        ask_for_votes(world, motion)


@rule
def free_proposal(world, motion):
    """Free the row of a counted motion and its remaining voting decisions."""
    proposal = world.proposals[motion]
    close_vote_decisions(world, motion)
    proposal.serial = 0
    proposal.stage = kinds.PROPOSAL_FREE
    now = world.now[0]
    while now.proposals_used > 0 and world.proposals[now.proposals_used - 1].serial == 0:
        now.proposals_used -= 1


@rule
def open_deployment(world, organisation, instrument, crisis, event, host, task, planned, mandate_days, occasion):
    """Open a mobilising deployment without contingents. Return its index, or fail the run and return -1 if the pool is full."""
    now = world.now[0]
    for force in range(world.deployments.shape[0]):
        deployment = world.deployments[force]
        if deployment.serial == 0:
            deployment.serial = new_serial(world)
            world.now[0].deployments_used = max(world.now[0].deployments_used, force + 1)
            deployment.stage = kinds.MOBILISING
            deployment.organisation = organisation
            deployment.instrument = instrument
            deployment.crisis = crisis
            deployment.event = event
            deployment.host = host
            deployment.task = task
            deployment.decided = now.day
            deployment.arrives = NEVER
            deployment.mandate_until = now.day + int(mandate_days)
            deployment.leaves = NEVER
            deployment.gone = NEVER
            deployment.troops = 0.0
            deployment.planned = planned
            deployment.peak = 0.0
            deployment.cost = 0.0
            deployment.occasion, deployment.side, deployment.is_half_there, deployment.awaited_decision = occasion, 0, 0, 0
            deployment.has_priced = 0
            for state in range(world.states.shape[0]):
                contingent = world.contingents[force, state]
                contingent.asked = 0.0
                contingent.troops = 0.0
                contingent.arrives = NEVER
                contingent.probability = 0.0
                contingent.answer = 0
                contingent.caveat, contingent.caveat_ordered, contingent.route, contingent.origin = 0, 0, 0, 0
                contingent.unit, contingent.lifter, contingent.complete = -1, -1, NEVER
                contingent.quota, contingent.from_units, contingent.obedience, contingent.unreported = 0.0, 0.0, 0.0, 0.0
                clear_flow(contingent)
            if organisation < 0:  # each sender of an expedition is logged instead
                return force
            log_event(
                world,
                kinds.E_MOBILISED,
                who=host,
                organisation=organisation,
                subject=deployment.serial,
                crisis=crisis,
                detail=instrument,
                value=planned,
                event=event,
            )
            return force
    fail(world, kinds.FULL_DEPLOYMENTS)
    return -1


@rule
def free_deployment(world, force):
    """Free the row of a force that has returned home."""
    world.deployments[force].serial, world.deployments[force].side = (
        0,
        0,
    )  # `sim.rules.living_history.deterrence` borrows free rows
    world.deployments[force].stage = kinds.DEPLOYMENT_FREE
    now = world.now[0]
    while now.deployments_used > 0 and world.deployments[now.deployments_used - 1].serial == 0:
        now.deployments_used -= 1
