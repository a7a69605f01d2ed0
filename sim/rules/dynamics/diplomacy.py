"""Apply governments' initiatives: lobbying, changes to motions, pressure, rewards, mediation and military spending.

The decision rows are the same whether they come from the model, a player or a policy. An initiative that the state cannot afford
has no effect; `sim.rules.orders.initiatives` refuses such orders in advance.
"""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import clamp, ratio, share
from sim.rules.world.calendars import has_calendar
from sim.rules.world.chronicle import log_event, schedule_wakeup
from sim.rules.world.deals import add_favour
from sim.rules.world.memberships import move_affinity, register_for_decay
from sim.rules.world.pools import clear_vote, close_decision, close_vote_decisions, crisis_slot, proposal_slot
from sim.rules.world.queries import is_in_voting_body
from sim.rules.world.rng import L_MEDIATION, derive_key, random_uniform

PRESSURE_SIGN = -1.0
MILLION = 1.0e6
"""USD in a million USD."""
SMALLEST_ARMY = 1000.0
"""Minimum army size used to price readiness, so that it is not free for a state without an army."""


@rule
def apply_due_initiatives(world, setting):
    """Apply and close every initiative that is due. `sim.rules.charter` applies membership moves."""
    today = world.now[0].day
    for line in range(world.now[0].decisions_used):
        decision = world.decisions[line]
        if decision.serial > 0 and decision.deadline <= today and decision.option > 0:
            kind = decision.kind
            if kind == kinds.LOBBY:
                lobby(world, setting, line)
            elif kind == kinds.AMEND:
                if decision.option == kinds.POSTPONE:
                    postpone(world, setting, line)
                elif decision.option >= kinds.WITHDRAW:
                    withdraw_or_insist(world, line)
                else:
                    cut_motion(world, setting, line)
            elif kind == kinds.PRESS or kind == kinds.PAY:
                put_pressure(world, setting, line)
            elif kind == kinds.MEDIATE:
                mediate(world, setting, line)
            elif kind == kinds.BUDGET:
                arm(world, setting, line)
            else:
                continue
            close_decision(world, line)


@rule
def pay_influence(world, state, points):
    """Deduct influence points from a state. Return False, deducting nothing, if it has too few."""
    if world.states[state].influence < points:
        return False
    world.states[state].influence -= points
    return True


@rule
def pay_money(world, state, millions):
    """Deduct million USD from a state's treasury. Return False, deducting nothing, if it has too little."""
    if world.states[state].treasury < millions:
        return False
    world.states[state].treasury -= millions
    return True


@rule
def lobby(world, setting, question):
    """Spend influence on one member's vote on a pending motion. The lobbying state then owes it a favour."""
    decision = world.decisions[question]
    motion = proposal_slot(world, decision.subject)
    if motion < 0 or decision.whom < 0 or not pay_influence(world, decision.state, decision.value):
        return
    world.votes[motion, decision.whom].lobbied += decision.value
    add_favour(world, decision.state, decision.whom, setting.parameters[0].lobby_debt)
    log_event(
        world,
        kinds.E_LOBBIED,
        who=decision.state,
        whom=decision.whom,
        organisation=decision.organisation,
        subject=decision.subject,
        value=decision.value,
    )


@rule
def cut_motion(world, setting, question):
    """Reduce the cost and duration of a motion at its proposer's request."""
    decision = world.decisions[question]
    motion = proposal_slot(world, decision.subject)
    if motion < 0 or world.proposals[motion].proposer != decision.state:
        return
    burden = clamp(decision.value, setting.parameters[0].lowest_burden, 1.0)
    if burden < world.proposals[motion].burden:
        world.proposals[motion].burden, world.proposals[motion].holdout = burden, 1 + decision.whom
        detail = world.proposals[motion].instrument
        log_event(
            world,
            kinds.E_AMENDED,
            who=decision.state,
            whom=decision.whom,
            organisation=decision.organisation,
            subject=decision.subject,
            crisis=world.proposals[motion].crisis,
            detail=detail,
            value=burden,
        )


@rule
def withdraw_or_insist(world, question):
    """Withdraw a motion that would fail, or log that its proposer insists on a recorded vote."""
    decision = world.decisions[question]
    motion = proposal_slot(world, decision.subject)
    if motion < 0 or world.proposals[motion].proposer != decision.state:
        return
    proposal = world.proposals[motion]
    if decision.option == kinds.WITHDRAW:
        proposal.stage = kinds.PROPOSAL_WITHDRAWN
        close_vote_decisions(world, motion)
        for state in range(world.states.shape[0]):
            world.votes[motion, state].choice = kinds.NO_CHOICE
            if not is_in_voting_body(world, motion, state):
                clear_vote(world.votes[motion, state])  # it had no vote, so its leaning is not recorded
        return
    log_event(
        world,
        kinds.E_INSISTED,
        who=decision.state,
        whom=proposal.target,
        organisation=proposal.organisation,
        crisis=proposal.crisis,
        detail=proposal.instrument,
    )


