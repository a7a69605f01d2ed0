"""Check and apply orders that bargain: offers, demands, their answers, and routine motions. All take effect at once."""

from sim.rules.bargaining import agenda, prices
from sim.rules.bargaining.keeping import apply_answer
from sim.rules.bargaining.obstacles import payment_obstacle, request_obstacle, takes_cash
from sim.rules.bargaining.offers import draft, motion_of, standing_obstacle, submit
from sim.rules.charter.business import table_business
from sim.rules.compiler import entry
from sim.rules.orders.ask import Ask, check_whom
from sim.rules.orders.edits import Refusal, is_ring_full
from sim.rules.orders.prices import free_influence, free_money, open_motion_index, refuse_if_unaffordable
from sim.rules.orders.visits import check_no_calendar, check_visit
from sim.rules.vocab import deals, kinds
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.deals import deal_slot
from sim.rules.world.layout import Setting
from sim.rules.world.row_types import SettingRows, WorldRows
from sim.utils.language.messages import Message

OBSTACLES = {
    deals.SWITCHED_OFF: Message("bargaining is switched off in this scenario"),
    deals.AT_WAR: Message("states at war with each other make no deals"),
    deals.NO_MOTION: Message("that motion is not pending"),
    deals.NO_VOTE: Message("that state has no vote on this"),
    deals.STAYS_AWAY: Message("that state stays away from the council"),
    deals.AGAINST_ITSELF: Message("not for sale: the motion is aimed at that state itself"),
    deals.AGAINST_A_PARTNER: Message("not for sale: it will not vote for force or sanctions against a close partner"),
    deals.AGAINST_AN_ALLY: Message("not for sale: it will not block help for an ally that is closer to it than the buyer"),
    deals.OWN_MOTION: Message("not for sale: it is that state's own motion"),
    deals.ALREADY_PROMISED: Message("that has already been promised"),
    deals.CANNOT_DELIVER: Message("the paying state cannot deliver that"),
    deals.NOT_WANTED: Message("the receiving state has no use for that"),
    deals.NO_SUCH_BASE: Message("that state cannot open or close that base"),
    deals.MEMBERSHIP_BARRED: Message("not for sale: that state cannot or will not change its membership in this way"),
    deals.NO_TROOPS: Message("that state has no troops to promise for this"),
    deals.TALKS_OVER: Message("after two refusals, the talks on this are over"),
    deals.TOO_MANY: Message("too many deals are unfinished"),
    deals.ON_A_CALENDAR: Message("no deals are made while a calendar runs"),
    deals.CARES_TOO_MUCH: Message("cash moves only a member that is indifferent, and this one is not"),
}
"""The message for each of `deals.OBSTACLES`."""
TABLING_OBSTACLES = {
    agenda.NOT_SEATED: Message("only a member that takes part in the council can table a motion"),
    agenda.TOO_SOON: Message("this state has tabled a motion too recently"),
    agenda.IS_PENDING: Message("a motion of this kind is pending"),
    agenda.NO_ELECTION: Message("a candidate can stand only in the last year of another state's secretary general"),
}


def organisation_of(space: StateBuffer, ask: Ask) -> int:
    """Return the organisation that an order concerns: that of its motion, else the one that it names, else the one in focus."""
    is_vote = ask.kind != kinds.PROPOSE and deals.EXCHANGES[ask.option][1] in (deals.YES, deals.NO)
    motion = open_motion_index(space, ask.subject) if is_vote else -1
    if motion >= 0:
        return int(space.world.proposals["organisation"][motion])
    return ask.organisation if ask.organisation >= 0 else int(space.world.now["focus"][0])


@entry
def obstacle_to(
    world: WorldRows,
    setting: SettingRows,
    organisation: int,
    buyer: int,
    seller: int,
    give: int,
    get: int,
    subject: int,
    money: float,
) -> int:
    """Return the obstacle to a deal (`deals.OBSTACLES`). It weighs votes, so call it on a copy of the world."""
    found = request_obstacle(world, setting, organisation, buyer, seller, term=get, subject=subject)
    if found != deals.NO_OBSTACLE:
        return found
    motion = motion_of(world, get, subject)
    if motion >= 0:
        prices.poll(world, setting, motion)
    found = payment_obstacle(world, setting, organisation, buyer, seller, term=give, motion=motion)
    if found == deals.NO_OBSTACLE and money > 0.0 and not takes_cash(world, setting, motion, seller, get):
        return deals.CARES_TOO_MUCH
    return found


def parties(ask: Ask) -> tuple[int, int]:
    """Return the buyer and the seller of an offer or a demand."""
    return (ask.state, ask.whom) if ask.kind == kinds.OFFER else (ask.whom, ask.state)


