"""What cannot be offered, and what is not for sale at any price (`deals.OBSTACLES`)."""

from sim.rules.bargaining.wants import can_deliver_base, want
from sim.rules.charter.charter_12_decisions import vote_bar
from sim.rules.charter.charter_19_membership import move_refusal
from sim.rules.compiler import rule
from sim.rules.judgement.beneficiary import service
from sim.rules.judgement.motives import abstention_band
from sim.rules.judgement.vote import is_away
from sim.rules.vocab import deals, kinds
from sim.rules.world.calendars import has_calendar
from sim.rules.world.deals import is_base, is_vote
from sim.rules.world.military.belligerents import at_war_with
from sim.rules.world.pools import crisis_slot, deployment_slot, proposal_slot
from sim.rules.world.promises import binds, choice_promised, deals_to_scan, is_aimed_at, owes
from sim.rules.world.queries import is_in_voting_body, is_member, is_sanction, keeps_troops_home
from sim.rules.world.row_types import SettingRows, WorldRows

SUPPLIER = 0.15
"""Dependence on a state above which it can supply cheap gas. An assumption."""
MOST_REFUSALS = 2
"""Refusals after which talks end, so that a reservation price cannot be found by trial. An assumption."""
INDIFFERENCE = 1.0
"""How far, in logits, a member may lean against a vote and still take cash for it. An assumption."""
YEAR_DAYS = 365
RESERVED_ROWS = 12
"""Rows of the table that offers leave free for the deals of a scenario's events."""


@rule
def request_obstacle(
    world: WorldRows, setting: SettingRows, organisation: int, buyer: int, seller: int, term: int, subject: int
) -> int:
    """Return why a state cannot buy something (`deals.REQUESTS`) from another, or `deals.NO_OBSTACLE`."""
    if setting.parameters[0].bargaining == 0.0:
        return deals.SWITCHED_OFF
    if has_calendar(world, world.calendar[0].state):  # its rival moves in view, so that the odds that it shows are true
        return deals.ON_A_CALENDAR
    if at_war_with(world, buyer, seller):
        return deals.AT_WAR
    if world.now[0].deals_open >= world.deals.shape[0] - RESERVED_ROWS:
        return deals.TOO_MANY
    if refusals(world, buyer, seller, term, subject) >= MOST_REFUSALS:
        return deals.TALKS_OVER
    if is_vote(term):
        return vote_obstacle(world, setting, proposal_slot(world, subject), buyer, seller=seller, term=term)
    if owes(world, seller, buyer, term):
        return deals.ALREADY_PROMISED
    if is_base(term):
        is_known = subject < world.bases.shape[0] and can_deliver_base(world, subject, term, seller)
        return deals.NO_OBSTACLE if is_known else deals.NO_SUCH_BASE
    if term == deals.TROOPS:
        force = deployment_slot(world, subject)
        is_asked = subject == 0 or (force >= 0 and world.contingents[force, seller].asked > 0.0)
        has_answered = force >= 0 and world.contingents[force, seller].answer != 0
        can_send = is_member(world, organisation, seller) and not keeps_troops_home(world, seller)
        return deals.NO_OBSTACLE if can_send and is_asked and not has_answered else deals.NO_TROOPS
    if term == deals.SUPPORT:
        return deals.NO_OBSTACLE if is_member(world, organisation, seller) else deals.NO_VOTE
    return seat_obstacle(world, setting, organisation, seller, term)


@rule
def refusals(world: WorldRows, buyer: int, seller: int, term: int, subject: int) -> int:
    """Return how often two states have failed to agree on a request within a year."""
    count = 0
    for deal in range(world.now[0].deals_used):
        record, get = world.deals[deal], world.promises[deal, deals.GET]
        if record.stage == deals.REFUSED and record.giver == buyer and record.taker == seller:
            if get.term == term and get.subject == subject and world.now[0].day - record.finished < YEAR_DAYS:
                count += 1
    return count


@rule
def seat_obstacle(world: WorldRows, setting: SettingRows, organisation: int, seller: int, term: int) -> int:
    """Return why a state cannot be paid to stay, join or leave. A leading power and a neutral state are not for sale."""
    move = kinds.APPLY if term == deals.JOIN else kinds.GIVE_NOTICE if term == deals.LEAVE else kinds.UNFREEZE
    reason, _ = move_refusal(world, setting, organisation, seller, move)
    is_neutral = term == deals.JOIN and (world.states[seller].neutral == 1 or world.states[seller].great_power == 1)
    is_pending = world.seats[organisation, seller].status == kinds.APPLICANT
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        is_pending = is_pending or (decision.serial > 0 and decision.state == seller and decision.kind == kinds.CHANGE_MEMBERSHIP)
    if reason != kinds.NO_REASON or is_neutral or is_pending or world.organisations[organisation].leading == seller:
        return deals.MEMBERSHIP_BARRED
    return deals.NO_OBSTACLE


