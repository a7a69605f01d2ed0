"""Read the design points of a sweep from a user's table."""

from collections.abc import Callable
from pathlib import Path

import numpy as np

from sim.experiments.batch.limits import MOST_POINTS
from sim.experiments.grid.designs import AS_IT_IS, USUAL_DESIGNS
from sim.experiments.sweep.factors import Factor, is_scenario_path, parse_factors
from sim.rules.world.parameters import PARAMETERS
from sim.utils.tables.cells import Unclear, decimal_mark, is_nothing, number
from sim.utils.tables.reader import read_table
from sim.utils.tables.table import Table, TooManyRows

MAX_TABLE_BYTES = 100_000_000
LEVER_KEYS = ("force_men", "force_readiness", "force_station")
LABELS = ("id", "x", "row", "point", "run", "index", "unnamed_0", "name", "label")
"""Headings of columns that label the points. Any other column of numbers is probably a misspelt parameter."""


def read_design(path: Path, notify: Callable[[str], None] | None = None) -> tuple[list[Factor], np.ndarray]:
    """Read a table with one row per point, and one column per parameter or other path of a scenario.

    Args:
        path: A text table or a workbook.
        notify: Called with each guess, skipped row and unused column.

    Returns:
        The factors, and the points with one row each.

    Raises:
        ValueError: The file is too large, a column is not a parameter, or a value is not a number within its range.
        OSError: The file cannot be read.
    """
    names = [parameter.name for parameter in PARAMETERS]
    try:
        table = read_table(
            path,
            [*names, *USUAL_DESIGNS, *LEVER_KEYS],
            example="vote_habit (`article4 show rules --numbers` lists them)",
            max_rows=MOST_POINTS,
            max_bytes=MAX_TABLE_BYTES,
        )
    except TooManyRows:
        raise ValueError(f"{path} has more than {MOST_POINTS:,} points: split it into several sweeps") from None
    factors, values = [], []
    for column, heading in table.columns.items():
        if any(sign in heading for sign in "*?="):
            raise table.error(None, column, "a heading must be a single parameter name", "remove the * or the range")
        name = column.replace("_", ".") if column in (*USUAL_DESIGNS, *LEVER_KEYS) else heading.strip()
        if column in USUAL_DESIGNS or ("." in name and is_scenario_path(name)):
            texts = [row.cells[column] or AS_IT_IS for row in table]
            levels = {text: index for index, text in enumerate(dict.fromkeys(texts))}
            table.used.add(column)
            factors.append(Factor(name, 0.0, len(levels) - 1.0, tuple(levels)))
            values.append([float(levels[text]) for text in texts])
        elif column in names or (column not in LABELS and any(_has_digits(row.cells[column]) for row in table)):
            try:
                factors += parse_factors([column])
            except ValueError as error:
                raise table.error(None, column, str(error), "correct the heading or delete the column") from None
            values.append(_values(table, factors[-1]))
    if notify:
        for line in table.report():
            notify(line)
    return factors, np.array(values).T


def _has_digits(cell: str) -> bool:
    """Return whether a cell begins like a number."""
    return cell.lstrip("-+.,")[:1].isdigit()


def _values(table: Table, factor: Factor) -> list[float]:
    """Return a factor's value at each point."""
    column = factor.name
    table.used.add(column)
    mark = decimal_mark(row.cells[column] for row in table) or decimal_mark(cell for row in table for cell in row.cells.values())
    if mark is None and (table.separator == "," or factor.high < 1000):
        # 1.125 has decimals in a plain CSV file, and wherever 1125 would be out of range.
        mark = "," if factor.high < 1000 and any("," in row.cells[column] for row in table) else "."
    values = []
    for row in table:
        cell = row.cells[column]
        if is_nothing(cell):
            raise table.error(row, column, "there is no value", "give a number for each parameter at each point")
        try:
            values.append(number(cell, mark, example="0.5"))
        except Unclear as error:
            raise table.error(row, column, error.message, error.remedy) from None
        if not factor.low <= values[-1] <= factor.high:
            raise table.error(row, column, f"{cell} is out of range", f"{column} must be within {factor.low:g}..{factor.high:g}")
    return values