def check_deal(space: StateBuffer, setting: Setting, ask: Ask) -> Refusal | None:
    """Return why a state cannot make an offer or a demand to another, or None. Nothing is changed."""
    (give, get), (buyer, seller), kind, money = deals.EXCHANGES[ask.option], parties(ask), ask.kind, ask.value
    if refusal := check_no_calendar(space, ask.state) or check_whom(space, ask):
        return refusal
    if kind == kinds.DEMAND and get not in (deals.YES, deals.NO):
        return Refusal(None, Message("a state can demand a price only for its vote"))
    if money < 0.0 or (money == 0.0 and give <= deals.ARMS):
        return Refusal(None, Message("a payment needs a positive amount of money, not {:g} million USD", money))
    found = obstacle_to(space.fork().world, setting, organisation_of(space, ask), buyer, seller, give, get, ask.subject, money)
    if found != deals.NO_OBSTACLE:
        return Refusal(None, OBSTACLES[int(found)])
    if refusal := check_turn(space, ask):
        return refusal
    available = max(0.0, free_money(space, setting, buyer))
    if kind == kinds.DEMAND and money > available:
        return Refusal(None, Message("the other state cannot pay {:,.1f} million USD", money))
    return refuse_if_unaffordable(money, available, "million USD")


def check_turn(space: StateBuffer, ask: Ask) -> Refusal | None:
    """Refuse an offer without a visit, while an earlier one between the two is unanswered, or while the chronicle is full."""
    if refusal := check_visit(space, ask.state):
        return refusal
    rows, (buyer, seller) = space.world.deals, parties(ask)
    if ((rows["stage"] == deals.OFFERED) & (rows["giver"] == buyer) & (rows["taker"] == seller)).any():
        return Refusal(None, Message("an earlier offer between these states is still unanswered"))
    return Refusal(None, Message("too much has happened today; try again tomorrow")) if is_ring_full(space.world) else None


def enter(space: StateBuffer, setting: Setting, ask: Ask) -> None:
    """Apply an offer, a demand or a routine motion that its check has accepted."""
    if ask.kind == kinds.PROPOSE:
        enter_business(space.world, setting, organisation_of(space, ask), ask.state, ask.option, ask.whom)
    else:
        submit_deal(space.world, setting, drafted(space, setting, ask))


def drafted(space: StateBuffer, setting: Setting, ask: Ask) -> int:
    """Record and appraise an offer or a demand that has no obstacle, without submitting it. Return its index."""
    (give, get), (buyer, seller) = deals.EXCHANGES[ask.option], parties(ask)
    organisation = organisation_of(space, ask)
    return int(draft_deal(space.world, setting, organisation, buyer, seller, ask.state, give, get, ask.subject, ask.value))


@entry
def draft_deal(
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
    """The compiled part of `drafted`."""
    motion = motion_of(world, get, subject)
    if motion >= 0:
        prices.poll(world, setting, motion)
    return draft(world, setting, organisation, buyer, seller, proposer=proposer, give=give, get=get, subject=subject, money=money)


@entry
def submit_deal(world: WorldRows, setting: SettingRows, deal: int) -> None:
    """Submit a drafted offer as an order."""
    submit(world, setting, deal)
    world.now[0].orders += 1


@entry
def obstacle_to_accepting(world: WorldRows, setting: SettingRows, number: int) -> int:
    """Return why the offer with this number can no longer be accepted (`deals.OBSTACLES`)."""
    return standing_obstacle(world, setting, deal_slot(world, number))


def check_answer(space: StateBuffer, setting: Setting, kind: int, number: int, option: int) -> Refusal | None:
    """Refuse the acceptance of an offer that has become impossible."""
    found = obstacle_to_accepting(space.world, setting, number) if kind == kinds.DEAL and option == 1 else deals.NO_OBSTACLE
    return None if found == deals.NO_OBSTACLE else Refusal(None, OBSTACLES[int(found)])


@entry
def enter_answer(world: WorldRows, setting: SettingRows, question: int) -> None:
    """Apply an answered decision on an offer or a promised base."""
    apply_answer(world, setting, question)


@entry
def obstacle_to_tabling(world: WorldRows, setting: SettingRows, organisation: int, state: int, business: int) -> int:
    """Return the result of `agenda.tabling_obstacle`."""
    return agenda.tabling_obstacle(world, setting, organisation, state, business)


def check_business(space: StateBuffer, setting: Setting, ask: Ask) -> Refusal | None:
    """Return why a state cannot table a routine motion, or None."""
    if refusal := check_no_calendar(space, ask.state):
        return refusal
    found = obstacle_to_tabling(space.world, setting, organisation_of(space, ask), ask.state, ask.option)
    if found != agenda.MAY_TABLE:
        return Refusal(None, TABLING_OBSTACLES[int(found)])
    price = float(setting.parameters["lobby_cost"][0])
    return refuse_if_unaffordable(price, free_influence(space, setting, ask.state), "influence points")


@entry
def enter_business(world: WorldRows, setting: SettingRows, organisation: int, state: int, business: int, named: int) -> None:
    """Table a routine motion that `check_business` has accepted. `named` is the state that a statement names."""
    world.states[state].influence -= setting.parameters[0].lobby_cost
    subject = named if business == deals.STATEMENT else -1
    table_business(world, setting, organisation, state, business=business, subject=subject, value=0.0)
    world.now[0].orders += 1
