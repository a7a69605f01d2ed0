"""`article4 scenarios`: list the shipped and installed scenarios."""

import os
import sys
from contextlib import suppress
from textwrap import indent
from typing import TYPE_CHECKING, Annotated, NamedTuple

import typer

from sim.cli.output import TableOutput, is_terminal, print_notice, show, write_json
from sim.scenario.errors import ScenarioError
from sim.scenario.reader.discovery import path_named, shipped
from sim.scenario.reader.installed import Installed, installed

if TYPE_CHECKING:
    from sim.scenario.load import Outline
    from sim.scenario.models.schema import Scenario

INDENT = " " * 4
MAIN = ("real-timeline", "preserved-ussr", "siberia", "present", "nato", "ecowas", "fourteen-votes", "tutorial")
"""The scenarios that lead the list. The short games and what-ifs that extend them follow by id."""
FEATURED = {
    "Worlds, for batch and watch": MAIN[:3],
    "Short games, for play": ("first-appeal", "armenia-2021", "russia-2021", "siberia-convoy", "union-1996"),
}
"""What the start screen offers."""


def command(as_json: Annotated[bool, typer.Option("--json", help="Print JSON.")] = False) -> None:
    """List the three worlds, the short games, and the other shipped and installed scenarios."""
    found, faults = rows(), []
    for one in installed():
        try:
            found.append(_installed_row(one))
        except ScenarioError as error:
            first = next((fault for fault in error.faults if fault.severity == "error"), error.faults[0])
            faults.append(f"{one.id}  cannot be loaded: {one.path}\n{indent(first.render(), INDENT)}")
    if as_json:
        write_json(
            [
                {"id": s.id, "title": s.title, "from": s.first, "to": s.last, "states": s.states}
                | ({"path": s.path} if s.path else {})
                for s in found
            ]
        )
        for fault in faults:
            print_notice(fault)
        return
    page = TableOutput()
    if is_terminal(sys.stdout) or os.environ.get("COLUMNS"):  # scripts read each id from the start of a line
        _list_shipped(page, {row.id: row for row in found if not row.path})
        found = [row for row in found if row.path]
    for scenario in found:
        page.line(f"{scenario.id}  {scenario.first} to {scenario.last}, {len(scenario.states)} states", "bold")
        for text in filter(None, (scenario.title, scenario.summary, scenario.note)):
            page.line(INDENT + " ".join(text.split()))
        if scenario.path:
            show(f"{INDENT}installed: {scenario.path}")
    for fault in faults:
        show(fault)


class ScenarioRow(NamedTuple):
    """A scenario's entry in the list, with dates as strings."""

    id: str
    title: str
    summary: str
    first: str
    last: str
    states: list[str]
    path: str = ""
    """Where it is installed, unless it is shipped."""
    note: str = ""


def _list_shipped(page: TableOutput, by_id: dict[str, ScenarioRow]) -> None:
    for heading, ids in FEATURED.items():
        page.line(heading, "bold")
        for id in (id for id in ids if id in by_id):
            page.line(f"  {id:<16}{by_id.pop(id).title}", hanging=16)
        page.line()
    page.line("Variants and other alliances", "bold")
    page.line(f"  {', '.join(by_id)}")
    page.line("`article4 show scenario ID` describes one.")


def rows() -> list[ScenarioRow]:
    """Return an entry for each shipped scenario, the main ones first."""
    from sim.scenario.load import outlines

    names = sorted(shipped(), key=lambda name: MAIN.index(name) if name in MAIN else len(MAIN))
    return [_row(outline) for outline in outlines(names)]


def _row(scenario: "Outline | Scenario") -> ScenarioRow:
    title, summary = (text.get("en") or next(iter(text.values())) if text else "" for text in (scenario.title, scenario.summary))
    return ScenarioRow(scenario.id, title, summary, str(scenario.span.first), str(scenario.span.last), list(scenario.states))


def _installed_row(one: Installed) -> ScenarioRow:
    """Return an installed scenario's entry. Raises ScenarioError if it does not load."""
    from sim.scenario.load import load_as_written

    row = _row(load_as_written(one.path).scenario)._replace(path=str(one.path))
    with suppress(ScenarioError):
        if path_named(row.id).resolve() == one.path.resolve():
            return row
    return row._replace(note="Another scenario has the same id, so name this one by its path.")
