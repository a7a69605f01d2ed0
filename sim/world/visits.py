"""A government's small stock of visits. Each offer, demand or act of lobbying uses one."""

from sim.compiler import rule
from sim.world.calendars import has_calendar
from sim.world.row_types import WorldRows

MOST_VISITS = 4
"""The full stock. It is smaller than the number of vetoes in most councils. An assumption."""
VISIT_DAYS = 90
"""Days in which one visit returns. An assumption."""


@rule
def visits_left(world: WorldRows, state: int) -> int:
    """Return the visits that a state can make today. A state with a calendar has only those that the calendar schedules."""
    if has_calendar(world, state):
        return 0
    wait = max(0, world.dealings[state].visits_full_on - world.now[0].day)
    return max(0, MOST_VISITS - (wait + VISIT_DAYS - 1) // VISIT_DAYS)


@rule
def use_visit(world: WorldRows, state: int) -> None:
    """Take one visit from a state's stock."""
    record = world.dealings[state]
    record.visits_full_on = max(record.visits_full_on, world.now[0].day) + VISIT_DAYS
