"""Diagnostics for scenario files: location, code, reason and suggested fix.

They are formatted like compiler messages, so that an editor can jump to them:

    scenarios/mine.yaml:12:5: error: there is no field "stabilty" in a state [unknown-key]
          stabilty: 0.35
          ^
      did you mean "stability"?

Loaders collect all diagnostics and raise a single `ScenarioError` at the end, with root causes first, so that an author can fix a
file in one pass.
"""

import difflib
import json
from collections.abc import Iterable
from dataclasses import dataclass, field
from functools import cached_property
from typing import Literal, NamedTuple

from sim.scenario.archive_paths import replace_cache_paths
from sim.scenario.synonyms import meant_word
from sim.utils.escaping import columns, for_terminal

SHOWN_WIDTH = 100
"""Maximum width of a displayed source line. A longer line is cut around the caret."""
QUOTED_LENGTH = 60
"""Maximum number of characters that `quote` shows."""
LONGEST_MISSPELLING = 60
"""Longer words are not compared for spelling suggestions, which would only waste time."""
NEAR = 0.55
"""Minimum similarity (0 to 1) for a suggestion."""
AS_NEAR = 0.12
"""Further names are suggested if their similarity is within this distance of the best."""
ID_RULE = "an id begins with a letter and has up to 64 letters, digits, `_` and `-`"


class SourceLocation(NamedTuple):
    """A source location: the file name as the user gave it, and the one-based line and column (in characters)."""

    file: str
    line: int
    column: int


@dataclass(frozen=True)
class Diagnostic:
    """An error or a warning. `key` is a stable code that tests and documentation refer to, and `message` gives the reason.

    `place` is None if there is no source location, as for a missing file. `source_line` is the text of the line at `place`.
    """

    severity: Literal["error", "warning"]
    key: str
    place: SourceLocation | None
    message: str
    suggestion: str | None = None
    source_line: str | None = None
    path: tuple[str | int, ...] = field(default=(), compare=False)
    """The key path in the merged scenario, where it is known."""
    lift: str | None = field(default=None, compare=False)
    """The comment with which an author who means it can run the scenario despite this error."""

    def render(self, confidence: str = "") -> str:
        """Format the diagnostic: `file:line:column: error: message [key]`, then source line, caret and suggestion.

        `confidence` is shown in brackets after the severity. Control characters are escaped, so that file content cannot control
        the terminal.
        """
        sure = f" ({confidence})" if confidence else ""
        lines = [f"{self._address()}{self.severity}{sure}: {_shown(replace_cache_paths(self.message))} [{self.key}]"]
        if self.place is not None and self.source_line is not None:
            lines += _excerpt(self.source_line, self.place.column)
        if self.suggestion is not None:
            lines.append(f"  {_shown(replace_cache_paths(self.suggestion))}")
        if self.lift is not None:
            lines.append(f"  if it is meant, end the line with: {self.lift}")
        return "\n".join(lines)

    def _address(self) -> str:
        """Return `file:line:column: `, or "" if there is no location."""
        if self.place is None:
            return ""
        return f"{_shown(replace_cache_paths(self.place.file))}:{self.place.line}:{self.place.column}: "


class ScenarioError(Exception):
    """A scenario is invalid. `faults` holds all diagnostics, errors before warnings and otherwise in the order given.

    Callers should list the root cause first. The constructor raises ValueError if there are no diagnostics.
    """

    def __init__(self, faults: Iterable[Diagnostic]):
        self.faults = tuple(sorted(faults, key=lambda fault: fault.severity != "error"))
        if not self.faults:
            raise ValueError("a ScenarioError needs at least one error")
        super().__init__(self.faults)

    def __str__(self) -> str:
        return "\n".join(fault.render() for fault in self.faults)


class Source:
    """A named source text, used to locate diagnostics."""

    def __init__(self, name: str, text: str):
        self.name = name
        self.text = text
        self.breaks = line_breaks(text)

    @cached_property
    def lines(self) -> tuple[str, ...]:
        """The lines without line endings. Computed lazily, since a valid file does not need them."""
        return lines_of(self.text)

    def place_at(self, offset: int) -> SourceLocation:
        """Return the location of the character at an offset."""
        line_begins = max(self.text.rfind("\n", 0, offset), self.text.rfind("\r", 0, offset)) + 1
        return SourceLocation(self.name, 1 + line_breaks(self.text[:line_begins]), offset - line_begins + 1)

    def fault(self, key: str, place: SourceLocation, message: str, suggestion: str | None = None) -> Diagnostic:
        """Create an error at a location in this text, with its source line."""
        return Diagnostic("error", key, place, message, suggestion, self.lines[place.line - 1])


def lines_of(text: str) -> tuple[str, ...]:
    """Split a text at YAML 1.2 line breaks."""
    return tuple(text.replace("\r\n", "\n").replace("\r", "\n").split("\n"))


def line_breaks(text: str) -> int:
    """Count the line breaks in a text."""
    return text.count("\n") + (text.count("\r") - text.count("\r\n") if "\r" in text else 0)


