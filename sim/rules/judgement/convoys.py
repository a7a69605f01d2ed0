"""How computer governments, and a player's ministers, assign lift: troops first, then allies that run dry.

They decide every Monday, and leave alone the lines that a player has taken over. The thresholds are assumptions.
"""

from sim.rules.compiler import rarely_called, rule
from sim.rules.world.campaigns.assignments import TOLERANCE, assign_line, can_add, idle_lift, lift_needed, route_of
from sim.rules.world.lift import has_voyage, lift_assigned, lift_for, quickest_route
from sim.rules.world.row_types import SettingRows, WorldRows
from sim.rules.world.stocks import months_left, stock_flow

RUNNING_DRY = 2.0
"""A falling stock gets idle lift when it holds less than this many months of use."""
SAFE_MONTHS = 3.0
"""Lift is taken for troops only from a line whose stock then lasts this many months."""
REFILLED = 0.9
"""Lift beyond the promise is withdrawn when the stock holds this share of its capacity."""


@rule
def is_left_to_ministers(world: WorldRows, setting: SettingRows, supply: int, state: int) -> bool:
    """Return True for a line of a state that its ministers may change today."""
    line = world.supplies[supply]
    is_open = line.is_assignable == 1 and line.is_manual == 0 and line.committed_until <= world.now[0].day
    return is_open and setting.supply_definitions[supply].sender == state and route_of(world, setting, supply) >= 0


@rule
def lift_awaited(world: WorldRows, setting: SettingRows, state: int) -> float:
    """Return the lift of a state for which troops wait on an open route."""
    awaited = 0.0
    for force in range(world.now[0].deployments_used):
        for sender in range(world.states.shape[0]):
            voyage = world.voyages[force, sender]
            if voyage.waiting > 0.0 and has_voyage(world, setting, force, sender):
                route = quickest_route(world, setting, voyage.origin, world.deployments[force].host)
                if route >= 0 and setting.route_definitions[route].carrier == state:
                    awaited += lift_for(setting, route, voyage.troops)
    return awaited


@rule
def best_supplied(world: WorldRows, setting: SettingRows, state: int) -> int:
    """Return the line whose stock would last longest with one unit less, or -1 if none can spare one."""
    best, longest = -1, SAFE_MONTHS
    for supply in range(setting.resource_counts[0].supplies):
        line, definition = world.supplies[supply], setting.supply_definitions[supply]
        if is_left_to_ministers(world, setting, supply, state) and line.served * lift_assigned(line) >= 1.0:
            months = months_left(world, definition.stock, stock_flow(world, setting, definition.stock) - definition.delivers)
            if months > longest:
                best, longest = supply, months
    return best


@rule
def neediest(world: WorldRows, setting: SettingRows, state: int) -> int:
    """Return the line that gets the next idle unit, or -1: one that runs dry, or else one that gets less than was promised."""
    best, least = -1, 0.0
    for supply in range(setting.resource_counts[0].supplies):
        if is_left_to_ministers(world, setting, supply, state) and can_add(world, setting, supply, 1.0):
            stock = setting.supply_definitions[supply].stock
            record = world.stocks[stock]
            is_dry = record.amount < RUNNING_DRY * record.use and stock_flow(world, setting, stock) < 0.0
            is_spare = lift_needed(world, setting, supply, 1.0) <= idle_lift(world, state) + TOLERANCE
            if is_dry or (is_spare and world.supplies[supply].extra < 0.0):
                months = months_left(world, stock, -record.use)
                if best < 0 or months < least:
                    best, least = supply, months
    return best


@rule
def assign_for_state(world: WorldRows, setting: SettingRows, state: int) -> None:
    """Give one state's orders for the week."""
    for supply in range(setting.resource_counts[0].supplies):
        line = world.supplies[supply]
        if line.extra > 0.0 and is_left_to_ministers(world, setting, supply, state):
            record = world.stocks[setting.supply_definitions[supply].stock]
            is_unserved = line.served * lift_assigned(line) <= line.lift + TOLERANCE
            if is_unserved or record.amount >= REFILLED * record.capacity:
                assign_line(world, setting, supply, max(line.lift, lift_assigned(line) - 1.0))
    awaited = lift_awaited(world, setting, state)
    if awaited == 0.0:
        supply = neediest(world, setting, state)
        if supply >= 0:
            assign_line(world, setting, supply, lift_assigned(world.supplies[supply]) + 1.0)
    while world.resources[state].lift_free + TOLERANCE < min(1.0, awaited):  # each pass commits a line, so this ends
        supply = best_supplied(world, setting, state)
        if supply < 0:
            return
        assign_line(world, setting, supply, lift_assigned(world.supplies[supply]) - 1.0)


@rarely_called
@rule
def review_assignments(world: WorldRows, setting: SettingRows) -> None:
    """Let the ministers of every state with an assignable line review its lift."""
    for state in range(world.states.shape[0]):
        for supply in range(setting.resource_counts[0].supplies if world.resources[state].lift > 0.0 else 0):
            if setting.supply_definitions[supply].sender == state and world.supplies[supply].is_assignable == 1:
                assign_for_state(world, setting, state)
                break
