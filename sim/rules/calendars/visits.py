"""A visit between appeals. It does one thing: rest or recall the brigade, pledge it to the next appellant, or pay an ask."""

from sim.rules.calendars.brigade import recall_brigade, rest_brigade
from sim.rules.calendars.outlook import attends, chance_of_ruling, restore_stances, save_stances, shift_stance
from sim.rules.calendars.pledges import (
    DRAW_DECK,
    DRAW_RIVAL,
    bill_factor,
    is_delivered,
    log_ask,
    offered_by,
    pay_bill,
    set_status,
    withdraw_asks,
)
from sim.rules.compiler import rule
from sim.rules.script.effects import apply_effects
from sim.rules.script.interpreter import truth
from sim.rules.vocab import calendars, kinds
from sim.rules.vocab.arithmetic import ratio
from sim.rules.world.chronicle import log_event
from sim.rules.world.deals import add_favour
from sim.rules.world.rng import L_CALENDAR, derive_key, random_uniform
from sim.rules.world.row_types import SettingRows, WorldRows

LEAST_WEIGHT = 0.05
"""Added to the share of the state's chance that hangs on a member, so that a sure friend is sometimes drawn too."""


@rule
def next_chapter(world: WorldRows, setting: SettingRows) -> int:
    """Return the number of the first chapter that has not begun, or -1."""
    for index in range(world.calendar[0].next_step, setting.calendar_steps.shape[0]):
        if setting.calendar_steps[index].kind == calendars.CHAPTER:
            return setting.calendar_steps[index].subject
    return -1


@rule
def next_appellant(world: WorldRows, setting: SettingRows) -> int:
    """Return the member to which the brigade can be pledged, or -1."""
    chapter = next_chapter(world, setting)
    if chapter < 0 or world.chapters[chapter].is_pledged == 1:
        return -1
    host = setting.appeal_definitions[chapter].host
    return host if attends(world, host) else -1


@rule
def draw_ask(world: WorldRows, setting: SettingRows, member: int) -> int:
    """Return one of a member's unpaid asks, or -1."""
    chosen, lowest, key = -1, 1.0, derive_key(DRAW_DECK, world.calendar[0].next_step, 0)
    for ask in range(world.asks.shape[0] if attends(world, member) else 0):
        definition = setting.ask_definitions[ask]
        if definition.holder == member and not is_delivered(world, setting, ask) and truth(world, setting, definition.when):
            draw = random_uniform(world.now[0].seed, L_CALENDAR, key, definition.number, 0)
            if draw < lowest:
                chosen, lowest = ask, draw
    return chosen


@rule
def show_ask(world: WorldRows, setting: SettingRows, turn: int) -> int:
    """Let one more member show an ask, and return the member or -1. Those on which more hangs are drawn more often."""
    present, chosen, total = chance_of_ruling(world, setting), -1, 0.0
    key = derive_key(DRAW_RIVAL, world.calendar[0].next_step, turn)
    save_stances(world)
    for member in range(world.states.shape[0]):
        ask = draw_ask(world, setting, member) if offered_by(world, setting, member) < 0 else -1
        if ask >= 0:
            shift_stance(world, member, -1.0)
            weight = LEAST_WEIGHT + max(0.0, ratio(present - chance_of_ruling(world, setting), present))
            restore_stances(world)
            total += weight
            if total * random_uniform(world.now[0].seed, L_CALENDAR, key, world.states[member].number, 0) <= weight:
                chosen = ask
    if chosen < 0:
        return -1
    set_status(world, chosen, calendars.OFFERED)
    return setting.ask_definitions[chosen].holder


@rule
def open_visit(world: WorldRows, setting: SettingRows) -> int:
    """Show two asks, the first from the member that the rival courts, and return the lawful options as a bit mask.

    Recalling the brigade takes the place of the second ask if there is a pledge to make too, so a visit has at most four answers.
    """
    calendar, first = world.calendar[0], show_ask(world, setting, 0)
    calendar.courted = first if setting.parameters[0].calendar_rival > 0.0 else -1
    can_pledge, is_away = next_appellant(world, setting) >= 0, calendar.tour >= 0
    if not (can_pledge and is_away):
        show_ask(world, setting, 1)
    legal = 1 << calendars.STAY
    legal |= (1 << calendars.PLEDGE) if can_pledge else 0
    legal |= (1 << calendars.RECALL) if is_away else 0
    return legal | ((1 << calendars.PAY) if first >= 0 else 0)


@rule
def enter_visit_favours(world: WorldRows, setting: SettingRows, option: int, whom: int) -> None:
    """Enter what a pledge or a payment earns, and change nothing else."""
    p, state = setting.parameters[0], world.calendar[0].state
    if option == calendars.PLEDGE:
        add_favour(world, whom, state, p.favour_of_backing)
    elif option == calendars.PAY:
        add_favour(world, whom, state, p.calendar_gift)
        offended = setting.ask_definitions[offered_by(world, setting, whom)].offends
        if offended >= 0:
            shift_stance(world, offended, -p.calendar_red_line)


@rule
def make_visit(world: WorldRows, setting: SettingRows, option: int, whom: int) -> None:
    """Apply the answer to a visit, without the rival's move."""
    if option == calendars.STAY:
        rest_brigade(world, setting)
    elif option == calendars.RECALL:
        recall_brigade(world, setting)
    elif option == calendars.PLEDGE and whom >= 0 and whom == next_appellant(world, setting):
        enter_visit_favours(world, setting, option, whom)
        world.chapters[next_chapter(world, setting)].is_pledged = 1
        log_event(world, kinds.E_BRIGADE_PLEDGED, who=world.calendar[0].state, whom=whom)
    elif option == calendars.PAY:
        enter_visit_favours(world, setting, option, whom)
        ask = offered_by(world, setting, whom)
        definition = setting.ask_definitions[ask]
        pay_bill(world, definition.office, definition.independence, 0.0, bill_factor(world, setting, ask))
        set_status(world, ask, calendars.KEPT)
        log_ask(world, setting, kinds.E_ASK_PAID, ask)
        apply_effects(world, setting, definition.effects, -1)


@rule
def cool_courted(world: WorldRows, setting: SettingRows, visited: int) -> None:
    """Let the rival cool the member that it courts, unless that is `visited`, and change nothing else."""
    courted = world.calendar[0].courted
    if courted >= 0 and courted != visited:
        shift_stance(world, courted, -setting.parameters[0].calendar_rival)


@rule
def end_visit(world: WorldRows, setting: SettingRows, option: int, whom: int) -> None:
    """Make the rival's move after the answer to a visit, and withdraw the unpaid asks."""
    calendar, visited = world.calendar[0], whom if option == calendars.PLEDGE or option == calendars.PAY else -1
    cool_courted(world, setting, visited)
    if calendar.courted >= 0:
        event = kinds.E_RIVAL_OUTBID if calendar.courted == visited else kinds.E_RIVAL_COURTED
        log_event(world, event, who=calendar.state, whom=calendar.courted)
    calendar.courted = -1
    withdraw_asks(world)
