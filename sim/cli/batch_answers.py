"""End `batch`, `compare` and `merge`: write the page of the results, and print their answer."""

import sys
from collections.abc import Sequence
from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING, Any

from sim.cli.layout.answers import AS_ASCII, HEIGHT, WIDTH, Line, answer_lines
from sim.cli.layout.wrapping import wrap
from sim.cli.output import TableOutput, page_width, print_notice, show_line
from sim.experiments.batch.answers.parts import Answer
from sim.experiments.batch.commands import compare_command
from sim.experiments.batch.layout import STORIES_DATA
from sim.experiments.batch.metadata_reader import read_json, read_run_metadata
from sim.experiments.comparison.batch_answer import answer_of
from sim.experiments.drivers.result_page import write_result_page
from sim.utils.escaping import columns

if TYPE_CHECKING:
    from sim.experiments.grid.parts import Grid

Data = dict[str, Any]


def write_page(folder: Path, summary: Data | None = None, source: str = "") -> Path | None:
    """Write a result folder's page and return its path, or print a warning and return None. See `write_result_page`."""
    return write_result_page(folder, print_notice, summary, source)


def print_batch(folder: Path, summary: Data, page: Path | None, source: str = "") -> None:
    """Print a batch's answer on one screen. For the arguments, see `write_page`."""
    answer, card = answer_of(folder, summary), read_run_metadata(folder)
    comparison = []
    if answer.parent and source and card:
        parts = [
            "In depth:" if answer.history or answer.changes else "For what it causes:",
            compare_command(answer.parent, source, card),
        ]
        comparison = parts if columns(" ".join(parts)) > WIDTH else [" ".join(parts)]  # a command is never broken
    _print_answer(answer, _about_record(summary) + comparison + _pointer(page))


def print_comparison(out: Path, comparison: Data, explanation: Data, page: Path | None, **wanted: bool) -> None:
    """Print one screen for each scenario but the baseline, and then the `wanted` fields of `Details`."""
    from sim.cli.layout.grids import chain_lines
    from sim.experiments.comparison.answer import comparison_answers, summaries_of
    from sim.experiments.comparison.explanation import CONSEQUENCES_DATA
    from sim.experiments.comparison.terminal import Details, Text, comparison_details
    from sim.experiments.grid.parts import stored_grid

    grid = stored_grid(explanation, out / CONSEQUENCES_DATA)
    if grid and not explanation["others"]:
        print_grid(grid, page)
        return
    summaries = summaries_of(out, comparison)
    answers, paper = comparison_answers(comparison, explanation, summaries), TableOutput()
    age = max(map(_about_record, summaries.values()), default=[])
    for answer in answers:
        chain = [*chain_lines(grid), Line()] if grid and answer is answers[0] else []
        _print_answer(answer, age + _pointer(page) if answer is answers[-1] else [""], chain)
    for part in comparison_details(comparison, explanation, read_json(out / STORIES_DATA) or {}, Details(**wanted)):
        if isinstance(part, Text):
            paper.line(" " * part.indent + part.text, "bold" if part.is_heading else "", hanging=min(part.indent, 2))
        else:
            paper.blocks([part])


def record_age(until: date) -> str:
    """Return how old a record that ends on a day is. Only the screen says so, since stored results must not depend on today."""
    days = (date.today() - until).days
    return f"The record ends on {until}{f', {days:,} days ago' if days > 1 else ''}. The runs know no later event."


def _about_record(summary: Data) -> list[str]:
    return [record_age(date.fromisoformat(summary["record_until"]))] if "record_until" in summary else []


def _pointer(page: Path | None) -> list[str]:
    return [f"Charts and all tables: {page}"] if page else []


def print_grid(grid: "Grid", page: Path | None) -> None:
    """Print a grid's answer on one screen."""
    from sim.cli.layout.grids import grid_lines

    _print_lines(grid_lines(grid, HEIGHT - len(_pointer(page)), page_width()), _pointer(page))


def _print_answer(answer: Answer, footer: Sequence[str], chain: Sequence[Line] = ()) -> None:
    """Print an answer, with the lines of a `chain` below its question."""
    lines = answer_lines(answer, page_width(), HEIGHT - len(chain) - sum(len(wrap(text, WIDTH)[:2]) for text in footer))
    below = lines.index(Line()) + 1
    _print_lines([*lines[:below], *chain, *lines[below:]], footer)


def _print_lines(lines: Sequence[Line], footer: Sequence[str]) -> None:
    paper, has_blocks = TableOutput(), (getattr(sys.stdout, "encoding", None) or "utf").lower().startswith("utf")
    for line in lines:
        paper.line(line.text if has_blocks else line.text.translate(AS_ASCII), "bold" if line.is_bold else "")
    for text in footer:
        show_line(text)
