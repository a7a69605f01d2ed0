"""Decide motions: count the votes, log the ruling, and apply it or fall back to the next lower rung."""

from sim.rules.charter.appeals import conclude, log_answer
from sim.rules.charter.business import conclude_business
from sim.rules.charter.charter_07_joint_measures_and_bases import settle_base
from sim.rules.charter.charter_12_decisions import collect_votes, is_bound, tally, verdict_on
from sim.rules.charter.charter_20_suspension import seat_refusal, settle_seat
from sim.rules.charter.charter_21_observers_and_partners import status_refusal
from sim.rules.charter.charter_27_amendment import amendment_refusal, enact_amendment
from sim.rules.charter.contributions import deploy, pay_aid
from sim.rules.charter.ladder import next_rung, rung_after_refusal
from sim.rules.charter.powers import is_troops, measure_refusal, owes_help
from sim.rules.charter.renewal import settle_renewal
from sim.rules.charter.rulings import count, give_answer, log_votes, write_ruling
from sim.rules.charter.sanctions import impose, sanction_refusal
from sim.rules.compiler import rule
from sim.rules.vocab import deals, kinds, law
from sim.rules.vocab.theatre import GOVERNMENT_FALLEN
from sim.rules.world.chronicle import log_event
from sim.rules.world.crises.memory import note_votes
from sim.rules.world.memberships import raise_grievance
from sim.rules.world.pools import free_proposal
from sim.rules.world.promises import settle_votes
from sim.rules.world.queries import in_force, is_dormant, is_ruling, is_sanction
from sim.rules.world.row_types import CrisisRow, WorldRows

NOTHING_MORE = -1


@rule
def decide(world, setting, motion, crisis):
    """Count a motion that is due, log the ruling and apply it. Clauses 12.1, 13.1.

    Args:
        motion: The index of the motion; its slot is freed.
        crisis: The index of the crisis it responds to, or -1.

    Returns:
        The rung to offer next (0 for the bottom of the ladder), or -1 if nothing follows.
    """
    proposal = world.proposals[motion]
    is_withdrawn = proposal.stage == kinds.PROPOSAL_WITHDRAWN
    if not is_withdrawn:
        collect_votes(world, motion)
    yes, no, abstain, absent, barred = tally(world, motion)
    proposal.reason, proposal.article = motion_refusal(world, setting, motion, crisis)
    if is_withdrawn:
        proposal.verdict, proposal.reason, proposal.article = kinds.WITHDRAWN, kinds.NO_REASON, 0
    elif proposal.reason == kinds.NO_REASON and not is_moot(world, motion, crisis):
        proposal.verdict = verdict_on(world, setting, motion, yes, no, abstain=abstain, absent=absent)
        proposal.article = function_of(world, motion)
    adopted = proposal.verdict == kinds.ADOPTED or proposal.verdict == kinds.ADOPTED_LIMITED
    row = log_motion(world, motion, crisis, adopted)
    if row >= 0:
        count(world, row, yes, no, abstain, absent=absent, barred=barred)
    if crisis >= 0 and proposal.matter == kinds.USE_OF_FORCE and world.votes[motion, proposal.target].choice == kinds.NO:
        world.crises[crisis].second_appeal = kinds.SECOND_APPEAL_ANSWERED  # no new facts undo a state's own veto
    if proposal.business == deals.RENEWAL:
        settle_votes(world, setting, motion, proposal.verdict != kinds.NO_VERDICT)
        settle_renewal(world, setting, motion, adopted)
        free_proposal(world, motion)
        return NOTHING_MORE
    if not (adopted and is_dormant(world, proposal.organisation)):  # a last member's consent is logged only as the accession
        announce(world, motion, adopted, yes)
    if adopted and no > 0:
        resent(world, setting, motion)
    is_counted = proposal.verdict != kinds.NO_VERDICT and not is_withdrawn
    settle_votes(world, setting, motion, is_counted)
    if is_counted and crisis >= 0:
        note_votes(world, motion, crisis)
    if is_counted and proposal.business != deals.NO_BUSINESS:
        conclude_business(world, setting, motion, adopted)
    rung = NOTHING_MORE
    if proposal.crisis == 0:
        carry_motion(world, setting, motion, adopted)
    elif crisis >= 0:
        rung = answer_crisis(world, setting, motion, crisis, adopted)
    free_proposal(world, motion)
    return rung


