"""Propose a deal, and answer one. Players and computer states use the same functions."""

from sim.rules.bargaining import prices
from sim.rules.bargaining.obstacles import request_obstacle
from sim.rules.bargaining.wants import want
from sim.rules.compiler import rule
from sim.rules.judgement.headcount import chance_of_adoption
from sim.rules.vocab import deals, kinds
from sim.rules.vocab.arithmetic import clamp, logistic, ratio
from sim.rules.vocab.calendar import year_of
from sim.rules.world.calendars import use_visit
from sim.rules.world.consultation import advance_answer, begin_question, end_question, is_consulted, note_chance, note_deal
from sim.rules.world.deals import NO_OR_YES, is_vote, log_deal, open_deal, refuse, set_term, strike
from sim.rules.world.gauges import charge_gauges
from sim.rules.world.pools import open_decision, proposal_slot
from sim.rules.world.rng import L_DEAL, derive_key, random_uniform
from sim.rules.world.row_types import SettingRows, WorldRows

ANSWER_DAYS = 7
"""Days that a played state has to answer an offer that no other decision depends on."""
LEAST_WORTH = 0.01
"""The worth of a token payment, in logits. It is above 0, which stands for a promise without a price."""
ANSWER, BID, KEEPING, TABLING = range(4)
"""RNG steps of bargaining."""


@rule
def motion_of(world: WorldRows, term: int, subject: int) -> int:
    """Return the index of the motion on which a vote is requested, or -1 for any other request."""
    return proposal_slot(world, subject) if is_vote(term) else -1


@rule
def draft(
    world: WorldRows,
    setting: SettingRows,
    organisation: int,
    buyer: int,
    seller: int,
    proposer: int,
    give: int,
    get: int,
    subject: int,
    money: float,
) -> int:
    """Record an offer with the motives of the state that is to answer it. Return its index.

    The offer must have no obstacle. For a vote, this requires `prices.poll`.
    """
    deal = open_deal(world, setting, buyer, taker=seller, proposer=proposer, organisation=organisation, money=money)
    _, wanted, value = want(world, setting, organisation, seller, give, motion=motion_of(world, get, subject), giver=buyer)
    set_term(world, setting, deal, deals.GIVE, term=give, subject=wanted, value=value)
    set_term(world, setting, deal, deals.GET, term=get, subject=subject, value=0.0)
    appraise(world, setting, deal)
    return deal


@rule
def appraise(world: WorldRows, setting: SettingRows, deal: int) -> None:
    """Write an offer's motives and its probability of acceptance.

    A seller sets the payment against its reservation price. A buyer that faces a demand sets the vote's expected benefit against
    the cost, and resists paying more than the going price.
    """
    p, record = setting.parameters[0], world.deals[deal]
    give, get = world.promises[deal, deals.GIVE], world.promises[deal, deals.GET]
    organisation, buyer, seller, motion = record.organisation, record.giver, record.taker, motion_of(world, get.term, get.subject)
    fixed, rate = prices.terms_of_payment(world, setting, organisation, buyer, seller, term=give.term, motion=motion)
    worth = fixed + rate * record.money
    give.worth = get.worth = clamp(worth, LEAST_WORTH, p.deal_most_worth)
    get.compensated = prices.reluctance(world, setting, organisation, seller, term=get.term, subject=get.subject)
    rent = prices.leverage(world, setting, seller, get.term, get.subject)
    if record.proposer == buyer:
        record.motive_worth, record.motive_reluctance, record.motive_leverage = (
            min(p.deal_most_worth, worth),
            -get.compensated,
            -rent,
        )
        record.motive_relations = prices.relations(world, setting, seller, buyer)
    else:
        wish = prices.stake(world, setting, motion, buyer) * (1.0 if get.term == deals.YES else -1.0)
        cost = prices.promise_cost(world, setting, organisation, buyer, give.term, subject=give.subject, value=give.value)
        swing = prices.swing(world, setting, motion, seller, term=get.term, present=chance_of_adoption(world, setting, motion))
        benefit = wish * swing * world.states[seller].reputation / prices.MIDDLING
        record.motive_worth = min(benefit, 2.0 * p.deal_margin) if wish > 0.0 else wish - p.deal_margin
        record.motive_reluctance = -cost - ratio(record.money, prices.unit_price(world, setting, buyer))
        record.motive_leverage = -max(0.0, worth - get.compensated - rent)
        record.motive_relations = min(0.0, prices.relations(world, setting, buyer, seller))
    utility = record.motive_worth + record.motive_reluctance + record.motive_leverage + record.motive_relations
    record.probability = logistic(p.deal_sharpness * utility)


