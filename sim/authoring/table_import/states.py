"""Convert a table with one row per state, or per state and year, to scenario entries."""

from collections.abc import Mapping
from datetime import date
from types import MappingProxyType
from typing import Any, NamedTuple

from sim.authoring.table_import.codes import Codes
from sim.authoring.table_import.columns import DateColumns, rows_text, year_of
from sim.authoring.table_import.headings import MEMBER_SINCE, MEMBER_UNTIL, NAMES, PLACE
from sim.authoring.table_import.identities import rows_by_state
from sim.authoring.table_import.layouts import Layout, layout_of
from sim.authoring.table_import.lifetimes import Life, lives_of
from sim.authoring.table_import.notes import Notes
from sim.authoring.table_import.quantities import fill_in, series_by_state
from sim.authoring.table_import.unions import parts_in, restore_predecessors
from sim.utils.countries.known_states import CONTINUED_BY, Period, known_states, name_in
from sim.utils.tables.cells import Unclear, decimal_mark, is_nothing, number
from sim.utils.tables.table import Row, Table, quoted

MAX_ROWS = 100_000
"""Limit of a table of states; every state in every year since 1789 makes about 30,000 rows."""
MAX_DEGREES = {"latitude": 90, "longitude": 180}
BONN = {"name": "Bonn", "at": [7.1, 50.73]}


class Membership(NamedTuple):
    """A state's period of membership in an alliance. None leaves that end open."""

    state: str
    since: date | None
    until: date | None


class States(NamedTuple):
    """The result of reading a table of states."""

    entries: dict[str, dict[str, Any]]
    codes: Codes
    memberships: list[Membership]
    """Filled only if the table has a membership column."""
    periods: Mapping[str, Period] = MappingProxyType({})
    """The part of the span in which each state exists."""


def states_of(table: Table, span: Period, notes: Notes) -> States:
    """Read the states that exist within a span. Raises TableError for an invalid table."""
    layout = layout_of(table)
    rows, key, system = rows_by_state(table, layout, span)
    if layout in (Layout.STATISTICS, Layout.PANEL):
        restore_predecessors(table, rows, span)
    lives, merged = lives_of(table, rows, layout, span, notes)
    series = series_by_state(table, rows, lives, layout, span, notes)
    entries: dict[str, dict[str, Any]] = {}
    own = dict(merged)
    for id, life in lives.items():
        name = _name(table, id, life, layout, span, notes)
        entries[id] = {"name": name, "capital": _capital(table, id, name, life.rows, notes), "neighbours": []}
        if life.begins > span[0]:
            entries[id]["appears"] = str(life.begins)
        entries[id] |= series[id]
        # The reference population of a former state already has its parts.
        fill_in(entries[id], id, span, notes, [] if id in CONTINUED_BY else parts_in(id, span[1].year, lives))
        own |= {name: id, **{row.cells[key]: id for row in life.rows if not is_nothing(row.cells[key])}}
        if layout is Layout.OWN and len(life.rows) > 1 and all(year_of(table, row) is None for row in life.rows):
            table.note(f"{rows_text(life.rows)} were all read as {id}")
    periods = {id: (max(life.begins, span[0]), min(life.ends, span[1])) for id, life in lives.items()}
    return States(entries, Codes(own | {id: id for id in entries}, system), _memberships(table, lives), periods)


def _memberships(table: Table, lives: Mapping[str, Life]) -> list[Membership]:
    """Return the membership periods of the rows that have a joining date."""
    since, until = DateColumns(table, (), MEMBER_SINCE), DateColumns(table, (), MEMBER_UNTIL, last=True)
    return [Membership(id, since(row), until(row)) for id, life in lives.items() for row in life.rows if since(row)]


def _name(table: Table, id: str, life: Life, layout: Layout, span: Period, notes: Notes) -> str:
    """Return a state's name: the table's, or else the one that it had at the end of the span."""
    column = table.first_of(NAMES)
    rows = sorted(life.rows, key=lambda row: min(year_of(table, row) or 0, span[1].year))
    written = next((row.cells[column] for row in reversed(rows) if column and not is_nothing(row.cells[column])), None)
    if id not in known_states():
        return written or id
    today = known_states()[id].name
    at_first, at_last = (name_in(id, day.year) for day in span)
    # Published tables give a state one name for all of its history.
    is_outdated = layout is not Layout.OWN and (at_first == at_last != today or id in CONTINUED_BY)
    name = at_last if not written or written == id or is_outdated else written
    if at_first != at_last:
        notes.add("renamed within the span, but a scenario gives a state one name", f"{at_first} to {at_last}")
    return name


def _capital(table: Table, id: str, name: str, rows: list[Row], notes: Notes) -> dict[str, Any]:
    """Return a state's capital as given in the table, or else its present-day capital."""
    capital: dict[str, Any] = {}
    for part, headings in PLACE.items():
        column = table.first_of(headings)
        for row in rows:
            if column and not is_nothing(row.cells[column]):
                value = row.cells[column] if part == "name" else _degrees(table, row, column, part)
                if capital.get(part, value) != value:
                    table.note(f"the rows of {id} give several capitals; the last was used")
                capital[part] = value
    if id not in known_states() or MAX_DEGREES.keys() <= capital.keys():
        return {"name": capital.get("name", name), "at": [capital["longitude"], capital["latitude"]]}
    known = known_states()[id]
    notes.assumed("the present-day capital, from GeoNames", id)
    place = BONN if name == "West Germany" else {"name": known.capital, "at": [known.longitude, known.latitude]}
    return {**place, "name": capital.get("name", place["name"])}


def _degrees(table: Table, row: Row, column: str, part: str) -> float:
    """Return a latitude or longitude. Raises TableError for an invalid one."""
    cell = row.cells[column].removesuffix("°")
    mark = decimal_mark([cell]) or ("," if "," in cell else ".")  # degrees have no thousands
    try:
        degrees = round(number(cell, mark), 3)
    except Unclear as error:
        raise table.error(row, column, error.message, "degrees are written as 42.87") from None
    if abs(degrees) > MAX_DEGREES[part]:
        raise table.error(row, column, f"{quoted(cell)} is not a valid {part}", "degrees, south and west below 0, such as -12.05")
    return degrees
