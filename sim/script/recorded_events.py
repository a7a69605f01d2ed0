"""Decide which recorded events happen in living history (`sim.living.record`)."""

from sim.compiler import rule
from sim.living.record import chance_of_repeating
from sim.script.interpreter import truth
from sim.script.opcodes import BY_DATE
from sim.vocab import history, kinds
from sim.world.chronicle import log_event
from sim.world.rng import L_RECORD, random_uniform
from sim.world.row_types import SettingRows, WorldRows


@rule
def weigh_recorded(world: WorldRows, setting: SettingRows) -> None:
    """Decide which of today's conditioned events do not happen. The script then skips them. `requires` stays a hard condition."""
    now = world.now[0]
    for event in range(now.next_dated, setting.script.shape[0]):
        entry, recorded = setting.script[event], setting.recorded[event]
        if entry.trigger != BY_DATE or entry.at > now.day:
            return
        if recorded.risk != history.NO_RISK and world.events[event].cancelled == 0 and truth(world, setting, entry.requires):
            chance = chance_of_repeating(world, setting, event)
            if random_uniform(now.seed, L_RECORD, entry.number, 0, 0) >= chance:
                world.events[event].averted = 1
                if recorded.risk != history.SUCCESSION and now.crises_mode != kinds.DRAWN:
                    log_event(world, kinds.E_AVERTED, who=recorded.first, whom=recorded.second, subject=event, value=chance)
