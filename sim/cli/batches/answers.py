"""End `batch`, `compare` and `merge`: write the page of the results, and print their answer."""

import sys
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from sim.batch.answers.batch import batch_answer
from sim.batch.answers.parts import Answer
from sim.batch.compare import STORIES_DATA
from sim.batch.errors import BatchError
from sim.batch.layout import REPORT
from sim.batch.metadata_reader import read_json, read_run_metadata
from sim.batch.result_folders.claims import derived_files
from sim.batch.result_folders.kinds import HINDCAST
from sim.batch.result_folders.own_page import is_own_page, sealed
from sim.cli.layout.answers import AS_ASCII, HEIGHT, WIDTH, answer_lines
from sim.cli.layout.wrapping import wrap
from sim.cli.output import TableOutput, page_width, print_notice, show_line
from sim.scenario.errors import ScenarioError
from sim.study.commands import compare_command
from sim.study.pages.batch import batch_page
from sim.utils.atomic_files import write_atomically

Data = dict[str, Any]


def write_page(folder: Path, summary: Data | None = None, source: str = "") -> Path | None:
    """Write a result folder's page and return its path, or warn and return None. A page of `article4 report` is kept.

    Args:
        folder: The folder of a finished batch or comparison.
        summary: The summary, if it is a batch.
        source: That batch's scenario as the user named it, if known.
    """
    target = folder / REPORT
    try:
        if not (target.exists() or target.is_symlink()) or is_own_page(target):
            content = sealed(_page(folder, summary, source).encode())
            if not target.exists() or target.read_bytes() != content:  # repeating a complete batch touches no file
                write_atomically(target, content)
        if REPORT in derived_files(folder):
            return target
        cause = "another file has that name"
    except (OSError, BatchError, ScenarioError) as error:
        cause = getattr(error, "strerror", None) or str(error)
    remedy = f"for a page, run: article4 report {folder} --out FILE"
    print_notice(f"warning: {target} was not written: {cause}. The results are complete; {remedy}")
    return None


def _page(folder: Path, summary: Data | None, source: str) -> str:
    if summary is not None and not (folder / HINDCAST).exists():
        return batch_page(folder, summary, read_run_metadata(folder) or {}, source)
    from sim.study.html_report import page  # deferred: a batch needs neither comparisons nor sweeps

    return page(folder)


def print_batch(summary: Data, page: Path | None, source: str = "") -> None:
    """Print a batch's answer on one screen. For the arguments, see `write_page`."""
    answer = batch_answer(summary)
    comparison = [f"For what it causes: {compare_command(answer.parent, source)}"] if answer.parent and source else []
    _print_answer(answer, comparison + _pointer(page))


def print_comparison(out: Path, comparison: Data, explanation: Data, page: Path | None, **wanted: bool) -> None:
    """Print one screen for each scenario but the baseline, and then the `wanted` fields of `Details`."""
    from sim.study.comparison.answer import comparison_answers, summaries_of
    from sim.study.comparison.terminal import Details, Text, comparison_details

    answers, paper = comparison_answers(comparison, explanation, summaries_of(out, comparison)), TableOutput()
    for answer in answers:
        _print_answer(answer, _pointer(page) if answer is answers[-1] else [""])
    for part in comparison_details(comparison, explanation, read_json(out / STORIES_DATA) or {}, Details(**wanted)):
        if isinstance(part, Text):
            paper.line(" " * part.indent + part.text, "bold" if part.is_heading else "", hanging=min(part.indent, 2))
        else:
            paper.blocks([part])


def _pointer(page: Path | None) -> list[str]:
    return [f"Charts and all tables: {page}"] if page else []


def _print_answer(answer: Answer, footer: Sequence[str]) -> None:
    paper, has_blocks = TableOutput(), (getattr(sys.stdout, "encoding", None) or "utf").lower().startswith("utf")
    for line in answer_lines(answer, page_width(), HEIGHT - sum(len(wrap(text, WIDTH)[:2]) for text in footer)):
        paper.line(line.text if has_blocks else line.text.translate(AS_ASCII), "bold" if line.is_bold else "")
    for text in footer:
        show_line(text)
