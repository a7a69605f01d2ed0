"""Turn the runs of a grid's cells into its rows of figures, and into one tidy table."""

from collections.abc import Mapping, Sequence
from dataclasses import astuple, fields
from typing import NamedTuple

import polars as pl

from sim.experiments.formatting.numbers import number, with_interval
from sim.experiments.formatting.tables import Block, as_csv
from sim.experiments.grid.designs import AS_IT_IS, changes_in
from sim.experiments.grid.estimates import DAYS, HELP, LOST, MONEY, Sample, counts_of, difference, figure_of, samples_of
from sim.experiments.grid.parts import SHARE, Cell, Figure, Grid, Measure, Row, World

REFUSES, FAILURE = "refuses_", "failure"
"""The prefix of the columns with each member's chance of refusing a design, and the column that says why a cell has no runs."""
NOTABLE_LOSS, NOTABLE_COST = 0.01, 0.02
"""A share of fights, and a part of the cost. Smaller differences between designs are mostly chance."""


class CellRuns(NamedTuple):
    """A design's name, its values by their paths, and its runs in the order of their seeds."""

    design: str
    settings: dict[str, str]
    runs: pl.LazyFrame


def row_of(world: World, sizes: str, given: Sequence[CellRuns], measures: Mapping[str, Measure], asked: Mapping[str, str]) -> Row:
    """Compare some cells with the unchanged one among them, or else with the first. `asked` has further measures' columns."""
    read = [_read(world, one.runs, asked) for one in given]
    sound = [place for place, (samples, _, _) in enumerate(read) if samples]
    unchanged = [place for place in sound if {*given[place].settings.values()} == {AS_IT_IS}]
    reference = (unchanged or sound or [0])[0]
    figures = [
        {
            name: figure_of(sample, None if place == reference else read[reference][0].get(name), measures[name].unit)
            for name, sample in samples.items()
        }
        for place, (samples, _, _) in enumerate(read)
    ]
    scores = {place: _scores(figures[place]) for place in sound}
    ranked = {place: score for place, score in scores.items() if score is not None}
    best = min(ranked, key=ranked.__getitem__, default=None)
    cells = []
    for place, (one, (samples, refusers, failure)) in enumerate(zip(given, read, strict=True)):
        score = ranked.get(place)
        is_best = score is not None and best is not None and not difference(read[best][0][LOST], samples[LOST], SHARE)[1] > 0.0
        is_unbeaten = score is not None and not any(
            _beats(theirs, score, changes_in(given[other].settings) < changes_in(one.settings))
            for other, theirs in ranked.items()
        )
        cells.append(Cell(one.design, one.settings, figures[place], refusers, place in unchanged, is_best, is_unbeaten, failure))
    return Row(world.id, sizes, cells, reference)


def _read(world: World, runs: pl.LazyFrame, asked: Mapping[str, str]) -> tuple[dict[str, Sample], dict[str, float] | None, str]:
    """Return a cell's samples, its members' chances of refusing it, and why it failed."""
    columns = runs.collect_schema().names()
    counts, constant = counts_of(world, columns, asked), [name for name in columns if name.startswith((REFUSES, FAILURE))]
    needed = {name for pair in counts.values() for part in pair for name in part.meta.root_names()}
    frame = runs.select("faulted", *sorted(needed), *constant).collect()
    first = {name: frame[name][0] for name in constant if frame[name][0] is not None}
    if frame["faulted"].all():
        return {}, None, first.get(FAILURE, "Every run ended with an error.")
    return samples_of(frame, counts), {name.removeprefix(REFUSES): chance for name, chance in first.items()} or None, ""


def _scores(figures: Mapping[str, Figure]) -> tuple[float, float] | None:
    lost, money = (figures[name].value if name in figures else None for name in (LOST, MONEY))
    return None if lost is None or money is None else (lost, money)


def _beats(first: tuple[float, float], second: tuple[float, float], is_simpler: bool) -> bool:
    """Return whether a design is simpler, or notably better on losses or on cost, and notably worse on neither."""
    margins = NOTABLE_LOSS, NOTABLE_COST * max(first[1], second[1])
    gains = [(other - own, margin) for own, other, margin in zip(first, second, margins, strict=True)]
    return (is_simpler or any(gain > margin for gain, margin in gains)) and all(gain >= -margin for gain, margin in gains)


def tidy_table(grid: Grid) -> pl.DataFrame:
    """Return one row for each cell and measure, with a column for each varied path."""
    paths = dict.fromkeys(path for row in grid.rows for cell in row.cells for path in cell.settings)
    labels = dict.fromkeys(("world", "design", *paths, "measure", "unit"), pl.String)
    numbers = {one.name: pl.Int64 if one.name == "n" else pl.Float64 for one in fields(Figure)}
    rows = [
        (row.world, cell.design, *map(cell.settings.get, paths), name, grid.measures[name].unit, *astuple(figure))
        for row in grid.rows
        for cell in row.cells
        for name, figure in cell.figures.items()
    ]
    return pl.DataFrame(rows, schema=labels | numbers, orient="row")


def tidy_csv(grid: Grid) -> bytes:
    """Return the tidy table as CSV, in which no spreadsheet takes a name for a formula."""
    table = tidy_table(grid)
    rows = [
        tuple("" if one is None else f"{one:.6g}" if isinstance(one, float) else str(one) for one in row) for row in table.rows()
    ]
    return as_csv(Block("", "", tuple(table.columns), rows)).encode()


def interval_block(grid: Grid) -> Block:
    """Return every figure with its interval, in one line for each cell."""

    def text(name: str, figure: Figure | None) -> str:
        return "-" if figure is None else (with_interval if grid.measures[name].unit == SHARE else number)(vars(figure))

    names = [*dict.fromkeys(name for row in grid.rows for cell in row.cells for name in cell.figures)]
    names = [name for name in names if grid.ranks_designs or name not in (HELP, DAYS, LOST)]
    head = ("scenario", "design", *(grid.measures[name].title for name in names))
    rows = [
        (row.label, cell.design, *(text(name, cell.figures.get(name)) for name in names))
        for row in grid.rows
        for cell in row.cells
    ]
    return Block("All cells", "Brackets show 95 % intervals.", head, rows, (0, 1))
