"""Decide which state each row of a table of states is about."""

import re
from collections.abc import Mapping
from difflib import get_close_matches

from sim.authoring.table_import.codes import MANY_STATES, look_up, normal_code, system_of
from sim.authoring.table_import.columns import DateColumns, ascii_id, rows_text, year_of
from sim.authoring.table_import.headings import BEGINS, CODES, ENDS, NAMES, PLACE
from sim.authoring.table_import.layouts import Layout
from sim.scenario.errors import ID_RULE, did_you_mean
from sim.scenario.reader.document import IDENTIFIER
from sim.utils.countries.country_names import is_not_a_state, state_named
from sim.utils.countries.known_states import Period, known_states, name_in
from sim.utils.tables.cells import is_nothing
from sim.utils.tables.table import Row, Table, TableError, plain, quoted

MAX_STATES = 2_000
LAST_YEARS = {"RUS": 1991, "SRB": 1991, "DEU": 1989}
"""The last year of the former state that has the same id as a country of today."""
_FORMER_STATE = re.compile(
    r"^(sun|csk|yug|gfr|yar)$|ussr|soviet|yugoslav|czechoslov|serbia_and|west_germany|germany_west|german_federal"
)


def rows_by_state(table: Table, layout: Layout, span: Period) -> tuple[dict[str, list[Row]], str, str | None]:
    """Group the rows by state. Rows about territories, groups of countries and unknown historical states are reported.

    Returns:
        The rows by state id, the main column of codes or names, and its code system.

    Raises:
        TableError: No column names the states, there are too many, or a row of the user's own table names none.
    """
    names = table.first_of(NAMES)
    columns = [column for column in CODES if column in table.columns] or ([names] if names else [])
    if not columns:
        remedy = "a column `stateabb`, `ccode`, `iso3` or `id` says which state a row is about"
        raise table.error(None, None, f"no column names the states; there are {', '.join(table.columns)}", remedy)
    key = columns[0]
    codes = {row.cells[key] for row in table}
    if len(codes) > MAX_STATES and not all(code.isdigit() for code in codes):
        raise _too_many(table)
    systems: dict[str, str | None] = {}
    groups: dict[tuple[str, ...], list[Row]] = {}
    for row in table:
        groups.setdefault(tuple(row.cells[column] for column in (*columns, names) if column), []).append(row)
    states: dict[str, list[Row]] = {}
    unknown: list[list[Row]] = []
    for rows in groups.values():
        if id := _identify(table, rows[-1], columns, names, systems, layout):
            states.setdefault(id, []).extend(rows)
        else:
            unknown.append(rows)
    if len(states) > MAX_STATES:
        raise _too_many(table)
    begins, ends = DateColumns(table, *BEGINS), DateColumns(table, *ENDS, last=True)
    for rows in unknown:
        cells = [rows[0].cells[column] for column in (*columns, names) if column and not is_nothing(rows[0].cells[column])]
        years = [year_of(table, row) for row in rows]
        matters = any(year is None or span[0].year <= year <= span[1].year for year in years) and any(
            (begins(row) or span[0]) <= span[1] and (ends(row) or span[1]) >= span[0] for row in rows
        )
        is_territory = any(is_not_a_state(cell) for cell in cells)
        # In a panel, a unit such as Somaliland is skipped, but a misspelt state is still an error.
        is_meant = layout is Layout.OWN or (layout is Layout.PANEL and bool(cells) and _is_misspelt(cells[-1]))
        if cells and (not states or (matters and is_meant and len(states) <= MANY_STATES and not is_territory)):
            raise _unknown(table, rows[0], key, cells[0])
    _report(table, unknown, [*([names] if names else []), *columns])
    if not states:
        raise table.error(None, key, "no row names a state", "fill in this column")
    if layout is not Layout.SYSTEM:
        _prefer_former_states(table, states)
    return {id: sorted(rows, key=lambda row: row.number) for id, rows in states.items()}, key, systems[key]


def _too_many(table: Table) -> TableError:
    """Return the error for a table with too many states."""
    return table.error(None, None, f"the table names more than {MAX_STATES:,} states", "keep the states that you need")


