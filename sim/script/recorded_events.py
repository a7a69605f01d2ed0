"""Decide which recorded events happen in living history (`sim.living.record`)."""

from sim.compiler import rule
from sim.living.attack import note_attack_motives
from sim.living.record import chance_of_repeating
from sim.script.interpreter import truth
from sim.script.opcodes import BY_DATE
from sim.vocab import history, kinds
from sim.world.chronicle import log_event
from sim.world.consultation import advance_answer, begin_question, end_question, is_consulted, note_chance
from sim.world.rng import L_RECORD, random_uniform
from sim.world.row_types import SettingRows, WorldRows


@rule
def agents_answer(world: WorldRows, setting: SettingRows, event: int, chance: float) -> int:
    """Return the option that the attacker's agent chose on a recorded attack, or -1. Record the question if it is consulted."""
    recorded = setting.recorded[event]
    if recorded.risk > history.WAR or setting.history[0].mode != history.LIVING or world.now[0].crises_mode == kinds.DRAWN:
        return -1
    given = advance_answer(world, kinds.ATTACK, recorded.first, event + 1, recorded.second)
    if given < 0 and is_consulted(world, recorded.first, kinds.ATTACK):
        legal = (1 << history.NO_RISK) | (1 << recorded.risk)
        begin_question(world, kinds.ATTACK, recorded.first, event + 1, whom=recorded.second, organisation=-1, legal=legal)
        note_chance(world, recorded.risk, chance)
        note_attack_motives(world, setting)
        end_question(world)
    return given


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
            given = agents_answer(world, setting, event, chance)
            if given == history.NO_RISK or (given < 0 and random_uniform(now.seed, L_RECORD, entry.number, 0, 0) >= chance):
                world.events[event].averted = 1
                if recorded.risk != history.SUCCESSION and now.crises_mode != kinds.DRAWN:
                    log_event(world, kinds.E_AVERTED, who=recorded.first, whom=recorded.second, subject=event, value=chance)
