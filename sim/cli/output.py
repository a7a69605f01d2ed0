"""All command output passes through this module, which escapes untrusted text.

There are three kinds of output: notices (`print_notice`, on standard error), results for people (`show`, `TableOutput`), and
results for programs (`write_json`, `write_text`). The last is always UTF-8 when redirected, whatever the console's encoding.
"""

import os
import sys
from collections.abc import Container, Iterable, Sequence
from contextlib import suppress
from typing import TYPE_CHECKING, Any, TextIO

import typer

from sim.cli.layout.wrapping import refill, wrap, wrap_message
from sim.utils.command_lines import quote_word
from sim.utils.escaping import as_json, columns, for_terminal, single_line, terminal_line

if TYPE_CHECKING:
    from rich.console import Console

    from sim.experiments.formatting.tables import Block

WIDE = 160
"""Line width in characters when there is no terminal."""
NARROWEST = 40


def is_terminal(stream: TextIO | None) -> bool:
    """Return whether a stream is a terminal. A program without a console may have no stream at all."""
    return stream is not None and stream.isatty()


def page_width(default: int = WIDE, stream: TextIO | None = None) -> int:
    """Return the columns of a stream (standard output if None): `COLUMNS`, else those of its terminal, else `default`."""
    stream, width = stream or sys.stdout, 0
    with suppress(ValueError):
        width = int(os.environ.get("COLUMNS", ""))
    if width <= 0 and is_terminal(stream):
        with suppress(OSError, ValueError):
            width = os.get_terminal_size(stream.fileno()).columns
    return max(NARROWEST, width if width > 0 else default)


def _fitted(text: str, stream: TextIO | None) -> str:
    """Escape a text, and wrap it for a terminal. In a file or a pipe each line stays whole, for `grep` and for editors."""
    text = for_terminal(text)
    return wrap_message(text, page_width(stream=stream)) if is_terminal(stream) else text


def print_notice(text: str) -> None:
    """Print a notice on standard error."""
    print(_fitted(text, sys.stderr), file=sys.stderr, flush=True)


def show(text: str, newline: bool = True) -> None:
    """Print a result for a person."""
    typer.echo(_fitted(text, sys.stdout), nl=newline)


def show_wrapped(text: str) -> None:
    """Like `show`, but also wrap in a file or a pipe if `COLUMNS` gives a width."""
    typer.echo(wrap_message(for_terminal(text), page_width(sys.maxsize)))


def show_line(text: str) -> None:
    """Print a result as one line, even if its text contains line breaks."""
    show(single_line(text))


def show_prose(text: str) -> None:
    """Print a text that has line breaks of its own. For a terminal, its paragraphs and numbered clauses are filled again."""
    show(refill(for_terminal(text), page_width()) if is_terminal(sys.stdout) else text)


def show_command(label: str, words: Sequence[str]) -> None:
    """Print a command to copy. On a terminal, a long one gets lines of its own, continued as a POSIX shell continues them."""
    quoted, width = [terminal_line(quote_word(word)) for word in words], page_width()
    text = " ".join([f"{label}:", *quoted])
    if is_terminal(sys.stdout) and columns(text) > width:
        lines = [" "]
        for word in quoted:
            if columns(f"{lines[-1]} {word} \\") > width and sys.platform != "win32":
                lines.append("   ")
            lines[-1] += f" {word}"
        text = f"{label}:\n" + " \\\n".join(lines)
    typer.echo(text)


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
    """A page of headings, paragraphs and tables. It is `width` columns wide unless `page_width` knows better."""

    def __init__(self, width: int = WIDE) -> None:
        """Create an empty page."""
        self.width = page_width(width)

    def line(self, text: str = "", style: str = "", hanging: int = 0) -> None:
        """Print a paragraph, whose later lines get its indent and `hanging` more spaces. A heading has the style "bold"."""
        text = terminal_line(text)
        for line in wrap(text, self.width, len(text) - len(text.lstrip(" ")) + hanging):
            typer.echo(typer.style(line, bold=True) if style == "bold" and _takes_styles() else line)

    def table(
        self, head: Sequence[str], rows: Iterable[Sequence[str]], right: Container[int] = (), title: str = "", note: str = ""
    ) -> None:
        """Print a table between its title and its note. `right` holds the indices of the numeric columns."""
        from sim.cli.layout.tables import table_lines
        from sim.experiments.formatting.tables import Block

        if title:
            self.line(title, "bold")
        first, *rest = (tuple(map(terminal_line, row)) for row in (head, *rows))
        texts = tuple(index for index in range(len(head)) if index not in right)
        typer.echo("\n".join(table_lines(Block(title, note, first, rest, texts), self.width)))
        if note:
            self.line(note)

    def blocks(self, blocks: "Iterable[Block]") -> None:
        """Print tables, each after a blank line."""
        for block in blocks:
            self.line()
            self.table(block.head, block.rows, [*filter(block.is_number, range(len(block.head)))], block.title, block.note)


def _takes_styles() -> bool:
    return is_terminal(sys.stdout) and os.environ.get("TERM") != "dumb"
