"""Asks and pledges: members show them, a visit pledges one, and a call has it kept or broken."""

from sim.rules.calendars.outlook import attends, is_ally, rival_strength, shift_stance
from sim.rules.compiler import rule
from sim.rules.script.effects import apply_effects
from sim.rules.script.interpreter import truth
from sim.rules.vocab import calendars, kinds
from sim.rules.vocab.arithmetic import clamp
from sim.rules.world.chronicle import log_event
from sim.rules.world.rng import L_CALENDAR, random_uniform
from sim.rules.world.row_types import SettingRows, WorldRows

DRAW_DECK, DRAW_CALL, DRAW_START, DRAW_VOTE, DRAW_NIGHT, DRAW_RIVAL, DRAW_AGENDA, DRAW_TERMS, DRAW_CRISIS = range(9)
"""The occasions of a calendar's random numbers."""
MOST_AWAY = 0.9
"""The largest share of the defenders that can serve elsewhere."""


@rule
def set_status(world: WorldRows, ask: int, status: int) -> None:
    """Give an ask a new status today."""
    world.asks[ask].status, world.asks[ask].since = status, world.now[0].day


@rule
def log_ask(world: WorldRows, setting: SettingRows, kind: int, ask: int) -> None:
    """Log an event about an ask."""
    log_event(world, kind, who=world.calendar[0].state, whom=setting.ask_definitions[ask].holder, subject=ask)


@rule
def shift_outcomes(world: WorldRows, office: float, independence: float) -> None:
    """Add points to the office and independence of the calendar's state."""
    outcomes = world.outcomes[world.calendar[0].state]
    outcomes.office = clamp(outcomes.office + office, 0.0, calendars.FULL)
    outcomes.independence = clamp(outcomes.independence + independence, 0.0, calendars.FULL)


@rule
def pay_bill(world: WorldRows, office: float, independence: float, troops: float, factor: float) -> None:
    """Pay a multiple of a bill. What office or independence cannot cover is taken from the other, so no bill is free."""
    outcomes = world.outcomes[world.calendar[0].state]
    office, independence = factor * office, factor * independence
    office_short, independence_short = max(0.0, office - outcomes.office), max(0.0, independence - outcomes.independence)
    shift_outcomes(world, -office - independence_short, -independence - office_short)
    outcomes.troops_away = min(MOST_AWAY, outcomes.troops_away + factor * troops)


@rule
def price_factor(world: WorldRows, setting: SettingRows, member: int) -> float:
    """Return the factor on what a member charges today. One that has two suitors charges more."""
    return setting.parameters[0].calendar_outbid if member == world.calendar[0].courted else 1.0


@rule
def bill_factor(world: WorldRows, setting: SettingRows, ask: int) -> float:
    """Return the factor on an ask's bill: as it was pledged, or as it would be pledged today."""
    if world.asks[ask].status == calendars.OFFERED:
        return price_factor(world, setting, setting.ask_definitions[ask].holder)
    return setting.parameters[0].calendar_outbid if world.asks[ask].is_outbid == 1 else 1.0


@rule
def relation_of(world: WorldRows, setting: SettingRows, member: int) -> int:
    """Return what a member remembers of the state's word, as one of `calendars.RELATIONS`."""
    relation, latest = calendars.NEUTRAL, 0
    for ask in range(world.asks.shape[0]):
        status, since = world.asks[ask].status, world.asks[ask].since
        if setting.ask_definitions[ask].holder == member and (status == calendars.KEPT or status == calendars.BROKEN):
            if since > latest or (since == latest and status == calendars.BROKEN):
                relation, latest = calendars.FRIEND if status == calendars.KEPT else calendars.BETRAYED, since
    for ask in range(world.asks.shape[0] if relation == calendars.FRIEND else 0):
        is_later = world.asks[ask].status == calendars.KEPT and world.asks[ask].since >= latest
        if is_later and setting.ask_definitions[ask].offends == member:
            return calendars.NEUTRAL
    return relation


@rule
def shift_listener(world: WorldRows, setting: SettingRows, member: int, logits: float) -> None:
    """Move the stance of the ally that listens to a member, if there is one."""
    listener = setting.ally_definitions[member].sways
    if listener >= 0 and is_ally(world, listener):
        shift_stance(world, listener, logits)


@rule
def withdraw_asks(world: WorldRows) -> None:
    """Withdraw the asks that nobody has pledged."""
    for ask in range(world.asks.shape[0]):
        if world.asks[ask].status == calendars.OFFERED:
            set_status(world, ask, calendars.WITHDRAWN)


@rule
def deal_asks(world: WorldRows, setting: SettingRows, last_visit: int) -> None:
    """Begin an act: each member shows one new ask that can still be called after the act's last visit."""
    withdraw_asks(world)
    world.calendar[0].has_flown = 0
    for member in range(world.states.shape[0]):
        chosen, lowest = -1, 1.0
        for ask in range(world.asks.shape[0] if is_ally(world, member) else 0):
            definition = setting.ask_definitions[ask]
            if definition.holder == member and world.asks[ask].status == calendars.UNSEEN and definition.last_call > last_visit:
                draw = random_uniform(world.now[0].seed, L_CALENDAR, DRAW_DECK, definition.number, 0)
                if draw < lowest and not is_delivered(world, setting, ask) and truth(world, setting, definition.when):
                    chosen, lowest = ask, draw
        if chosen >= 0:
            set_status(world, chosen, calendars.OFFERED)