def _identify(
    table: Table, row: Row, columns: list[str], names: str | None, systems: dict[str, str | None], layout: Layout
) -> str | None:
    """Return the id of a row's state from the first code that is known, its own id, or its name. `systems` is a cache."""
    for column in columns:
        if column not in systems:
            table.used.add(column)
            systems[column] = system_of(table, [column], names=None if column == names else names)
        if id := look_up(row.cells[column], systems[column]):
            return id
    key = row.cells[columns[0]]
    name = row.cells[names] if names else ""
    has_place = all(not is_nothing(row.cells.get(table.first_of(PLACE[part]) or "", "")) for part in ("latitude", "longitude"))
    is_label = columns[0] != names and not is_nothing(key) and not normal_code(key).isdigit()
    if has_place and is_label and not (layout is Layout.STATISTICS and is_not_a_state(key)):
        return _valid_id(table, row, columns[0], key if key.isascii() else ascii_id(key))
    # Published tables give parts of a country codes of their own and similar names.
    if (layout is not Layout.STATISTICS or not is_label) and (id := state_named(name) or state_named(key)):
        if is_label and columns[0] != names and name:
            table.note(f"row {row.number}: the code {quoted(key)} is unknown, so the name decided: {id}")
        return id
    if has_place and layout is not Layout.STATISTICS and (name or key):
        return _valid_id(table, row, names or columns[0], ascii_id(name or key) or f"state-{row.number}")
    return None


def _valid_id(table: Table, row: Row, column: str, id: str) -> str:
    """Return a custom id. Raises TableError if it is not valid."""
    if not IDENTIFIER.fullmatch(id):
        raise table.error(row, column, f"{quoted(row.cells[column])} is not a valid id", ID_RULE)
    return id


def _is_misspelt(cell: str) -> bool:
    """Return whether a cell is a bare code, or very close to the name of a known state."""
    names = [state.name for state in known_states().values()]
    return (len(cell) <= 3 and cell.isalpha()) or bool(get_close_matches(cell, names, cutoff=0.85))


def _unknown(table: Table, row: Row, key: str, cell: str) -> TableError:
    """Return the error for a row of an unknown state."""
    states = known_states()
    hint = did_you_mean(cell, [*states, *(state.name for state in states.values())]) or ""
    remedy = f"{hint} A custom state needs a latitude and longitude; delete rows that are not states".strip()
    return table.error(row, key, f"no known state has the code or name {quoted(cell)}", remedy)


def _report(table: Table, unknown: list[list[Row]], columns: list[str]) -> None:
    """Note the rows that name no state."""
    labels = [
        f"{next((rows[0].cells[column] for column in columns if rows[0].cells[column]), 'no code')} ({rows_text(rows)})"
        for rows in unknown
    ]
    if labels:
        table.note(f"skipped, a territory, a group of countries or no known state: {', '.join(labels)}")


def label_of(row: Row) -> tuple[str, ...]:
    """Return the codes and names by which a row calls its state."""
    return tuple(row.cells[column] for column in (*CODES, *NAMES) if column in row.cells)


def names_former_state(row: Row) -> bool:
    """Return whether a row is expressly about a former state, such as the USSR, and not about its successor."""
    return any(_FORMER_STATE.search(plain(cell)) for cell in label_of(row))


def _prefer_former_states(table: Table, states: Mapping[str, list[Row]]) -> None:
    """Where a table has, for example, both the USSR and Russia in the same years, keep the one that existed."""
    for id, last in LAST_YEARS.items():
        rows = [(row, names_former_state(row), year_of(table, row) or 0) for row in states.get(id, [])]
        former = [year for _, is_former, year in rows if is_former and 0 < year <= last]
        present = [year for _, is_former, year in rows if not is_former and year > last]
        kept = []
        for row, is_former, year in rows:
            other = present if is_former else former
            if not (other and min(other) <= year <= max(other)):
                kept.append(row)
        if len(kept) < len(rows):
            states[id][:] = kept
            table.note(f"where both are listed, {id} has the figures of {name_in(id, last)} until {last}, and its own after that")
