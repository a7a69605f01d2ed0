"""The ledger of deals: record an offer, strike or refuse it, and mark each promise as kept, broken or lapsed.

What can be handed over at once is delivered when the deal is struck. Nothing enforces the rest but the other states' memory.
"""

from sim.rules.compiler import rule
from sim.rules.vocab import deals, deeds, kinds
from sim.rules.vocab.arithmetic import clamp, ratio, share
from sim.rules.vocab.calendar import add_months
from sim.rules.world.chronicle import log_event
from sim.rules.world.memberships import register_for_decay
from sim.rules.world.pools import deployment_slot, open_decision, proposal_slot
from sim.rules.world.queries import is_member
from sim.rules.world.row_types import PromiseRow, SettingRows, WorldRows

MILLION = 1.0e6
SMALLEST_ARMY = 1000.0
"""Minimum army size used to price arms, so that readiness is not free for a state without an army."""
NO_OR_YES = 3
"""Bit mask that makes options 0 (no) and 1 (yes) lawful."""


@rule
def is_paid_in_money(term: int) -> bool:
    """Return True for a term that the giver's treasury pays for at once."""
    return deals.MONEY <= term <= deals.ARMS


@rule
def is_base(term: int) -> bool:
    """Return True for the opening or closing of a base."""
    return term == deals.BASE_OPEN or term == deals.BASE_CLOSED


@rule
def is_vote(term: int) -> bool:
    """Return True for a vote on a pending motion."""
    return term == deals.YES or term == deals.NO


@rule
def deal_slot(world: WorldRows, number: int) -> int:
    """Return the index of the deal with this number, or -1."""
    for deal in range(world.now[0].deals_used):
        if world.deals[deal].number == number:
            return deal
    return -1


@rule
def free_deal_slot(world: WorldRows) -> int:
    """Return an unused row, else that of the deal that finished first, else -1."""
    if world.now[0].deals_used < world.deals.shape[0]:
        return world.now[0].deals_used
    oldest = -1
    for deal in range(world.deals.shape[0]):
        if world.deals[deal].stage >= deals.CLOSED and (oldest < 0 or world.deals[deal].finished < world.deals[oldest].finished):
            oldest = deal
    return oldest


@rule
def open_deal(
    world: WorldRows, setting: SettingRows, giver: int, taker: int, proposer: int, organisation: int, money: float
) -> int:
    """Record an offer without terms (see `set_term`). Return its index, or -1 if every row holds an unfinished deal."""
    deal = free_deal_slot(world)
    if deal < 0:
        return deal
    now, record = world.now[0], world.deals[deal]
    now.deals_used = max(now.deals_used, deal + 1)
    now.deals_proposed += 1
    now.deals_open += 1
    record.number, record.stage, record.opened, record.first_serial = now.deals_proposed, deals.OFFERED, now.day, now.next_serial
    record.giver, record.taker, record.proposer, record.organisation, record.money = giver, taker, proposer, organisation, money
    record.probability, record.finished = 1.0, 0
    record.motive_worth, record.motive_reluctance, record.motive_leverage, record.motive_relations = 0.0, 0.0, 0.0, 0.0
    for side in range(2):
        promise = world.promises[deal, side]
        promise.debtor = giver if side == deals.GIVE else taker
        promise.creditor = taker if side == deals.GIVE else giver
        promise.status, promise.compensated, promise.worth = deals.NOT_OWED, 0.0, 0.0
        set_term(world, setting, deal, side, term=deals.NOTHING, subject=0, value=0.0)
    return deal


@rule
def set_term(world: WorldRows, setting: SettingRows, deal: int, side: int, term: int, subject: int, value: float) -> None:
    """Write one side (`deals.GIVE` or `deals.GET`) of an offer, with the usual time for its kind."""
    p, promise, today = setting.parameters[0], world.promises[deal, side], world.now[0].day
    promise.term, promise.subject, promise.value = term, subject, value
    promise.due = today + int(p.deal_base_days) if is_base(term) else add_months(today, int(p.deal_months))


@rule
def crisis_of_promise(world: WorldRows, promise: PromiseRow) -> int:
    """Return the serial of the crisis in which a vote or a contingent is promised, or 0."""
    motion = proposal_slot(world, promise.subject) if is_vote(promise.term) else -1
    force = deployment_slot(world, promise.subject) if promise.term == deals.TROOPS else -1
    return world.proposals[motion].crisis if motion >= 0 else world.deployments[force].crisis if force >= 0 else 0


