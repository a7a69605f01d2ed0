"""Generate the files of a scenario from tables."""

from collections.abc import Mapping
from datetime import date
from itertools import permutations
from pathlib import Path
from typing import Any, NamedTuple

import yaml

from sim.authoring.table_import import alliances, headings, layouts, pairs, states
from sim.authoring.table_import.borders import enter_known_borders
from sim.authoring.table_import.columns import year_of
from sim.authoring.table_import.csv_reader import read, table_diagnostics
from sim.authoring.table_import.notes import NOTES_FILE, Notes, listed
from sim.authoring.table_import.organisations import organisations_of
from sim.scenario.errors import Diagnostic, ScenarioError
from sim.scenario.reader.formats import FORMAT
from sim.utils.tables.reader import read_table
from sim.utils.tables.table import Table

YEARS = 10
"""Default length of the span in years."""
PUBLISHED_YEARS = 30
"""Default length of the span for a published table, which may cover centuries."""
QUARREL = -0.2
"""Neighbours with an affinity below this are assumed to have a border dispute."""


class Tables(NamedTuple):
    """The paths of the input tables."""

    states: Path
    pairs: Path | None = None
    alliances: Path | None = None


def span_of(written: str | None, table: Table, notes: Notes) -> tuple[date, date]:
    """Return the first and last day: from `written` (`1990:2000`), else the table's years, else ten years from 2000."""
    if written is not None:
        first, _, last = written.partition(":")
        if not (
            len(first) == len(last) == 4 and (first + last).isascii() and (first + last).isdigit() and "0001" <= first <= last
        ):
            message = f"--span {written} does not give a first and last year"
            raise ScenarioError([Diagnostic("error", "bad-table", None, message, "write it as 1990:2000")])
        return date(int(first), 1, 1), date(int(last), 12, 31)
    years = {year for row in table if (year := year_of(table, row)) is not None}
    first_year, last_year = (min(years), max(years)) if len(years) > 1 else (2000, 2000 + YEARS - 1)
    if layouts.layout_of(table) is not layouts.Layout.OWN and last_year - first_year > 2 * PUBLISHED_YEARS:
        first_year = last_year - PUBLISHED_YEARS + 1
    notes.told.append(f"the scenario runs from {first_year} to {last_year}; --span 1990:2000 chooses other years")
    return date(first_year, 1, 1), date(last_year, 12, 31)


def files_of(
    name: str, tables: Tables, span: str | None, focus: str | None = None, encoding: str | None = None
) -> tuple[dict[str, str], Notes]:
    """Generate a scenario.

    Args:
        name: The scenario's id.
        tables: The input files.
        span: The first and last year, as in `1990:2000`, or None to take them from the table of states.
        focus: The name or identifier of the alliance in focus, or None for the largest.
        encoding: The encoding of the text tables, or None to detect it.

    Returns:
        The contents of the scenario's files by name, and notes for the author.

    Raises:
        ScenarioError: A table or an argument is invalid.
    """
    notes = Notes()
    with table_diagnostics():
        table = read_table(
            tables.states, headings.HEADINGS, example="stateabb, name, capital, population", max_rows=states.MAX_ROWS,
            encoding=encoding, keep=layouts.is_needed, headerless=layouts.HEADERLESS,
        )  # fmt: skip
        layouts.reshape(table)
        days = span_of(span, table, notes)
        found = states.states_of(table, days, notes)
        dyads = read(tables.pairs, pairs.HEADINGS, encoding=encoding) if tables.pairs else None
        between = pairs.pairs_of(dyads, found, days, notes) if dyads else {}
        if dyads is None:
            enter_known_borders(found, notes)
        promised = read(tables.alliances, alliances.HEADINGS, encoding=encoding) if tables.alliances else None
        focus, organisations, events = organisations_of(promised, found, days, notes, focus)
    notes.told[:0] = [line for one in (table, dyads, promised) if one for line in one.report()]
    _tell_of_cold_allies(organisations, between, notes)
    disputes = _disputes(found.entries, between, notes)
    head = {
        "format": FORMAT,
        "id": name,
        "title": organisations[focus]["name"],
        "span": {"from": str(days[0]), "to": str(days[1])},
        "focus": focus,
    }
    parts = {
        "states.yaml": {"states": found.entries},
        "pairs.yaml": {"pairs": between, "disputes": disputes},
        "alliances.yaml": {"organisations": organisations},
        "events.yaml": {"events": {**events, **_what_may_happen(disputes, [*found.entries])}},
    }
    sources = ", ".join(path.name for path in tables if path)
    comments = [f"Generated from tables: {sources}. {NOTES_FILE} lists the assumptions and omissions."]
    texts = {"scenario.yaml": _text(comments, {**head, "include": [*parts]})}
    return texts | {file: _text([], data) for file, data in parts.items()} | {NOTES_FILE: notes.full_text()}, notes


