"""Read affinity, dependence and land borders from a dyadic table."""

from collections.abc import Mapping
from datetime import date
from itertools import accumulate, compress
from pathlib import Path
from typing import Any

from sim.authoring.table_import.borders import CONTIGUITY, enter_borders, enter_known_borders
from sim.authoring.table_import.columns import (
    YEAR,
    DateColumns,
    NumericColumn,
    quantity_columns,
    read_quantity,
    rows_text,
    year_of,
)
from sim.authoring.table_import.lifetimes import AROUND, overlaps, read_periods
from sim.authoring.table_import.notes import Notes
from sim.authoring.table_import.series import at, series_of
from sim.authoring.table_import.states import States
from sim.scenario.merging.groups import TURNED
from sim.utils.tables.table import Row, Table

SIDES = (
    ("ccode1", "ccode2"), ("cowcode1", "cowcode2"), ("state1no", "state2no"), ("ccodea", "ccodeb"), ("gwno1", "gwno2"),
    ("statelno", "statehno"), ("gwcode1", "gwcode2"), ("statelab", "statehab"), ("iso3c1", "iso3c2"),
    ("gwno_a", "gwno_b"), ("stateabb1", "stateabb2"), ("state1ab", "state2ab"), ("iso1", "iso2"), ("iso3_1", "iso3_2"),
    ("iso3_o", "iso3_d"), ("iso_o", "iso_d"), ("iso3_a", "iso3_b"), ("iso_a", "iso_b"), ("state_a", "state_b"),
    ("state1", "state2"), ("country1", "country2"), ("country_a", "country_b"), ("code1", "code2"),
    ("a", "b"), ("first", "second"), ("mem1", "mem2"), ("state_name1", "state_name2"), ("importer1", "importer2"),
)  # fmt: skip
"""Headings of a row's two state columns, most reliable first."""
BEGINS = ("begin", "start", "since", "start_date", "start_year", "from")
ENDS = ("end", "until", "end_date", "end_year", "to")
QUANTITIES = {
    "affinity": NumericColumn(
        {"affinity": 1, "s": 1, "s3un": 1, "s2un": 1, "s_un_glo": 1, "srsvas": 1, "kappavv": 1, "kappava": 1}, -1, 1
    ),
    "agreement": NumericColumn(
        {"agree": 1, "agree3un": 1, "agree2un": 1, "agreement": 1}, 0, 1, turned=lambda share: 2 * share - 1
    ),
    "dependence": NumericColumn({"dependence": 1, "trade_dependence": 1, "dependence1": 1, "depend1": 1}, 0, 1),
    "dependence_back": NumericColumn({"dependence_back": 1, "dependence2": 1, "depend2": 1}, 0, 1),
    "grievance": NumericColumn({"grievance": 1}, 0, 1),
    "grievance_back": NumericColumn({"grievance_back": 1}, 0, 1),
    "flow1": NumericColumn({"flow1": 1}, 0, 1e8),
    "flow2": NumericColumn({"flow2": 1}, 0, 1e8),
}
"""Similarity of votes or of alliance portfolios is read as affinity, and trade as a share of GDP as dependence."""
HEADINGS = (
    *(name for sides in SIDES for name in sides), *CONTIGUITY, *YEAR, *BEGINS, *ENDS,
    *(name for one in QUANTITIES.values() for name in one.headings),
)  # fmt: skip
MILLION = 1e6
ROOM = 90_000
"""Budget of keys and values for the pairs file, well within the YAML reader's node limit."""
BENT = 8
"""Number of keys and values of a pair with one two-point series."""
COARSER = (0.02, 0.1, 0.5, 1.0)
"""Tolerances for simplifying a series, as shares of its largest value, finest first."""
Courses = dict[tuple[str, str], dict[str, dict[int | None, list[float]]]]


def pairs_of(table: Table, states: States, span: tuple[date, date], notes: Notes) -> dict[str, dict[str, Any]]:
    """Return the pairs whose states are both in the scenario, and write the land borders into the state entries.

    Raises:
        TableError: The table is invalid.
    """
    sides = next((two for two in SIDES if set(two) <= table.columns.keys()), None)
    if sides is None:
        remedy = "two columns name the states of a pair, such as ccode1 and ccode2, or iso1 and iso2"
        raise table.error(None, None, f"no columns name two states; there are {', '.join(table.columns)}", remedy)
    rows = _rows_of_two_states(table, sides, states)
    periods = read_periods(table, DateColumns(table, (), BEGINS), DateColumns(table, (), ENDS, last=True))
    if contiguity := table.first_of(CONTIGUITY):
        enter_borders(table, contiguity, rows, periods, states, notes)
    else:
        enter_known_borders(states, notes)
    timely = [is_near(year_of(table, row), span) and overlaps(periods[row.number], span) for row, _, _ in rows]
    if not all(timely):
        table.note(f"skipped, outside the span: {rows_text(one[0] for one, keep in zip(rows, timely, strict=True) if not keep)}")
    rows = [*compress(rows, timely)]
    values = {
        name: read_quantity(table, [row for row, _, _ in rows], name, QUANTITIES[name], *column)
        for name, column in quantity_columns(table, QUANTITIES).items()
    }
    if "agreement" in values:
        table.note("affinity is derived from UN votes; states that vote alike are not necessarily friendly")
    if not values:
        table.note(
            "no column says how close two states are (affinity, agree, s3un, dependence, grievance, flow1); all pairs are 0"
        )
    return _fitting(_courses(table, rows, values, states.entries), span, Path(table.file).name, notes)