@rule
def log_deal(world: WorldRows, deal: int, event: int, who: int) -> None:
    """Log an event about a whole deal, with the party `who` as the acting state."""
    record, request = world.deals[deal], world.promises[deal, deals.GET]
    terms = world.promises[deal, deals.GIVE].term * deals.TERM_BASE + request.term
    whom = record.taker if who == record.giver else record.giver
    log_event(
        world, event, who=who, whom=whom, organisation=record.organisation, subject=record.number, detail=terms,
        value=record.money, crisis=crisis_of_promise(world, request), motion=request.subject if is_vote(request.term) else 0,
    )  # fmt: skip


@rule
def refuse(world: WorldRows, deal: int) -> None:
    """Record that an offer was not taken up."""
    world.deals[deal].stage, world.deals[deal].finished = deals.REFUSED, world.now[0].day
    world.now[0].deals_open -= 1
    log_deal(world, deal, kinds.E_DEAL_REFUSED, world.deals[deal].giver)


@rule
def strike(world: WorldRows, setting: SettingRows, deal: int) -> None:
    """Make an offer binding: move its money, deliver what can be delivered at once, and record the rest as owed."""
    record = world.deals[deal]
    record.stage = deals.AGREED
    record.money = min(record.money, world.states[record.giver].treasury)
    world.dealings[record.giver].made += 1
    world.dealings[record.taker].made += 1
    log_deal(world, deal, kinds.E_DEAL, record.giver)
    pay(world, setting, deal)
    for side in range(2):
        begin_promise(world, setting, deal, side)
    close_if_settled(world, deal)


@rule
def pay(world: WorldRows, setting: SettingRows, deal: int) -> None:
    """Spend a deal's money on cheap gas, on arms or on the taker's arrears. Whatever is left goes to the taker's treasury."""
    p, record, term = setting.parameters[0], world.deals[deal], world.promises[deal, deals.GIVE].term
    taker, money = world.states[record.taker], record.money
    world.states[record.giver].treasury -= money
    world.dealings[record.giver].paid += money
    world.dealings[record.taker].received += money
    if term == deals.GAS:
        pair = world.pairs[record.taker, record.giver]
        pair.pressure = clamp(pair.pressure + ratio(money * MILLION, p.reward_share * taker.gdp), -1.0, 1.0)
        register_for_decay(world, record.taker, record.giver)
    elif term == deals.ARMS:
        taker.readiness = share(
            taker.readiness + money * MILLION / (p.readiness_cost * max(SMALLEST_ARMY, taker.active_military))
        )
    elif term == deals.DEBT_RELIEF:
        seat = world.seats[record.organisation, record.taker]
        dues = seat.dues_share * p.organisation_budget
        years = min(seat.arrears, ratio(money, dues))
        seat.arrears -= years
        taker.treasury += max(0.0, money - years * dues)
        if seat.arrears < world.charters[record.organisation].arrears_years:
            seat.vote_lost = 0
    else:
        taker.treasury += money


@rule
def begin_promise(world: WorldRows, setting: SettingRows, deal: int, side: int) -> None:
    """Start one side of a struck deal: deliver it, or record it as owed and open the decision that it needs."""
    promise, organisation = world.promises[deal, side], world.deals[deal].organisation
    term = promise.term
    if term == deals.NOTHING:
        return
    is_delivered = term <= deals.SHORTER_MANDATE or term == deals.JOIN or term == deals.LEAVE
    promise.status = deals.KEPT if is_delivered else deals.OWED
    status = world.seats[organisation, promise.debtor].status
    if term == deals.SHORTER_MANDATE:
        motion = proposal_slot(world, promise.subject)
        if motion >= 0:
            world.proposals[motion].holdout = 1 + promise.creditor
            world.proposals[motion].burden = min(world.proposals[motion].burden, setting.parameters[0].lowest_burden)
    elif term == deals.JOIN or term == deals.LEAVE:
        change_seat(world, organisation, promise.debtor, kinds.APPLY if term == deals.JOIN else kinds.GIVE_NOTICE)
    elif term == deals.STAY and (status == kinds.FROZEN or status == kinds.LEAVING):
        change_seat(world, organisation, promise.debtor, kinds.UNFREEZE)
    elif is_base(term):
        number = world.deals[deal].number
        question = open_decision(
            world, promise.debtor, kind=kinds.KEEP, subject=number, organisation=organisation, deadline=promise.due,
            legal=NO_OR_YES,
        )  # fmt: skip
        if question >= 0:
            world.decisions[question].whom = promise.creditor
    elif (is_vote(term) or term == deals.TROOPS) and world.states[promise.debtor].played == 0:
        reopen_answer(world, promise.debtor, promise.subject)


