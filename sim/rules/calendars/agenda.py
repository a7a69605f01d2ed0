"""A summit's agenda, which is dealt when its act begins: some of the calendar's motions, and one against the rival's plot."""

from sim.rules.calendars.outlook import attends
from sim.rules.calendars.pledges import DRAW_AGENDA
from sim.rules.compiler import rule
from sim.rules.vocab import calendars
from sim.rules.world.rng import L_CALENDAR, derive_key, random_uniform
from sim.rules.world.row_types import SettingRows, WorldRows


@rule
def is_in_order(world: WorldRows, setting: SettingRows, motion: int) -> bool:
    """Return True if a motion exists and has not passed. The veto is narrowed one step at a time."""
    definition = setting.motion_definitions[motion]
    is_next = definition.dissent == 0 or definition.dissent == world.charters[world.now[0].focus].dissent + 1
    return definition.is_used == 1 and world.summit_motions[motion].passed == 0 and is_next


@rule
def can_plot(world: WorldRows, setting: SettingRows, motion: int) -> bool:
    """Return True if the plot against which a motion is written has not been tried, and all its targets attend the council."""
    for member in range(world.states.shape[0]):
        if setting.motion_interests[motion, member].is_target == 1 and not attends(world, member):
            return False
    return world.summit_motions[motion].dealings == 0 and setting.parameters[0].calendar_rival > 0.0


@rule
def deal_motion(world: WorldRows, setting: SettingRows, has_plot: int, act: int) -> int:
    """Put one more motion, with or without a plot, on the agenda. Return it, or -1. Those dealt least often come first."""
    chosen, lowest = -1, 0.0
    for motion in range(calendars.MOST_MOTIONS):
        definition, record = setting.motion_definitions[motion], world.summit_motions[motion]
        is_free = definition.has_plot == has_plot and record.is_on_agenda == 0 and is_in_order(world, setting, motion)
        if is_free and (definition.acts >> act) & 1 == 1 and (has_plot == 0 or can_plot(world, setting, motion)):
            key = derive_key(DRAW_AGENDA, act, 0)
            draw = record.dealings + random_uniform(world.now[0].seed, L_CALENDAR, key, definition.number, 0)
            if chosen < 0 or draw < lowest:
                chosen, lowest = motion, draw
    if chosen >= 0:
        world.summit_motions[chosen].is_on_agenda = 1
        world.summit_motions[chosen].dealings += 1
    return chosen


@rule
def clear_agenda(world: WorldRows) -> None:
    """Take every motion off the agenda."""
    world.calendar[0].plot = -1
    for motion in range(calendars.MOST_MOTIONS):
        world.summit_motions[motion].is_on_agenda = 0


@rule
def deal_agenda(world: WorldRows, setting: SettingRows) -> None:
    """Deal the agenda of the act that has just begun."""
    act = 0
    for step in range(world.calendar[0].next_step):
        act += 1 if setting.calendar_steps[step].kind == calendars.SUMMIT else 0
    clear_agenda(world)
    world.calendar[0].plot = deal_motion(world, setting, 1, act)
    for _ in range(calendars.AGENDA - (1 if world.calendar[0].plot >= 0 else 0)):
        deal_motion(world, setting, 0, act)


@rule
def motions_available(world: WorldRows, setting: SettingRows) -> int:
    """Return the lawful options of a summit as a bit mask."""
    legal = 1 << calendars.NOTHING
    for motion in range(calendars.MOST_MOTIONS):
        if world.summit_motions[motion].is_on_agenda == 1 and is_in_order(world, setting, motion):
            legal |= 1 << (motion + 1)
    return legal
