"""Manual edits: set a quantity of the world within its range, and count and log the change.

Direct writes to the arrays could not be replayed, so all of them go through `edit`. Editable tables are states, pairs,
memberships, organisations and their law, disputes, units, bases and the author's variables. Council and crisis state, RNG keys
and the run's bookkeeping cannot be edited.
"""

import math
from typing import NamedTuple, Protocol

import numpy as np

from sim.rules.compiler import entry
from sim.rules.orders.citations import citation
from sim.rules.vocab import kinds
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.chronicle import log_event, must_drain, schedule_wakeup
from sim.rules.world.fields import Field, Table
from sim.rules.world.layout import WORLD, World
from sim.rules.world.memberships import register_for_decay, set_status
from sim.utils.language.messages import Message

EDITABLE = ("states", "seats", "organisations", "charters", "procedures", "disputes", "units", "bases", "pairs", "variables")
"""The tables that may be edited."""
TABLES = {table.name: (place, table) for place, table in enumerate(WORLD)}

REFERS = {
    ("states", "heir"): "states",
    ("charters", "force_station"): "states",
    ("states", "front"): "states",
    ("organisations", "leading"): "states",
    ("organisations", "absent_leader"): "states",
    ("organisations", "chair"): "states",
    ("organisations", "secretary"): "states",
    ("charters", "arbiter"): "organisations",
    ("procedures", "veto"): "states",
    ("disputes", "first"): "states",
    ("disputes", "second"): "states",
    ("units", "organisation"): "organisations",
    ("units", "owner"): "states",
    ("units", "home"): "states",
    ("bases", "host"): "states",
    ("bases", "holder"): "states",
    ("bases", "piece"): "pieces",
}
"""The table that an index in an editable table refers to."""

MAY_BE_NOBODY = {
    ("organisations", "leading"),
    ("organisations", "absent_leader"),
    ("organisations", "chair"),
    ("organisations", "secretary"),
    ("charters", "arbiter"),
    ("procedures", "veto"),
    ("units", "home"),
    ("bases", "piece"),
}
"""Index fields where -1 is valid: no leader or veto, a unit at home, a base on no named map piece."""

SIDES = {
    ("disputes", "first"): "second",
    ("disputes", "second"): "first",
    ("bases", "host"): "holder",
    ("bases", "holder"): "host",
}
"""Fields that must name different states: the two sides of a dispute, and a base's host and holder."""

STATUS_EVENTS = {
    kinds.OUTSIDE: kinds.E_STATUS_LAPSED,
    kinds.SIGNATORY: kinds.E_SIGNED,
    kinds.MEMBER: kinds.E_JOINED,
    kinds.SUSPENDED: kinds.E_SUSPENDED,
    kinds.FROZEN: kinds.E_FROZE,
    kinds.LEFT: kinds.E_LEFT,
    kinds.APPLICANT: kinds.E_APPLIED,
    kinds.OBSERVER: kinds.E_OBSERVER,
    kinds.PARTNER: kinds.E_PARTNER,
    kinds.EXPELLED: kinds.E_EXPELLED,
}
"""The event logged for each manually set status. `leaving` is absent because it requires giving notice, which is an order."""


class Articles(Protocol):
    """A provider of article citations; implemented by `sim.scenario.models.name_index.Names`."""

    def article(self, organisation: int, function: int, day: int) -> str:
        """Return an organisation's article for a legal function on a given day."""
        ...


class Refusal(NamedTuple):
    """The reason an order was refused, and the article that forbids it, if any."""

    article: str | None
    reason: str
    law: tuple[int, int] | None = None
    """(organisation, legal function) of the article, until `cited` resolves it to a citation."""

    def cited(self, names: "Articles", day: int) -> "Refusal":
        """Return the refusal with its article cited as the organisation would on the given day."""
        return self if self.law is None else Refusal(names.article(*self.law, day), self.reason)

    @property
    def text(self) -> str:
        """The reason and its article as display text."""
        return Message("{} ({})", self.reason, citation(self.article)) if self.article else self.reason


def field_value_error(field: Field, value: float) -> str | None:
    """Return an error message if a value is invalid for a field, else None."""
    if not math.isfinite(value):
        return f"{field.name} must be a finite number, not {value}"
    if field.kind == "i8" and value != math.floor(value):
        return f"{field.name} must be an integer, not {value:g}"
    low, high = field.range
    if not low <= value <= high:
        return f"{field.name} must be in {field.span}, not {value:g}"
    return None


@entry
def note_edit(world: World, who: int, whom: int, organisation: int, table: int, field: int, value: float) -> None:
    """Count and log an edit. The event's subject is the table's index in the layout, and its detail the field's index.

    The clock wakes today, because the edit may have moved a legal deadline. An edited pair (`whom` >= 0) is registered for decay.
    """
    if whom >= 0:
        register_for_decay(world, who, whom)
    world.now[0].orders += 1
    schedule_wakeup(world, world.now[0].day)
    log_event(world, kinds.E_EDIT, who=who, whom=whom, organisation=organisation, subject=table, detail=field, value=value)


