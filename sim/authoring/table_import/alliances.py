"""Read alliances, their membership periods and their commitments from a Correlates of War, ATOP or custom table."""

from collections.abc import Iterable
from datetime import date
from typing import NamedTuple

from sim.authoring.table_import.codes import normal_code
from sim.authoring.table_import.columns import YEAR, DateColumns, flag, rows_text, year_of
from sim.authoring.table_import.headings import CODES, NAMES
from sim.authoring.table_import.lifetimes import join_periods, overlaps
from sim.authoring.table_import.notes import Notes
from sim.authoring.table_import.pairs import SIDES
from sim.authoring.table_import.states import Membership, States
from sim.utils.countries.known_states import Period
from sim.utils.recognised_words import recognised
from sim.utils.tables.cells import is_nothing
from sim.utils.tables.table import Row, Table

IDS = (
    "alliance", "organisation", "organization", "version4id", "atopid", "alliance_id", "treaty", "pact",
    *recognised("alliance"), "id",
)  # fmt: skip
TITLES = ("alliance_name", "treaty_name", "organisation_name", "title")
MEMBERS = ("member", "ccode", "cowcode", "iso3", "stateabb", "state", *CODES, *NAMES[1:], "name")
SINCE = (
    (
        ("mem_st_year", "mem_st_month", "mem_st_day"),
        ("dyad_st_year", "dyad_st_month", "dyad_st_day"),
        ("yrent", "moent", "dayent"),
        ("start_year", "start_month", "start_day"),
    ),
    ("since", "joined", "member_since", "from", "accession", "start", "start_date", "begin", "entry", "year_joined", "styear"),
)
UNTIL = (
    (
        ("mem_end_year", "mem_end_month", "mem_end_day"),
        ("dyad_end_year", "dyad_end_month", "dyad_end_day"),
        ("yrexit", "moexit", "dayexit"),
        ("end_year", "end_month", "end_day"),
    ),
    ("until", "left", "member_until", "to", "withdrawal", "end", "end_date", "exit", "year_left"),
)
PROMISES = {
    "defence": ("defense", "defence"),
    "no attack": ("nonaggression", "nonagg", "neutrality", "neutral"),
    "consultation": ("entente", "consul", "consultation"),
}
"""The kinds of commitment, with their headings in the Correlates of War and ATOP."""
LEADER = ("leader", "leading")
HEADINGS = (
    "alliance", "member", *IDS, *LEADER, *TITLES, *MEMBERS, *SINCE[1], *UNTIL[1], *YEAR,
    *(name for sides in SIDES for name in sides),
    *(name for parts in (*SINCE[0], *UNTIL[0]) for name in parts), *(name for names in PROMISES.values() for name in names),
)  # fmt: skip
WELL_KNOWN = (
    ("NATO", "227", "3180"), ("Warsaw Pact", "243", "3285"), ("CSTO", "350", "4220"), ("CIS", "349", "4400"),
    ("Rio Pact", "210", "3075"), ("OAS", "", "3150"), ("Arab League", "199", "3015"), ("Arab Joint Defence Pact", "230", "3205"),
    ("Western European Union", "218", "3130"), ("SEATO", "238", "3260"), ("CENTO", "241", ""), ("ECOWAS", "318", "3895"),
    ("OECS", "319", "3900"), ("Regional Security System", "388", "4778"), ("ECCAS", "398", "4945"),
    ("Gulf Cooperation Council", "400", "4965"), ("Great Lakes Pact", "407", "5090"), ("Arab Maghreb Union", "334", ""),
    ("African Union Defence Pact", "", "5055"),
)  # fmt: skip
"""Names of large alliances, with their `version4id` and `atopid`. The tables have only the numbers; the alliances were
identified for this project by their dates and members."""
SHORTEST_ABSENCE = 31
"""Memberships at most this many days apart are one: ATOP starts a new row whenever a treaty is amended."""


class Pact(NamedTuple):
    """An alliance read from the table."""

    name: str
    promises: set[str]
    periods: dict[str, list[Period]]
    """Each member's periods of membership within the span and within its own existence."""
    key: str = ""
    """Its identifier in the table, in lower case."""
    label: str = ""
    """The text from which its id is derived."""
    leader: str | None = None


def default_pact(states: States, notes: Notes) -> Pact:
    """Return an alliance of the states that the state table lists as members, or else of all states."""
    periods = _periods(states.memberships, states)
    if not periods:
        notes.told.append("no table of alliances: all states are members of one, The Pact, which defends them; change `members`")
        periods = _periods((Membership(id, None, None) for id in states.entries), states) or {
            id: [period] for id, period in states.periods.items()
        }
    return Pact("The Pact", {"defence", "no attack"}, periods, label="PACT")


