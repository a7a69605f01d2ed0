"""Initiatives that governments take monthly or while a motion is pending. Each is lawful, has a cost and is a decision row.

`sim.rules.dynamics.diplomacy` applies these rows in the same way as those from a player or a policy. `sim.rules.charter` applies
membership moves. Player-controlled states take no automatic initiatives.
"""

from sim.rules.compiler import rule
from sim.rules.judgement.headcount import is_hopeless, wants_it_on_record
from sim.rules.judgement.holdouts import holdout_won_by_cut
from sim.rules.judgement.membership import consider_membership, move_rng_key
from sim.rules.judgement.position import is_contested
from sim.rules.judgement.vote import leader_leaning, weigh
from sim.rules.vocab import deals, kinds
from sim.rules.vocab.arithmetic import hazard_probability
from sim.rules.vocab.calendar import week_of
from sim.rules.world.calendars import is_chapter, needs_visit, use_visit, visits_left
from sim.rules.world.pools import crisis_slot, open_decision
from sim.rules.world.queries import is_member, is_ruling
from sim.rules.world.rng import L_LOBBY, L_MEDIATION, L_PRESSURE, derive_key, partial_key, random_uniform, uniform_for_key

MONTH = 1.0 / 12.0
BUDGET_STEP = len(kinds.PRESSURES)
"""RNG step that separates budget decisions from each kind of pressure."""


@rule
def take_monthly_initiatives(world, setting):
    """Let governments decide on membership in the focus organisation, pressure and rewards, mediation and budgets."""
    focus = world.now[0].focus
    asking, applying = move_rng_key(world, kinds.ASK_SUSPENSION), move_rng_key(world, kinds.APPLY)
    budgets = weekly_rng_key(world, L_PRESSURE, BUDGET_STEP)
    for state in range(world.states.shape[0]):
        if world.states[state].present == 1 and world.states[state].played == 0:
            consider_membership(world, setting, focus, state=state, asking=asking, applying=applying)
            consider_budget(world, setting, state, budgets)
    leading = world.organisations[focus].leading
    if leading >= 0 and world.states[leading].played == 0:
        cuts = weekly_rng_key(world, L_PRESSURE, kinds.GAS_CUT)
        discounts = weekly_rng_key(world, L_PRESSURE, kinds.PRICE_DISCOUNT)
        for state in range(world.states.shape[0]):
            if state != leading and is_member(world, focus, state):
                consider_pressure(world, setting, focus, leading=leading, state=state, cuts=cuts, discounts=discounts)
        consider_mediation(world, setting, focus, leading)


@rule
def act(world, state, kind, organisation, subject=0, whom=-1, option=1, value=0.0):
    """Record an initiative as an already answered decision, to be applied today. Drop it if it lacks a visit."""
    if needs_visit(world, state, kind, whom):
        if visits_left(world, state) == 0:
            return
        use_visit(world, state)
    question = open_decision(
        world, state, kind=kind, subject=subject, organisation=organisation, deadline=world.now[0].day, legal=1 << option
    )
    if question >= 0:
        decision = world.decisions[question]
        decision.whom = whom
        decision.option = option
        decision.value = value
        decision.chosen_by = kinds.BY_JUDGEMENT


@rule
def weekly_rng_key(world, kind, step):
    """Return the RNG key that all states share for one step in the current week."""
    return partial_key(world.now[0].seed, kind, derive_key(week_of(world.now[0].day), step, 0))


@rule
def strikes(u, rate):
    """Return True if an event with this annual rate occurs this month, given the uniform number `u`.

    The probability never exceeds rate times time, so most calls skip the exponential.
    """
    return u < rate * MONTH and u < hazard_probability(rate, MONTH)


@rule
def occurs_for_pair(world, key, who, whom, rate):
    """Return True if an event with this annual rate occurs this month for a pair of states. `key` is from `weekly_rng_key`."""
    return strikes(uniform_for_key(key, world.states[who].number, world.states[whom].number), rate)


@rule
def consider_pressure(world, setting, organisation, leading, state, cuts, discounts):
    """Let the leading power pressure a disaffected member or reward a loyal one.

    `cuts` and `discounts` are the RNG keys for the two actions, shared by all members.
    """
    p = setting.parameters[0]
    pair = world.pairs[state, leading]
    if pair.pressure != 0.0:
        return
    drifting = world.seats[organisation, state].grievance >= p.press_grievance
    if drifting and occurs_for_pair(world, cuts, leading, state, p.press_rate * pair.dependence):
        act(world, leading, kind=kinds.PRESS, organisation=organisation, whom=state, option=kinds.GAS_CUT, value=p.press_strength)
    elif not drifting and world.states[leading].treasury >= p.pay_cost:
        if occurs_for_pair(world, discounts, leading, state, p.pay_rate * max(0.0, pair.affinity)):
            act(
                world,
                leading,
                kind=kinds.PAY,
                organisation=organisation,
                whom=state,
                option=kinds.PRICE_DISCOUNT,
                value=p.pay_strength,
            )


