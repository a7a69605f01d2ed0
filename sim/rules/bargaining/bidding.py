"""Computer states bid for votes on the eve of a count: the sponsor for a yes, and the strongest opponent for a no.

Each buys the votes that add most to its chance per unit of price, and stops when the outcome is likely enough. Under consensus
that means every doubtful member; under a ballot, only the cheapest majority.
"""

from sim.rules.bargaining import prices
from sim.rules.bargaining.obstacles import payment_obstacle, request_obstacle, takes_cash
from sim.rules.bargaining.offers import BID, draft, submit
from sim.rules.bargaining.wants import want
from sim.rules.compiler import rule
from sim.rules.judgement.headcount import chance_of_adoption, expected, has_a_say
from sim.rules.judgement.terms import can_block, is_war
from sim.rules.vocab import deals, kinds
from sim.rules.vocab.arithmetic import ratio
from sim.rules.world.calendars import visits_left
from sim.rules.world.deals import is_paid_in_money
from sim.rules.world.pools import crisis_slot
from sim.rules.world.queries import is_ruling
from sim.rules.world.rng import L_DEAL, derive_key, random_uniform
from sim.rules.world.row_types import SettingRows, WorldRows

MOST_BIDS = 3
"""Bids that one state makes on one motion."""
BID_STEPS, MARGIN_STEP = 3, 0.75
"""A bid is tried with the full margin, a quarter of it, and half of it below the expected price."""
WITHIN_REACH = 0.5
"""Computer states bid for waverers: for prices up to this share of the most that a payment can be worth. An assumption."""


@rule
def bid_for_votes(world: WorldRows, setting: SettingRows) -> None:
    """On the day before a vote, let its sponsor and its strongest opponent offer deals to pivotal members."""
    if setting.parameters[0].bargaining == 0.0:
        return
    for motion in range(world.now[0].proposals_used):
        proposal = world.proposals[motion]
        is_tomorrow = proposal.serial > 0 and proposal.stage == kinds.PROPOSAL_OPEN and proposal.deadline == world.now[0].day + 1
        is_worth_buying = proposal.instrument != kinds.CONSULTATION and not is_ruling(proposal)
        if is_tomorrow and is_worth_buying and not is_being_withdrawn(world, proposal.serial):
            prices.poll(world, setting, motion)
            campaign(world, setting, motion, proposal.proposer, deals.YES)
            campaign(world, setting, motion, opponent_of(world, motion), deals.NO)


@rule
def is_being_withdrawn(world: WorldRows, serial: int) -> bool:
    """Return True if a motion's sponsor has decided to withdraw it."""
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        if decision.serial > 0 and decision.kind == kinds.AMEND and decision.subject == serial:
            if decision.option == kinds.WITHDRAW:
                return True
    return False


@rule
def opponent_of(world: WorldRows, motion: int) -> int:
    """Return the state that would pay to defeat a motion, or -1: the one that it accuses, else the member most against it.

    A member with a veto has no need to pay. An attacker pays only to stop arms and troops: words and observers do not hinder it,
    and its standing influence on the members is already in their votes (`ties_to_aggressor`).
    """
    proposal = world.proposals[motion]
    crisis, found, lowest = crisis_slot(world, proposal.crisis), -1, 0.0
    if crisis >= 0:
        is_hindered = kinds.MATERIAL_AID <= proposal.instrument <= kinds.COLLECTIVE_DEFENCE
        if is_hindered and is_war(world.crises[crisis].kind):  # a covert sponsor stays covert
            found = world.crises[crisis].aggressor
    elif proposal.matter == kinds.DECLARATION:
        found = proposal.subject
    if found < 0:
        for state in range(world.states.shape[0]):
            if world.votes[motion, state].utility < lowest and world.states[state].played == 0:
                found, lowest = state, world.votes[motion, state].utility
    if found >= 0 and has_a_say(world, motion, found) and can_block(world, proposal.organisation, proposal.matter, found):
        return -1
    return found


@rule
def campaign(world: WorldRows, setting: SettingRows, motion: int, buyer: int, term: int) -> None:
    """Let a computer state bid for votes of one kind (`deals.YES` or `deals.NO`) while that is worth the price."""
    if buyer < 0 or world.states[buyer].played == 1 or world.states[buyer].present == 0:
        return
    p, proposal = setting.parameters[0], world.proposals[motion]
    u = random_uniform(world.now[0].seed, L_DEAL, derive_key(proposal.occasion, term, BID), world.states[buyer].number, 0)
    wish = prices.stake(world, setting, motion, buyer) * (1.0 if term == deals.YES else -1.0)
    for _ in range(MOST_BIDS):
        if u >= p.deal_will * wish or visits_left(world, buyer) == 0:
            return
        chance = chance_of_adoption(world, setting, motion)
        seller, gain, price = cheapest_vote(world, setting, motion, buyer, term=term, chance=chance)
        if seller < 0 or u >= p.deal_will * wish * gain:
            return
        give, money = affordable_payment(world, setting, motion, buyer, seller, get=term, price=price, benefit=wish * gain)
        if give == deals.NOTHING:
            return
        deal = draft(
            world, setting, proposal.organisation, buyer, seller, proposer=buyer, give=give, get=term, subject=proposal.serial,
            money=money,
        )  # fmt: skip
        submit(world, setting, deal)
        prices.poll(world, setting, motion)


