"""The daily phases of the law, listed in `PHASES` and run in that order by `enact`.

Everything here happens on a date fixed in advance: an answer's deadline, a vote, the end of a mandate, a ratification, a notice
or a term. `next_due` returns the next such date, so that the clock can skip the days in between.
"""

from sim.rules.charter.agreement_peacekeeping import note_host_answer
from sim.rules.charter.appeals import hear_appeal, offer, record_official_action, unrequested_action_reason
from sim.rules.charter.charter_07_joint_measures_and_bases import answer_base
from sim.rules.charter.charter_12_decisions import note_bars
from sim.rules.charter.charter_13_council import hold_due_session, keeps_council, update_chair
from sim.rules.charter.charter_17_secretariat import update_secretary
from sim.rules.charter.charter_19_membership import leave_when_due, log_invitation_answer, take_move
from sim.rules.charter.charter_24_budget import collect_dues
from sim.rules.charter.charter_27_amendment import take_ratification
from sim.rules.charter.contributions import awaits_contributions, muster, take_contribution
from sim.rules.charter.council import decide
from sim.rules.charter.organs import next_change, rotate_organs
from sim.rules.charter.renewal import end_mandate
from sim.rules.charter.treaty_11_term_and_renewal import process_ratification, process_renewal, renewal_opens_on, take_renewal
from sim.rules.compiler import rule
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import NEVER, is_new_year
from sim.rules.world.chronicle import log_event
from sim.rules.world.pools import close_decision, crisis_slot, deployment_slot
from sim.rules.world.queries import is_ratification

PHASES = (
    ("take_answers", "government decisions: appeals, consents, contributions, renewals, membership changes"),
    ("hold_council", "motions that are due are counted, logged and carried out"),
    ("end_mandates", "forces whose mandate has expired withdraw, or go back to the council"),
    ("update_memberships", "ratifications, expiring notices, breaches"),
    ("update_offices", "terms and renewals, chair, secretary general, yearly session"),
    ("settle_annual_dues", "dues and arrears, on 1 January"),
)
"""Each phase's function name in this module, with the description shown on screen."""


@rule
def enact(world, setting):
    """Run all legal processes that are due today. Clauses 2.2, 4.4, 12.1."""
    take_answers(world, setting)
    hold_council(world, setting)
    end_mandates(world)
    update_memberships(world, setting)
    update_offices(world, setting)
    settle_annual_dues(world, setting)


@rule
def take_answers(world, setting):
    """Apply every answer that is due. An appeal or a host's consent starts the search down the ladder.

    Clauses 4.4, 13.6, PK.3. Votes are applied when the motion is counted, and initiatives by `sim.rules.dynamics`.
    """
    today = world.now[0].day
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        if decision.serial > 0 and decision.deadline <= today and decision.option >= 0:
            crisis = -1
            if decision.kind == kinds.APPEAL or decision.kind == kinds.CONSENT:
                crisis = apply_appeal_or_consent(world, question)
            elif decision.kind == kinds.SPEAK:
                apply_official_decision(world, setting, question)
            elif decision.kind == kinds.CONTRIBUTE:
                take_troops(world, setting, question)
            elif decision.kind == kinds.RENEW or decision.kind == kinds.CHANGE_MEMBERSHIP:
                take_seat_answer(world, setting, question)
            if crisis >= 0:
                record = world.crises[crisis]
                offer(world, setting, crisis, record.sought, max(1, int(world.charters[record.organisation].days)))


@rule
def apply_appeal_or_consent(world, question):
    """Apply an appeal, or a host's answer on peacekeepers or a base. Return the crisis to offer measures for, or -1.

    Clauses 4.4, 7.2, PK.3.
    """
    decision = world.decisions[question]
    kind, organisation, option = decision.kind, decision.organisation, decision.option
    close_decision(world, question)
    if organisation < 0:
        answer_base(world, decision.subject, option)
        return -1
    crisis = crisis_slot(world, decision.subject)
    if crisis < 0:
        return -1
    if kind == kinds.APPEAL:
        return crisis if hear_appeal(world, crisis, organisation, option) else -1
    note_host_answer(world, organisation, crisis, option)
    return crisis


@rule
def apply_official_decision(world, setting, question):
    """Apply an official's unrequested statement or mediation, or table the measure proposed to the council. Clause 2.1."""
    decision = world.decisions[question]
    crisis, measure = crisis_slot(world, decision.subject), decision.option
    is_for_council, office = decision.value == 1.0, decision.state
    close_decision(world, question)
    if crisis >= 0 and is_for_council:
        record = world.crises[crisis]
        record.sought = measure
        if measure < kinds.ENVOYS_RECALLED:
            log_event(
                world,
                kinds.E_TABLED,
                who=office,
                whom=record.target,
                organisation=record.organisation,
                crisis=record.serial,
                detail=measure,
                value=float(unrequested_action_reason(world, crisis)),
            )
        offer(world, setting, crisis, measure, max(1, int(world.charters[record.organisation].days)))
    elif crisis >= 0:
        record_official_action(world, crisis, measure)


@rule
def take_troops(world, setting, question):
    """Take a member's answer on troops; when it is the last one, the force musters. Clause PK.4."""
    decision = world.decisions[question]
    force, serial = deployment_slot(world, decision.subject), decision.subject
    close_decision(world, question)
    if force >= 0:
        take_contribution(
            world,
            force,
            decision.state,
            contributes_now=decision.option == 1,
            troops=decision.value,
            probability=decision.probability,
        )
        if not awaits_contributions(world, serial):
            muster(world, setting, force)


