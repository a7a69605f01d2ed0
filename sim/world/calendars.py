"""What lower layers need to know about the scenario's calendar (`sim.summits`)."""

from sim.compiler import rule
from sim.vocab import calendars
from sim.world.row_types import WorldRows


@rule
def has_calendar(world: WorldRows, state: int) -> bool:
    """Return True from the day on which a state's calendar opens until it closes."""
    calendar = world.calendar[0]
    return calendar.state == state and (calendar.stage == calendars.OPEN or calendar.stage == calendars.IN_CRISIS)
