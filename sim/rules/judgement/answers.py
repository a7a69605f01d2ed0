"""Supply the model's answer to every decision that is due today and still unanswered."""

from sim.rules.compiler import rule
from sim.rules.judgement.appeal import judge_appeal
from sim.rules.judgement.consent import judge_consent
from sim.rules.judgement.contribution import judge_contribution
from sim.rules.judgement.escalation import judge_escalation, judge_reaction
from sim.rules.judgement.membership import judge_invitation, judge_renewal
from sim.rules.judgement.own_help import judge_own_help, judge_price
from sim.rules.judgement.pledges import SURELY, pledge
from sim.rules.judgement.ratification import judge_ratification, weigh_amendment
from sim.rules.judgement.request import sought_by_target
from sim.rules.judgement.vote import judge_vote, leader_leaning, note_position
from sim.rules.vocab import kinds
from sim.rules.world.consultation import begin_decision, end_question, note_chance
from sim.rules.world.pools import crisis_slot, deployment_slot, proposal_slot
from sim.rules.world.queries import is_in_voting_body, is_member, is_ratification
from sim.rules.world.rng import derive_key
from sim.rules.world.row_types import SettingRows, WorldRows


@rule
def answer_due(world, setting):
    """Answer all decisions that are due, in slot order.

    The votes on one motion are adjacent, so the leading power's leaning is computed once per motion.
    """
    today, subject, motion, lead = world.now[0].day, 0, -1, 0.0
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        if decision.serial > 0 and decision.deadline <= today:
            if decision.kind == kinds.VOTE:
                if decision.subject != subject:
                    subject, motion = decision.subject, proposal_slot(world, decision.subject)
                    lead = leader_leaning(world, setting, motion) if motion >= 0 else 0.0
                    if motion >= 0 and world.proposals[motion].matter == kinds.AMENDMENT:
                        weigh_for_bystanders(world, setting, motion)
                if motion >= 0:
                    answer_vote(world, setting, question, motion, lead)
            elif decision.option < 0:
                answer(world, setting, question)
            if decision.kind == kinds.APPEAL and decision.option == kinds.NO_INSTRUMENT:
                note_need(world, setting, decision.subject)


@rule
def weigh_for_bystanders(world: WorldRows, setting: SettingRows, motion: int) -> None:
    """Let the members that have no seat in the body that votes on an amendment judge it, since they too must ratify it."""
    for state in range(world.states.shape[0]):
        if is_member(world, world.proposals[motion].organisation, state) and not is_in_voting_body(world, motion, state):
            weigh_amendment(world, setting, motion, state)


@rule
def note_need(world: WorldRows, setting: SettingRows, serial: int) -> None:
    """Record what a target that stays silent would have asked for, because a council offers it no more."""
    crisis = crisis_slot(world, serial)
    if crisis >= 0:
        world.crises[crisis].needed = sought_by_target(world, setting, crisis)


@rule
def answer_vote(world, setting, question, motion, lead):
    """Evaluate a vote. Its terms are stored even if a player has already chosen."""
    decision = world.decisions[question]
    is_asked = decision.option < 0 and world.votes[motion, decision.state].choice != kinds.BARRED
    row = begin_decision(world, question) if is_asked else -1
    choice = judge_vote(world, setting, motion, decision.state, lead)
    if row >= 0:
        world.question_votes[row] = world.votes[motion, decision.state]
        end_question(world)
    if decision.option == kinds.YES:
        pledge(world, setting, motion, decision.state, SURELY)
    decision.probability = world.votes[motion, decision.state].probability
    if decision.option < 0:
        decision.option = choice
        decision.chosen_by = kinds.BY_JUDGEMENT
    note_position(world, setting, motion, decision.state, decision.option)