@rule
def affordable_payment(
    world: WorldRows, setting: SettingRows, motion: int, buyer: int, seller: int, get: int, price: float, benefit: float
) -> tuple[int, float]:
    """Return (term, money) of a payment that costs a buyer less than its benefit; `deals.NOTHING` if there is none.

    A buyer that cannot afford the usual margin bids lower, since a refusal costs it little.
    """
    margin = setting.parameters[0].deal_margin
    for step in range(BID_STEPS):
        worth = price + margin * (1.0 - MARGIN_STEP * step)
        give, money, cost = cheapest_payment(world, setting, motion, buyer, seller, get=get, worth=worth)
        if give != deals.NOTHING and cost <= benefit:
            return give, money
    return deals.NOTHING, 0.0


@rule
def campaign_gain(world: WorldRows, setting: SettingRows, motion: int, seller: int, term: int, chance: float) -> float:
    """Return what a vote adds to a campaign, in probability. `chance` is that of adoption without it.

    Vetoes are complements: lifting one is worth more once the others are lifted. A veto therefore counts at the mean of its
    effect today and its effect as the last obstacle.
    """
    proposal, today = world.proposals[motion], prices.swing(world, setting, motion, seller, term=term, present=chance)
    if term == deals.NO or not can_block(world, proposal.organisation, proposal.matter, seller):
        return today
    _, bearable = expected(world, setting, motion, seller)
    return max(today, (today + 1.0 - bearable) / 2.0)


@rule
def has_approached(world: WorldRows, buyer: int, seller: int, serial: int) -> bool:
    """Return True if two states have already bargained over a vote on a motion."""
    for deal in range(world.now[0].deals_used):
        record = world.deals[deal]
        if record.giver == buyer and record.taker == seller and world.promises[deal, deals.GET].subject == serial:
            return True
    return False


@rule
def cheapest_vote(
    world: WorldRows, setting: SettingRows, motion: int, buyer: int, term: int, chance: float
) -> tuple[int, float, float]:
    """Return (member, gain in probability, reservation price) of the best vote to buy; the member is -1 if there is none.

    `chance` is that of adoption. If the outcome looks safe, only a played state's vote is still in doubt, since the head count
    cannot predict it.
    """
    p, proposal = setting.parameters[0], world.proposals[motion]
    is_safe = (chance if term == deals.YES else 1.0 - chance) >= p.deal_enough
    found, best, best_gain, best_price = -1, 0.0, 0.0, 0.0
    for seller in range(world.states.shape[0]):
        if seller == buyer or (is_safe and world.states[seller].played == 0) or not has_a_say(world, motion, seller):
            continue
        obstacle = request_obstacle(world, setting, proposal.organisation, buyer, seller, term=term, subject=proposal.serial)
        if obstacle != deals.NO_OBSTACLE or has_approached(world, buyer, seller, proposal.serial):
            continue
        price = prices.reluctance(world, setting, proposal.organisation, seller, term=term, subject=proposal.serial)
        price += prices.leverage(world, setting, seller, term, proposal.serial) - prices.relations(world, setting, seller, buyer)
        price = max(0.0, price)
        if price >= WITHIN_REACH * p.deal_most_worth:
            continue
        gain = campaign_gain(world, setting, motion, seller, term=term, chance=chance)
        gain *= prices.compliance(world, setting, motion, buyer, seller, term=term, worth=price + p.deal_margin)
        if gain > best * (price + p.deal_margin):
            found, best, best_gain, best_price = seller, ratio(gain, price + p.deal_margin), gain, price
    return found, best_gain, best_price


@rule
def cheapest_payment(
    world: WorldRows, setting: SettingRows, motion: int, buyer: int, seller: int, get: int, worth: float
) -> tuple[int, float, float]:
    """Return (term, money, cost to the buyer) of the cheapest payment with a given worth; `deals.NOTHING` if it has none.

    `get` is the vote that is bought. A promise has to be worth enough without cash.
    """
    found, spent, lowest, organisation = deals.NOTHING, 0.0, 0.0, world.proposals[motion].organisation
    purse = world.states[buyer].treasury if takes_cash(world, setting, motion, seller, get) else 0.0
    for term in range(deals.MONEY, deals.BASE_CLOSED + 1):
        if term == deals.SHORTER_MANDATE and world.states[seller].played == 0:
            continue  # only a player must be asked whether it is a holdout: `sim.rules.judgement.holdouts` sounds out the rest
        if payment_obstacle(world, setting, organisation, buyer, seller, term=term, motion=motion) == deals.NO_OBSTACLE:
            fixed, rate = prices.terms_of_payment(world, setting, organisation, buyer, seller, term=term, motion=motion)
            money = ratio(max(0.0, worth - fixed), rate)
            _, subject, value = want(world, setting, organisation, seller, term, motion=motion, giver=buyer)
            cost = prices.promise_cost(world, setting, organisation, buyer, term, subject=subject, value=value)
            cost += ratio(money, prices.unit_price(world, setting, buyer))
            is_affordable = 0.0 < money <= purse if is_paid_in_money(term) else money == 0.0
            if is_affordable and (found == deals.NOTHING or cost < lowest):
                found, spent, lowest = term, money, cost
    return found, spent, lowest
