"""Find and check the unit of a population, a GDP or an army by comparing it with the size of its states."""

from collections.abc import Mapping, Sequence
from statistics import median

from sim.authoring.table_import.columns import read_numbers, split_heading, year_of
from sim.authoring.table_import.series import Figures
from sim.utils.countries.known_states import known_states
from sim.utils.tables.table import Row, Table

UNIT_NAMES = {1.0: "units", 1e3: "thousands", 1e6: "millions", 1e9: "billions", 1e12: "trillions"}
PLAUSIBLE = {"population": (0.004, 50.0), "gdp": (30.0, 500_000.0), "active_military": (0.00004, 0.4)}
"""Bounds on the median state's value per inhabitant (for the population: per inhabitant today). Beyond them the unit is wrong."""
USUAL = {
    "population": {1: (0.005, 5.0), 1950: (0.05, 5.0)},
    "gdp": {1950: (30.0, 30_000.0), 1980: (120.0, 120_000.0)},
    "active_military": {1: (0.0001, 0.1)},
}
"""Narrower bounds, by the year from which they hold. None spans more than a factor of 1,000, so at most one unit fits."""
FEWEST_FIGURES = 3
"""Fewer figures than this may be a typing error, and do not show a unit."""


def inferred_unit(
    table: Table,
    rows: Sequence[tuple[str, Row]],
    column: str,
    name: str,
    factor: float,
    figures: Mapping[str, Figures],
    year: int,
) -> float | None:
    """Return the unit that a column's figures show, or None if they show no other than the expected one.

    Args:
        table: The table.
        rows: The rows to read, each with its state.
        column: The column. A unit in its heading is never overruled.
        name: Its quantity.
        factor: The expected unit.
        figures: What has been read so far, by state.
        year: The first year of the span.

    Raises:
        TableError: A cell is not a number.
    """
    if name not in USUAL or split_heading(column)[1] is not None:
        return None
    numbers = read_numbers(table, [row for _, row in rows], column, whole=True, is_noted=False)
    shares, years = [], []
    for (id, row), value in zip(rows, numbers, strict=True):
        if value and value > 0 and (people := _people(id, name, figures[id], year_of(table, row))):
            shares.append(value / people)
            years.append(year_of(table, row) or year)
    if len(shares) < (1 if column == "pop" else FEWEST_FIGURES):  # sources give `pop` in any unit
        return None
    share, (low, high) = median(shares), PLAUSIBLE[name]
    usual = [bounds for since, bounds in USUAL[name].items() if since <= median(years)]
    is_small_economy = name == "gdp" and low / 3 <= share * factor < low  # early dollars, divided by today's population
    if low <= share * factor <= high or is_small_economy or not usual:
        return None
    for unit in UNIT_NAMES:
        if usual[-1][0] <= share * unit < usual[-1][1] and 10 * sum(not low <= one * unit <= high for one in shares) < len(
            shares
        ):
            return unit
    return None


def _people(id: str, name: str, figures: Figures, year: int | None = None) -> float | None:
    """Return the population with which a quantity is compared: the table's, or today's for the population itself."""
    today = known_states()[id].population if id in known_states() else None
    dated = figures.get("population", {})
    return today if name == "population" else dated.get(year) or max(dated.values(), default=today)


def check_unit(table: Table, column: str, name: str, figures: Mapping[str, Figures]) -> None:
    """Raise TableError if a column's values are about a thousand times too small or too large for its states."""
    if name not in PLAUSIBLE:
        return
    shares = []
    for id, own in figures.items():
        if (people := _people(id, name, own)) and (value := max(own.get(name, {}).values(), default=0)):
            shares.append((value / people, id, value))
    if not shares:
        return
    share, id, value = sorted(shares)[len(shares) // 2]
    low, high = PLAUSIBLE[name]
    if not low <= share <= high:
        message = f"the values are too {'small' if share < low else 'large'}: {id} would have {value:,.0f} as its {name}"
        remedy = f"check the unit: call the column {name} for units, or {name}_thousands or {name}_millions"
        raise table.error(None, column, message, f"{remedy}. An invented state needs an id of its own")
