"""Write a result folder as an HTML page, and as tables, figures and rows for a paper."""

from collections.abc import Callable
from pathlib import Path

from sim.experiments.batch.layout import REPORT
from sim.experiments.batch.result_folders.claims import record_exports
from sim.experiments.batch.result_folders.kinds import note_results_as_input
from sim.experiments.batch.result_folders.own_page import is_own_page
from sim.experiments.formatting.tables import as_csv, as_latex
from sim.experiments.pages.exports import file_name, write_rows
from sim.experiments.pages.figures import write_figures
from sim.experiments.pages.report import drawings_of, page, tables_of
from sim.utils.own_files import remember, write_output


def write_report(
    folder: Path,
    out: Path | None,
    note: Callable[[str], None],
    *,
    tables: Path | None,
    figures: Path | None,
    rows: Path | None,
    language: str = "en",
) -> Path:
    """Write the page, by default into the result folder, and each export whose folder is given. Return the page's path.

    `language` is that of the story of a what-if or a comparison.

    Raises:
        BatchError: The folder holds no finished results or is in use, or the packages for figures are missing.
        OSError: A file cannot be written.
    """
    note_results_as_input(folder)
    target = out or folder / REPORT
    if is_own_page(target):
        remember(target, "report")
    write_output(target, page(folder, language).encode(), "report")
    record_exports(folder, [target])
    note(f"{target}: open it in a browser")
    if tables is not None:
        tables.mkdir(parents=True, exist_ok=True)
        files = {}
        for name, block in tables_of(folder):
            for ending, text in ((".csv", as_csv(block)), (".tex", as_latex(block))):
                files[tables / f"{name}{file_name(block)}{ending}"] = text
        for file, text in files.items():
            write_output(file, text.encode(), "report")
        record_exports(folder, files)
        note(f"{tables}: every table as CSV and LaTeX")
    if figures is not None:
        charts = write_figures(drawings_of(folder), figures)
        record_exports(folder, (figures / f"{name}.{ending}" for name in charts for ending in ("svg", "pdf", "png")))
        note(f"{figures}: {len(charts)} charts as SVG, PDF and PNG")
    if rows is not None:
        names = write_rows(folder, rows)
        record_exports(folder, (rows / name for name in names))
        note(f"{rows}: {', '.join(names)}")
    return target
