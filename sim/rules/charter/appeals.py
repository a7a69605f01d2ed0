"""Process an appeal: test each rung of the ladder against the law, then grant the first lawful one or put it to a vote.

A decision with reason and article is logged for every refused rung and for the final answer.
"""

from sim.rules.charter.ladder import matter_of, next_rung
from sim.rules.charter.powers import (
    censures,
    claim_needed,
    is_troops,
    measure_refusal,
    owes_help,
    power_in,
    unasked_measure,
    unrequested_measures,
)
from sim.rules.charter.rulings import give_answer, write_ruling
from sim.rules.charter.treaty_01_no_force_no_alliances import note_breach
from sim.rules.charter.treaty_02_consultation import needs_no_vote
from sim.rules.charter.treaty_06_use_of_force import deciding_arbiter
from sim.rules.compiler import rule
from sim.rules.vocab import kinds, law
from sim.rules.world.chronicle import log_event, new_serial
from sim.rules.world.crises.appeals import count_places_lost, is_second_appeal
from sim.rules.world.crises.cases import case_of
from sim.rules.world.pools import close_decision, is_caused_by_government, open_proposal, refer_to, turn_to
from sim.rules.world.queries import hearing_organisation, is_member
from sim.rules.world.rng import derive_key
from sim.rules.world.row_types import WorldRows
from sim.rules.world.yearly_counters import count_answer


@rule
def hear_appeal(world, crisis, organisation, sought):
    """Record whether the target appeals and for what. Return True if there is a measure for the council to consider.

    Clauses 4.4, PK.1. Where no request is required, the council takes up an attack on a member without one.
    """
    record, is_second = world.crises[crisis], world.crises[crisis].second_appeal == kinds.SECOND_APPEAL_OFFERED
    if is_second and sought == kinds.NO_INSTRUMENT:  # the first answer stands, and has had its aftermath
        record.second_appeal = kinds.NO_SECOND_APPEAL
        return False
    if is_second:
        record.second_appeal, record.appeals, record.settled = kinds.SECOND_APPEAL_MADE, record.appeals + 1, 0
    note_breach(world, organisation, crisis)
    turn_to(record, organisation)
    record.granted_so_far = min(record.granted, sought - 1) if is_second else kinds.NO_INSTRUMENT  # nothing is granted twice
    record.places_lost = max(record.places_lost, count_places_lost(world, record))
    if record.ruling == law.REJECTED:  # a new appeal renews the claim
        record.ruling = law.UNRULED
    if owes_help(world, organisation, crisis):
        record.owed = 1
    if sought != kinds.NO_INSTRUMENT:
        record.appeal = kinds.APPEAL_ASKED
        world.seats[organisation, record.target].asked += 1
        event = kinds.E_APPEAL
    else:
        record.appeal = kinds.APPEAL_NOT_ASKED
        event = kinds.E_NO_APPEAL
        record.sought = kinds.NO_INSTRUMENT  # an offer accepted earlier does not count as a request now
        sought = unasked_measure(world, organisation, crisis)
        if sought == kinds.NO_INSTRUMENT:
            record.unheard = unrequested_measures(world, organisation, crisis)
    record.sought = sought
    detail = sought if event == kinds.E_APPEAL else record.kind
    log_event(
        world,
        event,
        who=record.target,
        whom=record.aggressor,
        organisation=organisation,
        crisis=record.serial,
        detail=detail,
        value=record.intensity,
    )
    return sought != kinds.NO_INSTRUMENT


@rule
def appeal_by_motion(world: WorldRows, crisis: int, sought: int) -> None:
    """Count a target's own motion for help as its appeal, in place of a decision that is still open. Clause 4.4."""
    record = world.crises[crisis]
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        if decision.serial > 0 and decision.kind == kinds.APPEAL and decision.subject == record.serial:
            close_decision(world, question)
    if record.appeal != kinds.APPEAL_ASKED:
        record.settled = 0
        hear_appeal(world, crisis, record.organisation, sought)
    record.sought = max(record.sought, sought)


