"""The first output of a batch: its main findings on one screen."""

import textwrap
from typing import Any

from rich.cells import cell_len, set_cell_size

from sim.batch import main_findings as findings
from sim.batch.render import headline
from sim.cli.output import GAP, TableOutput
from sim.presentation.numbers import percentage
from sim.study.headline import sentences
from sim.utils.escaping import single_line

WIDTH = 80
MOST_APPEALS = 6
INDENT = "  "


def print_overview(paper: TableOutput, summary: dict[str, Any]) -> None:
    """Print the main findings of a summary in at most `WIDTH` columns."""
    _print_wrapped(paper, headline(summary), style="bold")
    if not findings.has_findings(summary):
        _print_wrapped(paper, " ".join(sentences(summary)))
        return
    paper.line()
    for finding in findings.council_findings(summary):
        _print_finding(paper, finding)
    _print_appeals(paper, summary)
    _print_finding(paper, findings.ending_finding(summary))


def _print_wrapped(paper: TableOutput, text: str, indent: str = "", style: str = "") -> None:
    joined = single_line(text).replace(" %", "\N{NO-BREAK SPACE}%")  # so that no line begins with the sign
    for line in textwrap.wrap(joined, min(WIDTH, paper.width), initial_indent=indent, subsequent_indent=indent):
        paper.line(line.replace("\N{NO-BREAK SPACE}%", " %"), style)


def _print_finding(paper: TableOutput, finding: findings.Finding) -> None:
    _print_wrapped(paper, finding.topic, style="bold")
    for line in finding.lines:
        _print_wrapped(paper, line, INDENT)


def _print_appeals(paper: TableOutput, summary: dict[str, Any]) -> None:
    """Print the gravest appeals. Titles are shortened to the width that the other columns leave."""
    entries = findings.gravest_appeals(summary, MOST_APPEALS)
    if not entries:
        _print_finding(paper, findings.Finding("Gravest appeals", ["No state appeals to the organisation."]))
        return
    columns = {
        "In runs": [f"{percentage(entry['runs']['value'])} %" for entry in entries],
        "Usual answer": [*map(findings.usual_response, entries)],
        "Troops": [*map(findings.troops_share, entries)],
        "On record": [*map(findings.recorded_response, entries)],
    }
    cells = [[head, *column] for head, column in columns.items() if any(column)]
    padded = [[cell.rjust(max(map(len, column)) + GAP) for cell in column] for column in cells]
    room = max(len("Gravest appeals"), min(WIDTH, paper.width) - sum(len(column[0]) for column in padded))
    titles = ["Gravest appeals", *(INDENT + _title(summary, entry, room - len(INDENT)) for entry in entries)]
    for index, (title, *rest) in enumerate(zip(titles, *padded, strict=True)):
        paper.line((set_cell_size(title, room) + "".join(rest)).rstrip(), "" if index else "bold")
    if any(map(findings.is_helped_elsewhere, entries)):
        paper.line(INDENT + findings.ELSEWHERE_NOTE)


def _title(summary: dict[str, Any], entry: dict[str, Any], room: int) -> str:
    """Return the title of an appeal in `room` columns, with the state's name where the title would not show it."""
    state, title = single_line(summary["names"]["states"][entry["target"]]), single_line(findings.appeal_title(summary, entry))
    if state not in title[: room - 3]:
        first, _, rest = title.partition(" ")
        title = f"{first} {state}: {rest}" if entry["event"] else f"{state}: {title.lower()}"
    return title if cell_len(title) <= room else set_cell_size(title, room - 3).rstrip() + "..."