@rule
def vote_obstacle(world: WorldRows, setting: SettingRows, motion: int, buyer: int, seller: int, term: int) -> int:
    """Return why a member's vote on a motion cannot be bought. A played state draws its own red lines."""
    if motion < 0 or world.proposals[motion].stage != kinds.PROPOSAL_OPEN:
        return deals.NO_MOTION
    reason, _ = vote_bar(world, motion, seller)
    if reason != kinds.NO_REASON or not is_in_voting_body(world, motion, seller):
        return deals.NO_VOTE
    if is_away(world, motion, seller):
        return deals.STAYS_AWAY
    for deal in range(deals_to_scan(world)):
        for side in range(2):
            if binds(world, world.promises[deal, side], seller) and choice_promised(world, deal, side, motion) != kinds.NO_CHOICE:
                return deals.ALREADY_PROMISED
    proposal = world.proposals[motion]
    if proposal.proposer == seller:
        return deals.OWN_MOTION
    crisis, opponent = crisis_slot(world, proposal.crisis), -1
    is_slighted = proposal.target == seller and service(world, motion, crisis, seller) < 0.0
    if term == deals.YES and (is_slighted or is_aimed_at(world, motion, seller)):
        return deals.AGAINST_ITSELF
    if world.states[seller].played == 1:
        return deals.NO_OBSTACLE
    if term == deals.NO:
        is_appeal = crisis >= 0 and world.crises[crisis].against == 0 and is_member(world, proposal.organisation, proposal.target)
        is_closer = is_appeal and world.pairs[seller, proposal.target].affinity > world.pairs[seller, buyer].affinity
        return deals.AGAINST_AN_ALLY if is_closer else deals.NO_OBSTACLE
    if is_sanction(world, motion):
        opponent = proposal.target
    elif crisis >= 0 and proposal.matter == kinds.USE_OF_FORCE:
        opponent = proposal.target if world.crises[crisis].against == 1 else world.crises[crisis].aggressor
    if opponent >= 0 and world.pairs[seller, opponent].affinity >= setting.parameters[0].deal_red_line:
        return deals.AGAINST_A_PARTNER
    return deals.NO_OBSTACLE


@rule
def takes_cash(world: WorldRows, setting: SettingRows, motion: int, seller: int, term: int) -> bool:
    """Return False if a member cares too much about a motion to vote as `term` asks for money or goods. Requires `prices.poll`.

    A played state judges that for itself. `motion` is -1 for a request other than a vote.
    """
    if motion < 0 or world.states[seller].played == 1:
        return True
    utility = world.votes[motion, seller].utility
    return (utility if term == deals.YES else -utility - abstention_band(world, setting, motion)) >= -INDIFFERENCE


@rule
def is_vote_spoken_for(world: WorldRows, state: int, term: int, clause: int, motion: int) -> bool:
    """Return True if a state's later vote on a clause or on the secretary general is not its to promise.

    That is so if it owes the vote to anybody, or if it is bargaining over that very amendment.
    """
    if term == deals.CLAUSE and motion >= 0:
        if world.proposals[motion].matter == kinds.AMENDMENT and world.proposals[motion].subject == clause:
            return True
    for deal in range(deals_to_scan(world)):
        promise = world.promises[deal, deals.GIVE]
        if binds(world, promise, state) and promise.term == term and (term == deals.OFFICE or promise.subject == clause):
            return True
    return False


@rule
def payment_obstacle(
    world: WorldRows, setting: SettingRows, organisation: int, buyer: int, seller: int, term: int, motion: int
) -> int:
    """Return why a state cannot pay another in this way (`deals.PAYMENTS`), leaving its treasury aside."""
    if term == deals.MONEY:
        return deals.NO_OBSTACLE
    can_deliver = True
    if term == deals.GAS:
        can_deliver = world.pairs[seller, buyer].dependence >= SUPPLIER
    elif term == deals.ARMS:
        can_deliver = world.states[buyer].active_military > world.states[seller].active_military
    elif term == deals.SHORTER_MANDATE:
        can_deliver = motion >= 0 and world.proposals[motion].proposer == buyer
        can_deliver = can_deliver and world.proposals[motion].business != deals.RENEWAL
        can_deliver = can_deliver and world.proposals[motion].matter != kinds.AMENDMENT
    elif deals.SUPPORT <= term <= deals.TROOPS:
        can_deliver = is_member(world, organisation, buyer) and not (term == deals.TROOPS and keeps_troops_home(world, buyer))
    if not can_deliver:
        return deals.CANNOT_DELIVER
    if owes(world, buyer, seller, term):
        return deals.ALREADY_PROMISED
    strength, subject, _ = want(world, setting, organisation, seller, term, motion=motion, giver=buyer)
    if (term == deals.CLAUSE or term == deals.OFFICE) and is_vote_spoken_for(world, buyer, term, subject, motion):
        return deals.ALREADY_PROMISED
    return deals.NO_OBSTACLE if strength > 0.0 else deals.NOT_WANTED
