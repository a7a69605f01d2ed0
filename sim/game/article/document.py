"""The parts of an article, as plain text. Nothing here is HTML; `sim.game.article.page` escapes it all."""

from collections.abc import Iterable
from typing import NamedTuple

import numpy as np


class Claim(NamedTuple):
    """A sentence or a table cell."""

    text: str
    events: tuple[int, ...] = ()
    """The serials of the chronicle rows that it reports. Empty if it describes the scenario or the final state."""
    link: str = ""
    """The anchor of the place in the article that says more."""
    link_words: str = ""
    """The part of the text that carries the link; by default all of it."""


class Paragraph(NamedTuple):
    """Sentences on one subject, with an optional run-in heading."""

    claims: list[Claim]
    heading: Claim | None = None
    when: str = ""
    """The date shown after the heading."""
    anchor: str = ""


class TableRow(NamedTuple):
    """A row of a table. A cell with several lines is shown as a list."""

    cells: tuple[Claim, ...]
    anchor: str = ""


class Section(NamedTuple):
    """A section with paragraphs, a table or subsections."""

    anchor: str
    title: str
    paragraphs: tuple[Paragraph, ...] = ()
    columns: tuple[str, ...] = ()
    rows: tuple[TableRow, ...] = ()
    sections: tuple["Section", ...] = ()


class Article(NamedTuple):
    """A whole article."""

    language: str
    title: str
    subtitle: str
    lead: tuple[Paragraph, ...]
    infobox: tuple[tuple[str, Claim], ...]
    sections: tuple[Section, ...]
    notes: tuple[str, ...]
    """Where the history comes from, and the scenario's credit."""
    anchors: dict[str, str]
    """Each name that a state has had, and the anchor of its row among the members, or ""."""


def serials(rows: Iterable[np.record]) -> tuple[int, ...]:
    """Return the serials of chronicle rows."""
    return tuple(int(row["serial"]) for row in rows)
