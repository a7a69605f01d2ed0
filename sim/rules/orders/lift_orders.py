"""Orders that assign a state's lift to its supply lines or keep it for troops. They take effect at once.

| Option | Subject | Value |
| --- | --- | --- |
| `line` | The index of a supply line | Its units of lift. Ministers leave the line alone from then on |
| `ministers` | The index of a supply line | None. Ministers assign the line again |
| `troops` | 0 | The units that no supply line may use |
"""

import math
from datetime import date

from sim.rules.compiler import entry
from sim.rules.orders.ask import Ask
from sim.rules.orders.edits import Refusal, is_ring_full
from sim.rules.orders.prices import today
from sim.rules.vocab import kinds
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.campaigns.assignments import TOLERANCE, assign_line, can_add, lift_needed, route_of
from sim.rules.world.layout import Setting
from sim.rules.world.lift import assign_lift, lift_assigned
from sim.rules.world.row_types import SettingRows, WorldRows
from sim.utils.language.messages import Message


@entry
def room_on_line(world: WorldRows, setting: SettingRows, supply: int, units: float) -> tuple[int, int, float]:
    """Return a line's route (negative for none), whether more units can be added (0 or 1), and the lift that they need."""
    is_possible = 1 if can_add(world, setting, supply, units) else 0
    return route_of(world, setting, supply), is_possible, lift_needed(world, setting, supply, units)


@entry
def enter_assignment(world: WorldRows, setting: SettingRows, state: int, option: int, supply: int, units: float) -> None:
    """Apply an order that has passed `check_assignment`."""
    world.now[0].orders += 1
    if option == kinds.FOR_TROOPS:
        world.resources[state].lift_reserved = units
        assign_lift(world, setting)
        return
    line = world.supplies[supply]
    line.is_manual = 1 if option == kinds.TO_LINE else 0
    if option == kinds.TO_LINE and units != lift_assigned(line):
        assign_line(world, setting, supply, units)
        line.ordered_until = line.committed_until


def check_assignment(space: StateBuffer, setting: Setting, ask: Ask) -> Refusal | None:
    """Return a `Refusal` if a state may not assign its lift in this way today, else None."""
    if ask.value < 0.0 or ask.value != int(ask.value):
        return Refusal(None, Message("convoys are assigned in whole numbers from 0, not {:g}", ask.value))
    reason = _check_reserve(space, ask) if ask.option == kinds.FOR_TROOPS else _check_line(space, setting, ask)
    if reason is None and is_ring_full(space.world):
        reason = Message("too much has happened today; try again tomorrow")
    return None if reason is None else Refusal(None, reason)


def _check_reserve(space: StateBuffer, ask: Ask) -> Message | None:
    pool = space.world.resources[ask.state]
    if pool.lift <= 0.0:
        return Message("this state has no convoys")
    if ask.value == pool.lift_reserved:
        return Message("this order would change nothing")
    most = math.floor(pool.lift_free + pool.lift_for_troops + TOLERANCE)
    if ask.value > max(most, pool.lift_reserved):
        return Message("convoys that can be kept for troops: {}, not {:g}; take some off a supply line first", most, ask.value)
    return None


def _check_line(space: StateBuffer, setting: Setting, ask: Ask) -> Message | None:
    if ask.subject >= setting.resource_counts["supplies"][0]:
        return Message("there is no supply line with the number {}", ask.subject)
    line, definition = space.world.supplies[ask.subject], setting.supply_definitions[ask.subject]
    if definition.sender != ask.state:
        return Message("another state sends this supply line, and only the sender assigns its convoys")
    if definition.assignable == 0:
        return Message("this supply line is a fixed commitment, and its convoys cannot be reassigned")
    if line.is_assignable == 0:
        return Message("this supply line takes no convoys at present")
    is_handed_back = ask.option == kinds.TO_MINISTERS
    if line.is_manual == (0 if is_handed_back else 1) and (is_handed_back or ask.value == line.assigned):
        return Message("this order would change nothing")
    if line.ordered_until > today(space):
        day = date.fromordinal(int(line.ordered_until)).isoformat()
        return Message("the convoys of this line are at sea under your last order; it can be changed from {}", day)
    if is_handed_back or ask.value <= line.assigned:
        return None
    route, is_possible, needed = room_on_line(space.world, setting, ask.subject, ask.value - float(line.assigned))
    if route < 0:
        return Message("every route of this supply line is closed")
    if not is_possible:
        pool = space.world.resources[ask.state]
        idle = round(float(pool.lift_free - pool.lift_held), 2)
        return Message("convoys needed: {:g}, idle: {:g}; take some off another line or out of the reserve first", needed, idle)
    return None


def take_assignment(space: StateBuffer, setting: Setting, ask: Ask) -> Refusal | None:
    """Apply an assignment, or return its `Refusal` with the world state unchanged."""
    refusal = check_assignment(space, setting, ask)
    if refusal is None:
        enter_assignment(space.world, setting, ask.state, ask.option, ask.subject, ask.value)
    return refusal