@rule
def submit(world: WorldRows, setting: SettingRows, deal: int) -> None:
    """Put an offer to the other state, which uses a visit. A computer state answers at once; a played one gets a decision."""
    record, get = world.deals[deal], world.promises[deal, deals.GET]
    other = record.taker if record.proposer == record.giver else record.giver
    use_visit(world, record.proposer)
    if world.states[other].played == 0:
        conclude(world, setting, deal, reply(world, deal, other))
        return
    deadline = world.now[0].day + ANSWER_DAYS
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        is_meant = (
            decision.kind == kinds.VOTE if is_vote(get.term) else decision.kind == kinds.CONTRIBUTE and get.term == deals.TROOPS
        )
        if decision.serial > 0 and is_meant and decision.subject == get.subject:
            deadline = decision.deadline
    log_deal(world, deal, kinds.E_OFFER if record.proposer == record.giver else kinds.E_DEMAND, record.proposer)
    question = open_decision(
        world, other, kind=kinds.DEAL, subject=record.number, organisation=record.organisation, deadline=deadline, legal=NO_OR_YES
    )
    if question >= 0:
        decision = world.decisions[question]
        decision.whom, decision.value, decision.probability = record.proposer, record.money, record.probability


@rule
def reply(world: WorldRows, deal: int, state: int) -> bool:
    """Return a computer state's immediate answer to an offer: the one that its agent gave in advance, else the built-in one."""
    record = world.deals[deal]
    given = advance_answer(world, kinds.REPLY, state, record.number, record.proposer)
    if given >= 0:
        return given == 1
    if is_consulted(world, state, kinds.DEAL):
        row = begin_question(
            world, kinds.DEAL, state, record.number, whom=record.proposer, organisation=record.organisation, legal=NO_OR_YES
        )
        note_deal(world, row, deal)
        note_chance(world, 1, record.probability)
        end_question(world)
    return accepts(world, deal)


@rule
def accepts(world: WorldRows, deal: int) -> bool:
    """Return a government's answer to an offer.

    The random number stands for its true reservation price. It is keyed by the request, so repeating an offer changes nothing
    and only a better one can succeed.
    """
    record, get = world.deals[deal], world.promises[deal, deals.GET]
    motion = motion_of(world, get.term, get.subject)
    cause = derive_key(world.organisations[record.organisation].number, year_of(world.now[0].day), ANSWER)
    if motion >= 0:
        cause = world.proposals[motion].occasion
    giver, taker = world.states[record.giver].number, world.states[record.taker].number
    u = float(random_uniform(world.now[0].seed, L_DEAL, derive_key(cause, get.term, ANSWER), giver, taker))
    return u < record.probability


@rule
def standing_obstacle(world: WorldRows, setting: SettingRows, deal: int) -> int:
    """Return why a waiting offer can no longer be accepted, or `deals.NO_OBSTACLE`."""
    record, get = world.deals[deal], world.promises[deal, deals.GET]
    giver = world.states[record.giver]
    if giver.present == 0 or world.states[record.taker].present == 0 or giver.treasury < record.money:
        return deals.CANNOT_DELIVER
    found = request_obstacle(world, setting, record.organisation, record.giver, record.taker, term=get.term, subject=get.subject)
    return deals.NO_OBSTACLE if found == deals.TOO_MANY else found


@rule
def conclude(world: WorldRows, setting: SettingRows, deal: int, is_accepted: bool) -> None:
    """Strike an offer if it is accepted and still possible; otherwise record its refusal, which costs the proposer face."""
    if is_accepted and standing_obstacle(world, setting, deal) == deals.NO_OBSTACLE:
        strike(world, setting, deal)
        for side in range(2):
            office, independence = prices.bill_of_deal(world, setting, deal, side)
            charge_gauges(world, world.promises[deal, side].debtor, office, independence)
    else:
        proposer = world.states[world.deals[deal].proposer]
        proposer.influence = max(0.0, proposer.influence - setting.parameters[0].deal_influence)
        refuse(world, deal)
