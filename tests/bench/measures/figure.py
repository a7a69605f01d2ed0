"""What a measurement returns, and the formats that all figures share."""

import re
from collections.abc import Callable, Iterable, Sequence
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parents[3]
NUMBER = re.compile(r"[+\N{MINUS SIGN}]?[\d.,]+(?: %| ± [\d.]+| \[.*\])?|")


class Figure(NamedTuple):
    """A table or paragraph of the manual.

    Attributes:
        text: The Markdown.
        method: One or two sentences on how it was measured, with the size of the sample.
        write_more: Writes whatever else was measured for the page, given its path.
    """

    text: str
    method: str
    write_more: Callable[[Path], None] | None = None


def scaled(size: int, scale: float, least: int = 2) -> int:
    """Return the size of a sample at a scale."""
    return max(least, round(size * scale))


def table(head: Sequence[str], rows: Iterable[Sequence[object]]) -> str:
    """Return a Markdown table. Columns of numbers are aligned to the right."""
    cells = [[str(cell) for cell in row] for row in rows]
    rule = ["---:" if all(NUMBER.fullmatch(row[column]) for row in cells) else "---" for column in range(len(head))]
    return "".join(f"| {' | '.join(line)} |\n" for line in (head, rule, *cells))


def percent(share: float, decimals: int = 0) -> str:
    """Format a share as `12 %`."""
    return f"{100 * share:.{decimals}f} %"


def number(value: float, decimals: int = 0, sign: str = "") -> str:
    """Format a number with a true minus sign. With `sign="+"`, a positive one has its sign too."""
    return f"{value:{sign}z,.{decimals}f}".replace("-", "\N{MINUS SIGN}")


def interval(value: float, low: float, high: float, sign: str = "") -> str:
    """Format a score with its interval."""
    return f"{number(value, 2, sign)} [{number(low, 2)}, {number(high, 2)}]"
