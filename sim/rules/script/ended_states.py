"""Keep states that have ended out of the script: an effect that names one is skipped, and an event about one is dropped."""

from sim.rules.compiler import rule
from sim.rules.script.opcodes import ASK_BASE, CHOICE, END, PROPOSE, SET, SET_BASE, SET_UNIT, SHIFT, SPLIT, STATE_OPERANDS
from sim.rules.vocab import kinds
from sim.rules.world.queries import has_ended
from sim.rules.world.row_types import SettingRows, WorldRows

NO_STATES, LIVING_STATES, AN_ENDED_STATE = range(3)
"""What an effect names. The values are ordered, so the maximum over its operands describes the effect."""


@rule
def standing_of(world: WorldRows, state: int) -> int:
    """Return `NO_STATES` for a negative index, otherwise `AN_ENDED_STATE` or `LIVING_STATES`."""
    if state < 0:
        return NO_STATES
    return AN_ENDED_STATE if has_ended(world, state) else LIVING_STATES


@rule
def subject_is_state(matter: int) -> bool:
    """Return True if the `subject` of a motion on this matter is a state, and not a status, a clause or a base."""
    is_seat = matter == kinds.MEMBERSHIP or matter == kinds.SUSPENDING
    return not (is_seat or matter == kinds.AMENDMENT or matter == kinds.FOREIGN_BASE)


@rule
def states_named(world: WorldRows, setting: SettingRows, line: int) -> int:
    """Return what the effect at instruction `line` names, including the parties of its base or unit."""
    step = setting.instructions[line]
    operands = STATE_OPERANDS[step.c if SHIFT <= step.op <= SET else step.op]
    named = standing_of(world, step.a if operands & 1 != 0 else -1)
    named = max(named, standing_of(world, step.b if operands & 2 != 0 else -1))
    named = max(named, standing_of(world, step.c if operands & 4 != 0 else -1))
    if step.op == SET_BASE or step.op == ASK_BASE:
        named = max(standing_of(world, world.bases[step.a].host), standing_of(world, world.bases[step.a].holder))
    elif step.op == SET_UNIT:
        named = max(named, standing_of(world, world.units[step.a].owner))
    elif step.op == PROPOSE:
        more = setting.instructions[line + 1]
        named = max(named, max(standing_of(world, more.a), standing_of(world, more.b if subject_is_state(step.b) else -1)))
    elif step.op == SPLIT:
        for part in range(line + 1, line + 1 + step.b):
            named = max(named, standing_of(world, setting.instructions[part].a))
    return named


@rule
def names_ended_state(world: WorldRows, setting: SettingRows, line: int) -> bool:
    """Return True if the effect at instruction `line` has to be skipped."""
    return world.now[0].states_ended > 0 and states_named(world, setting, line) == AN_ENDED_STATE


@rule
def is_obsolete(world: WorldRows, setting: SettingRows, event: int) -> bool:
    """Return True if an event's decider has ended, or if it has effects on states and each of them names one that has ended."""
    if world.now[0].states_ended == 0:
        return False
    if has_ended(world, setting.script[event].decider):
        return True
    line, is_skipped = setting.script[event].effects, False
    while line < setting.instructions.shape[0] and setting.instructions[line].op != END:
        step = setting.instructions[line]
        named = states_named(world, setting, line)
        if named == LIVING_STATES:
            return False
        is_skipped = is_skipped or named == AN_ENDED_STATE
        line += 1 + (step.c if step.op == CHOICE else 0)
    return is_skipped
