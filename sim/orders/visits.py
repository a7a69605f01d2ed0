"""Whether a state may bargain today: it needs a visit, and must not be bound to a calendar."""

from datetime import date

from sim.compiler import entry
from sim.orders.edits import Refusal
from sim.orders.prices import pending, today
from sim.utils.messages import Message
from sim.vocab import kinds
from sim.world.buffer import StateBuffer
from sim.world.calendars import has_calendar
from sim.world.row_types import WorldRows
from sim.world.visits import MOST_VISITS, VISIT_DAYS, visits_left


@entry
def read_has_calendar(world: WorldRows, state: int) -> bool:
    """Return True while a state's calendar runs."""
    return has_calendar(world, state)


@entry
def read_visits(world: WorldRows, state: int) -> int:
    """Return a state's stock of visits."""
    return visits_left(world, state)


def free_visits(space: StateBuffer, state: int) -> int:
    """Return the visits that a state has left after today's orders."""
    return max(0, int(read_visits(space.world, state)) - len(pending(space, state, kinds.LOBBY)))


def next_visit(space: StateBuffer, state: int) -> date:
    """Return the day on which a state without a visit has one again."""
    full = max(today(space), int(space.world.dealings["visits_full_on"][state]))
    return date.fromordinal(full + VISIT_DAYS * (len(pending(space, state, kinds.LOBBY)) + 1 - MOST_VISITS))


def check_no_calendar(space: StateBuffer, state: int) -> Refusal | None:
    """Refuse bargaining and motions by a state whose calendar runs."""
    if read_has_calendar(space.world, state):
        return Refusal(None, Message("until the calendar closes, votes are won only at its visits and summits"))
    return None


def check_visit(space: StateBuffer, state: int) -> Refusal | None:
    """Refuse an offer, a demand or lobbying by a state that has no visit left."""
    if free_visits(space, state) > 0:
        return None
    refusal = Refusal(None, Message("no visit is left until {}", next_visit(space, state).isoformat()))
    return check_no_calendar(space, state) or refusal
