"""Read the population, economy and forces of states, and fill in what no table gives."""

from collections.abc import Mapping, Sequence
from typing import Any

from sim.authoring.table_import.columns import quantity_columns, read_quantity, rows_text, year_of
from sim.authoring.table_import.headings import CONSTANT_PRICES, QUANTITIES
from sim.authoring.table_import.identities import label_of
from sim.authoring.table_import.layouts import Layout
from sim.authoring.table_import.lifetimes import Life
from sim.authoring.table_import.notes import Notes
from sim.authoring.table_import.series import Dated, Figures, at, series_of
from sim.authoring.table_import.unions import add_parts, note_other_half, rows_of_parts
from sim.authoring.table_import.units import UNIT_NAMES, check_unit, inferred_unit
from sim.utils.countries.known_states import Period, known_states
from sim.utils.tables.table import Row, Table, quoted

PEOPLE, WEALTH, SOLDIERS = 10_000_000, 5_000, 0.004
"""Defaults for missing data: a custom state's population, GDP per capita in USD, and the share of the population under arms."""
MILITARY_BURDEN, WEALTH_RANGE, DOLLARS_SINCE = 0.025, (200, 50_000), 1914
"""For estimating GDP from military spending: its usual share of GDP, bounds on the resulting GDP per capita, and the year from
which the Correlates of War count it in dollars, not pounds."""
MODERN = 1970
"""Before this year a GDP at current prices can be as small as a later one in the wrong unit."""


def series_by_state(
    table: Table, states: Mapping[str, list[Row]], lives: Mapping[str, Life], layout: Layout, span: Period, notes: Notes
) -> dict[str, dict[str, Any]]:
    """Return the series of each state in `lives` by quantity. `states` has all rows, also those of a union's parts.

    Raises:
        TableError: A cell is invalid, a column seems to be in another unit, or two rows contradict each other.
    """
    rows = [(id, row) for id, life in lives.items() for row in life.rows]
    figures: dict[str, Figures] = {id: {} for id in lives}
    parts = {} if layout is Layout.SYSTEM else rows_of_parts(table, states, lives, span)
    part_rows = [(id, row) for id, some in parts.items() for row in some]
    part_figures: dict[str, Figures] = {id: {} for id in parts}
    for name, (column, expected) in quantity_columns(table, QUANTITIES).items():
        heading = quoted(table.columns[column])
        inferred = inferred_unit(table, rows, column, name, expected, figures, span[0].year)
        factor = inferred or expected
        if inferred:
            table.note(f"column {heading} was read in {UNIT_NAMES[factor]}, judging by the size of its states")
        elif factor > 1 and column in QUANTITIES[name].headings:
            table.note(f"column {heading} was read in {UNIT_NAMES[factor]}, as its source publishes it")
        if column in CONSTANT_PRICES or "constant" in column:
            table.note(f"column {heading} is at constant prices and was not converted to current dollars")
        every = [row for _, row in (*rows, *part_rows)]
        numbers = read_quantity(table, every, name, QUANTITIES[name], column, factor, layout is not Layout.OWN, bool(inferred))
        for some, values, target in ((rows, numbers[: len(rows)], figures), (part_rows, numbers[len(rows) :], part_figures)):
            cells = [(id, row, value) for (id, row), value in zip(some, values, strict=True) if value is not None]
            for id, dated in _by_year(table, column, cells, layout, span).items():
                target[id][name] = dated
        if name != "gdp" or span[0].year >= MODERN:
            check_unit(table, column, name, figures)
    for id in () if layout is Layout.SYSTEM else lives:
        add_parts(table, id, figures[id], part_figures, lives, span, notes)
        note_other_half(id, figures, lives[id], span, notes)
    used = {row.number for _, row in (*rows, *part_rows)}
    if unused := [row for some in states.values() for row in some if row.number not in used]:
        table.note(f"skipped, outside the span or the state's existence: {rows_text(unused)}")
    return {id: _series(quantities, span) for id, quantities in figures.items()}


