"""Write the final files of a batch: tables from shards, the summary and the run metadata."""

import io
import threading
from collections.abc import Callable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

import polars as pl
from polars.io.plugins import register_io_source

from sim.experiments.batch.answers.batch import batch_answer
from sim.experiments.batch.answers.markdown import with_answers
from sim.experiments.batch.data_dictionary import Column, metadata
from sim.experiments.batch.files import file_digest, open_sink
from sim.experiments.batch.layout import CARD, FILES, FINDINGS, SUMMARY, TIMING
from sim.experiments.batch.render import blocks, headline
from sim.experiments.batch.request import json_text
from sim.experiments.batch.shards import Shard
from sim.experiments.batch.yearly_totals import QUANTITIES
from sim.experiments.formatting.tables import as_markdown
from sim.utils.atomic_files import write_atomically
from sim.utils.intervals import Estimate

CELLS = 1_200_000
"""Values in a row group of a final file. Memory use during assembly grows with this."""


class Stopped(Exception):
    """The final files were not finished because the user has stopped the batch."""


def sink_table(
    folder: Path,
    name: str,
    shards: Sequence[Shard],
    measures: Mapping[str, Column],
    take: Callable[[str, pl.DataFrame], None],
    go_on: threading.Event,
) -> None:
    """Stream a table from shards into one file, atomically. Its bytes do not depend on how runs are spread over shards.

    Args:
        folder: Where the file goes.
        name: The table.
        shards: In run order.
        measures: Descriptions of the columns that hold the scenario's measures.
        take: Called with the table's name and each part of it.
        go_on: Clear it to stop.

    Raises:
        Stopped: `go_on` was cleared.
        OSError: The file cannot be written.
    """
    schema = shards[0].table(name).schema
    rows = max(1000, CELLS // len(schema))

    def frames(*_: Any) -> Iterator[pl.DataFrame]:
        gathered: list[pl.DataFrame] = []  # Polars takes as long for a frame of four runs as for one of thousands
        for shard in shards:
            if not go_on.is_set():
                raise Stopped
            gathered.append(shard.table(name))
            if sum(map(len, gathered)) >= rows or shard is shards[-1]:
                frame = pl.concat(gathered)
                gathered.clear()
                take(name, frame)
                yield frame

    with open_sink(folder / f"{name}.parquet") as sink:
        register_io_source(frames, schema=schema).sink_parquet(
            sink, row_group_size=rows, metadata=metadata(name, schema, measures)
        )


def write_frame(path: Path, frame: pl.DataFrame, measures: Mapping[str, Column]) -> None:
    """Write a small table with its data dictionary. Raises OSError."""
    content = io.BytesIO()
    frame.write_parquet(content, metadata=metadata(path.stem, frame.columns, measures))
    write_atomically(path, content.getvalue())


def write_summary(folder: Path, summary: dict[str, Any]) -> None:
    """Write the summary as JSON and as Markdown. Raises OSError."""
    write_atomically(folder / FINDINGS, json_text(summary).encode())
    tables = as_markdown(blocks(summary), headline(summary))
    write_atomically(folder / SUMMARY, with_answers(tables, [batch_answer(summary)]).encode())


def write_run_metadata(folder: Path, fields: Mapping[str, Any]) -> None:
    """Write the run metadata with a checksum of each result file; this marks the folder as complete. Raises OSError."""
    present = [name for name in FILES if name not in (CARD, TIMING) and (folder / name).exists()]
    files = {name: {"bytes": (folder / name).stat().st_size, "sha256": file_digest(folder / name)} for name in present}
    write_atomically(folder / CARD, json_text({**fields, "files": files}).encode())


def years_table(summary: dict[str, Any]) -> pl.DataFrame:
    """Return the summary's yearly values as a table: year, quantity, state (null for the organisation), n, value, low, high."""
    rows = [
        {"year": row["year"], "quantity": name, "state": None, **_estimate(row)}
        for name in QUANTITIES
        for row in summary["years"][name]
    ]
    rows += [
        {"year": row["year"], "quantity": "member", "state": entry["state"], **_estimate(row)}
        for entry in summary["membership"]
        for row in entry["years"]
    ]
    schema = {
        "year": pl.Int64, "quantity": pl.String, "state": pl.String,
        "n": pl.Int64, "value": pl.Float64, "low": pl.Float64, "high": pl.Float64,
    }  # fmt: skip
    return pl.DataFrame(rows, schema=schema)


def _estimate(row: dict[str, Any]) -> dict[str, Any]:
    """Return the `Estimate` fields of a summary row."""
    return {name: row[name] for name in Estimate._fields}
