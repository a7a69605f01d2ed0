"""Give former states their own figures where a table reports today's countries for all years.

The years and bounds were written for this project from general knowledge.
"""

from collections.abc import Iterable, Mapping
from datetime import date
from math import inf
from typing import NamedTuple

from sim.authoring.table_import.columns import DateColumns, year_of
from sim.authoring.table_import.headings import BEGINS
from sim.authoring.table_import.identities import names_former_state
from sim.authoring.table_import.lifetimes import AROUND, Life, overlaps
from sim.authoring.table_import.notes import Notes
from sim.authoring.table_import.series import Dated, Figures, at
from sim.utils.countries.known_states import CONTINUED_BY, Period, known_states, name_in
from sim.utils.tables.table import Row, Table


class Union(NamedTuple):
    """A state that contained other countries of today, from a year until each became independent."""

    successor: str
    since: int
    parts: str
    most_people: float = inf
    """More than the successor alone ever had, so a larger figure is already the union's."""


_CZECHOSLOVAKIA = Union("CZE", 1918, "SVK", 11.5e6)
UNIONS = {
    "RUS": Union("RUS", 1922, "ARM AZE BLR EST GEO KAZ KGZ LTU LVA MDA TJK TKM UKR UZB", 152e6),
    "SRB": Union("SRB", 1919, "BIH HRV MKD MNE SVN XKX", 10.2e6),
    "CSK": _CZECHOSLOVAKIA,
    "CZE": _CZECHOSLOVAKIA,
    "PAK": Union("PAK", 1947, "BGD"),
    "ETH": Union("ETH", 1952, "ERI"),
    "SDN": Union("SDN", 1956, "SSD"),
}
OTHER_HALVES = {"DEU": "DDR", "VNM": "RVN", "YAR": "YMD", "YEM": "YMD"}
"""States whose figures in today's borders include a former state."""
MOST_WEST_GERMANS = 66e6
ADDITIVE = ("population", "gdp", "active_military", "military_spending")


def restore_predecessors(table: Table, states: dict[str, list[Row]], span: Period) -> None:
    """Give a former state that the table lacks the rows of its successor from the years before the succession."""
    if DateColumns(table, *BEGINS).exists:  # the table says itself when its states exist
        return
    for former, successor in CONTINUED_BY.items():
        begins = known_states()[successor].periods[0][0].year
        rows = states.get(successor, [])
        earlier = [row for row in rows if (year_of(table, row) or begins) < begins]
        if earlier and former not in states and span[0].year < begins:
            states[former] = earlier
            states[successor] = [row for row in rows if (year_of(table, row) or begins) >= begins] or rows
            table.note(f"the rows of {successor} before {begins} were read as {known_states()[former].name}")


def parts_in(id: str, year: int, lives: Mapping[str, Life]) -> list[str]:
    """Return the countries that belong to a state in the middle of a year, both in history and in the scenario."""
    if id not in UNIONS or year < UNIONS[id].since:
        return []
    day = date(year, 7, 1)
    return [
        part
        for part in UNIONS[id].parts.split()
        if not any(first <= day <= last for first, last in known_states()[part].periods)
        and not (part in lives and lives[part].begins <= day)
    ]


def rows_of_parts(table: Table, states: Mapping[str, list[Row]], lives: Mapping[str, Life], span: Period) -> dict[str, list[Row]]:
    """Return the rows that describe countries while they belong to a state of the scenario, by country."""
    found = {}
    for id in lives:
        for part in _parts_within(id, span, lives):
            years = ((year_of(table, row) or 0, row) for row in states.get(part, ()))
            near = ((year, row) for year, row in years if span[0].year - AROUND <= year <= span[1].year + AROUND)
            within = [(year, row) for year, row in near if part in parts_in(id, year, lives)]
            # A table that begins a state in the year of its independence counts it with the union until then.
            if any(year < known_states()[part].periods[-1][0].year for year, _ in within):
                found[part] = [row for _, row in within]
    return found


def _parts_within(id: str, span: Period, lives: Mapping[str, Life]) -> list[str]:
    years = range(max(span[0], lives[id].begins).year, span[1].year + 1)
    return sorted({part for year in years for part in parts_in(id, year, lives)})