def _by_year(
    table: Table, column: str, cells: Sequence[tuple[str, Row, float]], layout: Layout, span: Period
) -> dict[str, Dated]:
    """Return one value for each state and year. In the year of a change of code or name, the one that continues is used.

    Raises:
        TableError: Rows contradict each other: within the span in the user's own table, or in many years of any table.
    """
    groups: dict[tuple[str, int | None], list[tuple[Row, float]]] = {}
    last_years: dict[tuple[str, ...], int] = {}
    for id, row, value in cells:
        year, label = year_of(table, row), label_of(row)
        groups.setdefault((id, year), []).append((row, value))
        last_years[label] = max(year or 0, last_years.get(label, 0))
    conflicts = {key for key, group in groups.items() if len({value for _, value in group}) > 1}
    is_systematic = 2 * len(conflicts) > len(groups)
    values: dict[str, Dated] = {}
    for (id, year), group in groups.items():
        if (id, year) in conflicts:
            group.sort(key=lambda cell: last_years[label_of(cell[0])])
            rows, which = [row for row, _ in group], f"{id} in {year}" if year else id
            is_succession = last_years[label_of(rows[-2])] < last_years[label_of(rows[-1])]
            matters = year is None or span[0].year <= year <= span[1].year
            if not is_succession and (is_systematic or (layout is Layout.OWN and matters)):
                remedy = f"keep one of {rows_text(rows)}" + (
                    ", so that each state has one row a year" if year else ", or give each its year in a column `year`"
                )
                raise table.error(rows[-1], column, f"an earlier row gives another value for {which}", remedy)
            table.note(f"{rows_text(rows)} describe {which}; row {rows[-1].number} was used")
        values.setdefault(id, {})[year] = group[-1][1]
    return values


def _series(quantities: dict[str, Dated], span: Period) -> dict[str, Any]:
    """Convert a state's values to series, deriving GDP from GDP per capita and democracy from the Polity score."""
    per_capita, polity = quantities.pop("gdp_per_capita", None), quantities.pop("polity", None)
    if polity:
        quantities.setdefault("democracy", polity)
    series = {name: series_of([*dated.items()], span) for name, dated in quantities.items()}
    if per_capita and "gdp" not in series:
        series["gdp_per_capita"] = series_of([*per_capita.items()], span, near=0.0)
    return series


def fill_in(entry: dict[str, Any], id: str, span: Period, notes: Notes, parts: Sequence[str] = ()) -> None:
    """Complete a state's required quantities with estimates that are labelled as assumed. `parts` are countries within it."""
    if "population" not in entry and id in known_states():
        entry["population"] = _assumed(sum(known_states()[one].population for one in (id, *parts)), "the latest population")
        notes.assumed("the present-day population, from GeoNames", id)
        if parts:
            notes.told.append(f"{entry['name']}: the assumed population includes {', '.join(parts)}")
    elif "population" not in entry:
        entry["population"] = _assumed(PEOPLE, "no table gives it")
        notes.assumed(f"a population of {PEOPLE:,}", id)
    if per_capita := entry.pop("gdp_per_capita", None):
        dated = per_capita.items() if isinstance(per_capita, dict) else [(None, per_capita)]
        entry["gdp"] = series_of([(year, round(value * at(entry["population"], year))) for year, value in dated], span)
    people = at(entry["population"], span[0].year)
    spending = at(entry.pop("military_spending", 0), span[0].year)
    if "gdp" not in entry and spending and span[0].year >= DOLLARS_SINCE:
        gdp = min(max(spending / MILITARY_BURDEN, people * WEALTH_RANGE[0]), people * WEALTH_RANGE[1])
        entry["gdp"] = _assumed(round(gdp), f"military spending is {MILITARY_BURDEN:.1%} of it")
        notes.assumed(f"a gdp of which military spending is {MILITARY_BURDEN:.1%}", id)
    if "gdp" not in entry:
        entry["gdp"] = _assumed(round(people * WEALTH), f"{WEALTH:,} USD per capita")
        notes.assumed(f"a gdp of {WEALTH:,} USD per capita", id)
    if "active_military" not in entry:
        entry["active_military"] = _assumed(round(people * SOLDIERS), f"{SOLDIERS:.1%} of the population")
        notes.assumed(f"{SOLDIERS:.1%} of the population under arms", id)
    if missing := [name for name in ("democracy", "stability", "readiness", "opinion") if name not in entry]:
        notes.assumed(f"the default {', '.join(missing)}", id)


def is_assumed(series: Any) -> bool:
    """Return whether a quantity was filled in by `fill_in`."""
    return isinstance(series, dict) and "source" in series


def _assumed(value: float, why: str) -> dict[str, Any]:
    """Return a coded estimate with a wide range, from half to twice its value."""
    return {"value": value, "range": [value // 2, value * 2], "source": f"assumed: {why}"}
