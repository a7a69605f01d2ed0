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
"""The lines of a terminal of 24 that the closing lines on further files leave. Only a variant's own crises may need more."""
MOST_VOTERS = 7
"""The states that a terminal lists. Those that say no most often come first."""
NO_APPEAL = "No state appeals to the organisation."
GAP = "  "
ALWAYS = 0.99
"""The share of runs from which a title line does not say how often its crisis happens."""


class Line(NamedTuple):
    """A heading or a paragraph."""

    text: str
    is_heading: bool = False


def overview_lines(summary: dict[str, Any]) -> list[Line]:
    """Return the main findings of a summary, in the fullest layout that fits in `HEIGHT` lines."""
    title = Line(headline(summary), is_heading=True)
    if not findings.has_findings(summary):
        return [title, Line(GAP + " ".join(sentences(summary)))]
    lines: list[Line] = []
    for layout in _layouts(summary):
        lines = [title, Line(""), *layout]
        if sum(len(textwrap.wrap(line.text, WIDTH, break_on_hyphens=False)) or 1 for line in lines) <= HEIGHT:
            break
    return lines


def _layouts(summary: dict[str, Any]) -> Iterator[list[Line]]:
    """Yield ever shorter screens. Inherited crises give way first, then the table's details, then measures, then voters."""
    # The full account of one of the author's crises would leave no room for the others.
    own = own_findings.own_crisis(summary) if len(findings.main_crises(summary, 0)) == 1 else None
    texts = findings.measure_texts(summary)

    def layout(crises: int = 1, details: bool = False, measures: int = len(texts), voters: int = MOST_VOTERS) -> list[Line]:
        entries = [one for one in findings.main_crises(summary, crises) if not own or one is not own_findings.entry_of(summary)]
        opening = [*(_own_lines(own, voters) if own else ()), *_paragraphs([findings.council_text(summary)])]
        table = _crisis_lines(summary, entries, details) if entries else [] if own else [Line(NO_APPEAL)]
        rest = [f"And {len(texts) - measures} more in summary.md."] if texts[measures:] else []
        closing = [findings.missing_text(summary), " ".join(texts[:measures] + rest), findings.ending_text(summary)]
        return [*opening, *table, *_paragraphs(closing)]

    yield from (layout(crises=most, details=True) for most in range(HEIGHT // 2, 0, -1))
    yield from (layout(measures=most) for most in range(len(texts), 1, -1))
    yield from (layout(measures=1, voters=most) for most in range(MOST_VOTERS, 2, -1))


def _own_lines(own: own_findings.OwnCrisis, voters: int) -> Iterator[Line]:
    """Yield the author's crisis, with up to `voters` lines of votes."""
    yield from (Line(_shortened(single_line(own.title), WIDTH), is_heading=True), *_paragraphs([own.request]))
    shown = own.votes if len(own.votes) <= voters else own.votes[: voters - 1]
    rows = [tuple(map(single_line, row)) for row in (("How it votes", *own_findings.VOTE_HEAD[1:]), *shown)]
    yield from (Line(_shortened(line, WIDTH)) for line in _aligned(rows) if shown)
    if rest := len(own.votes) - len(shown):
        yield Line(f"{GAP}{rest} other states say no less often.")
    yield from _paragraphs([own.force, *own.ends])


def _paragraphs(texts: Iterable[str]) -> list[Line]:
    return [Line(single_line(text)) for text in texts if text]


def _crisis_lines(summary: dict[str, Any], entries: list[dict[str, Any]], details: bool) -> Iterator[Line]:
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
        if details and row.detail:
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
