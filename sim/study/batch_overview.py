"""The first output of a batch: its main findings on one screen."""

from collections.abc import Iterator
from typing import Any, NamedTuple

from rich.cells import cell_len, set_cell_size

from sim.batch.council import main_findings as findings
from sim.batch.render import headline
from sim.presentation.numbers import percentage
from sim.presentation.tables import Block
from sim.study.headline import sentences
from sim.utils.escaping import single_line

WIDTH = 80
MOST_APPEALS = 6
INDENT = "  "
GAP = 2


class Line(NamedTuple):
    """A heading or a paragraph."""

    text: str
    is_heading: bool = False


def overview_lines(summary: dict[str, Any]) -> Iterator[Line | Block]:
    """Yield the main findings of a summary as paragraphs and one table."""
    yield Line(headline(summary), is_heading=True)
    if not findings.has_findings(summary):
        yield Line(INDENT + " ".join(sentences(summary)))
        return
    yield Line("")
    for finding in findings.council_findings(summary):
        yield from _finding_lines(finding)
    yield from _appeal_lines(summary)
    yield from _finding_lines(findings.ending_finding(summary))


def _finding_lines(finding: findings.Finding) -> Iterator[Line]:
    yield Line(finding.topic, is_heading=True)
    yield from (Line(INDENT + text) for text in finding.lines)


def _appeal_lines(summary: dict[str, Any]) -> Iterator[Line | Block]:
    """Yield the table of the gravest appeals, and its notes."""
    entries = findings.gravest_appeals(summary, MOST_APPEALS)
    if not entries:
        yield from _finding_lines(findings.Finding("Gravest appeals", ["No state appeals to the organisation."]))
        return
    columns = {
        "In runs": [f"{percentage(entry['runs']['value'])} %" for entry in entries],
        "Usual answer": [*map(findings.usual_response, entries)],
        "Troops": [*map(findings.troops_share, entries)],
        "On record": [*map(findings.recorded_response, entries)],
    }
    cells = [[head, *column] for head, column in columns.items() if any(column)]
    room = WIDTH - sum(max(map(len, column)) + GAP for column in cells)
    # The screen has one line to spare, which goes to the gravest appeal.
    titles = [_title(summary, entry, room if rank else room + room // 2) for rank, entry in enumerate(entries)]
    head, *rows = zip(["Gravest appeals", *titles], *cells, strict=True)
    yield Block("", "", head, rows)
    yield from (Line(INDENT + note) for note in findings.appeal_notes(entries))


def _title(summary: dict[str, Any], entry: dict[str, Any], room: int) -> str:
    """Return the words of an appeal's title that fit in `room` columns, with the state's name where they would not show it."""
    state, title = single_line(findings.target_name(summary, entry)), single_line(findings.appeal_title(summary, entry))
    if state not in _shortened(title, room):
        first, _, rest = title.partition(" ")
        title = f"{first} {state}: {rest}" if entry["event"] else f"{state}: {title.lower()}"
    return _shortened(title, room)


def _shortened(title: str, room: int) -> str:
    if cell_len(title) <= room:
        return title
    start = set_cell_size(title, room - 2)
    return (start.rpartition(" ")[0] or start[:-1]).rstrip(" ,:;") + "..."