@rule
def consider_mediation(world, setting, organisation, leading):
    """Let the leading power offer to mediate in a conflict between members."""
    p = setting.parameters[0]
    if world.states[leading].influence < p.mediate_cost:
        return
    key = weekly_rng_key(world, L_MEDIATION, 0)
    for crisis in range(world.now[0].crises_used):
        record = world.crises[crisis]
        if record.stage == kinds.CRISIS_OPEN and record.aggressor >= 0 and record.aggressor != leading:
            between = is_member(world, organisation, record.aggressor) and is_member(world, organisation, record.target)
            if between and occurs_for_pair(world, key, leading, record.target, p.mediate_rate):
                act(world, leading, kind=kinds.MEDIATE, subject=record.serial, organisation=organisation, whom=record.target)
                return


@rule
def consider_budget(world, setting, state, key):
    """Let a government that fears attack spend money on readiness, at a rate that grows with its greatest perceived threat."""
    p = setting.parameters[0]
    record = world.states[state]
    if record.treasury < p.budget_cost:
        return
    u = uniform_for_key(key, record.number, record.number)
    if u >= p.budget_rate * MONTH:  # fear is at most 1, so the actual rate cannot be higher
        return
    fear = 0.0
    for other in range(world.states.shape[0]):
        fear = max(fear, world.pairs[state, other].threat)
    if strikes(u, p.budget_rate * fear):
        act(world, state, kind=kinds.BUDGET, organisation=world.now[0].focus, value=p.budget_cost)


@rule
def work_on_motions(world, setting):
    """On the day before a vote, let the sponsor estimate support and then lobby, reduce the request or withdraw the motion."""
    tomorrow = world.now[0].day + 1
    for motion in range(world.now[0].proposals_used):
        proposal = world.proposals[motion]
        if proposal.serial > 0 and proposal.stage == kinds.PROPOSAL_OPEN and proposal.deadline == tomorrow:
            sponsor, is_word = proposal.proposer, proposal.matter == kinds.DECLARATION and proposal.crisis > 0
            crisis = crisis_slot(world, proposal.crisis)
            is_settled = is_contested(world.crises[crisis], proposal) if crisis >= 0 else is_ruling(proposal)
            is_negotiable = (proposal.matter <= kinds.AID or is_word) and not is_settled
            is_negotiable = is_negotiable and not is_chapter(world, setting, proposal.crisis)  # it must come to the vote
            if sponsor >= 0 and world.states[sponsor].played == 0 and is_negotiable:
                work_on_motion(world, setting, motion, sponsor)


@rule
def work_on_motion(world, setting, motion, sponsor):
    """Lobby the most doubtful voter if that may help, and scale down a motion for a member that would block it.

    A hopeless motion is withdrawn, unless the sponsor wants the refusal on record.
    """
    p = setting.parameters[0]
    proposal = world.proposals[motion]
    lead, leading = leader_leaning(world, setting, motion), world.organisations[proposal.organisation].leading
    voter, doubt = -1, p.lobby_doubt_high
    for state in range(world.states.shape[0]):
        if is_member(world, proposal.organisation, state):
            weigh(world, setting, motion, state, 0.0 if state == leading else lead)
            if state != sponsor and world.votes[motion, state].probability < doubt:
                voter, doubt = state, world.votes[motion, state].probability
    if voter >= 0 and is_hopeless(world, setting, motion):
        insists = wants_it_on_record(world, setting, motion, sponsor)
        way = kinds.INSIST if insists else kinds.WITHDRAW
        act(world, sponsor, kind=kinds.AMEND, subject=proposal.serial, organisation=proposal.organisation, option=way)
        return
    if proposal.matter == kinds.DECLARATION:
        return  # no influence is spent on declarations
    may_cut = proposal.burden == 1.0 and proposal.business != deals.RENEWAL
    holdout = holdout_won_by_cut(world, setting, motion) if may_cut else -1
    if holdout >= 0:
        act(
            world, sponsor, kind=kinds.AMEND, subject=proposal.serial, organisation=proposal.organisation, whom=holdout,
            value=p.amend_burden,
        )  # fmt: skip
    affordable = world.states[sponsor].influence >= p.lobby_cost + p.lobby_reserve
    if voter >= 0 and affordable and doubt >= p.lobby_doubt_low:
        u = random_uniform(
            world.now[0].seed, L_LOBBY, proposal.occasion, world.states[sponsor].number, world.states[voter].number
        )
        if u < p.lobby_will:
            act(
                world,
                sponsor,
                kind=kinds.LOBBY,
                subject=proposal.serial,
                organisation=proposal.organisation,
                whom=voter,
                value=p.lobby_cost,
            )
