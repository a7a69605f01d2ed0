"""What lower layers need to know about the scenario's calendar (`sim.summits`)."""

from sim.compiler import rule
from sim.vocab import calendars
from sim.world.row_types import WorldRows


@rule
def has_calendar(world: WorldRows, state: int) -> bool:
    """Return True from the day on which a state's calendar opens until it closes."""
    calendar = world.calendar[0]
    return calendar.state == state and (calendar.stage == calendars.OPEN or calendar.stage == calendars.IN_CRISIS)


@rule
def charge_office(world: WorldRows, state: int, points: float) -> None:
    """Take points of office from a state, if it follows a calendar."""
    if state >= 0 and has_calendar(world, state):
        world.outcomes[state].office = max(0.0, world.outcomes[state].office - points)