@rule
def resent(world, setting, motion):
    """Raise the grievance of members that voted no but are bound, especially the motion's target. Clause 12.5."""
    proposal = world.proposals[motion]
    for state in range(world.states.shape[0]):
        if world.votes[motion, state].choice == kinds.NO and is_bound(world, motion, state, proposal.verdict):
            grown = setting.parameters[0].outvoted_grievance
            if state == proposal.target:
                grown *= setting.parameters[0].outvoted_own_case
            raise_grievance(world, proposal.organisation, state, grown)


@rule
def function_of(world, motion):
    """Return the legal function under which a motion is decided. Removing a member counts as suspension, not accession."""
    matter = world.proposals[motion].matter
    if is_ruling(world.proposals[motion]):
        return world.proposals[motion].claim
    return law.SUSPENSION if matter == kinds.MEMBERSHIP and is_sanction(world, motion) else law.OF_MATTER[matter]


@rule
def motion_refusal(world, setting, motion, crisis):
    """Return (reason, legal function) if the law refuses a motion on the day of its vote, else (0, 0).

    Clauses 11.4, 20.6, 21.1, 27.1.
    """
    proposal = world.proposals[motion]
    if not in_force(world, proposal.organisation):
        return kinds.NOT_IN_FORCE, law.TERM
    is_admission = proposal.matter == kinds.MEMBERSHIP and proposal.subject == kinds.MEMBER
    if not is_admission and is_dormant(world, proposal.organisation):
        return kinds.TOO_FEW_MEMBERS, law.TERM
    if proposal.matter == kinds.AMENDMENT:
        return amendment_refusal(world, proposal.organisation, proposal.subject)
    if proposal.matter == kinds.MEMBERSHIP:
        reason, article = status_refusal(world, proposal.organisation, proposal.subject)
        if reason == kinds.NO_REASON:
            return seat_refusal(world, motion)
        return reason, article
    if proposal.matter == kinds.SANCTIONS or proposal.matter == kinds.SUSPENDING:
        reason, function = sanction_refusal(world, motion)
        if reason == kinds.NO_REASON and proposal.matter == kinds.SUSPENDING:
            return seat_refusal(world, motion)
        return reason, function
    is_new_measure = crisis >= 0 and not is_ruling(proposal) and proposal.business != deals.RENEWAL
    if is_new_measure and not is_for_mandate(world, motion, crisis):
        return measure_refusal(world, proposal.organisation, crisis, proposal.instrument)
    return kinds.NO_REASON, law.NO_FUNCTION


@rule
def is_for_mandate(world, motion, crisis):
    """Return True for a motion that asks the arbiter for a mandate on behalf of another organisation. Clause 6.3."""
    return world.proposals[motion].organisation != world.crises[crisis].organisation


@rule
def has_fallen(world, crisis):
    """Return True if the government that appealed has fallen. Its successor is not considered to have asked for help."""
    return world.crises[crisis].appeal == kinds.APPEAL_ASKED and world.crises[crisis].outcome == GOVERNMENT_FALLEN


@rule
def is_disowned(world: WorldRows, crisis: CrisisRow, asked_on: int) -> bool:
    """Return True if the government that asked on a day for help against a rising has fallen since, by other hands."""
    is_asked = crisis.appeal == kinds.APPEAL_ASKED and crisis.kind == kinds.INSURGENCY
    return is_asked and world.governments[crisis.target].appeals_ended_on >= asked_on


