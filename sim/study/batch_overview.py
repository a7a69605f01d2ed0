"""The first output of a batch: its main findings on one screen."""

import textwrap
from collections.abc import Iterator
from typing import Any, NamedTuple

from rich.cells import cell_len, set_cell_size

from sim.batch.council import main_findings as findings
from sim.batch.render import headline
from sim.presentation.numbers import percentage
from sim.study.headline import sentences
from sim.utils.escaping import single_line

WIDTH = 80
MOST_APPEALS = 6
INDENT = "  "
GAP = 2


class Line(NamedTuple):
    """A line of the screen."""

    text: str
    is_heading: bool = False


def overview_lines(summary: dict[str, Any], room: int) -> Iterator[Line]:
    """Yield the main findings of a summary in lines of at most `room` columns, and never more than `WIDTH`."""
    width = min(WIDTH, room)
    yield from _wrapped(headline(summary), width, is_heading=True)
    if not findings.has_findings(summary):
        yield from _wrapped(" ".join(sentences(summary)), width)
        return
    yield Line("")
    for finding in findings.council_findings(summary):
        yield from _finding_lines(finding, width)
    yield from _appeal_lines(summary, width)
    yield from _finding_lines(findings.ending_finding(summary), width)


def _wrapped(text: str, width: int, is_heading: bool = False) -> list[Line]:
    joined = single_line(text).replace(" %", "\N{NO-BREAK SPACE}%")  # so that no line begins with the sign
    indent = "" if is_heading else INDENT
    lines = textwrap.wrap(joined, width, initial_indent=indent, subsequent_indent=indent)
    return [Line(line.replace("\N{NO-BREAK SPACE}%", " %"), is_heading) for line in lines]


def _finding_lines(finding: findings.Finding, width: int) -> Iterator[Line]:
    yield from _wrapped(finding.topic, width, is_heading=True)
    for text in finding.lines:
        yield from _wrapped(text, width)


def _appeal_lines(summary: dict[str, Any], width: int) -> Iterator[Line]:
    """Yield the table of the gravest appeals. Titles are shortened to the width that the other columns leave."""
    entries = findings.gravest_appeals(summary, MOST_APPEALS)
    if not entries:
        yield from _finding_lines(findings.Finding("Gravest appeals", ["No state appeals to the organisation."]), width)
        return
    columns = {
        "In runs": [f"{percentage(entry['runs']['value'])} %" for entry in entries],
        "Usual answer": [*map(findings.usual_response, entries)],
        "Troops": [*map(findings.troops_share, entries)],
        "On record": [*map(findings.recorded_response, entries)],
    }
    cells = [[head, *column] for head, column in columns.items() if any(column)]
    padded = [[cell.rjust(max(map(len, column)) + GAP) for cell in column] for column in cells]
    room = max(len("Gravest appeals"), width - sum(len(column[0]) for column in padded))
    titles = ["Gravest appeals", *(INDENT + _title(summary, entry, room - len(INDENT)) for entry in entries)]
    for index, (title, *rest) in enumerate(zip(titles, *padded, strict=True)):
        yield Line((set_cell_size(title, room) + "".join(rest)).rstrip(), is_heading=index == 0)
    for note in findings.appeal_notes(entries):
        yield from _wrapped(note, width)


def _title(summary: dict[str, Any], entry: dict[str, Any], room: int) -> str:
    """Return the title of an appeal in `room` columns, with the state's name where the title would not show it."""
    state, title = single_line(summary["names"]["states"][entry["target"]]), single_line(findings.appeal_title(summary, entry))
    if state not in title[: room - 3]:
        first, _, rest = title.partition(" ")
        title = f"{first} {state}: {rest}" if entry["event"] else f"{state}: {title.lower()}"
    return title if cell_len(title) <= room else set_cell_size(title, room - 3).rstrip() + "..."
