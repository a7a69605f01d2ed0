"""Decide which recorded events happen in living history (`sim.rules.living_history.record`)."""

from sim.rules.compiler import rule
from sim.rules.living_history.attack import note_attack_motives
from sim.rules.living_history.course import has_record
from sim.rules.living_history.record import chance_of_recorded, chance_of_repeating
from sim.rules.script.interpreter import truth
from sim.rules.script.moved_wars import draw_of, is_pending, move_event, reaches_threshold
from sim.rules.script.opcodes import BY_CONDITION, BY_DATE
from sim.rules.vocab import history, kinds
from sim.rules.vocab.calendar import is_week_start, week_of
from sim.rules.world.chronicle import log_event
from sim.rules.world.consultation import advance_answer, begin_question, end_question, is_consulted, note_chance
from sim.rules.world.queries import has_ended
from sim.rules.world.row_types import SettingRows, WorldRows

HALF_YEAR = 26
"""Weeks between two looks at the recorded wars that have not happened."""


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
def weigh_event(world: WorldRows, setting: SettingRows, event: int) -> None:
    """Decide whether a conditioned event that is due today is averted."""
    recorded = setting.recorded[event]
    if recorded.risk == history.NO_RISK or world.events[event].cancelled == 1:
        return
    if has_ended(world, recorded.first) or has_ended(world, recorded.second):
        world.events[event].averted = 1  # for good, which is no news
    elif truth(world, setting, setting.script[event].requires):
        chance = chance_of_repeating(world, setting, event)
        given = agents_answer(world, setting, event, chance)
        if given == history.NO_RISK or (given < 0 and draw_of(world, setting, event) >= chance):
            world.events[event].averted = 1
            if recorded.risk != history.SUCCESSION and world.now[0].crises_mode != kinds.DRAWN:
                log_event(world, kinds.E_AVERTED, who=recorded.first, whom=recorded.second, subject=event, value=chance)


@rule
def weigh_pending_wars(world: WorldRows, setting: SettingRows) -> None:
    """Begin the first recorded war whose causes suffice today, although today is not its date."""
    for event in range(setting.script_parts[BY_CONDITION].first):
        entry = setting.script[event]
        if is_pending(world, setting, event) and truth(world, setting, entry.requires):
            if reaches_threshold(world, setting, event) and agents_answer(world, setting, event, 1.0) != history.NO_RISK:
                chance_of_recorded(world, setting, event)  # logs the motives
                move_event(world, setting, event, world.now[0].day - entry.at)
                return


@rule
def weigh_recorded(world: WorldRows, setting: SettingRows) -> None:
    """Decide which of today's conditioned events do not happen. The script then skips them. `requires` stays a hard condition."""
    now = world.now[0]
    for event in range(setting.script.shape[0] if now.events_moved > 0 and now.events_due <= now.day else 0):
        if world.events[event].moved_by != 0 and world.due_days[event].day <= now.day:
            weigh_event(world, setting, event)
    if is_week_start(now.day) and week_of(now.day) % HALF_YEAR == 0:
        if setting.history[0].mode == history.LIVING and has_record(world, setting):
            weigh_pending_wars(world, setting)
    for event in range(now.next_dated, setting.script.shape[0]):
        if setting.script[event].trigger != BY_DATE or setting.script[event].at > now.day:
            return
        if world.events[event].moved_by == 0:
            weigh_event(world, setting, event)
