"""Manual edits of an organisation's ladder and of the measures that it may take in each case."""

from sim.rules.orders.edits import TABLES, Refusal, field_value_error, is_ring_full, note_edit, write
from sim.rules.vocab import kinds, law
from sim.rules.world.buffer import StateBuffer
from sim.utils.language.messages import Message

LAW_ROWS = {"powers": ("cases", law.POWERS), "rungs": ("instruments", kinds.INSTRUMENTS)}
"""What the second dimension of each table is, and the names of its rows. The first is the organisation."""


def edit_law(space: StateBuffer, table: str, row: tuple[int, ...], field: str, value: float) -> Refusal | None:
    """Set one field of a table in `LAW_ROWS`. Takes and returns the same as `sim.rules.orders.edits.edit`; `row` must exist."""
    table_index, layout = TABLES[table]
    names = [entry.name for entry in layout.fields]
    if field not in names:
        return Refusal(None, Message("{} has no {}; it has {}", table, field, ", ".join(names)))
    column, number = names.index(field), float(value)
    reason = field_value_error(layout.fields[column], number)
    if reason is None and is_ring_full(space.world):
        reason = "the chronicle is full: take its events first"
    if reason is not None:
        return Refusal(None, reason)
    write(space, layout, row, layout.fields[column], number)
    note_edit(space.world, -1, -1, int(row[0]), table_index, column, number)
    return None
