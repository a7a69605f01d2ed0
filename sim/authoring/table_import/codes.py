"""Resolve state codes: Correlates of War, Gleditsch and Ward, ISO 3166, names, or the author's own ids.

`AUS` is Austria in the Correlates of War and Australia in ISO 3166, and 51 is Jamaica or Armenia, so the column's heading
determines the code system. If the heading is not specific, the names beside the codes decide, or else the system that knows most
codes. A tie between systems that disagree is an error.
"""

import re
import unicodedata
from collections.abc import Iterable, Mapping, Sequence

from sim.authoring.table_import.columns import rows_text
from sim.scenario.errors import did_you_mean
from sim.utils.countries.country_names import is_not_a_state, state_named
from sim.utils.countries.known_states import CONTINUED_BY, ids_by, known_states
from sim.utils.tables.cells import is_nothing
from sim.utils.tables.table import Row, Table, quoted

SYSTEMS = {
    "id": "ISO 3166", "iso2": "ISO 3166", "iso_number": "ISO 3166", "abbreviation": "the Correlates of War",
    "number": "the Correlates of War", "gw": "Gleditsch and Ward's list", "polity": "Polity", "name": "the list of names",
}  # fmt: skip
"""The code systems, with the source of each for messages."""
_NUMERIC_HEADINGS = {r"iso|m49|^un_": "iso_number", r"^gw|statenum": "gw", r"ccode|cow|^state.no$|^mem\d$": "number"}
_LETTER_HEADINGS = {
    r"iso|alpha|country_text_id|wb_?code": "id",
    r"abb|cowc$|state_?[12lh]_?ab$|gwc$|stateid|^scode": "abbreviation",
}
MANY_STATES = 50
"""A table with more codes than this is taken to be a published one, in which unknown codes are skipped, not refused."""


def normal_code(cell: str) -> str:
    """Normalise a code for lookup: lower case, and a number without leading zeros or an appended ".0"."""
    cell = unicodedata.normalize("NFKC", cell).removesuffix(".")
    number = re.fullmatch(r"(\d+)(?:[.,]0+)?", cell)
    return (number[1].lstrip("0") or "0") if number else cell.casefold()


def look_up(cell: str, system: str | None) -> str | None:
    """Return the id of the reference state with a code, or None."""
    if system == "name":
        return state_named(cell)
    return ids_by(system).get(normal_code(cell)) if system else None


def system_of(table: Table, columns: Iterable[str], preferred: str | None = None, names: str | None = None) -> str | None:
    """Return the code system of some columns, or None for custom ids.

    Args:
        table: The table. A guess is recorded in its notes.
        columns: The columns of codes.
        preferred: The system that wins a tie.
        names: A column with the names of the same states, if there is one.

    Raises:
        TableError: The codes fit two systems that disagree, or contradict the names.
    """
    columns = [*columns]
    rows = {row.cells[column]: row for row in table for column in columns}
    rows = {cell: row for cell, row in rows.items() if not is_nothing(cell)}
    named = {cell: id for cell, row in rows.items() if names and (id := state_named(row.cells[names]))}
    is_numeric = 2 * sum(normal_code(cell).isdigit() for cell in rows) > len(rows)
    is_short = 2 * sum(len(cell) == 2 for cell in rows) > len(rows)
    for pattern, system in (_NUMERIC_HEADINGS if is_numeric else _LETTER_HEADINGS).items():
        if all(re.search(pattern, column) for column in columns):
            system = "iso2" if system == "id" and is_short else system
            system = _numbering(table, columns[0], named) if system == "number" else system
            _check_names(table, columns[0], system, rows, named)
            return system
    if is_numeric and "atopid" in table.columns:
        return "number"
    candidates = ("number", "iso_number") if is_numeric else ("iso2", "name") if is_short else ("id", "abbreviation", "name")
    scores = {
        system: (
            sum(_is_same(look_up(cell, system), id) for cell, id in named.items()),
            sum(look_up(cell, system) is not None for cell in rows),
        )
        for system in candidates
    }
    agreeing, known = max(scores.values())
    if 2 * agreeing < len(named) or (not agreeing and 2 * known <= len(rows)):
        return None
    fitting = [system for system in candidates if scores[system] == (agreeing, known)]
    system = preferred if preferred and preferred in fitting else fitting[0]
    for other in fitting if system != preferred else ():
        for cell in rows:
            first, second = look_up(cell, system), look_up(cell, other)
            if first and second and not _is_same(first, second):
                one, another = known_states()[first].name, known_states()[second].name
                message = f"{quoted(cell)} is {one} in {SYSTEMS[system]} and {another} in {SYSTEMS[other]}"
                choice = "`ccode` or `iso3n`" if is_numeric else "`iso3` or `stateabb`"
                raise table.error(None, columns[0], message, f"name the column {choice} to resolve the ambiguity")
    _check_names(table, columns[0], system, rows, named)
    if system != "name":
        table.note(f"column {quoted(table.columns[columns[0]])} was read as codes of {SYSTEMS[system]}")
    return system