@rule
def answer(world, setting, question):
    """Answer a decision other than a vote."""
    decision = world.decisions[question]
    if decision.kind == kinds.CHOOSE:
        return  # the scenario's own weights decide (`sim.rules.script.choices`)
    option, probability = 0, 0.0
    begin_decision(world, question)
    if decision.kind == kinds.APPEAL:
        crisis = crisis_slot(world, decision.subject)
        if crisis >= 0:
            option, probability = judge_appeal(world, setting, crisis, decision.legal)
    elif decision.kind == kinds.CONTRIBUTE:
        crisis = deployment_slot(world, decision.subject)
        if crisis >= 0:
            option, probability = judge_contribution(world, setting, crisis, decision.state)
    elif decision.kind == kinds.OWN_HELP:
        crisis = crisis_slot(world, decision.subject)
        if crisis >= 0:
            option, probability = judge_own_help(world, setting, crisis, decision.state)
    elif decision.kind == kinds.PRICE:
        crisis = crisis_slot(world, decision.subject)
        if crisis >= 0:
            option, probability = judge_price(world, setting, crisis, decision.whom, decision.value)
    elif decision.kind == kinds.CONSENT:
        option, probability = answer_consent(world, setting, question)
    elif decision.kind == kinds.ESCALATE:
        crisis = crisis_slot(world, decision.subject)
        option = kinds.HOLD
        if crisis >= 0 and decision.organisation >= 0:
            option, probability = judge_reaction(world, setting, crisis)
        elif crisis >= 0:
            step = (world.now[0].day - world.crises[crisis].opened) // 7
            option, probability = judge_escalation(world, setting, crisis, step)
    elif decision.kind == kinds.RENEW:
        cause = derive_key(world.organisations[decision.organisation].number, decision.subject, 0)
        if is_ratification(decision):
            option, probability = judge_ratification(world, setting, decision, cause)
        else:
            option, probability = judge_renewal(world, setting, decision.organisation, decision.state, cause)
    elif decision.kind == kinds.CHANGE_MEMBERSHIP:
        cause = derive_key(world.organisations[decision.organisation].number, decision.opened, 1)
        option, probability = judge_invitation(
            world, setting, decision.organisation, state=decision.state, cause=cause, legal=decision.legal
        )
    elif decision.kind == kinds.SIGN_TREATY:
        cause = derive_key(world.organisations[decision.organisation].number, 0, 2)
        legal = 1 << kinds.APPLY
        move, probability = judge_invitation(
            world, setting, decision.organisation, state=decision.state, cause=cause, legal=legal
        )
        option = 1 if move == kinds.APPLY else 0
    if decision.kind != kinds.APPEAL and decision.kind != kinds.ESCALATE:  # these two record their own chances
        note_chance(world, kinds.APPLY if decision.kind == kinds.CHANGE_MEMBERSHIP else 1, probability)
    end_question(world)
    if (decision.legal >> option) & 1 == 0:
        option = lowest_lawful(decision.legal)
    decision.option = option
    decision.probability = probability
    decision.chosen_by = kinds.BY_JUDGEMENT


@rule
def lowest_lawful(legal):
    """Return the lowest option in a bit mask: the fallback when the law bars a government's preferred option."""
    option = 0
    while legal >> option > 0:
        if (legal >> option) & 1 == 1:
            return option
        option += 1
    return 0


@rule
def answer_consent(world, setting, question):
    """Decide on consent to a force in a crisis (`organisation` >= 0) or to a base (`organisation` -1)."""
    decision = world.decisions[question]
    host = decision.state
    if decision.organisation >= 0:
        crisis = crisis_slot(world, decision.subject)
        if crisis < 0:
            return 0, 0.0
        record = world.crises[crisis]
        guest = world.organisations[decision.organisation].leading
        return judge_consent(
            world, setting, host, guest=guest, need=record.intensity, subject=record.occasion, attempt=record.appeals
        )
    base = world.bases[decision.subject]
    return judge_consent(world, setting, host, guest=base.holder, need=0.0, subject=base.number, attempt=0)
