"""When a government can work on its allies: at the visits of its calendar (`sim.rules.calendars`), or else from a small stock."""

from sim.rules.compiler import rule
from sim.rules.vocab import calendars, kinds
from sim.rules.world.queries import is_member
from sim.rules.world.row_types import SettingRows, WorldRows

MOST_VISITS = 4
"""The full stock. It is smaller than the number of vetoes in most councils. An assumption."""
VISIT_DAYS = 90
"""Days in which one visit returns. An assumption."""


@rule
def has_calendar(world: WorldRows, state: int) -> bool:
    """Return True from the day on which a state's calendar opens until it closes."""
    calendar = world.calendar[0]
    return calendar.state == state and (calendar.stage == calendars.OPEN or calendar.stage == calendars.IN_CRISIS)


@rule
def has_plates(setting: SettingRows) -> bool:
    """Return True if the calendar is a campaign."""
    return setting.calendar_plan[0].tokens > 0


@rule
def compels_all(world: WorldRows, setting: SettingRows, organisation: int) -> bool:
    """Return True in a campaign whose charter binds all to a force. No member, human or computer, can then refuse."""
    is_binding = world.procedures[organisation, kinds.USE_OF_FORCE].limited_format == 0
    return has_plates(setting) and organisation == world.now[0].focus and is_binding


@rule
def announced_event(world: WorldRows, setting: SettingRows) -> int:
    """Return the event of the announced crisis."""
    return setting.crisis_definitions[world.calendar[0].announced].event


@rule
def last_day_of_crisis(world: WorldRows, setting: SettingRows) -> int:
    """Return the day on which the announced crisis is counted if the fighting goes on."""
    return setting.crisis_definitions[world.calendar[0].announced].last_day


@rule
def appeal_to_come(world: WorldRows, setting: SettingRows, place: int) -> int:
    """Return the number of an appeal of the campaign's present act that has not begun, or -1. `place` 0 is the next."""
    for index in range(world.calendar[0].next_step, setting.calendar_steps.shape[0]):
        step = setting.calendar_steps[index]
        if step.kind == calendars.CRISIS and setting.crisis_definitions[step.subject].act == world.calendar[0].act:
            break
        if step.kind == calendars.CHAPTER:
            if place == 0:
                return step.subject
            place -= 1
    return -1


@rule
def is_announced(world: WorldRows, setting: SettingRows, serial: int) -> bool:
    """Return True if the crisis with this serial is the one that a calendar has announced, and that calendar is still open."""
    return world.calendar[0].stage == calendars.IN_CRISIS and serial == world.events[announced_event(world, setting)].crisis


@rule
def is_chapter(world: WorldRows, setting: SettingRows, serial: int) -> bool:
    """Return True if the crisis with this serial is that of the ally's appeal which a calendar has open."""
    chapter = world.calendar[0].chapter
    return chapter >= 0 and serial > 0 and serial == world.events[setting.appeal_definitions[chapter].event].crisis


@rule
def visits_left(world: WorldRows, state: int) -> int:
    """Return a state's stock of visits. A state with a calendar has none but those that the calendar schedules."""
    if has_calendar(world, state):
        return 0
    wait = max(0, world.dealings[state].visits_full_on - world.now[0].day)
    return max(0, MOST_VISITS - (wait + VISIT_DAYS - 1) // VISIT_DAYS)


@rule
def use_visit(world: WorldRows, state: int) -> None:
    """Take one visit from a state's stock."""
    record = world.dealings[state]
    record.visits_full_on = max(record.visits_full_on, world.now[0].day) + VISIT_DAYS


@rule
def needs_visit(world: WorldRows, state: int, kind: int, whom: int) -> bool:
    """Return True if an initiative works on a vote: lobbying, or a reward or pressure on a state that is about to vote.

    A calendar announces its vote on the first day, so all of its state's allies are about to vote.
    """
    if kind != kinds.PAY and kind != kinds.PRESS:
        return kind == kinds.LOBBY
    if has_calendar(world, state):
        return is_member(world, world.now[0].focus, whom)
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        if decision.serial > 0 and decision.kind == kinds.VOTE and decision.state == whom:
            return True
    return False