@rule
def reopen_answer(world: WorldRows, state: int, serial: int) -> None:
    """Withdraw a computer state's early answer on a motion or a force, so that it decides with its promise in mind."""
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        if decision.serial > 0 and decision.state == state and decision.subject == serial:
            if decision.kind == kinds.VOTE or decision.kind == kinds.CONTRIBUTE:
                decision.option, decision.chosen_by = -1, kinds.BY_NOBODY


@rule
def change_seat(world: WorldRows, organisation: int, state: int, move: int) -> None:
    """Record an agreed membership move as a decision that the law takes up next."""
    question = open_decision(
        world, state, kind=kinds.CHANGE_MEMBERSHIP, subject=state, organisation=organisation, deadline=world.now[0].day,
        legal=1 << move,
    )  # fmt: skip
    if question >= 0:
        world.decisions[question].option, world.decisions[question].chosen_by = move, kinds.BY_JUDGEMENT


@rule
def close_if_settled(world: WorldRows, deal: int) -> None:
    """Close a deal of which nothing is owed any more."""
    is_owed = world.promises[deal, deals.GIVE].status == deals.OWED or world.promises[deal, deals.GET].status == deals.OWED
    if world.deals[deal].stage == deals.AGREED and not is_owed:
        world.deals[deal].stage, world.deals[deal].finished = deals.CLOSED, world.now[0].day
        world.now[0].deals_open -= 1


@rule
def add_grievance(world: WorldRows, state: int, against: int, amount: float) -> None:
    """Add to one state's grievance against another."""
    world.pairs[state, against].grievance = share(world.pairs[state, against].grievance + amount)
    register_for_decay(world, state, against)


@rule
def add_favour(world: WorldRows, state: int, to: int, amount: float) -> None:
    """Add to the ledger of favours that one state owes another. A negative amount is a slight."""
    pair = world.pairs[state, to]
    pair.debt = clamp(pair.debt + amount, -deeds.MOST_FAVOURS, deeds.MOST_FAVOURS)
    register_for_decay(world, state, to)


@rule
def name_deed(world: WorldRows, state: int, doer: int, deed: int, worth: float) -> None:
    """Let a deed be the one that a state names as its reason, if it weighs at least as much as what remains of the last."""
    pair = world.pairs[state, doer]
    if abs(worth) >= abs(pair.deed_worth):
        pair.deed, pair.deed_day, pair.deed_worth = deed, world.now[0].day, worth


@rule
def settle_promise(world: WorldRows, setting: SettingRows, deal: int, side: int, status: int) -> None:
    """Mark a promise as `KEPT`, `BROKEN` or `LAPSED` and apply the consequences.

    A breach is held against the debtor by the creditor and by every member, and releases the creditor from its own side.
    """
    p, promise, record = setting.parameters[0], world.promises[deal, side], world.deals[deal]
    debtor, event = world.states[promise.debtor], kinds.E_PROMISE_LAPSED
    promise.status = status
    if status == deals.KEPT:
        event = kinds.E_PROMISE_KEPT
        world.dealings[promise.debtor].kept += 1
        debtor.reputation = share(debtor.reputation + p.deal_kept_reputation)
        add_favour(world, promise.creditor, promise.debtor, p.deal_kept_favour)
    elif status == deals.BROKEN:
        event = kinds.E_PROMISE_BROKEN
        world.dealings[promise.debtor].broken += 1
        debtor.reputation = share(debtor.reputation - p.deal_broken_reputation)
        for state in range(world.states.shape[0]):
            if state == promise.creditor:
                add_grievance(world, state, promise.debtor, p.deal_broken_grievance)
                add_favour(world, state, promise.debtor, -p.slight_of_breach)
                name_deed(world, state, promise.debtor, deeds.BROKE_PROMISE, -p.slight_of_breach)
            elif state != promise.debtor and is_member(world, record.organisation, state):
                add_grievance(world, state, promise.debtor, p.deal_broken_witness)
        if world.promises[deal, 1 - side].status == deals.OWED:
            world.promises[deal, 1 - side].status = deals.LAPSED
    if debtor.ended == 0 and world.states[promise.creditor].ended == 0:  # the chronicle no longer names an ended state
        log_event(
            world, event, who=promise.debtor, whom=promise.creditor, organisation=record.organisation, subject=record.number,
            detail=promise.term,
        )  # fmt: skip
    close_if_settled(world, deal)
