"""Open and settle a calendar's decisions. One is open at a time, and its subject is the index of its step."""

from sim.rules.calendars.acts import open_summit
from sim.rules.calendars.advice import advise
from sim.rules.calendars.agenda import motions_available
from sim.rules.calendars.brigade import has_appeals
from sim.rules.calendars.chapters import follow_position, position_due, take_position
from sim.rules.calendars.motions import hold_vote
from sim.rules.calendars.night import answers_phone, dial
from sim.rules.calendars.outlook import attends
from sim.rules.calendars.pledges import DRAW_CALL, answer_call, go_abroad, make_pledge, offered_by
from sim.rules.calendars.plots import effort, end_summit
from sim.rules.calendars.rival import choose_courted, rival_moves
from sim.rules.calendars.summits import call_vote, hear_demands, payments_available, steps_available
from sim.rules.calendars.visits import end_visit, make_visit, open_visit
from sim.rules.compiler import rule
from sim.rules.vocab import calendars, kinds
from sim.rules.world.calendars import has_plates
from sim.rules.world.chronicle import schedule_wakeup
from sim.rules.world.pools import close_decision, open_decision
from sim.rules.world.queries import is_member
from sim.rules.world.rng import L_CALENDAR, derive_key, random_uniform
from sim.rules.world.row_types import SettingRows, WorldRows


@rule
def pending_decision(world: WorldRows) -> int:
    """Return the row of the calendar's open decision, or -1."""
    for question in range(world.now[0].decisions_used if world.calendar[0].pending > 0 else 0):
        if world.decisions[question].serial == world.calendar[0].pending:
            return question
    return -1


@rule
def visits_available(world: WorldRows, setting: SettingRows) -> int:
    """Return the lawful options of a visit as a bit mask. The outside power receives the state once an act."""
    legal, outsider = 1 << calendars.STAY, setting.calendar_plan[0].outsider
    if outsider >= 0 and world.states[outsider].present == 1 and world.calendar[0].has_flown == 0:
        legal |= 1 << calendars.ABROAD
    for member in range(world.states.shape[0]):
        if offered_by(world, setting, member) >= 0:
            legal |= 1 << calendars.PLEDGE
    return legal


@rule
def phones_available(world: WorldRows, setting: SettingRows) -> int:
    """Return the lawful options of a telephone call as a bit mask."""
    for member in range(world.states.shape[0]):
        if answers_phone(world, setting, member):
            return (1 << calendars.WAIT) | (1 << calendars.DIAL)
    return 1 << calendars.WAIT


@rule
def is_called(world: WorldRows, setting: SettingRows, index: int) -> bool:
    """Return True if the pledge of a call step is owed to a member, and its draw comes up."""
    step = setting.calendar_steps[index]
    definition = setting.ask_definitions[step.subject]
    if world.asks[step.subject].status != calendars.OWED or not attends(world, definition.holder):
        return False
    u = random_uniform(world.now[0].seed, L_CALENDAR, derive_key(DRAW_CALL, step.day, 0), definition.number, 0)
    return bool(u < setting.parameters[0].calendar_call)


@rule
def ask_at_summit(world: WorldRows, index: int, deadline: int, legal: int) -> None:
    """Open a decision of a campaign's summit."""
    calendar, focus = world.calendar[0], world.now[0].focus
    row = open_decision(
        world, calendar.state, kind=kinds.SUMMIT, subject=index, organisation=focus, deadline=deadline, legal=legal
    )
    calendar.pending = world.decisions[row].serial if row >= 0 else 0


@rule
def answer_summit(world: WorldRows, setting: SettingRows, index: int, option: int) -> None:
    """Apply an answer at a campaign's summit. A step that has opponents leads to a second decision, on paying them."""
    if option >= calendars.CALL_VOTE:
        call_vote(world, setting, option)
    elif option != calendars.NOTHING:
        world.calendar[0].tabled = option - 1
        hear_demands(world, setting, option - 1)
        legal = payments_available(world, setting, option - 1)
        if legal == 1 << calendars.CALL_VOTE:
            call_vote(world, setting, calendars.CALL_VOTE)
        else:
            ask_at_summit(world, index, world.now[0].day, legal)


