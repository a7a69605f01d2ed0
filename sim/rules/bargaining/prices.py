"""What a payment is worth, what a request costs, and how far one vote decides a motion. All values are in logits.

A seller has a reservation price that others know only roughly. It covers the seller's reluctance and, as far as its vote is
pivotal, a rent. Promises are discounted by the reputation of the state that makes them.
"""

from sim.rules.bargaining.wants import MODERATE, want
from sim.rules.charter.charter_12_decisions import note_bars
from sim.rules.compiler import rule
from sim.rules.judgement.attachment import tie
from sim.rules.judgement.contribution import chance_at, contribution_utility
from sim.rules.judgement.headcount import chance_of_adoption
from sim.rules.judgement.interests import clause_interest
from sim.rules.judgement.motives import abstention_band
from sim.rules.judgement.terms import can_block
from sim.rules.judgement.vote import leader_leaning, leaning_of, weigh
from sim.rules.vocab import deals, kinds
from sim.rules.vocab.arithmetic import clamp, exp, log, logistic, ratio
from sim.rules.world.deals import MILLION, is_base, is_paid_in_money, is_vote
from sim.rules.world.pools import clear_vote, crisis_slot, deployment_slot, proposal_slot
from sim.rules.world.promises import MIDDLING, discount_for_stakes, honour_of, weight_of_promise
from sim.rules.world.queries import is_in_voting_body
from sim.rules.world.row_types import SettingRows, WorldRows

UNDECIDED = 0.5
"""The probability with which others expect a played state to vote yes."""
MOST_CREDIT = 1.3
"""The most that a good reputation multiplies the worth of a promise."""
LARGEST_LOGIT = 30.0
LEAST_CHANCE = 0.01
"""The chance from which troops are priced if a state's votes rule them out: an offer can still move a position."""


@rule
def unit_price(world: WorldRows, setting: SettingRows, state: int) -> float:
    """Return the million USD that are worth one logit to a state."""
    return setting.parameters[0].deal_price * world.states[state].gdp / MILLION


@rule
def expected_loss(utility: float) -> float:
    """Return what a government expects to lose by giving up its choice, if complying has this utility (the log-sum)."""
    return log(1.0 + exp(clamp(-utility, -LARGEST_LOGIT, LARGEST_LOGIT)))


@rule
def poll(world: WorldRows, setting: SettingRows, motion: int) -> None:
    """Weigh every member's vote on a motion. Votes that were cast early stay secret."""
    note_bars(world, motion)
    lead, leading = leader_leaning(world, setting, motion), world.organisations[world.proposals[motion].organisation].leading
    for state in range(world.states.shape[0]):
        if is_in_voting_body(world, motion, state):
            weigh(world, setting, motion, state, 0.0 if state == leading else lead)


@rule
def chance_if(world: WorldRows, setting: SettingRows, motion: int, voter: int, choice: int) -> float:
    """Return the probability that a motion passes if one member votes in a given way. Requires `poll`."""
    vote = world.votes[motion, voter]
    before, vote.choice = vote.choice, choice
    chance = chance_of_adoption(world, setting, motion)
    vote.choice = before
    return chance


@rule
def swing(world: WorldRows, setting: SettingRows, motion: int, voter: int, term: int, present: float) -> float:
    """Return how much a promised yes or no raises the probability of that outcome. `present` is `chance_of_adoption`."""
    is_yes = term == deals.YES
    promised = chance_if(world, setting, motion, voter, kinds.YES if is_yes else kinds.NO)
    if world.states[voter].played == 1:
        opposite = chance_if(world, setting, motion, voter, kinds.NO if is_yes else kinds.YES)
        with_yes, with_no = (promised, opposite) if is_yes else (opposite, promised)
        present = UNDECIDED * with_yes + (1.0 - UNDECIDED) * with_no
    return max(0.0, promised - present if is_yes else present - promised)


@rule
def compliance(world: WorldRows, setting: SettingRows, motion: int, buyer: int, seller: int, term: int, worth: float) -> float:
    """Return the share of a seller's other votes that a deal of this worth turns into the promised one. Requires `poll`."""
    if world.states[seller].played == 1:
        return 1.0
    utility = world.votes[motion, seller].utility
    if term == deals.NO:
        utility = -utility - abstention_band(world, setting, motion)
    pull = weight_of_promise(setting, expected_loss(utility), honour_of(world, seller, buyer), worth)
    pull *= discount_for_stakes(world, setting, world.proposals[motion].crisis)
    return 1.0 - ratio(logistic(-utility - pull), logistic(-utility))


@rule
def stake(world: WorldRows, setting: SettingRows, motion: int, state: int) -> float:
    """Return how much any state wants a motion to pass; negative if it wants it to fail. Requires `poll`."""
    utility = world.votes[motion, state].utility
    if not is_in_voting_body(world, motion, state):
        weigh(world, setting, motion, state, leaning_of(world, setting, motion, state))
        vote = world.votes[motion, state]
        utility = vote.term_solidarity + vote.term_ties_to_aggressor + vote.term_interest  # it has no member's motives
        clear_vote(vote)
    most = setting.parameters[0].vote_own_case
    return clamp(utility, -most, most)


