"""Keep an alliance that has fewer than two members out of the script: its acts are skipped, and an event of them is dropped."""

from sim.rules.compiler import rule
from sim.rules.script.opcodes import (
    AMEND,
    AMOUNT,
    END,
    EXERCISE,
    FORCE,
    MESSAGE,
    MORE,
    ONLY_IF,
    PROPOSE,
    PROPOSE_AMENDMENT,
    RENEWAL,
    SCALE,
    SESSION,
    SET,
    SHIFT,
)
from sim.rules.world.queries import is_dormant
from sim.rules.world.row_types import SettingRows, WorldRows


@rule
def lacks_partners(world: WorldRows, setting: SettingRows, line: int) -> bool:
    """Return True if the effect at instruction `line` is a joint act of a dormant organisation."""
    step = setting.instructions[line]
    is_law = step.op == RENEWAL or step.op == AMEND or step.op == PROPOSE_AMENDMENT or step.op == PROPOSE
    return (is_law or step.op == FORCE or step.op == EXERCISE or step.op == SESSION) and is_dormant(world, step.a)


@rule
def is_act_without_partners(world: WorldRows, setting: SettingRows, event: int) -> bool:
    """Return True if an event is a joint act of a dormant organisation, with nothing beside it but quantities and messages.

    An event that does more, such as admitting the members who then act, happens without the acts that it cannot perform.
    """
    line, is_skipped = setting.script[event].effects, False
    while line < setting.instructions.shape[0] and setting.instructions[line].op != END:
        op = setting.instructions[line].op
        if lacks_partners(world, setting, line):
            is_skipped = True
        elif op not in (SHIFT, SCALE, SET, MESSAGE, MORE, ONLY_IF, AMOUNT):
            return False
        line += 1
    return is_skipped