@rule
def are_troops_moved(world: WorldRows, serial: int, measure: int) -> bool:
    """Return True if a measure sends troops, and a motion for it or a ruling on it is open in the crisis with this serial."""
    for motion in range(world.now[0].proposals_used):
        proposal = world.proposals[motion]
        if proposal.serial > 0 and proposal.crisis == serial and proposal.instrument == measure:
            return is_troops(measure)
    return False


@rule
def measures_requested(world: WorldRows, crisis: int) -> int:
    """Return the bit mask of the help for which an appealing target still has a motion or a claim before the council."""
    record, requested = world.crises[crisis], 0
    for motion in range(world.now[0].proposals_used if record.appeal == kinds.APPEAL_ASKED else 0):
        proposal = world.proposals[motion]
        is_open = proposal.serial > 0 and proposal.crisis == record.serial and proposal.verdict == kinds.NO_VERDICT
        if is_open and proposal.proposer == record.target and kinds.STATEMENT <= proposal.instrument <= kinds.COLLECTIVE_DEFENCE:
            requested |= 1 << proposal.instrument
    return requested


@rule
def refer_government_crises(world):
    """Refer each new coup or atrocity by a government to that state's organisation, without a request.

    The members and officials then decide whether to use the measures that the charter allows (`sim.rules.judgement.secretariat`).
    """
    for crisis in range(world.now[0].crises_used):
        record = world.crises[crisis]
        is_new = record.stage == kinds.CRISIS_OPEN and record.appeal == kinds.APPEAL_NONE and record.organisation < 0
        if is_new and is_caused_by_government(record.kind):
            organisation = hearing_organisation(world, record.target)
            if organisation >= 0:
                record.organisation, record.appeal = organisation, kinds.APPEAL_NOT_ASKED
                record.unheard = unrequested_measures(world, organisation, crisis) | censures(world, organisation, crisis)


@rule
def unrequested_action_reason(world, crisis):
    """Return the reason (`kinds.CONCERNS`) why an official acts without a request."""
    record = world.crises[crisis]
    if not is_member(world, record.organisation, record.target):
        return kinds.MANY_DIE if record.peak >= GRAVE else kinds.NO_CONCERN
    if record.aggressor >= 0 and is_member(world, record.organisation, record.aggressor):
        return kinds.QUARREL_AT_TABLE
    is_armed_attack = record.kind == kinds.AGGRESSION or record.kind == kinds.BORDER_CLASH
    if record.aggressor >= 0 and is_armed_attack and record.treaty_territory == 1:
        return kinds.MEMBER_ATTACKED
    return kinds.MANY_DIE if record.peak >= GRAVE else kinds.NO_CONCERN


GRAVE = 0.5
"""Intensity at or above which a domestic crisis causes heavy casualties."""


@rule
def record_official_action(world, crisis, measure):
    """Record an official's statement, mediation or award, whether or not it was requested."""
    record = world.crises[crisis]
    if STANDS_FOR[measure] > record.granted:
        note_answer(world, crisis, STANDS_FOR[measure])
        log_answer(world, crisis, rung=measure, verdict=kinds.ADOPTED, reason=kinds.NO_REASON, article=law.SECRETARY)
        log_event(
            world,
            kinds.E_SPOKE,
            who=record.target,
            whom=record.aggressor,
            organisation=record.organisation,
            crisis=record.serial,
            detail=measure,
            value=float(unrequested_action_reason(world, crisis)),
        )


@rule
def note_answer(world, crisis, granted):
    """Record the measure granted on both the crisis and its scripted event, since the crisis may end within days."""
    record = world.crises[crisis]
    record.granted = max(record.granted, granted)
    if record.event >= 0:
        event, by = world.events[record.event], world.grants[record.event, record.organisation]
        event.granted = max(event.granted, granted)
        by.granted = max(by.granted, granted)