@rule
def is_moot(world, motion, crisis):
    """Return True for a motion to send troops to a crisis that has ended, or to help a government that has fallen."""
    proposal = world.proposals[motion]
    if crisis >= 0 and kinds.MISSION <= proposal.instrument <= kinds.COLLECTIVE_DEFENCE:
        if has_fallen(world, crisis) or is_disowned(world, world.crises[crisis], proposal.opened):
            return True
    if proposal.matter != kinds.USE_OF_FORCE:
        return False
    return crisis < 0 or world.crises[crisis].stage != kinds.CRISIS_OPEN


@rule
def log_motion(world, motion, crisis, adopted):
    """Log the ruling and votes on a motion and return its row. It is marked as last if no further motion can follow."""
    proposal = world.proposals[motion]
    row = write_ruling(
        world,
        proposal.organisation,
        proposal.matter,
        crisis,
        proposal.target,
        sought=proposal.sought,
        instrument=kinds.NO_INSTRUMENT if is_ruling(proposal) else proposal.instrument,  # a ruling grants nothing
        serial=proposal.serial,
        asked_on=proposal.opened,
    )
    if row < 0:
        return row
    world.rulings[row].subject = proposal.subject
    world.rulings[row].value = proposal.value
    world.rulings[row].business = proposal.business
    world.rulings[row].claim = proposal.claim
    world.rulings[row].riders, world.rulings[row].holdout = proposal.riders, proposal.holdout
    last = 0 if proposal.business == deals.RENEWAL else 1  # a renewal grants nothing new
    if crisis >= 0:
        below = rung_after_refusal(world, world.crises[crisis], proposal.instrument)
        if is_ruling(proposal) or is_for_mandate(world, motion, crisis) or (not adopted and below > kinds.NO_INSTRUMENT):
            last = 0
    give_answer(world, row, proposal.verdict, proposal.reason, proposal.article, attempt=proposal.attempt, last=last)
    log_votes(world, row, motion)
    return row


@rule
def announce(world, motion, adopted, yes):
    """Log the outcome of a motion, and every vote other than yes, as events."""
    proposal = world.proposals[motion]
    organisation, serial = proposal.organisation, proposal.serial
    event, detail, value = kinds.E_FAILED, kinds.NO_INSTRUMENT if is_ruling(proposal) else proposal.instrument, float(yes)
    if proposal.reason != kinds.NO_REASON:
        event, detail, value = kinds.E_INADMISSIBLE, proposal.reason, float(proposal.article)
    elif is_ruling(proposal) and proposal.verdict != kinds.NO_VERDICT and proposal.verdict != kinds.WITHDRAWN:
        event, detail = kinds.E_UPHELD if adopted else kinds.E_REJECTED, proposal.claim
    elif adopted:
        event = kinds.E_PASSED
    elif proposal.verdict == kinds.WITHDRAWN:
        event = kinds.E_WITHDRAWN
    if proposal.verdict != kinds.NO_VERDICT:
        for state in range(world.states.shape[0]):
            vote = world.votes[motion, state]
            if vote.choice != kinds.NO_CHOICE and vote.choice != kinds.YES:
                log_event(
                    world,
                    kinds.E_VOTE,
                    who=state,
                    whom=proposal.target,
                    organisation=organisation,
                    subject=serial,
                    crisis=proposal.crisis,
                    detail=vote.choice,
                    value=vote.probability,
                )
    log_event(
        world,
        event,
        who=proposal.target,
        whom=proposal.proposer,
        organisation=organisation,
        subject=serial,
        crisis=proposal.crisis,
        detail=detail,
        value=value,
    )


