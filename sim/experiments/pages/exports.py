"""Name the files of exported tables, and export Parquet tables as CSV."""

import re
from pathlib import Path

import polars as pl

from sim.experiments.batch.errors import BatchError
from sim.experiments.batch.files import open_sink
from sim.experiments.batch.parquet import column_names, scan_table
from sim.experiments.batch.result_folders.kinds import BATCH, SWEEP
from sim.experiments.formatting.tables import FORMULA, Block, spreadsheet_cell
from sim.utils.own_files import keeping_edits


def file_name(block: Block) -> str:
    """Return the stem of a table's file name."""
    return re.sub(r"[^a-z0-9]+", "-", block.title.lower()).strip("-")


def write_rows(folder: Path, target: Path) -> list[str]:
    """Export a folder's Parquet tables as CSV files in `target` and return their names.

    Dates are ISO (2022-01-06) and nulls are empty. Booleans are TRUE and FALSE, which R, spreadsheets and pandas all recognise;
    they read `true` as text. In a comparison, file names start with the scenario.

    Raises:
        BatchError: The folder has no tables.
    """
    target.mkdir(parents=True, exist_ok=True)
    written = []
    # Exports go into archives, so a table of the user's own must not be among them.
    folders = {folder, *(path.parent for kind in (BATCH, SWEEP) for path in folder.glob(f"*/{kind.marker}"))}
    files = {one / name for one in folders for kind in (BATCH, SWEEP) for name in kind.names_in(one)}
    for table in sorted(path for path in files if path.suffix == ".parquet"):
        name = "-".join([*table.relative_to(folder).parts[:-1], f"{table.stem}.csv"])
        headings = {column: spreadsheet_cell(column) for column in column_names(table)}
        truths = pl.selectors.boolean().cast(pl.String).str.to_uppercase()
        text = pl.col(pl.String)
        texts = pl.when(text.str.contains(FORMULA)).then("'" + text).otherwise(text).name.keep()
        with keeping_edits(target / name, "report"), open_sink(target / name) as sink:
            scan_table(table).with_columns(truths, texts).rename(headings).sink_csv(sink)
        written.append(name)
    if not written:
        raise BatchError(f"{folder} holds no tables of results")
    return written