@rule
def offer(world, setting, crisis, first, days):
    """Grant or table the highest lawful rung of the ladder, starting at `first` and going down.

    Clauses 2.2, 4.11, 6.1. A motion is voted on after `days` days; its random numbers are keyed by crisis, rung and attempt.
    Peacekeepers that lack only a mandate are referred to the arbiter, and troops that only a contestable case bars wait for a
    ruling. If no rung is lawful, the appeal ends with nothing granted. The descent stops at a measure that the appeal has already
    won, or that the target has moved separately.
    """
    record = world.crises[crisis]
    organisation = record.organisation
    rung = first
    while rung > kinds.NO_INSTRUMENT:
        if rung == STANDS_FOR[record.granted_so_far]:
            break
        if (measures_requested(world, crisis) >> rung) & 1 == 1:
            return
        reason, article = measure_refusal(world, organisation, crisis, rung)
        if reason == kinds.NO_REASON:
            if not needs_no_vote(rung):
                table(world, crisis, organisation, rung, world.now[0].day + days, claim=law.NO_FUNCTION)
                return
            log_answer(world, crisis, rung, verdict=kinds.ADOPTED, reason=kinds.NO_REASON, article=law.CONSULTATION)
            break
        arbiter = deciding_arbiter(world, organisation)
        if reason == kinds.NO_MANDATE and record.host_consents == 1 and arbiter >= 0:
            table(world, crisis, arbiter, rung, world.now[0].day + days, claim=law.NO_FUNCTION)
            return
        claim = claim_needed(world, organisation, crisis, rung)
        if claim != law.NO_FUNCTION:
            table(world, crisis, organisation, rung, world.now[0].day + days, claim=claim)
            return
        log_answer(world, crisis, rung, verdict=kinds.NO_VERDICT, reason=reason, article=article)
        rung = next_rung(world, record, rung)
    conclude(world, crisis, rung)


@rule
def log_answer(world, crisis, rung, verdict, reason, article):
    """Log an answer that needed no vote: granted on request, or refused by the law."""
    record, today = world.crises[crisis], world.now[0].day
    organisation, serial = record.organisation, new_serial(world)
    row = write_ruling(
        world,
        organisation,
        matter=matter_of(rung),
        crisis=crisis,
        target=record.target,
        sought=record.sought,
        instrument=rung,
        serial=serial,
        asked_on=today,
    )
    below = next_rung(world, record, rung)
    last = 1 if below == kinds.NO_INSTRUMENT or verdict == kinds.ADOPTED else 0
    if row >= 0:
        give_answer(world, row, verdict, reason, article, attempt=max(0, record.appeals - 1), last=last)
    if reason != kinds.NO_REASON:
        log_event(
            world,
            kinds.E_INADMISSIBLE,
            who=record.target,
            whom=record.aggressor,
            organisation=organisation,
            crisis=record.serial,
            motion=serial,
            detail=reason,
            value=float(article),
        )


@rule
def table(world, crisis, council, rung, deadline, claim):
    """Put a rung to the vote, proposed by the target if it appealed and otherwise by the chair. Clauses 4.4, 6.1, 6.3.

    `council` is the organisation itself, or the arbiter when a mandate is sought. The two votes use separate random numbers.
    With a `claim`, the vote is a ruling on whether the crisis is that case, which would make the rung lawful.
    """
    record = world.crises[crisis]
    attempt = max(0, record.appeals - 1)
    mover = record.target if record.appeal == kinds.APPEAL_ASKED else world.organisations[record.organisation].chair
    step = rung if council == record.organisation else rung + len(kinds.HELP)
    is_ruling = claim != law.NO_FUNCTION
    is_same_draw = record.kind == kinds.INSURGENCY or is_second_appeal(record)  # or asking again would wear down a veto
    draw = 0 if is_same_draw else attempt
    motion = open_proposal(
        world,
        council,
        matter=matter_of(rung),
        instrument=kinds.NO_INSTRUMENT if is_ruling else rung,  # the chronicle must not announce a vote on troops
        sought=record.sought,
        crisis=record.serial,
        target=record.target,
        proposer=mover,
        subject=SEAT_AFTER[rung],
        value=0.0,
        deadline=deadline,
        occasion=derive_key(record.occasion, RULING_STEP if is_ruling else step, draw),
        attempt=attempt,
    )
    if motion >= 0 and council == record.organisation:
        world.proposals[motion].instrument, world.proposals[motion].claim = rung, claim
        organ = world.powers[council, power_in(world, council, claim if is_ruling else case_of(world, council, crisis))].organ
        if organ > 0:
            refer_to(world, motion, organ)


