"""Drop an event that would only bring about what is already so, such as the closing of a closed base."""

from sim.rules.compiler import rule
from sim.rules.script.opcodes import END, JOIN, LEAVE, OBSERVE, PARTNER_WITH, SET_BASE
from sim.rules.vocab import kinds
from sim.rules.world.queries import is_member
from sim.rules.world.row_types import InstructionRow, SettingRows, WorldRows


@rule
def is_already_so(world: WorldRows, step: InstructionRow) -> bool:
    """Return True for an effect on a base or a seat that has nothing left to change. A member becomes no observer or partner."""
    if step.op == SET_BASE:
        return world.bases[step.a].status == step.b
    if step.op not in (JOIN, LEAVE, OBSERVE, PARTNER_WITH):
        return False
    status = world.seats[step.b, step.a].status
    if step.op == LEAVE:
        return status == kinds.OUTSIDE or status == kinds.LEFT
    has_status = (step.op == OBSERVE and status == kinds.OBSERVER) or (step.op == PARTNER_WITH and status == kinds.PARTNER)
    return has_status or is_member(world, step.b, step.a)


@rule
def is_redundant(world: WorldRows, setting: SettingRows, event: int) -> bool:
    """Return True if an event has effects, each of them `is_already_so`, and no other event comes `after` it."""
    first = setting.script[event].effects
    if first == 0 or setting.script[event].followed == 1:
        return False
    line = first
    while is_already_so(world, setting.instructions[line]):
        line += 1
    return line > first and setting.instructions[line].op == END
