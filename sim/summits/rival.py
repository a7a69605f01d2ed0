"""The rival's reply to each visit."""

from sim.compiler import rule
from sim.summits.outlook import chance_of_rescue, restore_stances, save_stances, shift_stance
from sim.summits.pledges import log_ask, offered_by, set_status
from sim.vocab import calendars, kinds
from sim.world.row_types import SettingRows, WorldRows

LEAST_EFFORT = 0.5
"""The rival's effort against a state without a chance, as a share of its effort at even odds."""


@rule
def rival_replies(world: WorldRows, setting: SettingRows) -> None:
    """Let the rival meet the open ask whose holder it is most useful to cool. It tries harder the better the state's odds."""
    push = setting.parameters[0].calendar_rival * (LEAST_EFFORT + chance_of_rescue(world, setting))
    if push <= 0.0:
        return
    target, least = -1, 2.0
    save_stances(world)
    for member in range(world.states.shape[0]):
        if offered_by(world, setting, member) >= 0:
            shift_stance(world, member, -push)
            left = chance_of_rescue(world, setting)
            restore_stances(world)
            if left < least:
                target, least = member, left
    if target >= 0:
        ask = offered_by(world, setting, target)
        set_status(world, ask, calendars.TAKEN)
        shift_stance(world, target, -push)
        log_ask(world, setting, kinds.E_ASK_TAKEN, ask)