@rule
def apply_ruling(world: WorldRows, motion: int, crisis: int, is_upheld: bool) -> None:
    """Record a ruling, whether help is now owed, and who has committed itself. A withdrawn claim is rejected. Clause 4.11."""
    proposal, record = world.proposals[motion], world.crises[crisis]
    if proposal.verdict != kinds.NO_VERDICT or record.stage == kinds.CRISIS_OPEN:
        record.ruling = law.UPHELD if is_upheld else law.REJECTED
    if not is_upheld:
        return
    if owes_help(world, record.organisation, crisis):
        record.owed = 1
    bind_voters(world, motion, crisis)


@rule
def bind_voters(world: WorldRows, motion: int, crisis: int) -> None:
    """Record who voted for a claim that was upheld, and who against."""
    record = world.crises[crisis]
    for state in range(world.states.shape[0]):
        if world.votes[motion, state].choice == kinds.YES:
            world.seats[record.organisation, state].upheld = record.serial
        elif world.votes[motion, state].choice == kinds.NO:
            world.seats[record.organisation, state].upheld = -record.serial


@rule
def answer_crisis(world, setting, motion, crisis, adopted):
    """Apply the outcome of a crisis motion. Return the rung to offer next, or -1. Clauses 4.3, 4.11, 6.2, 6.3, PK.1."""
    proposal, record = world.proposals[motion], world.crises[crisis]
    rung = proposal.instrument
    if is_ruling(proposal):  # the same rung is offered again, under the case as ruled
        if proposal.organisation != record.organisation:
            return NOTHING_MORE
        apply_ruling(world, motion, crisis, adopted)
        return rung
    if is_for_mandate(world, motion, crisis):
        event = kinds.E_MANDATE_GRANTED if adopted else kinds.E_MANDATE_REFUSED
        log_event(
            world,
            event,
            who=record.target,
            organisation=proposal.organisation,
            crisis=record.serial,
            detail=rung,
            value=record.intensity,
        )
        if adopted:
            record.mandated = 1
            return rung
        log_answer(world, crisis, rung, verdict=kinds.NO_VERDICT, reason=kinds.NO_MANDATE, article=law.MANDATE)
        return next_rung(world, record, rung)
    if not adopted:
        return rung_after_refusal(world, record, rung)
    conclude(world, crisis, rung)
    if proposal.matter == kinds.SUSPENDING:
        settle_seat(world, motion, adopted)
    elif proposal.matter == kinds.SANCTIONS:
        impose(world, setting, motion)
    elif is_troops(rung):
        deploy(world, setting, motion, crisis)
    elif rung == kinds.MATERIAL_AID:
        pay_aid(world, setting, motion)
        log_event(
            world,
            kinds.E_AID,
            who=record.target,
            organisation=proposal.organisation,
            crisis=record.serial,
            detail=rung,
            value=proposal.burden,
        )
    return NOTHING_MORE


@rule
def carry_motion(world, setting, motion, adopted):
    """Apply the outcome of a motion that is not attached to a crisis. Clauses 7.3, 19.1, 20.1, 20.3, 21.1, 27.2."""
    proposal = world.proposals[motion]
    organisation = proposal.organisation
    if proposal.matter == kinds.MEMBERSHIP or proposal.matter == kinds.SUSPENDING:
        settle_seat(world, motion, adopted)
    elif proposal.matter == kinds.SANCTIONS and adopted:
        impose(world, setting, motion)
    elif proposal.matter == kinds.FOREIGN_BASE:
        settle_base(world, proposal.subject, organisation, adopted)
    elif proposal.matter == kinds.RECOGNITION:
        follow(world, motion)
    elif proposal.matter == kinds.AMENDMENT and adopted:
        enact_amendment(world, motion)


@rule
def follow(world, motion):
    """Record recognition by each member that voted yes. Other members are not bound, whatever the verdict.

    Clause 12.5.
    """
    proposal = world.proposals[motion]
    for state in range(world.states.shape[0]):
        if world.votes[motion, state].choice == kinds.YES and proposal.target >= 0:
            world.pairs[state, proposal.target].recognition = 1