@rule
def postpone(world, setting, question):
    """Postpone a vote at the request of the proposer or the chair. Votes already cast remain valid."""
    decision = world.decisions[question]
    motion = proposal_slot(world, decision.subject)
    if motion < 0 or not pay_influence(world, decision.state, setting.parameters[0].postponement_cost):
        return
    proposal = world.proposals[motion]
    proposal.deadline += int(decision.value)
    for other in range(world.now[0].decisions_used):
        vote = world.decisions[other]
        if vote.serial > 0 and vote.kind == kinds.VOTE and vote.subject == proposal.serial:
            vote.deadline = proposal.deadline
    schedule_wakeup(world, proposal.deadline - 1)
    log_event(
        world,
        kinds.E_POSTPONED,
        who=decision.state,
        whom=proposal.target,
        organisation=proposal.organisation,
        subject=proposal.serial,
        crisis=proposal.crisis,
        detail=proposal.instrument,
        value=decision.value,
    )


@rule
def reward_price(world, setting, whom, strength):
    """Return the cost in million USD of a reward with `strength` from 0 to 1, as a share of the receiver's GDP.

    Budgets scale with the giver's economy (`economy.add_monthly_income`) and prices with the receiver's. Russia can thus sway
    Kyrgyzstan cheaply, while Kyrgyzstan's budget can sway Tajikistan but not Russia.
    """
    return setting.parameters[0].reward_share * world.states[whom].gdp / MILLION * strength


@rule
def put_pressure(world, setting, question):
    """Apply a gas cut or trade ban (negative pressure), or a discount or aid (positive pressure, which costs money)."""
    p = setting.parameters[0]
    decision = world.decisions[question]
    if decision.whom < 0:
        return
    strength = clamp(decision.value, 0.0, 1.0)
    pair = world.pairs[decision.whom, decision.state]
    if decision.kind == kinds.PAY:
        if not pay_money(world, decision.state, reward_price(world, setting, decision.whom, strength)):
            return
        pair.pressure = clamp(pair.pressure + strength, -1.0, 1.0)
        add_favour(world, decision.whom, decision.state, p.reward_debt * strength)
        move_affinity(world, decision.state, decision.whom, p.reward_affinity * strength)
    else:
        pair.pressure = clamp(pair.pressure + PRESSURE_SIGN * strength, -1.0, 1.0)
        pair.grievance = clamp(pair.grievance + p.pressure_grievance * strength, 0.0, 1.0)
        move_affinity(world, decision.state, decision.whom, -p.pressure_affinity * strength)
    register_for_decay(world, decision.whom, decision.state)
    log_event(
        world,
        kinds.E_PRESSURE,
        who=decision.state,
        whom=decision.whom,
        organisation=decision.organisation,
        detail=decision.option,
        value=strength,
    )


@rule
def mediate(world, setting, question):
    """Attempt mediation. Success de-escalates the conflict and leaves the target in the mediator's debt.

    A state with a calendar earns no debt, since it wins votes only at its visits.
    """
    p = setting.parameters[0]
    decision = world.decisions[question]
    crisis = crisis_slot(world, decision.subject)
    if (
        crisis < 0
        or world.crises[crisis].stage != kinds.CRISIS_OPEN
        or not pay_influence(world, decision.state, p.mediation_cost)
    ):
        return
    record = world.crises[crisis]
    mediator = world.states[decision.state].number
    occasion = derive_key(record.occasion, 2, (world.now[0].day - record.opened) // 7)
    success = (
        random_uniform(world.now[0].seed, L_MEDIATION, occasion, mediator, world.states[record.target].number)
        < p.mediation_success
    )
    if success:
        if record.theatre >= 0:
            theatre = world.theatres[record.theatre]
            theatre.mediation = share(theatre.mediation + p.mediation_effect)
        else:
            record.intensity = record.intensity * (1.0 - p.mediation_effect)
        if not has_calendar(world, decision.state):
            add_favour(world, record.target, decision.state, p.reward_debt)
    log_event(
        world,
        kinds.E_MEDIATED,
        who=decision.state,
        whom=record.target,
        organisation=decision.organisation,
        crisis=record.serial,
        detail=int(success),
        value=record.intensity,
    )


@rule
def arm(world, setting, question):
    """Convert money into readiness at a price per soldier, so the same sum does more for a small army."""
    p = setting.parameters[0]
    decision = world.decisions[question]
    if pay_money(world, decision.state, decision.value):
        state = world.states[decision.state]
        gain = ratio(decision.value * MILLION, p.readiness_cost * max(SMALLEST_ARMY, state.active_military))
        state.readiness = clamp(state.readiness + gain, 0.0, 1.0)
        log_event(
            world,
            kinds.E_BUDGET,
            who=decision.state,
            organisation=decision.organisation,
            detail=decision.option,
            value=decision.value,
        )
