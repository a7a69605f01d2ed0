"""Recognise the layouts of published tables of states, and reshape them to one row per state and year."""

import re
from enum import Enum
from statistics import median

from sim.authoring.table_import.codes import MANY_STATES
from sim.authoring.table_import.columns import YEAR, rows_text, split_heading
from sim.authoring.table_import.headings import CODES, HEADINGS, INDICATORS, NAMES, PLACE, QUANTITY_HEADINGS
from sim.utils.tables.cells import is_nothing
from sim.utils.tables.table import Row, Table, plain

HEADERLESS = {r"\d+\t[A-Z]{3}\t[^\t\n]+\t\d\d:\d\d:\d{4}\t": ("gwcode", "gwc", "name", "start", "end")}
"""Gleditsch and Ward's iisystem.dat and microstatessystem.dat."""
_YEAR_HEADING = re.compile(r"(?:x|yr)?(\d{4})(?:_yr\d{4})?")
"""A year as a heading: 1990, R's X1990, or DataBank's 1990 [YR1990]."""
_KNOWN = frozenset(HEADINGS)
PANEL_YEARS = 3
"""A table in which the median state has this many years is a panel."""


class Layout(Enum):
    """The kind of a table of states, which decides what the presence of a row means."""

    OWN = "own"
    """The user's table. Every row is meant, so an unknown code is an error."""
    SYSTEM = "system"
    """Correlates of War, or Gleditsch and Ward. It lists a state exactly while it exists."""
    STATISTICS = "statistics"
    """World Bank, V-Dem or Maddison. It also lists colonies, territories and groups of countries."""
    PANEL = "panel"
    """Any other series of observations by country and year. A row does not prove that its country was independent."""


def is_needed(column: str) -> bool:
    """Return whether the import may read a column. V-Dem has thousands of others."""
    return column in _KNOWN or _quantity_heading(column) is not None or bool(_YEAR_HEADING.fullmatch(column))


def layout_of(table: Table) -> Layout:
    """Return the layout of a table of states, judging by its headings and then by its rows."""
    columns = table.columns
    is_maddison = columns.get("country_code") == "countrycode" and "year" in columns
    is_world_bank = any(re.search(r"sp_pop_totl|ny_gdp_|ms_mil_|^(indicator|series)_(code|name)$", column) for column in columns)
    if is_maddison or is_world_bank or "country_text_id" in columns or {"country_name", "v2x_polyarchy"} <= columns.keys():
        return Layout.STATISTICS
    has_numbers = columns.keys() & {"ccode", "gwcode", "gwno", "gwn", "statenumber"}
    telling = {"version", "cinc", "milper", "tpop", "styear", "stateabb", "start", "start_date"}
    is_system = (has_numbers and columns.keys() & telling) or ("stateabb" in columns and columns.keys() & {"styear", "cinc"})
    return Layout.SYSTEM if is_system else Layout.PANEL if _is_panel(table) else Layout.OWN


def _is_panel(table: Table) -> bool:
    """Return whether a table observes many countries or years. A small one that places its own capitals is the user's world."""
    key, year = (next((one for one in headings if one in table.columns), None) for headings in ((*CODES, *NAMES), YEAR))
    if key is None or year is None or not table.rows:
        return False
    years: dict[str, set[str]] = {}
    for row in table:
        years.setdefault(plain(row.cells[key]), set()).add(row.cells[year])
    has_places = bool(table.columns.keys() & {*PLACE["latitude"]})
    return len(years) > MANY_STATES or (not has_places and median(map(len, years.values())) >= PANEL_YEARS)


def reshape(table: Table) -> None:
    """Give a table a `year` column and a column per quantity, if it has years as columns or quantities as rows.

    Raises:
        TableError: It does not say which quantity it holds, or holds none that a scenario uses.
    """
    years = {column: match[1] for column in table.columns if (match := _YEAR_HEADING.fullmatch(column))}
    indicator = table.first_of(INDICATORS) if years or "value" in table.columns else None
    if indicator:
        _spread_indicators(table, indicator, years)
    elif years and not any(_quantity_heading(column) for column in table.columns):
        message = (
            f"the years {min(years.values())} to {max(years.values())} are in separate columns, with no word of what they hold"
        )
        remedy = "add a column `indicator` that says, for example, population; or use one row for each state and year"
        raise table.error(None, None, message, remedy)
    for column in [*table.columns]:
        heading = _quantity_heading(column)
        if heading and heading not in table.columns:  # DataBank's "Population, total [SP.POP.TOTL]"
            table.columns[heading], table.positions[heading] = table.columns.pop(column), table.positions[column]
            table.rows = [Row(row.number, {**row.cells, heading: row.cells[column]}) for row in table]
    if (year := table.first_of(YEAR)) and table.columns.get("country_code") == "countrycode":  # Maddison begins in the year 1
        table.rows = [Row(row.number, {**row.cells, year: row.cells[year] and row.cells[year].zfill(4)}) for row in table]


def _quantity_heading(column: str) -> str | None:
    """Return the heading under which a column is read as a quantity, or None if it is none."""
    if column in QUANTITY_HEADINGS or split_heading(column)[0] in QUANTITY_HEADINGS:
        return column
    code = "_".join(column.split("_")[-3:]), "_".join(column.split("_")[-4:])
    return next((one for one in code if one in QUANTITY_HEADINGS and one.startswith(("sp_", "ny_", "ms_"))), None)


def _spread_indicators(table: Table, indicator: str, years: dict[str, str]) -> None:
    """Turn each value of a known indicator into a row that has the indicator as a column."""
    names = {cell: _quantity_heading(plain(cell)) for cell in dict.fromkeys(row.cells[indicator] for row in table)}
    names = {cell: name if "%" not in cell else None for cell, name in names.items()}
    empty = {name: "" for name in names.values() if name}
    if not empty:
        remedy = "download SP.POP.TOTL, NY.GDP.MKTP.CD or MS.MIL.TOTL.P1"
        raise table.error(table.rows[0], indicator, "no indicator is one that a scenario uses", remedy)
    if others := [row for row in table if not names[row.cells[indicator]]]:
        unused = ", ".join(cell or "none" for cell, name in names.items() if not name)
        table.note(f"indicators not used: {unused} ({rows_text(others)})")
    rows = []
    for row in table:
        if name := names[row.cells[indicator]]:
            common = {column: cell for column, cell in row.cells.items() if column not in years} | empty
            values = [{"year": year, name: row.cells[column]} for column, year in years.items()] or [{name: row.cells["value"]}]
            rows += [Row(row.number, common | one) for one in [one for one in values if not is_nothing(one[name])] or values[:1]]
    table.rows = rows
    table.used |= {*years, "value"}
    table.columns |= {name: cell for cell, name in names.items() if name} | ({"year": "year"} if years else {})
