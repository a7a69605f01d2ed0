"""The first output of a batch: its main findings on one screen."""

import textwrap
from collections.abc import Iterable, Iterator
from typing import Any, NamedTuple

from rich.cells import cell_len, set_cell_size

from sim.batch.council import findings, own_findings
from sim.batch.render import headline
from sim.study.headline import sentences
from sim.utils.escaping import single_line

WIDTH = 80
HEIGHT = 21
"""The lines of a terminal of 24 that the closing lines on further files leave. Only a variant's own entries may need more."""
GAP = "  "
ALWAYS = 0.99
"""The share of runs from which a title line does not say how often its crisis happens."""


class Line(NamedTuple):
    """A heading or a paragraph."""

    text: str
    is_heading: bool = False


def overview_lines(summary: dict[str, Any]) -> list[Line]:
    """Return the main findings of a summary, with as many crises as fit in `HEIGHT` lines."""
    title = Line(headline(summary), is_heading=True)
    if not findings.has_findings(summary):
        return [title, Line(GAP + " ".join(sentences(summary)))]
    own, own_entry = own_findings.own_crisis(summary), own_findings.entry_of(summary)
    above = [title, Line(""), *(_own_lines(own) if own else ()), *_paragraphs([findings.council_text(summary)])]
    below = _paragraphs(
        [findings.missing_text(summary), " ".join(findings.measure_texts(summary)), findings.ending_text(summary)]
    )
    used = sum(len(textwrap.wrap(line.text, WIDTH, break_on_hyphens=False)) or 1 for line in (*above, *below))
    table: list[Line] = []
    for most in range(HEIGHT // 2, 0, -1):
        entries = [entry for entry in findings.main_crises(summary, most) if entry is not own_entry]
        table = [*_crisis_lines(summary, entries)] if entries else [] if own else [Line("No state appeals to the organisation.")]
        if used + len(table) <= HEIGHT:
            break
    return [*above, *table, *below]


def _own_lines(own: own_findings.OwnCrisis) -> Iterator[Line]:
    """Yield the author's crisis, with as many states' votes as `MOST_VOTERS` allows."""
    yield from (Line(_shortened(single_line(own.title), WIDTH), is_heading=True), *_paragraphs([own.request]))
    shown = own.votes if len(own.votes) <= own_findings.MOST_VOTERS else own.votes[: own_findings.MOST_VOTERS - 1]
    rows = [tuple(map(single_line, row)) for row in (("How it votes", *own_findings.VOTE_HEAD[1:]), *shown)]
    yield from (Line(_shortened(line, WIDTH)) for line in _aligned(rows) if shown)
    if rest := len(own.votes) - len(shown):
        yield Line(f"{GAP}{rest} other states say no less often.")
    yield from _paragraphs([own.force, *own.ends])


def _paragraphs(texts: Iterable[str]) -> list[Line]:
    return [Line(single_line(text)) for text in texts if text]


def _crisis_lines(summary: dict[str, Any], entries: list[dict[str, Any]]) -> Iterator[Line]:
    """Yield a table in which each crisis has a line for its title, one for its cells and perhaps one for a detail."""
    for objectors in (2, 1):
        rows = [findings.crisis_row(summary, entry, 1, objectors) for entry in entries]
        head, *cells = _aligned([tuple(map(str.capitalize, findings.HEAD)), *(row.cells for row in rows)])
        if max(map(cell_len, (head, *cells))) <= WIDTH:
            break
    yield Line(head, is_heading=True)
    yield Line("-" * WIDTH)
    for entry, row, line in zip(entries, rows, cells, strict=True):
        remarks = [row.frequency] if entry["runs"] < ALWAYS * findings.completed_runs(summary) else []
        remarks += [f"{findings.record_label(summary).removeprefix('in the ')}: {row.recorded}"] if row.recorded else []
        remark = "; ".join(remarks)
        room = WIDTH - len(GAP + remark)
        yield Line((set_cell_size(_shortened(single_line(row.title), room), room) + GAP + remark).rstrip())
        yield Line(line)
        if row.detail:
            yield Line(_shortened(GAP + single_line(row.detail), WIDTH))
    yield Line(findings.crisis_note(rows))


def _aligned(rows: list[tuple[str, ...]]) -> list[str]:
    widths = [max(map(cell_len, column)) for column in zip(*rows, strict=True)]
    return [(GAP + GAP.join(map(set_cell_size, row, widths))).rstrip() for row in rows]


def _shortened(title: str, room: int) -> str:
    if cell_len(title) <= room:
        return title
    start = set_cell_size(title, room - 2)
    return (start.rpartition(" ")[0] or start[:-1]).rstrip(" ,:;") + "..."
