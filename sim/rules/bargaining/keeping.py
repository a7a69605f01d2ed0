"""Answer the offers and promised bases that are due, and settle promises by what states have done."""

from sim.rules.bargaining import prices
from sim.rules.bargaining.offers import KEEPING, accepts, conclude
from sim.rules.bargaining.wants import can_deliver_base
from sim.rules.charter.charter_07_joint_measures_and_bases import answer_base
from sim.rules.compiler import rule
from sim.rules.vocab import deals, kinds, questions
from sim.rules.vocab.arithmetic import logistic
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.bases import set_base
from sim.rules.world.consultation import begin_decision, end_question, note_chance, note_deal, noted
from sim.rules.world.deals import deal_slot, is_base, settle_promise
from sim.rules.world.pools import close_decision
from sim.rules.world.promises import bond, covers_force, deals_to_scan
from sim.rules.world.queries import has_ended
from sim.rules.world.rng import L_DEAL, derive_key, random_uniform
from sim.rules.world.row_types import SettingRows, WorldRows

SENDS, REFUSES = 1, 2
"""Values of `contingents.answer`."""


@rule
def answer_deals(world: WorldRows, setting: SettingRows) -> None:
    """Decide the offers and the promised bases that are due and that no player has answered."""
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        if decision.serial > 0 and (decision.kind == kinds.DEAL or decision.kind == kinds.KEEP):
            if decision.deadline <= world.now[0].day:
                record_question(world, setting, question)
                apply_answer(world, setting, question)


@rule
def record_question(world: WorldRows, setting: SettingRows, question: int) -> None:
    """Record an unanswered decision on an offer or a promised base as a question, if its state is consulted."""
    decision = world.decisions[question]
    deal = deal_slot(world, decision.subject)
    if deal < 0 or decision.option >= 0:
        return
    side = deals.GIVE if decision.state == world.deals[deal].giver else deals.GET
    if decision.kind == kinds.KEEP and world.promises[deal, side].status != deals.OWED:
        return
    row = begin_decision(world, question)
    if row >= 0:
        note_deal(world, row, deal)
        is_offer = decision.kind == kinds.DEAL
        note_chance(world, 1, world.deals[deal].probability if is_offer else chance_to_keep(world, setting, deal, side))
        end_question(world)


@rule
def apply_answer(world: WorldRows, setting: SettingRows, question: int) -> None:
    """Apply and close a decision on an offer or a promised base. The decision model supplies a missing answer."""
    decision = world.decisions[question]
    deal, kind, option = deal_slot(world, decision.subject), decision.kind, decision.option
    close_decision(world, question)
    if deal < 0:
        return
    if kind == kinds.DEAL:
        conclude(world, setting, deal, accepts(world, deal) if option < 0 else option == 1)
        return
    side = deals.GIVE if decision.state == world.deals[deal].giver else deals.GET
    promise = world.promises[deal, side]
    if promise.status != deals.OWED:
        return
    if not can_deliver_base(world, promise.subject, promise.term, promise.debtor):
        settle_promise(world, setting, deal, side, deals.LAPSED)
    elif option == 1 or (option < 0 and keeps_base(world, setting, deal, side)):
        settle_promise(world, setting, deal, side, deals.KEPT)
        deliver_base(world, promise.subject, promise.term)
    else:
        settle_promise(world, setting, deal, side, deals.BROKEN)


@rule
def chance_to_keep(world: WorldRows, setting: SettingRows, deal: int, side: int) -> float:
    """Return the probability that a government delivers a promised base: the promise's weight against what the base costs it."""
    promise = world.promises[deal, side]
    cost = prices.promise_cost(
        world, setting, world.deals[deal].organisation, promise.debtor, promise.term, subject=promise.subject, value=0.0
    )
    weight = noted(world, questions.PROMISES, bond(world, setting, promise))
    return logistic(weight + noted(world, questions.BASE, -cost))


@rule
def keeps_base(world: WorldRows, setting: SettingRows, deal: int, side: int) -> bool:
    """Return True if a government delivers a promised base."""
    promise = world.promises[deal, side]
    cause = derive_key(world.bases[promise.subject].number, promise.term, KEEPING)
    u = float(random_uniform(world.now[0].seed, L_DEAL, cause, world.states[promise.debtor].number, 0))
    return u < chance_to_keep(world, setting, deal, side)


@rule
def deliver_base(world: WorldRows, base: int, term: int) -> None:
    """Close a base, or give the host's consent to it. The council may still have to agree."""
    if term == deals.BASE_CLOSED:
        set_base(world, base, kinds.BASE_CLOSED)
        return
    if world.bases[base].until <= world.now[0].day:
        world.bases[base].until = NEVER
    answer_base(world, base, 1)


@rule
def review_promises(world: WorldRows, setting: SettingRows) -> None:
    """Settle promises of troops and of staying, and let those lapse whose time is up or whose state has ended."""
    for deal in range(deals_to_scan(world)):
        for side in range(2):
            if world.promises[deal, side].status == deals.OWED:
                status = status_today(world, deal, side)
                if status != deals.OWED:
                    settle_promise(world, setting, deal, side, status)


@rule
def status_today(world: WorldRows, deal: int, side: int) -> int:
    """Return the status that an owed promise has reached. Votes and bases are settled where they are decided."""
    promise, record = world.promises[deal, side], world.deals[deal]
    if has_ended(world, promise.debtor) or has_ended(world, promise.creditor):
        return deals.LAPSED
    if promise.term == deals.STAY:
        seat = world.seats[record.organisation, promise.debtor]
        if seat.status != kinds.MEMBER and record.opened <= seat.since <= promise.due:
            return deals.LAPSED if seat.status == kinds.EXPELLED else deals.BROKEN
        return deals.KEPT if world.now[0].day > promise.due else deals.OWED
    if world.now[0].day > promise.due and not is_base(promise.term):
        return deals.LAPSED
    is_gone = promise.term == deals.TROOPS and promise.subject > 0
    for force in range(world.now[0].deployments_used):
        if covers_force(world, deal, side, force):
            answer, is_gone = world.contingents[force, promise.debtor].answer, False
            if SENDS <= answer <= REFUSES:
                return deals.KEPT if answer == SENDS else deals.BROKEN
    return deals.LAPSED if is_gone else deals.OWED
