"""Apply the effects of an event in order."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.living_history.holdings import watch_all
from sim.rules.script.due_days import make_due
from sim.rules.script.effects_crises import change_crises
from sim.rules.script.effects_deals import make_deal
from sim.rules.script.effects_diplomacy import apply_diplomatic_effect
from sim.rules.script.effects_leaders import change_leader, turn_leader
from sim.rules.script.effects_organisations import change_organisation
from sim.rules.script.effects_seats import change_seat
from sim.rules.script.effects_stage import change_stage
from sim.rules.script.effects_states import change_state
from sim.rules.script.effects_troops import recall_troops, send_troops
from sim.rules.script.ended_states import names_ended_state
from sim.rules.script.interpreter import truth, value
from sim.rules.script.joint_acts import lacks_partners
from sim.rules.script.office_risks import review_office_risks
from sim.rules.script.opcodes import (
    AMOUNT,
    APPEAR,
    CHARACTER,
    CHOICE,
    CRISIS,
    DEAL,
    DEFER,
    DISSOLVE,
    END,
    LEADER,
    LEADER_EXIT,
    MORE,
    ONLY_IF,
    RECALL_TROOPS,
    RENAME,
    RENEWAL,
    SEND_TROOPS,
    SET,
    SET_BASE,
    SET_GARRISON,
    SHIFT,
    SIGN,
)
from sim.rules.script.quantities import change_quantity
from sim.rules.script.resources import change_garrison, review_resources
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import clamp
from sim.rules.world.chronicle import fail, log_event
from sim.rules.world.crises.occupation import review_occupations
from sim.rules.world.row_types import SettingRows, WorldRows


@rarely_called
@rule
def computed_amount(world: WorldRows, setting: SettingRows, line: int) -> float:
    """Return today's value of the `amount` row at instruction `line`, within the range of its effect."""
    step = setting.instructions[line]
    return clamp(value(world, setting, step.a), step.x, step.y)


@rarely_called
@rule
def rows_skipped(world: WorldRows, setting: SettingRows, line: int, event: int) -> int:
    """Return the rows that an effect's `if` skips today. A skip is logged, so that reports do not tell of the effect."""
    step = setting.instructions[line]
    if truth(world, setting, step.a):
        return 0
    if event >= 0:
        log_event(world, kinds.E_EFFECT_SKIPPED, subject=event, detail=step.c)
    return step.b


@rule
def apply_effects(world, setting, first, event):
    """Apply the effects that start at instruction `first` for a scripted event. Do nothing if `first` is 0.

    A choice is skipped here; `sim.rules.script.choices` offers it after the event has fired. So is an effect that names a
    state that has ended, and a joint act of an alliance that has fewer than two members.
    """
    line, amount = first, 0.0
    if first > 0 and event >= 0 and setting.recorded[event].is_added == 1:
        watch_all(world, setting)
    while first > 0 and line < setting.instructions.shape[0]:
        step = setting.instructions[line]
        if step.op == END:
            if setting.resource_counts[0].is_used == 1:
                review_resources(world, setting)
            if world.office_risks[0].state >= 0:
                review_office_risks(world, setting)
            return
        if setting.instructions[line - 1].op != AMOUNT:
            amount = step.x
        if step.op == CHOICE:
            line += step.c
        elif step.op == AMOUNT:
            amount = computed_amount(world, setting, line)
        elif step.op == ONLY_IF:
            line += rows_skipped(world, setting, line, event)
        elif step.op == DEFER:
            make_due(world, step.a, world.now[0].day + step.b)
        elif names_ended_state(world, setting, line) or lacks_partners(world, setting, line):
            pass
        elif SHIFT <= step.op <= SET:
            change_quantity(world, setting, step, amount, is_recorded=event >= 0 and setting.recorded[event].in_record == 1)
        elif step.op == LEADER or step.op == LEADER_EXIT:
            change_leader(world, setting, line, event, amount)
        elif step.op == CHARACTER:
            turn_leader(world, setting, step.a, step.b, event)
        elif step.op == DEAL:
            make_deal(world, setting, line, amount)
        elif step.op == SET_GARRISON:
            change_garrison(world, setting, line, amount)
        elif step.op == SEND_TROOPS:
            send_troops(world, setting, line, amount)
        elif step.op == RECALL_TROOPS:
            recall_troops(world, step.a, step.b)
        elif DISSOLVE <= step.op <= RENAME:
            change_state(world, setting, line, event)
            review_occupations(world)
        elif step.op >= APPEAR:
            change_stage(world, step, event, amount)
        elif step.op >= SET_BASE:
            apply_diplomatic_effect(world, setting, step, event, amount)
        elif step.op >= RENEWAL:
            change_organisation(world, setting, line, event, amount)
        elif step.op >= SIGN:
            change_seat(world, setting, step, event)
        elif step.op >= CRISIS:
            change_crises(world, setting, line, event, amount)
        elif step.op != MORE:
            break
        line += 1
    if first > 0:
        fail(world, kinds.SCRIPT_OVERRUN)