def _tell_of_cold_allies(organisations: Mapping[str, Any], between: Mapping[str, Any], notes: Notes) -> None:
    """Note allies with a negative affinity. UN voting measures similarity, not friendship, so they need review."""
    cold = [
        f"{first}-{second}"
        for pair, entry in between.items()
        for first, _, second in [pair.partition("-")]
        if _first(entry.get("affinity", 0)) < 0 and any({first, second} <= set(one["members"]) for one in organisations.values())
    ]
    if cold:
        notes.told.append(f"allies that count as hostile according to their column (change their `affinity`): {listed(cold)}")


def _first(course: Any) -> float:
    """Return the first value of a time series."""
    return float(next(iter(course.values())) if isinstance(course, dict) else course)


def _text(comments: list[str], data: dict[str, Any]) -> str:
    """Format data as YAML under header comments, with small mappings in flow style."""
    lines = ["# yaml-language-server: $schema=scenario.schema.json", *(f"# {' '.join(line.split())}" for line in comments)]
    return (
        "\n".join(lines)
        + "\n"
        + yaml.dump(data, Dumper=yaml.CSafeDumper, allow_unicode=True, sort_keys=False, default_flow_style=None, width=130)
    )


def _disputes(entries: dict[str, Any], between: dict[str, Any], notes: Notes) -> dict[str, Any]:
    """Create a border dispute for each pair of hostile neighbours."""
    found = {}
    for first, second in permutations(entries, 2):
        pair = f"{first}-{second}"
        affinity = between.get(pair, {}).get("affinity", 0)
        lowest = min(affinity.values()) if isinstance(affinity, dict) else affinity
        if lowest < QUARREL and second in entries[first]["neighbours"]:
            found[f"border-{pair}"] = {"between": [first, second], "over": "the border", "tension": 0.3, "delimited": True}
            notes.assumed("a dispute over the border of neighbours that dislike each other", pair)
    return found


def _what_may_happen(disputes: dict[str, Any], everyone: list[str]) -> dict[str, Any]:
    """Return default random events: unrest in any state, and border clashes for each dispute."""
    unrest = {
        "for": everyone, "title": "Unrest in {it}", "hazard": {"per_year": 0.1, "times": "1 - stability(it)"}, "once": False,
        "cooldown": 365, "crisis": {"kind": "unrest", "target": "it", "intensity": 0.5},
    }  # fmt: skip
    shots = {f"shots-{name.removeprefix('border-')}": _shots(*one["between"]) for name, one in disputes.items()}
    return {"unrest": unrest, **shots}


def _shots(target: str, aggressor: str) -> dict[str, Any]:
    """Return a recurring border clash event."""
    crisis = {"kind": "border_clash", "target": target, "aggressor": aggressor, "intensity": 0.4, "external": 0.9}
    return {"title": "Shots on the border", "hazard": 0.15, "once": False, "cooldown": 180, "crisis": crisis}
