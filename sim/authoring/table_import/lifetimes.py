"""Decide when each state of a table exists: from its dates, from the years in which it has rows, or from the reference list."""

from collections.abc import Iterable, Mapping, Sequence
from datetime import date, timedelta
from itertools import pairwise
from typing import NamedTuple

from sim.authoring.table_import.columns import DateColumns, year_of
from sim.authoring.table_import.headings import BEGINS, ENDS
from sim.authoring.table_import.layouts import Layout
from sim.authoring.table_import.notes import Notes
from sim.utils.countries.known_states import ALWAYS, CONTINUED_BY, Period, known_states
from sim.utils.tables.table import Row, Table

AROUND = 10
"""Rows within this many years of the span are still used."""
FIRST_EDITION = 2000
"""An end that most rows share, in this year or later, is where the table stops and not where its states end."""


class Life(NamedTuple):
    """When a state exists, and the rows that describe it then."""

    begins: date
    ends: date
    rows: list[Row]


def overlaps(period: Period, span: Period) -> bool:
    """Return whether two periods have a day in common."""
    return period[0] <= span[1] and period[1] >= span[0]


def join_periods(periods: Iterable[Period], gap: int = 1) -> list[Period]:
    """Merge periods that overlap or are at most `gap` days apart."""
    joined: list[Period] = []
    for first, last in sorted(periods):
        if joined and first - joined[-1][1] <= timedelta(gap):
            joined[-1] = joined[-1][0], max(last, joined[-1][1])
        else:
            joined.append((first, last))
    return joined


def read_periods(table: Table, begins: DateColumns, ends: DateColumns) -> dict[int, Period]:
    """Return the period of each row by row number. The date at which a published table stops is an open end.

    Raises:
        TableError: A date is invalid, or a period ends before it begins.
    """
    periods = {row.number: (begins(row) or date.min, ends(row) or date.max) for row in table}
    for row in table:
        first, last = periods[row.number]
        if last < first:
            raise table.error(row, None, f"the row ends on {last}, before it begins on {first}", "swap the two dates")
    last_days = [last for _, last in periods.values()]
    latest = max(last_days)
    if latest < date.max and latest.year >= FIRST_EDITION and (last_days.count(latest) > 1 or latest.year >= 2016):
        table.note(f"the table stops on {latest}; what lasts until then is taken to continue")
        return {number: (first, date.max if last == latest else last) for number, (first, last) in periods.items()}
    return periods


def lives_of(
    table: Table, states: Mapping[str, list[Row]], layout: Layout, span: Period, notes: Notes
) -> tuple[dict[str, Life], dict[str, str]]:
    """Return the states that exist within a span, and the successor of each former state that was merged into one.

    Raises:
        TableError: A date is invalid, or no state exists within the span.
    """
    begins, ends = DateColumns(table, *BEGINS), DateColumns(table, *ENDS, last=True)
    dated = read_periods(table, begins, ends) if begins.exists or ends.exists else None
    years = {id: sorted({year for row in rows if (year := year_of(table, row))}) for id, rows in states.items()}
    covered = sorted({year for some in years.values() for year in some})
    steps = [later - earlier for some in years.values() for earlier, later in pairwise(some)]
    is_yearly = bool(steps) and steps.count(1) >= 0.8 * len(steps)
    window = span[0].year - AROUND, span[1].year + AROUND
    covers_span = any(window[0] <= year <= window[1] for year in covered)
    lives = {}
    for id, rows in states.items():
        reference = known_states()[id].periods if id in known_states() else (ALWAYS,)
        if dated:
            periods = join_periods(dated[row.number] for row in rows)
        elif years[id] and is_yearly and (layout is Layout.SYSTEM or id not in known_states()):
            periods = _periods_of_years(years[id], covered, reference)
        elif years[id] and covers_span and not overlaps(_days(years[id][0], years[id][-1]), _days(*window)):
            periods = []
        elif years[id] and layout is not Layout.OWN:
            periods = _reference_periods(id, reference, span, notes)
            if layout is Layout.PANEL:
                periods = _panel_periods(id, years[id], periods, CONTINUED_BY.get(id) in states, span, notes)
        else:
            periods = _own_periods(id, years[id], reference, span, notes)
        periods = [period for period in periods if overlaps(period, span)]
        kept = [row for row in rows if periods and (not dated or overlaps(dated[row.number], span))]
        if kept and layout is not Layout.OWN:
            first, last = max(window[0], periods[0][0].year), min(window[1], periods[-1][1].year)
            kept = [row for row in kept if first <= (year_of(table, row) or first) <= last] or kept
        if not periods:
            exists = not dated and any(overlaps(period, span) for period in reference)
            notes.left_out.append(f"{id}: {'has no rows' if exists else 'did not exist'} from {span[0]} to {span[1]}")
            continue
        for (_, end), (restart, _) in pairwise(periods):
            notes.add("a scenario cannot interrupt a state, so these exist throughout", f"{id} from {end} to {restart}")
        lives[id] = Life(periods[0][0], periods[-1][1], kept)
    if not lives:
        remedy = "choose other years with --span, or give other dates in the columns `appears` and `ends`"
        raise table.error(None, None, f"no state exists from {span[0]} to {span[1]}", remedy)
    if covered and not covers_span:
        table.note(f"its years, {covered[0]} to {covered[-1]}, are far from the span; the nearest values were used")
    return lives, _merge_successors(lives, span, notes)


