"""The rival's reply to each visit."""

from sim.compiler import rule
from sim.summits.advice import gain_of_pledge, prospect
from sim.summits.outlook import chance_of_rescue, save_stances, shift_stance
from sim.summits.pledges import log_ask, offered_by, set_status
from sim.vocab import calendars, kinds
from sim.world.row_types import SettingRows, WorldRows

LEAST_EFFORT = 0.5
"""The rival's effort against a state without a chance, as a share of its effort at even odds."""


@rule
def has_visit_left(world: WorldRows, setting: SettingRows) -> bool:
    """Return True if a visit is still to come in this act."""
    for index in range(world.calendar[0].next_step, setting.calendar_steps.shape[0]):
        kind = setting.calendar_steps[index].kind
        if kind != calendars.CALL:
            return bool(kind == calendars.VISIT)
    return False


@rule
def rival_replies(world: WorldRows, setting: SettingRows) -> None:
    """Let the rival meet the open ask whose loss hurts most: its holder cools, and it can no longer be pledged.

    The rival tries harder the better the state's odds. It judges the harm by the state's own rule of thumb.
    """
    p = setting.parameters[0]
    push = p.calendar_rival * (LEAST_EFFORT + chance_of_rescue(world, setting))
    if push <= 0.0:
        return
    save_stances(world)
    target, most, present, can_pledge = -1, 0.0, prospect(world, setting, p.calendar_resolve), has_visit_left(world, setting)
    for member in range(world.states.shape[0]):
        ask = offered_by(world, setting, member)
        if ask >= 0:
            shift_stance(world, member, -push)
            harm = present - prospect(world, setting, p.calendar_resolve)
            if can_pledge:
                harm += max(0.0, gain_of_pledge(world, setting, ask, present, p.calendar_resolve))
            if target < 0 or harm > most:
                target, most = member, harm
    if target >= 0:
        ask = offered_by(world, setting, target)
        set_status(world, ask, calendars.TAKEN)
        shift_stance(world, target, -push)
        log_ask(world, setting, kinds.E_ASK_TAKEN, ask)
