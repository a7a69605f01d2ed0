"""Schedule scripted events."""

from sim.rules.compiler import rule
from sim.rules.world.chronicle import schedule_wakeup
from sim.rules.world.row_types import WorldRows


@rule
def make_due(world: WorldRows, number: int, day: int) -> None:
    """Schedule an event for a day, unless it is already due earlier."""
    if day < world.due_days[number].day:
        world.due_days[number].day = day
        world.now[0].events_due = min(world.now[0].events_due, day)
        world.now[0].script_due = min(world.now[0].script_due, day)
        schedule_wakeup(world, day)