@rule
def ask_state(world: WorldRows, setting: SettingRows, index: int, deadline: int) -> None:
    """Open the decision of a step, if there is anything to decide. If not, the rival still makes its move."""
    step, state, focus = setting.calendar_steps[index], world.calendar[0].state, world.now[0].focus
    kind, legal, whom = kinds.VISIT, 0, -1
    if has_plates(setting):
        open_summit(world, setting)
        if is_member(world, focus, state) and steps_available(world, setting) > 1:
            ask_at_summit(world, index, deadline, steps_available(world, setting))
        return
    if step.kind == calendars.VISIT and has_appeals(setting):
        legal = open_visit(world, setting)
    elif step.kind == calendars.VISIT:
        legal = visits_available(world, setting)
        choose_courted(world, setting, False)
    elif step.kind == calendars.PHONE and is_member(world, focus, state):
        kind, legal = kinds.PHONE, phones_available(world, setting)
        choose_courted(world, setting, True)
    elif step.kind == calendars.SUMMIT and is_member(world, focus, state):
        kind, legal = kinds.SUMMIT, motions_available(world, setting)
        world.calendar[0].plot_effort = effort(world, setting)  # before the vote, so that no motion can make the plot worse
    elif step.kind == calendars.CALL and is_called(world, setting, index):
        kind, legal = kinds.CALL, (1 << calendars.BREAK) | (1 << calendars.KEEP)
        whom = setting.ask_definitions[step.subject].holder
    if legal > 1:
        question = open_decision(world, state, kind=kind, subject=index, organisation=focus, deadline=deadline, legal=legal)
        if question >= 0:
            world.decisions[question].whom = whom
            world.calendar[0].pending = world.decisions[question].serial
            return
    if has_appeals(setting):
        make_visit(world, setting, calendars.STAY, -1)
    let_rival_move(world, setting, kinds.SUMMIT if step.kind == calendars.SUMMIT else kind, 0, -1)


@rule
def follow_advice(world: WorldRows, setting: SettingRows, question: int, resolve: float) -> None:
    """Answer a decision by the rule of thumb."""
    decision = world.decisions[question]
    option, whom = advise(world, setting, question, resolve)
    decision.option, decision.chosen_by = option, kinds.BY_JUDGEMENT
    if whom >= 0:
        decision.whom = whom


@rule
def answer_for_government(world: WorldRows, setting: SettingRows, question: int) -> None:
    """Answer a decision that nobody has. A player's ministers answer calls, and take no initiative."""
    decision = world.decisions[question]
    if world.states[decision.state].played == 0 or decision.kind == kinds.CALL:
        follow_advice(world, setting, question, setting.parameters[0].calendar_resolve)
    else:
        is_tabled = world.calendar[0].tabled >= 0
        decision.option, decision.chosen_by = calendars.CALL_VOTE if is_tabled else 0, kinds.BY_JUDGEMENT


@rule
def answer_in_chapter(world: WorldRows, setting: SettingRows) -> None:
    """Take the state's position if its vote is due, by the rule of thumb unless it has been cast, and give what follows."""
    question = position_due(world, setting)
    if question >= 0 and world.decisions[question].deadline <= world.now[0].day:
        if world.decisions[question].option < 0:
            follow_advice(world, setting, question, setting.parameters[0].calendar_resolve)
        take_position(world, setting, world.decisions[question].option)
    follow_position(world, setting)


@rule
def make_own_move(world: WorldRows, setting: SettingRows, kind: int, option: int, whom: int) -> None:
    """Apply the answer to a visit or a telephone call, without the rival's move."""
    if has_appeals(setting):
        make_visit(world, setting, option, whom)
    elif kind == kinds.PHONE and option == calendars.DIAL:
        dial(world, setting, whom)
    elif kind == kinds.VISIT and option == calendars.PLEDGE:
        make_pledge(world, setting, offered_by(world, setting, whom))
    elif kind == kinds.VISIT and option == calendars.ABROAD:
        go_abroad(world, setting)


@rule
def let_rival_move(world: WorldRows, setting: SettingRows, kind: int, option: int, whom: int) -> None:
    """Apply the rival's move after the answer to a visit, a summit or a telephone call."""
    if has_appeals(setting):
        end_visit(world, setting, option, whom)
        return
    if kind == kinds.SUMMIT:
        end_summit(world, setting)
        return
    is_night = kind == kinds.PHONE
    has_gone = option == (calendars.DIAL if is_night else calendars.PLEDGE)
    rival_moves(world, setting, whom if has_gone else -1, is_night)


@rule
def settle(world: WorldRows, setting: SettingRows, question: int) -> None:
    """Apply an answered decision and close it. The rival moves after every visit, summit or telephone call."""
    decision = world.decisions[question]
    kind, option, whom, index = decision.kind, decision.option, decision.whom, decision.subject
    close_decision(world, question)
    world.calendar[0].pending, world.calendar[0].due = 0, world.now[0].day
    schedule_wakeup(world, world.now[0].day)
    if has_plates(setting):
        answer_summit(world, setting, index, option)
        return
    if kind == kinds.CALL:
        answer_call(world, setting, setting.calendar_steps[index].subject, option == calendars.KEEP)
        return
    if kind == kinds.SUMMIT and option != calendars.NOTHING:
        hold_vote(world, setting, option - 1, index)
    else:
        make_own_move(world, setting, kind, option, whom)
    let_rival_move(world, setting, kind, option, whom)