@rule
def take_seat_answer(world, setting, question):
    """Take a member's answer on the renewal or an amendment, or a state's move in membership. Clauses 11.2, 19.1, 19.3, 27.4."""
    decision = world.decisions[question]
    kind, organisation, state = decision.kind, decision.organisation, decision.state
    if kind == kinds.CHANGE_MEMBERSHIP and decision.value == kinds.ASKED_IN and (decision.legal >> kinds.APPLY) & 1 == 1:
        log_invitation_answer(world, setting, question)
    is_on_amendment = is_ratification(decision)
    close_decision(world, question)
    if is_on_amendment:
        take_ratification(world, organisation, state, decision.option == 1)
    elif kind == kinds.RENEW:
        take_renewal(world, organisation, state, decision.deadline, decision.option == 1)
    else:
        take_move(world, setting, organisation, state, move=decision.option, value=decision.value)


@rule
def hold_council(world, setting):
    """Decide every motion that is due. A failed measure is offered one rung lower the next day. Clauses 13.1, 13.6.

    Also mark the barred voters on tomorrow's motions.
    """
    today = world.now[0].day
    for motion in range(world.now[0].proposals_used):
        proposal = world.proposals[motion]
        if proposal.serial > 0 and proposal.deadline <= today:
            crisis = crisis_slot(world, proposal.crisis)
            rung = decide(world, setting, motion, crisis)
            if rung >= kinds.NO_INSTRUMENT:
                offer(world, setting, crisis, rung, 1)
        elif proposal.serial > 0 and proposal.deadline == today + 1:
            note_bars(world, motion)


@rule
def end_mandates(world):
    """Act on the mandates that have run out. Clause PK.1."""
    for force in range(world.now[0].deployments_used):
        if is_under_mandate(world, force) and world.deployments[force].mandate_until <= world.now[0].day:
            end_mandate(world, force)


@rule
def is_under_mandate(world, force):
    """Return True if a force is in transit or in place."""
    deployment = world.deployments[force]
    return deployment.serial > 0 and (deployment.stage == kinds.MOVING or deployment.stage == kinds.IN_PLACE)


@rule
def update_memberships(world, setting):
    """Process ratifications and expiring notices. Clauses 11.5, 19.3."""
    for organisation in range(world.organisations.shape[0]):
        if world.now[0].seats_awaited > 0 and world.organisations[organisation].present == 1:
            for state in range(world.states.shape[0]):
                seat = world.seats[organisation, state]
                if seat.status == kinds.SIGNATORY:
                    process_ratification(world, setting, organisation, state)
                elif seat.status == kinds.LEAVING:
                    leave_when_due(world, setting, organisation, state)


@rule
def update_offices(world, setting):
    """Process treaty terms and, for councils, the chair, secretary general and sessions. Clauses 11.1, 13.2, 13.3, 17.1."""
    for organisation in range(world.organisations.shape[0]):
        process_renewal(world, organisation)
        rotate_organs(world, organisation)
        if keeps_council(world, organisation):
            update_chair(world, organisation)
            update_secretary(world, organisation)
            hold_due_session(world, setting, organisation)


@rule
def settle_annual_dues(world, setting):
    """Settle the dues of the past year on 1 January. Clause 24.2."""
    if is_new_year(world.now[0].day):
        for organisation in range(world.organisations.shape[0]):
            collect_dues(world, setting, organisation)


@rule
def next_due(world):
    """Return the earliest day on which the law has something due, or NEVER. A past day means today.

    Decision deadlines and the first day of each month, including 1 January, are tracked by the clock itself.
    """
    due = NEVER
    for motion in range(world.now[0].proposals_used):
        proposal = world.proposals[motion]
        if proposal.serial > 0 and proposal.deadline < due:
            due = proposal.deadline
    for force in range(world.now[0].deployments_used):
        if is_under_mandate(world, force) and world.deployments[force].mandate_until < due:
            due = world.deployments[force].mandate_until
    for organisation in range(world.organisations.shape[0]):
        due = min(due, next_office(world, organisation))
        if world.now[0].seats_awaited > 0:
            due = min(due, next_seat(world, organisation))
    return due


@rule
def next_office(world, organisation):
    """Return the next day on which a renewal, chair, secretary general or session is due. Clauses 11.1, 13.2, 13.3, 17.1.

    Once the members have been asked to renew, the relevant date is the last day of the term.
    """
    group, due = world.organisations[organisation], next_change(world, organisation)
    if group.present == 0:
        return due
    renewal = renewal_opens_on(world, organisation)
    due = min(due, renewal if renewal >= world.now[0].day else group.next_renewal)
    if keeps_council(world, organisation):
        due = min(due, min(group.chair_until, group.next_session))
        if group.secretary >= 0:
            due = min(due, group.secretary_until)
    return due


@rule
def next_seat(world, organisation):
    """Return the day of the next ratification or expiry of a notice in an organisation. Clauses 11.5, 19.3."""
    due = NEVER
    for state in range(world.states.shape[0]):
        seat = world.seats[organisation, state]
        if seat.status == kinds.SIGNATORY and seat.ratify_on < due:
            due = seat.ratify_on
        elif seat.status == kinds.LEAVING and seat.leaves_on < due:
            due = seat.leaves_on
    return due
