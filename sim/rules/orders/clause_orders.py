"""Check and carry out an order to table one of the clauses that a scenario declares."""

from datetime import date

from sim.rules.compiler import entry
from sim.rules.orders.ask import Ask
from sim.rules.orders.edits import Refusal
from sim.rules.script.clauses import present_obstacle, table_at_own_cost
from sim.rules.vocab import kinds, law
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.campaigns import clauses
from sim.rules.world.law import FIRST_DECLARED
from sim.rules.world.layout import Setting
from sim.rules.world.row_types import SettingRows, WorldRows
from sim.utils.language.messages import Message

REASONS = {
    clauses.NOT_SEATED: kinds.REASONS[kinds.NOT_A_MEMBER],
    clauses.NOT_ENTITLED: Message("this state may not table that"),
    clauses.ALREADY_LAW: Message("the treaty already says so"),
    clauses.LEVEL_CLOSED: Message("that cannot be tabled as things stand"),
    clauses.IS_PENDING: Message("this clause is already before the council"),
}


def check_declared_clause(space: StateBuffer, setting: Setting, ask: Ask) -> Refusal | None:
    """Refuse an unknown clause or level, or one that the state cannot table today."""
    index, rows, rule = ask.subject - FIRST_DECLARED, space.world.clauses, (ask.organisation, law.AMENDMENT)
    if index >= len(rows) or rows["organisation"][index] != ask.organisation:
        return Refusal(None, Message("there is no clause {}", ask.subject), rule)
    if ask.value not in range(levels := int(rows["levels"][index])):
        return Refusal(None, Message("this clause has the levels 0 to {}, and no level {:g}", levels - 1, ask.value))
    obstacle = present_obstacle(space.world, setting, index, int(ask.value), ask.state)
    if obstacle == clauses.TOO_SOON:
        day = date.fromordinal(int(rows["closed_until"][index]))
        return Refusal(None, Message("the council will not reopen this clause before {}", day.isoformat()))
    return Refusal(None, REASONS[obstacle]) if obstacle != clauses.MAY_TABLE else None


@entry
def enter_clause_motion(world: WorldRows, setting: SettingRows, state: int, clause: int, level: int) -> None:
    """Open the motion of an order that `check_declared_clause` has accepted."""
    table_at_own_cost(world, setting, clause - FIRST_DECLARED, level, state)
    world.now[0].orders += 1