def add_parts(
    table: Table, id: str, own: Figures, others: Mapping[str, Figures], lives: Mapping[str, Life], span: Period, notes: Notes
) -> None:
    """Add the figures of a union's parts to those of its successor, and note whose figures it has.

    Args:
        table: The table.
        id: A state of the scenario. Nothing happens unless it is a union within the span.
        own: Its figures, which are changed.
        others: The figures in the rows from `rows_of_parts`.
        lives: The states of the scenario.
        span: The scenario's span.
        notes: Receives what was added and what is missing.
    """
    if not (parts := _parts_within(id, span, lives)):
        return
    union = UNIONS[id]
    complete = {year_of(table, row) for row in lives[id].rows if names_former_state(row)}
    complete |= {year for year, people in own.get("population", {}).items() if people > union.most_people}
    if any(others.get(part) for part in parts):
        for figures in (own, *(others.get(part, {}) for part in parts)):
            _derive_gdp(figures)
    title = name_in("CSK" if id == "CZE" else id, max(span[0].year, union.since))
    successor = f"today's {known_states()[union.successor].name}"
    for name in (name for name in ADDITIVE if name in own):
        given = {part: others[part][name] for part in parts if name in others.get(part, {})}
        years = _years_of_sum(id, [own[name], *given.values()], lives)
        partial = [year for year in years if _nearest(own[name], year) not in complete]
        played = range(max(span[0], lives[id].begins).year, span[1].year + 1)
        if all(_nearest(own[name], year) in complete for year in played if parts_in(id, year, lives)):
            continue
        what = f"{title}: the {name.replace('_', ' ')}"
        missing = ", ".join(part for part in parts if part not in given)
        if given:
            members = {
                year: [own[name], *(given[part] for part in parts_in(id, year, lives) if part in given)] for year in partial
            }
            own[name] |= {year: round(sum(_value(one, year) for one in some)) for year, some in members.items()}
            lacks = f"; the table has none for {missing}" if missing else ""
            notes.told.append(f"{what} is the sum of {successor} and, until their independence, {', '.join(given)}{lacks}")
        elif union.most_people < inf:
            notes.told.append(f"{what} may be that of {successor} alone; the table has none for {missing} in those years")


def note_other_half(id: str, figures: Mapping[str, Figures], life: Life, span: Period, notes: Notes) -> None:
    """Note a divided country whose figures seem to be those of both halves. They cannot be split."""
    if id not in OTHER_HALVES or not figures[id].keys() & {*ADDITIVE} or any(map(names_former_state, life.rows)):
        return
    other = known_states()[OTHER_HALVES[id]]
    if not overlaps(other.periods[0], (max(span[0], life.begins), span[1])):
        return
    year = max(span[0], other.periods[0][0]).year
    people = figures[id].get("population")
    if _value(people, year) > MOST_WEST_GERMANS if id == "DEU" and people else not figures.get(other.id):
        notes.told.append(f"{name_in(id, year)}: the figures may include the {other.name}; if so, correct them in states.yaml")


def _years_of_sum(id: str, series: Iterable[Dated], lives: Mapping[str, Life]) -> list[int]:
    """Return the years with a figure, and those around a change of parts, so that a sparse table does not smooth it away."""
    years = {year for dated in series for year in dated if year is not None}
    for year in range(min(years, default=0), max(years, default=0)):
        if parts_in(id, year, lives) != parts_in(id, year + 1, lives):
            years |= {year, year + 1}
    return sorted(years)


def _derive_gdp(figures: Figures) -> None:
    """Replace GDP per capita, which cannot be added, by GDP."""
    if "gdp" not in figures and {"gdp_per_capita", "population"} <= figures.keys():
        per_capita = figures.pop("gdp_per_capita")
        figures["gdp"] = {year: round(value * _value(figures["population"], year)) for year, value in per_capita.items()}


def _nearest(dated: Dated, year: int) -> int | None:
    return min(dated, key=lambda other: abs((other or 0) - year))


def _value(dated: Dated, year: int | None) -> float:
    return dated[year] if year in dated else at(dict(sorted((one or 0, value) for one, value in dated.items())), year)
