"""The rival. It courts one member in view before each visit or telephone call, and wins it unless the state goes there first."""

from sim.rules.calendars.advice import gain_of_pledge, prospect
from sim.rules.calendars.outlook import attends, is_ally, save_stances, shift_stance
from sim.rules.calendars.pledges import DRAW_RIVAL, log_ask, offered_by, set_status
from sim.rules.calendars.plots import effort
from sim.rules.compiler import rule
from sim.rules.vocab import calendars, kinds
from sim.rules.world.chronicle import log_event
from sim.rules.world.rng import L_CALENDAR, derive_key, random_uniform
from sim.rules.world.row_types import SettingRows, WorldRows

LEAST_HARM = 0.01
"""Added to every harm, in points, so that the rival still moves when no member matters."""


@rule
def choose_courted(world: WorldRows, setting: SettingRows, is_night: bool) -> None:
    """Let the rival draw a member, with a chance in proportion to the harm that its loss does by the state's rule of thumb.

    At a visit it needs an open ask to meet. At night it can reach any member that nobody has telephoned yet.
    """
    push, resolve, target, total = effort(world, setting), setting.parameters[0].calendar_resolve, -1, 0.0
    world.calendar[0].courted = -1
    if push <= 0.0:
        return
    save_stances(world)
    present = prospect(world, setting, resolve)
    for member in range(world.states.shape[0]):
        ask = offered_by(world, setting, member)
        is_unrung = world.outcomes[member].has_spoken == 0 and world.outcomes[member].has_heard_rival == 0
        if ask >= 0 or (is_night and attends(world, member) and is_unrung):
            shift_stance(world, member, -push)
            harm = present - prospect(world, setting, resolve)
            if ask >= 0:
                harm += max(0.0, gain_of_pledge(world, setting, ask, present, resolve))
            weight, key = LEAST_HARM + max(0.0, harm), derive_key(DRAW_RIVAL, world.calendar[0].next_step, 0)
            total += weight
            if total * random_uniform(world.now[0].seed, L_CALENDAR, key, world.states[member].number, 0) <= weight:
                target = member
    world.calendar[0].courted = target


@rule
def rival_moves(world: WorldRows, setting: SettingRows, visited: int, is_night: bool) -> None:
    """Let the rival win the member that it courts, unless that is `visited`. By day it meets the member's ask, which is lost."""
    calendar = world.calendar[0]
    member, calendar.courted = calendar.courted, -1
    if member < 0 or not is_ally(world, member):
        return
    if member == visited:
        log_event(world, kinds.E_RIVAL_OUTBID, who=calendar.state, whom=member)
        return
    ask = offered_by(world, setting, member)
    if is_night:
        world.outcomes[member].has_heard_rival = 1
        log_event(world, kinds.E_RIVAL_PHONED, who=calendar.state, whom=member)
    elif ask >= 0:
        set_status(world, ask, calendars.TAKEN)
        log_ask(world, setting, kinds.E_ASK_TAKEN, ask)
    else:
        return
    shift_stance(world, member, -effort(world, setting))
