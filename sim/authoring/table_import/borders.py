"""Give states their neighbours. A scenario's borders do not change, so those that hold for most of the span are used."""

from collections.abc import Sequence
from datetime import date

from sim.authoring.table_import.columns import flag, year_of
from sim.authoring.table_import.lifetimes import join_periods
from sim.authoring.table_import.notes import Notes
from sim.authoring.table_import.states import States
from sim.utils.countries.known_states import Period, known_states
from sim.utils.tables.table import Row, Table

CONTIGUITY = ("conttype", "contig", "contiguous", "contiguity", "land_border", "border", "neighbours", "neighbors")
ACROSS_WATER = ("2", "3", "4", "5", "6")
"""The Correlates of War's contiguity types other than 1, a land or river border."""


def enter_known_borders(states: States, notes: Notes) -> None:
    """Enter the land borders of the reference list."""
    for id, entry in states.entries.items():
        known = known_states().get(id)
        entry["neighbours"] = [other for other in (known.borders if known else ()) if other in states.entries]
    if states.entries.keys() & known_states().keys():
        notes.told.append("land borders are today's, from the built-in list; give a contiguity table to --pairs for earlier ones")


def enter_borders(
    table: Table, column: str, rows: Sequence[tuple[Row, str, str]], periods: dict[int, Period], states: States, notes: Notes
) -> None:
    """Enter the land borders of a contiguity column.

    Args:
        table: The table of pairs.
        column: Its contiguity column.
        rows: Its rows that are about two states of the scenario, with their ids.
        periods: The period of each row, by row number.
        states: The states, whose entries are changed.
        notes: Receives the borders that changed within the span.

    Raises:
        TableError: A cell is neither a yes, a no nor a contiguity type.
    """
    # A yearly row holds until the table's next year, and the first and last years hold beyond the table.
    years = sorted({year for row in table if (year := year_of(table, row))})
    starts = [date.min, *(date(year, 1, 1) for year in years[1:]), date.max]
    yearly = {year: (starts[index], starts[index + 1]) for index, year in enumerate(years)}
    borders: dict[tuple[str, str], list[Period]] = {}
    for row, first, second in rows:
        if row.cells[column][:1] not in ACROSS_WATER and flag(table, row, column):
            period = yearly.get(year_of(table, row) or 0, periods[row.number])
            borders.setdefault((min(first, second), max(first, second)), []).append(period)
    for (first, second), held in borders.items():
        begin, end = max(states.periods[id][0] for id in (first, second)), min(states.periods[id][1] for id in (first, second))
        days = sum(max(0, (min(last, end) - max(start, begin)).days) for start, last in join_periods(held))
        if days and 2 * days >= (end - begin).days:
            states.entries[first]["neighbours"].append(second)
            states.entries[second]["neighbours"].append(first)
        if days > 31 and (end - begin).days - days > 366:
            notes.add("borders that held for part of the span are kept if they held for half of it", f"{first}-{second}")
