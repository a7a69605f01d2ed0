"""Write the page that every finished batch and comparison has in its folder."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

from sim.experiments.batch.errors import BatchError
from sim.experiments.batch.layout import REPORT
from sim.experiments.batch.metadata_reader import read_run_metadata
from sim.experiments.batch.result_folders.claims import derived_files
from sim.experiments.batch.result_folders.kinds import HINDCAST
from sim.experiments.batch.result_folders.own_page import is_own_page, sealed
from sim.experiments.comparison.batch_answer import answer_of
from sim.experiments.pages.batch import batch_page
from sim.scenario.errors import ScenarioError
from sim.utils.atomic_files import write_atomically
from sim.utils.command_lines import quote_word

Data = dict[str, Any]


def write_result_page(folder: Path, warn: Callable[[str], None], summary: Data | None = None, source: str = "") -> Path | None:
    """Write a result folder's page and return its path, or warn and return None. A page of `article4 report` is kept.

    Args:
        folder: The folder of a finished batch or comparison.
        warn: Receives the warning.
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
    remedy = f"for a page, run: article4 report {quote_word(folder)} --out FILE"
    warn(f"warning: {target} was not written: {cause}. The results are complete; {remedy}")
    return None


def _page(folder: Path, summary: Data | None, source: str) -> str:
    if summary is not None and not (folder / HINDCAST).exists():
        return batch_page(folder, summary, answer_of(folder, summary), read_run_metadata(folder) or {}, source)
    from sim.experiments.pages.report import page  # deferred: a batch needs neither comparisons nor sweeps

    return page(folder)