@rule
def reluctance(world: WorldRows, setting: SettingRows, organisation: int, seller: int, term: int, subject: int) -> float:
    """Return what it costs a state to do what is requested. For a vote, this requires `poll`."""
    p = setting.parameters[0]
    if is_vote(term):
        motion = proposal_slot(world, subject)
        utility = world.votes[motion, seller].utility
        return expected_loss(utility if term == deals.YES else -utility - abstention_band(world, setting, motion))
    if term == deals.TROOPS and subject > 0:
        force = deployment_slot(world, subject)
        chance = chance_at(world, force, seller, contribution_utility(world, setting, force, seller))
        return -log(max(chance, LEAST_CHANCE))
    if term < deals.STAY:
        return promise_cost(world, setting, organisation, seller, term, subject=subject, value=0.0)
    attachment = tie(world, setting, organisation, seller)
    if term == deals.STAY:
        returns = world.seats[organisation, seller].status != kinds.MEMBER
        return expected_loss(attachment) + (p.deal_seat_cost if returns else p.deal_promise_cost)
    return p.deal_seat_cost + expected_loss(attachment - p.invite_threshold if term == deals.JOIN else -attachment)


@rule
def leverage(world: WorldRows, setting: SettingRows, seller: int, term: int, subject: int) -> float:
    """Return the rent that a seller charges for a vote: in full for a veto, else as far as the vote is pivotal."""
    if not is_vote(term):
        return 0.0
    motion, rent = proposal_slot(world, subject), setting.parameters[0].deal_veto_rent
    proposal = world.proposals[motion]
    if can_block(world, proposal.organisation, proposal.matter, seller):
        return rent
    return rent * (chance_if(world, setting, motion, seller, kinds.YES) - chance_if(world, setting, motion, seller, kinds.NO))


@rule
def relations(world: WorldRows, setting: SettingRows, state: int, other: int) -> float:
    """Return a state's goodwill in a deal with another: affinity and favours owed, less twice its grievance."""
    pair = world.pairs[state, other]
    return setting.parameters[0].deal_goodwill * (pair.affinity + pair.debt - 2.0 * pair.grievance)


@rule
def terms_of_payment(
    world: WorldRows, setting: SettingRows, organisation: int, buyer: int, seller: int, term: int, motion: int
) -> tuple[float, float]:
    """Return what a payment is worth to the seller without money, and what each million USD adds to that."""
    p = setting.parameters[0]
    strength, _, _ = want(world, setting, organisation, seller, term, motion=motion, giver=buyer)
    if is_paid_in_money(term):
        # Goods that are hardly wanted are worth less than cash.
        return 0.0, ratio(
            1.0 + strength if term == deals.MONEY else MODERATE + 2.0 * strength, unit_price(world, setting, seller)
        )
    cash, _, _ = want(world, setting, organisation, seller, deals.MONEY, motion=motion, giver=buyer)
    worth = p.deal_promise_worth * (MODERATE + strength)
    if is_base(term):
        worth += p.deal_base_cost * strength
    if term != deals.SHORTER_MANDATE:
        worth *= min(MOST_CREDIT, world.states[buyer].reputation / MIDDLING)
    return worth, ratio(1.0 + cash, unit_price(world, setting, seller))


@rule
def promise_cost(
    world: WorldRows, setting: SettingRows, organisation: int, state: int, term: int, subject: int, value: float
) -> float:
    """Return what it costs a state to make a promise, beyond any money. Going against one of its goals costs more."""
    p = setting.parameters[0]
    if is_paid_in_money(term):
        return 0.0
    cost = p.deal_base_cost if is_base(term) else p.deal_promise_cost
    if term == deals.CLAUSE:
        cost += max(0.0, -clause_interest(world, setting, organisation, state, clause=subject, value=value))
    for interest_slot in range(world.interests.shape[1]):
        goal = world.interests[state, interest_slot]
        if is_base(term) and is_base(goal.kind) and goal.subject == subject:
            cost += -goal.weight if goal.kind == term else goal.weight
        elif term == deals.CLAUSE and goal.kind == term and goal.subject == subject:
            cost += -goal.weight if goal.value == value else max(0.0, goal.weight)
        elif term == deals.OFFICE and goal.kind == term:
            cost += goal.weight
    return max(0.0, cost)


@rule
def bill_of_deal(world: WorldRows, setting: SettingRows, deal: int, side: int) -> tuple[float, float]:
    """Return the office and the independence that one side of a deal costs its debtor in a what-if's game.

    Money counts by what it is worth to the payer. A vote, a shorter mandate and troops for a force that is being raised show
    in the fight itself.
    """
    p, record, promise = setting.parameters[0], world.deals[deal], world.promises[deal, side]
    term, logits = promise.term, 0.0
    if world.main_fight[0].has_gauges == 0:
        return 0.0, 0.0
    if side == deals.GIVE:
        logits = ratio(record.money, unit_price(world, setting, record.giver))
    if deals.SUPPORT <= term <= deals.BASE_CLOSED and (term != deals.TROOPS or promise.subject == 0):
        logits += promise_cost(
            world, setting, record.organisation, promise.debtor, term=term, subject=promise.subject, value=promise.value
        )
    crisis = crisis_slot(world, world.main_fight[0].crisis)
    is_target = crisis >= 0 and world.crises[crisis].target == promise.debtor  # nobody else has a gauge of independence
    is_granted = is_target and term == deals.BASE_OPEN and world.bases[promise.subject].host == promise.debtor
    return (0.0, p.gauge_promise * logits) if is_granted else (p.gauge_promise * logits, 0.0)
