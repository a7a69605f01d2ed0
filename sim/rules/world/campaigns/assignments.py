"""A state's assignment of its lift: what may be assigned today, and what an assignment changes.

A supply line's `lift` is what its receiver has been promised. Its sender may assign more or less to a line that the scenario
makes `assignable`. Orders and the computer's rule of thumb (`sim.rules.judgement.convoys`) both go through this module.
"""

from sim.rules.compiler import rarely_called, rule
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import share
from sim.rules.vocab.calendar import WEEK, week_of
from sim.rules.world.chronicle import log_event
from sim.rules.world.lift import assign_lift, lift_assigned, quickest_route
from sim.rules.world.memberships import register_for_decay
from sim.rules.world.row_types import SettingRows, WorldRows
from sim.rules.world.stocks import MONTHS_IN_WEEK

TOLERANCE = 1e-9
"""Lift below this amount is a rounding error."""


@rule
def route_of(world: WorldRows, setting: SettingRows, supply: int) -> int:
    """Return the route that a supply line takes today, or a negative number if it has none."""
    definition = setting.supply_definitions[supply]
    return quickest_route(world, setting, definition.sender, definition.receiver) if definition.receiver >= 0 else -1


@rule
def lift_needed(world: WorldRows, setting: SettingRows, supply: int, units: float) -> float:
    """Return the lift that some units of a line tie up on today's route."""
    route = route_of(world, setting, supply)
    return units * setting.route_definitions[route].lift_factor if route >= 0 else units


@rule
def idle_lift(world: WorldRows, state: int) -> float:
    """Return the lift that carries nothing and is not kept for troops."""
    return world.resources[state].lift_free - world.resources[state].lift_held


@rule
def can_add(world: WorldRows, setting: SettingRows, supply: int, units: float) -> bool:
    """Return True if a line's sender has the lift for more units. The last of them may be partly taken, as by a few troops."""
    idle = idle_lift(world, setting.supply_definitions[supply].sender)
    return idle > TOLERANCE and lift_needed(world, setting, supply, units) < idle + 1.0 - TOLERANCE


@rule
def days_committed(world: WorldRows, setting: SettingRows, supply: int) -> int:
    """Return the days for which a new assignment stands: those of one voyage, and at least a week."""
    route = route_of(world, setting, supply)
    return max(WEEK, int(world.routes[route].days)) if route >= 0 else WEEK


@rarely_called
@rule
def assign_line(world: WorldRows, setting: SettingRows, supply: int, units: float) -> None:
    """Assign units of lift to a supply line. The caller has checked that this is allowed."""
    line, definition = world.supplies[supply], setting.supply_definitions[supply]
    kind = kinds.E_LIFT_ADDED if units > lift_assigned(line) else kinds.E_LIFT_WITHDRAWN
    line.extra = units - line.lift
    line.committed_until = world.now[0].day + days_committed(world, setting, supply)
    log_event(world, kind, who=definition.sender, whom=definition.receiver, subject=supply, value=units)
    assign_lift(world, setting)


@rule
def follow_promise(world: WorldRows, supply: int) -> None:
    """Adjust an assignment after an effect has changed the promise. Lift that was already withdrawn counts towards a cut."""
    line = world.supplies[supply]
    if line.is_assignable == 0:
        line.extra, line.is_manual = 0.0, 0
    elif line.lift < line.promised:
        line.extra = min(0.0, line.promised + line.extra - line.lift)
    line.promised = line.lift


@rule
def record_shipments(world: WorldRows, setting: SettingRows, supply: int, first: int, weeks: int) -> None:
    """Enter a line's present load for some weeks of the past year, and update its yearly mean."""
    line, year, is_changed = world.supplies[supply], world.shipments.shape[1], False
    load = line.served * lift_assigned(line)
    for week in range(first, first + weeks):
        row = world.shipments[supply, week % year]
        is_changed = is_changed or row.load != load
        row.load = load
    if is_changed:  # summed again, because a running total would drift from the whole numbers that conditions compare it with
        total = 0.0
        for week in range(year):
            total += world.shipments[supply, week].load
        line.shipped = total / year


@rarely_called
@rule
def account_for_week(world: WorldRows, setting: SettingRows) -> None:
    """Record the week's shipments, and let each receiver resent the lift that was promised and is withheld."""
    for supply in range(setting.resource_counts[0].supplies):
        line, definition = world.supplies[supply], setting.supply_definitions[supply]
        record_shipments(world, setting, supply, week_of(world.now[0].day), 1)
        if line.extra < 0.0:
            pair = world.pairs[definition.receiver, definition.sender]
            pair.grievance = share(pair.grievance - line.extra * definition.resentment * MONTHS_IN_WEEK)
            register_for_decay(world, definition.receiver, definition.sender)
