"""Whether a state may work on a vote today: it needs a visit, and must not be bound to a calendar."""

from datetime import date

from sim.rules.compiler import entry
from sim.rules.orders.edits import Refusal
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.calendars import MOST_VISITS, VISIT_DAYS, has_calendar, needs_visit, visits_left
from sim.rules.world.row_types import WorldRows
from sim.utils.language.messages import Message


@entry
def read_has_calendar(world: WorldRows, state: int) -> bool:
    """Return True while a state's calendar runs."""
    return has_calendar(world, state)


@entry
def read_visits(world: WorldRows, state: int) -> int:
    """Return a state's stock of visits."""
    return visits_left(world, state)


@entry
def read_needs_visit(world: WorldRows, state: int, kind: int, whom: int) -> bool:
    """Return True if an initiative of this kind uses a visit today."""
    return needs_visit(world, state, kind, whom)


def check_no_calendar(space: StateBuffer, state: int) -> Refusal | None:
    """Refuse bargaining and motions by a state whose calendar runs."""
    if read_has_calendar(space.world, state):
        return Refusal(None, Message("until the calendar closes, votes are won only at its visits and summits"))
    return None


def check_visit(space: StateBuffer, state: int) -> Refusal | None:
    """Refuse an order that uses a visit if the state has none left."""
    if read_visits(space.world, state) > 0:
        return None
    if refusal := check_no_calendar(space, state):
        return refusal
    day = int(space.world.dealings["visits_full_on"][state]) - VISIT_DAYS * (MOST_VISITS - 1)
    return Refusal(None, Message("no visit is left until {}", date.fromordinal(day).isoformat()))