def read_pacts(table: Table, states: States, span: Period) -> list[Pact]:
    """Return the alliances that have at least two of the scenario's states as members within the span.

    Raises:
        TableError: The table is invalid, or has no such alliance.
    """
    key = table.first_of(IDS)
    sides = next((two for two in SIDES if set(two) <= table.columns.keys()), None)
    member = None if sides else table.first_of(name for name in MEMBERS if name != key)
    columns = sides or ((member,) if member else ())
    if key is None or not columns:
        remedy = "use one row per member: a column `alliance` (or version4id, atopid), one for the state, and `since` and `until`"
        raise table.error(None, None, f"cannot determine alliance membership from the columns {', '.join(table.columns)}", remedy)
    names = None if sides else table.first_of(name for name in NAMES[1:] if name != member)
    ids = states.codes.of(table, columns, names)
    groups: dict[str, list[tuple[Row, list[Membership]]]] = {}
    outside = []
    for row, period in zip(table, _row_periods(table), strict=True):
        if is_nothing(row.cells[key]):
            raise table.error(row, key, "the row names no alliance", "each row names its alliance and a member")
        memberships = [Membership(id, *period) for column in columns if (id := ids[row.cells[column]])]
        if memberships and overlaps(period, span):
            groups.setdefault(normal_code(row.cells[key]), []).append((row, memberships))
        elif memberships:
            outside.append(row)
    pacts = [_pact(table, key, rows, states) for rows in groups.values()]
    if outside:
        table.note(f"skipped, outside the span: {rows_text(outside)}")
    if small := [pact.name for pact in pacts if len(pact.periods) < 2]:
        table.note(f"alliances with fewer than two states of this scenario are omitted: {', '.join(small)}")
    if len(small) == len(pacts):
        remedy = "choose other years with --span, or add the members to the table of states"
        raise table.error(None, None, f"no alliance has two states of this scenario from {span[0]} to {span[1]}", remedy)
    return [pact for pact in pacts if len(pact.periods) >= 2]


def _row_periods(table: Table) -> list[Period]:
    """Return each row's period of membership, from its dates or its year. Raises TableError for invalid dates."""
    since, until = DateColumns(table, *SINCE), DateColumns(table, *UNTIL, last=True)
    censored = table.first_of(["right_censor"])
    last_year = max((year_of(table, row) or 0 for row in table), default=0)
    is_panel = len({year_of(table, row) for row in table}) > 1
    if last_year and not since.exists:
        table.note(f"each row is membership in its year; members in {last_year}, the last year, are taken to stay")
    elif not since.exists:
        table.note("no column says when members joined (`since`), so they are members from the start")
    periods = []
    for row in table:
        first, last = since(row), until(row)
        if first is None and (year := year_of(table, row)):
            first, last = date(year, 1, 1), last or (date(year, 12, 31) if is_panel and year < last_year else None)
        if first and last and last < first:
            raise table.error(row, None, f"the membership ends on {last}, before it begins on {first}", "swap the two dates")
        # The dyadic tables of the Correlates of War end alliances that are still in force on their last day.
        is_open = censored and last and last.year >= 2012 and flag(table, row, censored)
        periods.append((first or date.min, date.max if is_open else last or date.max))
    return periods


def _pact(table: Table, key: str, rows: list[tuple[Row, list[Membership]]], states: States) -> Pact:
    """Build an alliance from its rows."""
    code, title = normal_code(rows[0][0].cells[key]), table.first_of(TITLES)
    written = next((row.cells[title] for row, _ in rows if title and not is_nothing(row.cells[title])), None)
    label = written or (f"Alliance {code}" if code.isdigit() else rows[0][0].cells[key])
    known = {("version4id", cow): name for name, cow, _ in WELL_KNOWN} | {("atopid", atop): name for name, _, atop in WELL_KNOWN}
    periods = _periods((one for _, memberships in rows for one in memberships), states)
    column = table.first_of(LEADER)
    leaders = (memberships[0].state for row, memberships in rows if column and flag(table, row, column))
    leader = next((state for state in leaders if state in periods), None)
    promises = {promise for row, _ in rows for promise in _promises(table, row)}
    return Pact(written or known.get((key, code), label), promises, periods, code, label, leader)


def _promises(table: Table, row: Row) -> list[str]:
    """Return a row's commitments, defaulting to defence if the table has no such columns."""
    columns = [(promise, name) for promise, names in PROMISES.items() for name in names if table.first_of([name])]
    if not columns:
        table.note("no column says what the members promise (`defense`), so every alliance is a defence pact")
        return ["defence"]
    return [promise for promise, column in columns if flag(table, row, column)]


def _periods(memberships: Iterable[Membership], states: States) -> dict[str, list[Period]]:
    """Return each state's merged periods of membership, cut to the time in which it exists in the scenario."""
    periods: dict[str, list[Period]] = {}
    for state, since, until in memberships:
        begins, ends = states.periods[state]
        first, last = max(since or begins, begins), min(until or ends, ends)
        if first < last:
            periods.setdefault(state, []).append((first, last))
    return {state: join_periods(some, SHORTEST_ABSENCE) for state, some in periods.items()}