def quote(word: object) -> str:
    """Quote a word from a file for a message, escaping control characters and truncating long text."""
    text = str(word)
    if len(text) > QUOTED_LENGTH:
        text = text[: QUOTED_LENGTH - 1] + "…"
    return json.dumps(text, ensure_ascii=False)


def nearest(word: object, candidates: Iterable[object], n: int = 3) -> tuple[str, ...]:
    """Return up to `n` candidates that are similar to the word, closest first.

    Case is ignored, `-`, `_` and space are equivalent, and swapping two adjacent letters counts as one edit.
    """
    wanted = _plain(str(word))
    if not wanted or len(wanted) > LONGEST_MISSPELLING:
        return ()
    names = {str(candidate) for candidate in candidates}
    ranked = sorted((-_closeness(wanted, _plain(name)), name) for name in names if len(name) <= LONGEST_MISSPELLING)
    return tuple(name for farness, name in ranked[:n] if -farness >= NEAR)


MOST_LISTED = 10
"""The most ids that a remedy lists."""


def did_you_mean(word: object, candidates: Iterable[object]) -> str | None:
    """Return a suggestion such as `did you mean "stability"?` with up to three similarly close candidates, or None.

    A known synonym of a candidate (`war` for `aggression`) takes precedence over spelling.
    """
    names = [str(candidate) for candidate in candidates]
    if meant := meant_word(str(word), names):
        return f"did you mean {quote(meant)}?"
    near = nearest(word, names)
    if not near:
        return None
    wanted = _plain(str(word))
    best = _closeness(wanted, _plain(near[0]))
    *others, last = (quote(name) for name in near if best - _closeness(wanted, _plain(name)) <= AS_NEAR)
    return f"did you mean {', '.join(others)} or {last}?" if others else f"did you mean {last}?"


LONGEST_LIST = 16
"""The most keys or words that a remedy lists in full."""


def list_briefly(words: Iterable[str]) -> str:
    """Join the keys or words that the format allows. Of a long list, give the first few and the page that has the rest."""
    names = [*dict.fromkeys(words)]
    if len(names) <= LONGEST_LIST:
        return ", ".join(names)
    return f"{', '.join(names[:MOST_LISTED])} and {len(names) - MOST_LISTED} more, which docs/reference/scenario-format.md lists"


def declare_or_use(sections: Iterable[str], candidates: Iterable[object]) -> str:
    """Return the remedy for an id that resembles none of the candidates, which are the keys of some sections."""
    names = [*map(str, candidates)]
    declare = f"declare it under {' or '.join(f'`{section}`' for section in sections)}"
    return f"{declare}, or use {'one of ' * (len(names) > 1)}{', '.join(names)}" if 0 < len(names) <= MOST_LISTED else declare


def _plain(word: str) -> str:
    """Normalise case and word separators."""
    return word.casefold().replace("-", "_").replace(" ", "_")


def _closeness(word: str, name: str) -> float:
    """Return the similarity of two words, from 0 to 1: the mean of their matching-letter ratio and their edit similarity.

    The first measure catches abbreviations, and the second catches transpositions (`KZG` for `KGZ`). Prefixes and reordered words
    (`refused_appeal` for `appeal_refused`) get a fixed high score.
    """
    if word == name:
        return 1.0
    if len(word) >= 3 and name.startswith(word):
        return 0.9
    if "_" in word and sorted(word.split("_")) == sorted(name.split("_")):
        return 0.95
    shared = difflib.SequenceMatcher(None, word, name, autojunk=False)
    if shared.quick_ratio() < NEAR:  # an upper bound on both measures
        return 0.0
    longer = max(len(word), len(name))
    return (shared.ratio() + 1.0 - edit_distance(word, name) / longer) / 2


def edit_distance(word: str, name: str) -> int:
    """Return the optimal string alignment distance (Damerau 1964).

    An edit is an insertion, a deletion, a substitution or a swap of adjacent letters.
    """
    before: list[int] = []
    above = list(range(len(name) + 1))
    for i, letter in enumerate(word, start=1):
        row = [i]
        for j, other in enumerate(name, start=1):
            fewest = min(above[j] + 1, row[j - 1] + 1, above[j - 1] + (letter != other))
            if i > 1 and j > 1 and letter == name[j - 2] and word[i - 2] == other:
                fewest = min(fewest, before[j - 2] + 1)
            row.append(fewest)
        before, above = above, row
    return above[-1]


def _excerpt(source_line: str, column: int) -> list[str]:
    """Return the indented source line and a caret line under the column. A long line is cut around the caret."""
    column = max(1, min(column, len(source_line) + 1))
    start = max(0, min(column - 1 - SHOWN_WIDTH // 2, len(source_line) - SHOWN_WIDTH))
    end = start + SHOWN_WIDTH
    lead = "…" if start > 0 else ""
    tail = "…" if end < len(source_line) else ""
    before_caret = lead + _shown(source_line[start : column - 1])
    return [f"  {lead}{_shown(source_line[start:end])}{tail}".rstrip(), "  " + " " * columns(before_caret) + "^"]


def _shown(text: str) -> str:
    """Make text safe for one terminal line: tabs and line breaks become spaces, and control characters are escaped."""
    return for_terminal("".join(" " if letter in "\t\n\r" else letter for letter in text))
