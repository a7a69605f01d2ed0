"""All command output passes through this module, which escapes untrusted text.

There are three kinds of output: notices (`print_notice`, on standard error), results for people (`show`, `TableOutput`), and
results for programs (`write_json`, `write_text`). The last is always UTF-8 when redirected, whatever the console's encoding.
"""

import shutil
import sys
import textwrap
from collections.abc import Container, Iterable, Sequence
from typing import TYPE_CHECKING, Any, Literal, TextIO

import typer

from sim.utils.escaping import as_json, for_terminal, single_line

if TYPE_CHECKING:
    from rich.console import Console

WIDE = 160
"""Line width in characters when there is no terminal."""
GAP = 2
"""Spaces between the columns of a borderless table."""


def is_terminal(stream: TextIO | None) -> bool:
    """Return whether a stream is a terminal. A program without a console may have no stream at all."""
    return stream is not None and stream.isatty()


def print_notice(text: str) -> None:
    """Print a notice on standard error."""
    print(for_terminal(text), file=sys.stderr, flush=True)


def show(text: str, newline: bool = True) -> None:
    """Print a result for a person."""
    typer.echo(for_terminal(text), nl=newline)


def show_line(text: str) -> None:
    """Print a result on exactly one line, even if its text contains line breaks."""
    show(single_line(text))


def show_folded(text: str, indent: int) -> None:
    """Print a one-line result, wrapped with a hanging indent on a narrow terminal."""
    if is_terminal(sys.stdout):
        width = max(shutil.get_terminal_size().columns, 2 * indent)
        text = single_line(text)
        show("\n".join(textwrap.wrap(text, width, subsequent_indent=" " * indent, break_on_hyphens=False)) or text)
    else:
        show_line(text)


def write_text(text: str) -> None:
    """Print a result for a program, as it is: the caller has escaped what the format does not allow."""
    takes_bytes = hasattr(sys.stdout, "buffer") and not is_terminal(sys.stdout)  # a notebook's stream takes only text
    typer.echo(text.encode() if takes_bytes else text, nl=False)


def line_of(data: Any, indent: int | None = None) -> str:
    """Return data as JSON, compact or indented, with a trailing newline."""
    return as_json(data, indent) + "\n"


def write_json(data: Any, indent: int | None = None) -> None:
    """Print data as JSON: in one line, or indented."""
    write_text(line_of(data, indent))


def show_progress(done: int, of: int, what: str) -> None:
    """Show how many runs or parts are done, on a terminal only."""
    if is_terminal(sys.stderr):
        print(f"\r  {done} of {of} {what}", end="\n" if done == of else "", file=sys.stderr, flush=True)


def console(errors: bool = False, width: int = WIDE) -> "Console":
    """Return a console with markup and emoji codes disabled, `width` characters wide if there is no terminal."""
    from rich.console import Console

    has_width = is_terminal(sys.stderr if errors else sys.stdout)
    return Console(width=None if has_width else width, stderr=errors, highlight=False, markup=False, emoji=False)


class TableOutput:
    """The output target for tables: the terminal, or a page `width` characters wide."""

    def __init__(self, width: int = WIDE) -> None:
        """Create an empty page."""
        self._console = console(width=width)

    @property
    def width(self) -> int:
        """Return the line width in characters."""
        return self._console.width

    def line(self, text: str = "", style: str = "") -> None:
        """Print a line, such as a heading."""
        self._console.print(for_terminal(single_line(text)), style=style)

    def table(
        self,
        head: Sequence[str],
        rows: Iterable[Sequence[str]],
        right: Container[int] = (),
        title: str = "",
        note: str = "",
        framed: bool = False,
        overflow: Literal["fold", "ellipsis"] = "ellipsis",
    ) -> None:
        """Print a table. `right` holds the indices of the right-aligned columns."""
        from rich.table import Table

        table = Table(title_justify="left", caption_justify="left")
        if not framed:
            table = Table(title_justify="left", caption_justify="left", box=None, pad_edge=False, padding=(0, GAP, 0, 0))
        table.title, table.caption = for_terminal(title) or None, for_terminal(note) or None
        for place, heading in enumerate(head):
            table.add_column(for_terminal(heading), justify="right" if place in right else "left", overflow=overflow)
        for row in rows:
            table.add_row(*(for_terminal(single_line(cell)) for cell in row))
        self._console.print(table)