RULING_STEP = 2 * len(kinds.INSTRUMENTS)
"""RNG step of a ruling, beyond those of the rungs and their mandates."""
SEAT_AFTER = (-1, -1, -1, -1, -1, -1, -1, -1, -1, -1, -1, -1, -1, -1, kinds.SUSPENDED, kinds.EXPELLED)
"""For each measure, the membership status it gives the state it is taken against; -1 for no change."""
STANDS_FOR = (
    0, kinds.CONSULTATION, kinds.STATEMENT, kinds.MISSION, kinds.MATERIAL_AID, kinds.PEACEKEEPERS, kinds.RAPID_REACTION_FORCE,
    kinds.COLLECTIVE_DEFENCE, *(kinds.MISSION,) * 8,
)  # fmt: skip
"""For each measure, the equivalent rung of `kinds.HELP` from the target's point of view.

Mediation and awards weigh as much as a mission, since they send people but no goods. So do sanctions, which go beyond a
statement. Counters and events name the measure itself.
"""
BY_STRENGTH = (
    *range(kinds.MISSION), kinds.MEDIATION, kinds.AWARD, kinds.MISSION, *range(kinds.ENVOYS_RECALLED, len(kinds.INSTRUMENTS)),
    kinds.MATERIAL_AID, *kinds.TROOPS,
)  # fmt: skip
"""All measures, weakest first. Their own numbers would rank an official's mediation above troops."""
STRENGTH = tuple(BY_STRENGTH.index(measure) for measure in range(len(kinds.INSTRUMENTS)))
"""The position of each measure in `BY_STRENGTH`."""


@rule
def conclude(world, crisis, granted):
    """Record the final answer to an appeal: the rung granted, or nothing. `sim.rules.dynamics` applies the aftermath.

    If the council grants no more than a statement, officials may still speak or mediate. While another motion of the target is
    open, the answer is not final.
    """
    record = world.crises[crisis]
    measure = granted if STRENGTH[granted] >= STRENGTH[record.granted_so_far] else record.granted_so_far
    granted = STANDS_FOR[measure]
    note_answer(world, crisis, granted)
    if measures_requested(world, crisis) != 0:
        record.granted_so_far = measure
        return
    record.granted_so_far = kinds.NO_INSTRUMENT
    if granted <= kinds.STATEMENT:
        record.unheard = unrequested_measures(world, record.organisation, crisis)
    if record.appeal == kinds.APPEAL_ASKED or granted >= kinds.MISSION:
        count_answer(world, record.organisation, measure)
    if record.appeal == kinds.APPEAL_ASKED:
        record.appeal = kinds.APPEAL_ANSWERED
        target, organisation, sought = record.target, record.organisation, float(record.sought)
        log_event(
            world,
            kinds.E_ANSWERED,
            who=target,
            whom=record.aggressor,
            organisation=organisation,
            crisis=record.serial,
            detail=measure,
            value=sought,
        )
        if granted >= kinds.MISSION:
            world.seats[record.organisation, record.target].helped += 1
        if is_troops(granted):
            world.seats[record.organisation, record.target].troops_granted += 1
