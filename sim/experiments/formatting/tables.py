"""A table of formatted cells, and its export as Markdown, CSV and LaTeX."""

import csv
import io
import re
import unicodedata
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from sim.utils.escaping import for_markdown

SPECIAL = re.compile(r"[&%$#_{}~^\\<>|\r\n]")
IN_LATEX = {
    "~": r"\textasciitilde{}", "^": r"\textasciicircum{}", "\\": r"\textbackslash{}",
    "<": r"\textless{}", ">": r"\textgreater{}", "|": r"\textbar{}", "\r": " ", "\n": " ",
}  # fmt: skip
FORMULA = r"^\s*[=+@-]"
"""The start of a cell that a spreadsheet would evaluate."""
NUMBER = re.compile(r"[+-]?[0-9]+(,[0-9]{3})*(\.[0-9]+)?([eE][+-]?[0-9]+)?( ?%)?")


class Block(NamedTuple):
    """A table with a title and an explanatory note. `texts` holds the indices of its non-numeric columns."""

    title: str
    note: str
    head: tuple[str, ...]
    rows: Sequence[tuple[str, ...]]
    texts: tuple[int, ...] = (0,)

    def is_number(self, place: int) -> bool:
        """Return whether a column is numeric, and so right-aligned."""
        return place not in self.texts


def as_markdown(made: Iterable[Block], title: str) -> str:
    """Return the tables as a Markdown document. Titles and cells are escaped because they contain scenario text."""
    parts = [f"# {for_markdown(title)}\n\nBrackets show 95 % intervals.\n"]
    for block in made:
        rows = [[for_markdown(cell) for cell in row] for row in (block.head, *block.rows)]
        widths = [max(width(row[place]) for row in rows) for place in range(len(block.head))]
        rule = ["-" * (w - 1) + ":" if block.is_number(place) else "-" * w for place, w in enumerate(widths)]
        lines = [_line(row, widths, block) for row in (rows[0], rule, *rows[1:])]
        parts.append(f"## {for_markdown(block.title)}\n\n{block.note}\n\n" + "\n".join(lines) + "\n")
    return "\n".join(parts)


def _line(cells: Sequence[str], widths: Sequence[int], block: Block) -> str:
    """Format one row of a Markdown table."""
    padded = []
    for place, (cell, w) in enumerate(zip(cells, widths, strict=True)):
        space = " " * (w - width(cell))
        padded.append(space + cell if block.is_number(place) else cell + space)
    return "| " + " | ".join(padded) + " |"


def width(text: str) -> int:
    """Return the display width of a text in terminal columns."""
    return len(text) if text.isascii() else sum(2 if unicodedata.east_asian_width(letter) in "WF" else 1 for letter in text)


def as_csv(block: Block) -> str:
    """Return the table as CSV."""
    text = io.StringIO()
    csv.writer(text, lineterminator="\n").writerows(map(spreadsheet_cell, row) for row in (block.head, *block.rows))
    return text.getvalue()


def spreadsheet_cell(text: str) -> str:
    """Return a cell that a spreadsheet will not evaluate as a formula."""
    return f"'{text}" if re.match(FORMULA, text) and not NUMBER.fullmatch(text) else text


def as_latex(block: Block) -> str:
    """Return the table in booktabs style, with its note in the caption."""
    columns = "".join("r" if block.is_number(place) else "l" for place in range(len(block.head)))
    rows = [" & ".join(map(escaped, row)) + r" \\" for row in (block.head, *block.rows)]
    # LaTeX would read a leading [ or * as an option of the preceding line break.
    rows = ["{}" + row if row.lstrip().startswith(("[", "*")) else row for row in rows]
    lines = [r"\begin{table}", rf"\caption{{{escaped(block.title)}. {escaped(block.note)}}}", rf"\begin{{tabular}}{{{columns}}}"]
    lines += [r"\toprule", rows[0], r"\midrule", *rows[1:], r"\bottomrule", r"\end{tabular}", r"\end{table}"]
    return "\n".join(lines) + "\n"


def escaped(text: str) -> str:
    """Escape LaTeX's special characters."""
    return SPECIAL.sub(lambda match: IN_LATEX.get(match[0], "\\" + match[0]), text)
