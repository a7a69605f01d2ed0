"""Display of a batch's progress (standard error) and results (standard output)."""

import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING, Any

from rich.progress import BarColumn, MofNCompleteColumn, Progress, TextColumn

from sim.cli.common import Wishes, wishes
from sim.cli.options import compile_first
from sim.cli.output import TableOutput, console, print_notice, show_progress, write_json
from sim.experiments.batch.earlier_results import moved_notice
from sim.experiments.batch.folder import Folder
from sim.experiments.batch.render import blocks, comparison_blocks, headline, measures_of
from sim.experiments.batch.request import sampled_inputs
from sim.experiments.drivers.display import Display
from sim.experiments.formatting.tables import Block
from sim.rules.engine.compiling import NOTICE
from sim.utils.command_lines import quote_word

if TYPE_CHECKING:
    from sim.experiments.drivers.comparisons import ComparisonResult

PHASES = {
    "compiling": NOTICE,
    "loading": "loading the rules",
    "living": "simulating",
    "assembling": "merging the results",
}
WIDEST = 200
"""Table width in characters when there is no terminal."""
LINE_EVERY = 10.0
"""Seconds between progress lines when there is no terminal."""


class Screen(Display):
    """The console output of a batch, a comparison or a sweep."""

    def __init__(self, quiet: bool) -> None:
        """With `quiet`, print only errors, failed runs and `--json` output."""
        self._quiet = quiet

    def note(self, text: str) -> None:
        """Print a notice."""
        if not self._quiet:
            print_notice(text)

    def warn(self, text: str) -> None:
        """Print a warning, even if quiet."""
        print_notice(text)

    def count(self, done: int, total: int, what: str) -> None:
        """Show a counter."""
        if not self._quiet:
            show_progress(done, total, what)

    def partition_saved(self, path: Path, content: str, out: Path) -> None:
        """Say what a partition holds and how to merge it."""
        self.note(f"{path}: {content}; when all partitions are finished, run: article4 merge {quote_word(out)}")

    def compile(self) -> None:
        """Compile the model if it was edited, showing progress."""
        compile_first(self._quiet)

    @contextmanager
    def stop_requests(self) -> Iterator[Callable[[], bool]]:
        """Provide a function that returns whether Ctrl-C was pressed."""
        with wishes() as asked:
            yield lambda: asked.count > 0

    @contextmanager
    def batch_listener(self) -> Iterator["Watching"]:
        """Show a batch's progress and turn Ctrl-C into a stop request."""
        with wishes() as asked, self.watching(asked) as watch:
            yield watch

    def found(self, folder: Folder, wanted: int) -> None:
        """Report what an earlier batch left in the folder."""
        if not folder.is_locked:
            self.note(f"{folder.path}: this file system does not support locks; make sure that no other batch writes there")
        if folder.earlier is not None:
            print_notice(moved_notice(folder.path, folder.earlier))
        if folder.damaged:
            print_notice(f"{folder.path}: {len(folder.damaged)} damaged chunk(s) of results will be simulated again")
        if folder.done():
            self.note(f"{folder.path}: resuming, {folder.done():,} of {wanted:,} runs are finished")

    @contextmanager
    def watching(self, asked: Wishes) -> Iterator["Watching"]:
        """Show progress while a batch runs."""
        with Watching(asked, self._quiet) as watch:
            yield watch

    def results(
        self,
        summaries: list[dict[str, Any]],
        compared: "ComparisonResult | None",
        out: Path,
        how: tuple[bool, bool],
        source: str = "",
    ) -> None:
        """Write the page, and print the summaries as JSON, as full tables, or as their answer. `source` names a lone scenario."""
        from sim.cli.batch_answers import print_batch, print_comparison, write_page
        from sim.experiments.batch.failed_runs import failed_runs_text

        as_json, tables = how
        for summary in summaries:
            if failed := failed_runs_text(summary):
                print_notice(f"WARNING: {summary['scenario']['id']}: {failed}")
        page, paper = write_page(out, None if compared else summaries[0], source), TableOutput(WIDEST)
        if as_json:
            write_json(summaries[0] if compared is None else {"batches": summaries, "comparison": compared.comparison}, indent=2)
        if as_json or self._quiet:
            return
        if compared is None:
            print_batch(out, summaries[0], page, source)
        else:
            print_comparison(out, compared.comparison, compared.consequences, page)
        for summary in summaries:
            if tables:
                print_blocks(paper, headline(summary), blocks(summary))
            elif "parameters" in sampled_inputs(summary) and summary["measures"]:
                print_blocks(paper, "Sensitivity to parameter uncertainty", [measures_of(summary)])
        if tables and compared is not None:
            print_blocks(paper, "Compared", comparison_blocks(compared.comparison))


def print_blocks(paper: TableOutput, title: str, made: list[Block], note: str = "Brackets show 95 % intervals.") -> None:
    """Print blocks as tables, with a shared note."""
    paper.line()
    paper.line(title, style="bold")
    if note:
        paper.line(note)
    paper.blocks(made)


class Watching:
    """Shows progress on standard error and tracks stop requests."""

    def __init__(self, asked: Wishes, quiet: bool) -> None:
        """Set up the progress display. `asked` counts the presses of Ctrl-C."""
        self._asked = asked
        self._quiet = quiet
        self._told_stop = False
        self._began: tuple[float, int] | None = None
        self._last_line = 0.0
        self._drawn = not quiet and sys.stderr.isatty()
        self._bar = Progress(
            TextColumn("{task.description}"),
            BarColumn(),
            MofNCompleteColumn(),
            TextColumn("{task.fields[pace]}"),
            console=console(errors=True),
            disable=not self._drawn,
            transient=True,
        )
        self._task = self._bar.add_task("", total=None, pace="")

    def __enter__(self) -> "Watching":
        self._bar.start()
        return self

    def __exit__(self, *_: object) -> None:
        self._bar.stop()

    def phase(self, name: str) -> None:
        """Report the start of a phase."""
        self._bar.update(self._task, description=PHASES[name], completed=0, total=None, pace="")
        if not self._drawn and not self._quiet and name == "compiling":  # the only phase that is long and shows no progress
            print_notice(PHASES[name])

    def compiled(self, done: int, of: int) -> None:
        """Report how many parts of the model have been compiled."""
        self._bar.update(self._task, completed=done, total=of)

    def progress(self, done: int, wanted: int) -> None:
        """Report how many runs have finished."""
        now = time.monotonic()
        if self._began is None:
            self._began, self._last_line = (now, done), now
        pace = _pace(now - self._began[0], done - self._began[1], wanted - done)
        self._bar.update(self._task, completed=done, total=wanted, pace=pace)
        if not self._drawn and not self._quiet and now - self._last_line >= LINE_EVERY:
            self._last_line = now
            print_notice(f"{done:,} of {wanted:,} runs  {pace}")

    def wants_stop(self) -> int:
        """Return how many times Ctrl-C was pressed."""
        if self._asked.count and self._began is not None and not self._told_stop:
            self._told_stop = True
            print_notice("stopping after the current runs finish (press Ctrl-C again to stop now)")
        return self._asked.count


def _pace(seconds: float, lived: int, left: int) -> str:
    """The rate and the time left."""
    if lived <= 0 or seconds <= 0:
        return ""
    rate = lived / seconds
    minutes, rest = divmod(round(left / rate), 60)
    return f"{rate:,.1f} runs/s, {f'{minutes} min ' if minutes else ''}{rest} s left"