@entry
def change_status(world: World, organisation: int, state: int, status: int, event: int) -> None:
    """Set a membership status manually, with the side effects of `set_status`."""
    set_status(world, organisation, state, status, event)


@entry
def is_ring_full(world: World) -> bool:
    """Return True if the ring buffers must be drained before more events are logged."""
    return must_drain(world)


def edit(space: StateBuffer, table: str, row: tuple[int, ...], field: str, value: float) -> Refusal | None:
    """Set one quantity manually. Affinity is symmetric, so it is set in both directions.

    Args:
        table: A table name from `EDITABLE`.
        row: One index for each dimension of the table.
        field: A field name, as in `sim.rules.world.layout`.

    Returns:
        None on success, or a `Refusal` with the world state unchanged.
    """
    number = float(value)
    refusal = edit_refusal(space, table, row, field, number)
    if refusal is not None:
        return refusal
    place, layout = TABLES[table]
    column = [f.name for f in layout.fields].index(field)
    if (table, field) == ("seats", "status"):
        status = int(number)
        change_status(space.world, int(row[0]), int(row[1]), status, STATUS_EVENTS[status])
    else:
        write(space, layout, row, layout.fields[column], number)
    who, whom, organisation = concerned(table, row)
    note_edit(space.world, who, whom, organisation, place, column, number)
    return None


def edit_refusal(space: StateBuffer, table: str, row: tuple[int, ...], field: str, value: float) -> Refusal | None:
    """Return a `Refusal` if an edit is invalid, else None."""
    if table not in EDITABLE:
        return Refusal(None, Message("{} cannot be edited; only {} can be", table, ", ".join(EDITABLE)))
    layout = TABLES[table][1]
    named = {entry.name: entry for entry in layout.fields}
    if field not in named:
        return Refusal(None, Message("{} has no {}; it has {}", table, field, ", ".join(named)))
    rows: np.ndarray = getattr(space.world, table)
    if len(row) != rows.ndim or not all(0 <= place < length for place, length in zip(row, rows.shape, strict=True)):
        return Refusal(None, Message("{} has no row {}; its shape is {}", table, row, rows.shape))
    if table == "pairs" and row[0] == row[1]:
        return Refusal(None, "a state cannot be paired with itself")
    if named[field].kind == "u8":
        return Refusal(None, Message("{} is a random-number key and cannot be changed", field))
    why = field_value_error(named[field], value) or unknown(space, table, row, field, value)
    why = why or ended_state_error(space, table, row, field, value)
    if why is None and is_ring_full(space.world):
        why = "the chronicle is full: read its events first"
    return Refusal(None, why) if why else None


def unknown(space: StateBuffer, table: str, row: tuple[int, ...], field: str, value: float) -> str | None:
    """Return an error message if an index or status field cannot be set to this value manually, else None."""
    if (table, field) == ("seats", "status") and int(value) not in STATUS_EVENTS:
        return f"a membership becomes {kinds.SEAT_STATUSES[int(value)]} by an order, not by an edit"
    target = REFERS.get((table, field))
    if target is not None and value >= len(getattr(space.world, target)):
        return f"{field} is an index into the {target}, of which there are {len(getattr(space.world, target))}"
    if target is not None and value < 0 and (table, field) not in MAY_BE_NOBODY:
        return f"{field} has to be one of the {target}: {table} have no meaning without it"
    other = SIDES.get((table, field))
    if other is not None and value == getattr(space.world, table)[other][row]:
        return f"{field} and {other} cannot be the same state"
    return None


def ended_state_error(space: StateBuffer, table: str, row: tuple[int, ...], field: str, value: float) -> str | None:
    """Return an error message if an edit would end a state, or would change or name one that has ended, else None."""
    if table == "states" and field in ("ended", "ended_on", "heir", "name_number", "flag_number"):
        return f"{field} is set by the effects dissolve, merge, split and rename, not by an edit"
    if table == "states" and field in ("occupied", "stood_down"):
        return f"{field} follows from the effect occupy, and is not set by an edit"
    named = (*concerned(table, row)[:2], int(value) if REFERS.get((table, field)) == "states" else -1)
    return "this state no longer exists" if any(state >= 0 and space.world.states["ended"][state] for state in named) else None


def write(space: StateBuffer, layout: Table, row: tuple[int, ...], field: Field, value: float) -> None:
    """Write a validated value."""
    column = getattr(space.world, layout.name)[field.name]
    column[row] = int(value) if field.kind == "i8" else value
    if (layout.name, field.name) == ("pairs", "affinity"):
        column[row[::-1]] = value


def concerned(table: str, row: tuple[int, ...]) -> tuple[int, int, int]:
    """Return the (state, other state, organisation) that an edited row concerns, with -1 for none."""
    first = int(row[0])
    if table == "states":
        return first, -1, -1
    if table == "pairs":
        return first, int(row[1]), -1
    if table == "seats":
        return int(row[1]), -1, first
    if table in ("organisations", "charters", "procedures"):
        return -1, -1, first
    return -1, -1, -1
