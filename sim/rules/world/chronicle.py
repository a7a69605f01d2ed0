"""Event logging and error reporting for compiled code. Both are stored in the world state, so saves include them."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.vocab import kinds
from sim.rules.world.row_types import WorldRows

MARGIN = 96
"""Free slots that the event buffer needs before a day starts; with fewer, the caller must drain it. A day writes fewer."""
AFTERMATH = (kinds.E_LEADER, kinds.E_LEADER_LEFT, kinds.E_REGIME, kinds.E_REALIGNED, kinds.E_DISPUTE_OPENED, kinds.E_LAND)
"""The kinds of row that name a crisis only if they follow from it."""


@rarely_called
@rule
def log_event(world, kind, who=-1, whom=-1, organisation=-1, subject=0, detail=0, value=0.0, crisis=0, motion=0, event=-1):
    """Append a row to the chronicle. If the ring buffer is full, fail the run instead of overwriting a row.

    A row without a `subject` of its own has its `crisis` as the subject.
    """
    now = world.now[0]
    size = world.chronicle.shape[0]
    if now.chronicle_written - now.chronicle_drained >= size:
        fail(world, kinds.CHRONICLE_OVERRUN)
        return
    row = world.chronicle[now.chronicle_written % size]
    now.chronicle_written += 1
    row.serial = now.chronicle_written
    row.day = now.day
    row.kind = kind
    row.who = who
    row.whom = whom
    row.organisation = organisation
    row.subject = subject if subject != 0 else crisis
    row.detail = detail
    row.value = value
    row.crisis, row.motion, row.event = crisis, motion, event


@rule
def attribute_aftermath(world: WorldRows, written: int, crisis: int) -> None:
    """Name a crisis in the `AFTERMATH` logged since the chronicle had `written` rows. The rules that log it know no cause."""
    for position in range(written, world.now[0].chronicle_written):
        row = world.chronicle[position % world.chronicle.shape[0]]
        if row.kind in AFTERMATH:
            row.crisis = crisis


@rule
def fail(world, fault):
    """Mark the run as failed. Only the first error is recorded."""
    now = world.now[0]
    if now.fault == kinds.NO_FAULT:
        now.fault = fault
        now.fault_day = now.day


@rule
def new_serial(world):
    """Return a serial number that is unique within this run."""
    now = world.now[0]
    serial = now.next_serial
    now.next_serial += 1
    return serial


@rule
def schedule_wakeup(world, day):
    """Ensure that the clock stops no later than `day`."""
    now = world.now[0]
    if day < now.wake:
        now.wake = day


@rule
def must_drain(world):
    """Return True if the caller must drain the ring buffers before another day can start."""
    now = world.now[0]
    room = world.chronicle.shape[0] - (now.chronicle_written - now.chronicle_drained)
    rulings_room = world.rulings.shape[0] - (now.rulings_written - now.rulings_drained)
    return room < MARGIN or rulings_room < world.proposals.shape[0]