def _rows_of_two_states(table: Table, sides: tuple[str, str], states: States) -> list[tuple[Row, str, str]]:
    """Return the rows about two different states of the scenario, with their ids."""
    ids = states.codes.of(table, sides)
    rows = [(row, first, second) for row in table if (first := ids[row.cells[sides[0]]]) and (second := ids[row.cells[sides[1]]])]
    if not rows:
        table.note("no row is about two states of this scenario")
    alone = [(row, first) for row, first, second in rows if first == second]
    # One such row is a typing error; a table made from a square matrix has one for every state.
    if len(alone) == 1 and alone[0][0].cells[sides[0]] == alone[0][0].cells[sides[1]]:
        raise table.error(alone[0][0], sides[1], f"{alone[0][1]} is paired with itself", "delete the row")
    if alone:
        table.note(f"skipped, a state paired with itself: {rows_text(row for row, _ in alone)}")
    return [one for one in rows if one[1] != one[2]]


def is_near(year: int | None, span: tuple[date, date]) -> bool:
    """Return whether a year is close enough to the span to matter. Undated values always are."""
    return year is None or span[0].year - AROUND <= year <= span[1].year + AROUND


def _fitting(courses: Courses, span: tuple[date, date], file: str, notes: Notes) -> dict[str, dict[str, Any]]:
    """Return the pair entries, with their series simplified and the weakest pairs dropped as needed to fit `ROOM`."""
    near, *coarser = COARSER if len(courses) * BENT < ROOM else COARSER[-1:]
    entries = _entries(courses, span, near)
    while coarser and sum(_size(entry) for entry in entries.values()) >= ROOM:
        near = coarser.pop(0)
        entries = _entries(courses, span, near)
    if near == COARSER[0]:
        return entries
    how = f"piecewise linearly, within {near:.0%}" if near < 1 else "to one number each"
    notes.told.append(f"{file}: there are so many pairs that their time series are simplified {how}")
    strongest = sorted(entries, key=lambda pair: -max(abs(at(one, None)) for one in entries[pair].values()))
    room = list(accumulate(_size(entries[pair]) for pair in strongest))
    kept = {pair for pair, size in zip(strongest, room, strict=True) if size < ROOM}
    if len(kept) < len(entries):
        notes.told.append(f"{file}: the {len(entries) - len(kept)} pairs with the weakest ties are set to 0")
    return {pair: entry for pair, entry in entries.items() if pair in kept}


def _size(entry: dict[str, Any]) -> int:
    """Count the keys and values of a pair entry."""
    return 2 + 2 * sum(len(one) if isinstance(one, dict) else 1 for one in entry.values())


def _courses(
    table: Table, rows: list[tuple[Row, str, str]], values: Mapping[str, list[float | None]], entries: Mapping[str, Any]
) -> Courses:
    """Collect the values by pair, quantity and year. A pair listed in both orders is stored in one."""
    found: Courses = {}
    for index, (row, first, second) in enumerate(rows):
        year = year_of(table, row)
        forth = (second, first) not in found
        pair = found.setdefault((first, second) if forth else (second, first), {})
        row_values = {name: value for name, column in values.items() if (value := column[index]) is not None}
        if trade := (row_values.pop("flow1", 0.0) + row_values.pop("flow2", 0.0)) * MILLION:
            for name, whose in (("dependence", first), ("dependence_back", second)):
                row_values.setdefault(name, round(min(1.0, trade / at(entries[whose]["gdp"], year)), 3))
        for name, value in row_values.items():
            key = "affinity" if name == "agreement" else name if forth else TURNED.get(name, name)
            earlier = pair.setdefault(key, {}).setdefault(year, [])
            if earlier and earlier[-1] != value:
                table.note("several rows give different values for the same pair and year; their mean was used")
            earlier.append(value)
    return found


def _entries(courses: Courses, span: tuple[date, date], near: float) -> dict[str, dict[str, Any]]:
    """Return the pairs as scenario entries. Repeated values for a year are averaged, and zero values are omitted."""
    entries = {}
    for (first, second), quantities in courses.items():
        entry = {}
        for name, by_year in quantities.items():
            course = series_of([(year, round(sum(found) / len(found), 3)) for year, found in by_year.items()], span, near)
            if name.startswith("grievance") and isinstance(course, dict):
                course = at(course, span[0].year)  # grievance is an initial value, not a series
            if course != 0:
                entry[name] = course
        if entry:
            entries[f"{first}-{second}"] = entry
    return entries