@rule
def is_delivered(world: WorldRows, setting: SettingRows, ask: int) -> bool:
    """Return True if what an ask wants has already gone to a member."""
    for other in range(world.asks.shape[0]):
        is_same = setting.ask_definitions[other].thing == setting.ask_definitions[ask].thing
        if is_same and world.asks[other].status == calendars.KEPT:
            return True
    return False


@rule
def offered_by(world: WorldRows, setting: SettingRows, member: int) -> int:
    """Return the ask that can be pledged to a member today, or -1."""
    for ask in range(world.asks.shape[0] if attends(world, member) else 0):
        if world.asks[ask].status == calendars.OFFERED and setting.ask_definitions[ask].holder == member:
            return ask
    return -1


@rule
def make_pledge(world: WorldRows, setting: SettingRows, ask: int) -> None:
    """Pledge an ask, which wins its holder at once. The bill comes when it is called."""
    set_status(world, ask, calendars.OWED)
    world.asks[ask].is_outbid = 1 if setting.ask_definitions[ask].holder == world.calendar[0].courted else 0
    world.asks[ask].won = setting.parameters[0].calendar_pledge
    shift_stance(world, setting.ask_definitions[ask].holder, world.asks[ask].won)
    log_ask(world, setting, kinds.E_PLEDGED, ask)


@rule
def arouse_jealousy(world: WorldRows, setting: SettingRows) -> None:
    """Lower the leading power's stance for a visit abroad. If the visitor leads the alliance, its allies share the loss."""
    leading, allies = world.organisations[world.now[0].focus].leading, 0.0
    if leading >= 0 and is_ally(world, leading):
        shift_stance(world, leading, -setting.parameters[0].calendar_jealousy)
        return
    for member in range(world.states.shape[0]):
        allies += 1.0 if is_ally(world, member) else 0.0
    for member in range(world.states.shape[0]):
        if is_ally(world, member):
            shift_stance(world, member, -setting.parameters[0].calendar_jealousy / allies)


@rule
def go_abroad(world: WorldRows, setting: SettingRows) -> None:
    """Visit the outside power."""
    world.calendar[0].has_flown = 1
    shift_outcomes(world, 0.0, setting.parameters[0].calendar_abroad)
    arouse_jealousy(world, setting)
    log_event(world, kinds.E_WENT_ABROAD, who=world.calendar[0].state, whom=setting.calendar_plan[0].outsider)


@rule
def is_displaced_by(world: WorldRows, setting: SettingRows, other: int, ask: int) -> bool:
    """Return True if delivering `ask` breaks the pledge `other`, because both are of the same thing."""
    is_same = setting.ask_definitions[other].thing == setting.ask_definitions[ask].thing
    return other != ask and is_same and world.asks[other].status == calendars.OWED


@rule
def resent_breach(world: WorldRows, setting: SettingRows, ask: int) -> None:
    """Let the holder take back what a broken pledge had won, and warn its listener.

    If the pledge outbid the rival, the holder now takes the rival's offer. Otherwise outbidding would be free for a liar.
    """
    p, member = setting.parameters[0], setting.ask_definitions[ask].holder
    shift_stance(world, member, -world.asks[ask].won - world.asks[ask].is_outbid * rival_strength(world, setting))
    shift_listener(world, setting, member, -p.calendar_warning)


@rule
def move_stances_by_answer(world: WorldRows, setting: SettingRows, ask: int, keeps: bool) -> None:
    """Move the stances as the answer to a call does, and change nothing else."""
    p, definition = setting.parameters[0], setting.ask_definitions[ask]
    if not keeps:
        resent_breach(world, setting, ask)
        return
    if definition.offends >= 0:
        shift_stance(world, definition.offends, -p.calendar_red_line)
    for other in range(world.asks.shape[0]):
        if is_displaced_by(world, setting, other, ask):
            resent_breach(world, setting, other)


@rule
def answer_call(world: WorldRows, setting: SettingRows, ask: int, keeps: bool) -> None:
    """Keep a pledge and pay its bill, or break it. What is delivered can no longer be owed to another, or pledged."""
    definition = setting.ask_definitions[ask]
    move_stances_by_answer(world, setting, ask, keeps)
    set_status(world, ask, calendars.KEPT if keeps else calendars.BROKEN)
    log_ask(world, setting, kinds.E_PLEDGE_KEPT if keeps else kinds.E_PLEDGE_BROKEN, ask)
    if not keeps:
        return
    pay_bill(world, definition.office, definition.independence, definition.troops, bill_factor(world, setting, ask))
    for other in range(world.asks.shape[0]):
        if is_displaced_by(world, setting, other, ask):
            set_status(world, other, calendars.BROKEN)
            log_ask(world, setting, kinds.E_PLEDGE_BROKEN, other)
        elif world.asks[other].status == calendars.OFFERED and setting.ask_definitions[other].thing == definition.thing:
            set_status(world, other, calendars.WITHDRAWN)
    apply_effects(world, setting, definition.effects, -1)


@rule
def release_pledges(world: WorldRows, setting: SettingRows, member: int) -> None:
    """Free the state from what it owes a member that has voted against it."""
    for ask in range(world.asks.shape[0]):
        if world.asks[ask].status == calendars.OWED and setting.ask_definitions[ask].holder == member:
            set_status(world, ask, calendars.RELEASED)
            log_ask(world, setting, kinds.E_PLEDGE_RELEASED, ask)