def _numbering(table: Table, column: str, named: Mapping[str, str]) -> str:
    """Return the list that fits the names best, of the three whose numbers are all published as `ccode`."""
    lists = ("polity", "number", "gw") if "scode" in table.columns else ("number", "gw", "polity")
    system = max(lists, key=lambda one: sum(_is_same(look_up(cell, one), id) for cell, id in named.items()))
    if system != "number":
        table.note(f"column {quoted(table.columns[column])} was read as codes of {SYSTEMS[system]}")
    return system


def _is_same(first: str | None, second: str) -> bool:
    """Return whether two ids are one state, or a state and one that datasets call by the same name."""
    related = {**CONTINUED_BY, "KRE": "KOR", "RVN": "VNM"}
    return first is not None and related.get(first, first) == related.get(second, second)


def _check_names(table: Table, column: str, system: str, rows: Mapping[str, Row], named: Mapping[str, str]) -> None:
    """Refuse codes that belong to other states than the names beside them. Isolated cases in a large table are only reported."""
    conflicts = [(cell, id) for cell, by_name in named.items() if (id := look_up(cell, system)) and not _is_same(id, by_name)]
    for cell, id in conflicts:
        by_code, by_name = known_states()[id].name, known_states()[named[cell]].name
        message = f"{quoted(cell)} is {by_code} in {SYSTEMS[system]}, but the row names {by_name}"
        if 20 * len(conflicts) > len(named):
            remedy = "correct the code, or name the column after its codes: `ccode`, `gwcode`, `iso3n`, `stateabb` or `iso3`"
            raise table.error(rows[cell], column, message, remedy)
        table.note(f"row {rows[cell].number}: {message}; the code was used")


class Codes:
    """Looks up the states of the new scenario by any of their codes."""

    def __init__(self, own: Mapping[str, str], system: str | None) -> None:
        """`own` maps the state table's codes and names, and former ids, to ids. `system` is that table's code system."""
        self.own = {normal_code(code): id for code, id in own.items()}
        self.exact = dict(own)
        self.system = system
        self.ids = frozenset(own.values())

    def of(self, table: Table, columns: Iterable[str], names: str | None = None) -> dict[str, str | None]:
        """Map each cell of some columns to a state id, or to None for a state that is not in the scenario.

        Rows about other states are reported in the table's notes.

        Raises:
            TableError: A code is unknown, in a table that does not look like a published one.
        """
        columns = [*columns]
        table.used.update(columns)
        rows = {row.cells[column]: (row, column) for row in reversed(table.rows) for column in columns}
        is_own = self.system is None and all(normal_code(cell) in self.own for cell in rows if cell)
        system = None if is_own else system_of(table, columns, self.system, names)
        ids: dict[str, str | None] = {}
        unknown = []
        for cell, (row, column) in reversed(rows.items()):
            known = look_up(cell, system)
            own = self.own.get(normal_code(cell))
            # The author's own state of this name comes first; a code is read in this table's system, not the other table's.
            id = (
                (own or known)
                if system == "name"
                else known or (own if system in (None, self.system) or cell in self.ids else None)
            )
            id = id or state_named(cell)
            if id is None and not is_nothing(cell):
                if system not in ("number", "gw", "polity") and len(rows) <= MANY_STATES and not is_not_a_state(cell):
                    hint = did_you_mean(cell, self.exact) or "every state in this table must also be in the table of states"
                    raise table.error(row, column, f"no state is called {quoted(cell)}", hint)
                unknown.append(cell)
            id = self.exact.get(id or "") if id not in self.ids else id
            ids[cell] = id if id in self.ids else None
        if unknown:
            table.note(f"codes of no known state: {', '.join(unknown)}")
        if skipped := _rows_without(table, columns, ids):
            table.note(f"skipped, about no state or one that is not in the scenario: {rows_text(skipped)}")
        return ids


def _rows_without(table: Table, columns: Sequence[str], ids: Mapping[str, str | None]) -> list[Row]:
    """Return the rows in which a column names no state of the scenario."""
    return [row for row in table if not all(ids[row.cells[column]] for column in columns)]