def _days(first_year: int, last_year: int) -> Period:
    """Return the period from the start of one year to the end of another."""
    return date(max(1, first_year), 1, 1), date(min(9999, last_year), 12, 31)


def _periods_of_years(years: Sequence[int], covered: Sequence[int], reference: Sequence[Period]) -> list[Period]:
    """Return the periods in which a state has yearly rows. At the table's first and last year, the reference list continues."""
    periods = []
    for first, last in join_periods(_days(year, year) for year in years):
        known = next((one for one in reference if overlaps(one, (first, last))), ALWAYS)
        periods.append((
            known[0] if first.year == known[0].year or (first.year == covered[0] and known[0] < first) else first,
            known[1] if last.year == known[1].year or (last.year == covered[-1] and known[1] > last) else last,
        ))  # fmt: skip
    return periods


def _reference_periods(id: str, reference: Sequence[Period], span: Period, notes: Notes) -> list[Period]:
    """Return the periods of the reference list, noting the assumption where it shows in the scenario."""
    if any(span[0] < first <= span[1] for first, _ in reference):
        notes.assumed("the date of independence, from the built-in list", id)
    return [*reference]


def _panel_periods(
    id: str, years: Sequence[int], periods: list[Period], has_successor: bool, span: Period, notes: Notes
) -> list[Period]:
    """Adapt the reference periods to a panel. Rows before independence are usual there, but rows after a state's end are not."""
    (begins, _), (restart, ends) = periods[0], periods[-1]
    if years[0] < begins.year and span[0] < begins:
        notes.add("absent until their independence, despite earlier rows; a column `appears` gives other dates", id)
    if years[-1] > ends.year + 1 and not has_successor and ends < span[1]:
        notes.add("present after their real end, because their rows continue; a column `ends` gives other dates", id)
        return [*periods[:-1], (restart, date.max)]
    return periods


def _own_periods(id: str, years: Sequence[int], reference: Sequence[Period], span: Period, notes: Notes) -> list[Period]:
    """Return the periods of a state listed without dates. Rows from other years than its real ones may mean another history."""
    if years and all(any(first.year <= year <= last.year for first, last in reference) for year in years):
        return _reference_periods(id, reference, span, notes)
    if years and reference[-1][1] < span[1] and years[-1] <= reference[-1][1].year:
        return [(date.min, reference[-1][1])]  # early rows are no reason to outlive its end
    if not any(first <= span[0] and span[1] <= last for first, last in reference):
        what = "present throughout, although not independent throughout; the columns `appears` and `ends` give dates"
        notes.add(what, id)
    return [ALWAYS]


def _merge_successors(lives: dict[str, Life], span: Period, notes: Notes) -> dict[str, str]:
    """Make one state of a state that ends within the span and its successor, since the import never ends a state."""
    merged = {}
    for former, successor in CONTINUED_BY.items():
        if former in lives and successor in lives and lives[former].ends < span[1] and lives[successor].begins > span[0]:
            before, after = lives.pop(former), lives[successor]
            lives[successor] = Life(before.begins, after.ends, [*before.rows, *after.rows])
            merged[former] = successor
            notes.told.append(f"{successor} stands for {known_states()[former].name} until {before.ends}")
    for id, life in lives.items():
        if life.ends < span[1]:
            notes.add("these states only leave their alliances; add a `dissolve` effect to end one", f"{id} on {life.ends}")
    return merged
