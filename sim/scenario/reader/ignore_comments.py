"""Read the comments that suppress a warning on their line or the next: `# article4: ignore[key] reason`."""

import re
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from sim.scenario.errors import Diagnostic, SourceLocation
from sim.scenario.reader.document import Document

_BEGINNING = "article4:"
_COMMENT = re.compile(r"(?:^|\s)#\s*article4:\s*ignore\b\s*(?:\[(?P<keys>[^\]]*)\])?(?P<reason>.*)$")


class Ignore(NamedTuple):
    """An ignore comment."""

    place: SourceLocation
    line: str
    keys: tuple[str, ...]
    reason: str

    def covers(self, fault: Diagnostic) -> bool:
        """Return whether a diagnostic is a warning with one of this comment's codes, on the same or the next line."""
        place = fault.place
        return (
            fault.severity == "warning"
            and fault.key in self.keys
            and place is not None
            and place.file == self.place.file
            and (place.line - self.place.line == 1 or (place.line, fault.source_line) == (self.place.line, self.line))
        )


def comment_for(key: str, reason: str) -> str:
    """Return the comment that ignores a code."""
    return f"# {_BEGINNING} ignore[{key}] {reason}"


def ignores_in(documents: Iterable[Document]) -> list[Ignore]:
    """Return all ignore comments in some files."""
    files: list[tuple[str, tuple[str, ...]]] = []  # all overrides have one name
    for document in documents:
        if document.may_mention(_BEGINNING):
            files += document.files().items()
    return [ignore for name, lines in dict.fromkeys(files) for ignore in _in_file(name, lines)]


def _in_file(name: str, lines: tuple[str, ...]) -> Iterable[Ignore]:
    """Yield the ignore comments of one file."""
    for number, line in enumerate(lines, start=1):
        if _BEGINNING not in line:
            continue
        found = _COMMENT.search(line)
        if found:
            keys = tuple(key.strip() for key in (found["keys"] or "").split(",") if key.strip())
            yield Ignore(SourceLocation(name, number, line.index("#", found.start()) + 1), line, keys, found["reason"].strip())


def without_ignored(faults: Sequence[Diagnostic], documents: Iterable[Document]) -> tuple[Diagnostic, ...]:
    """Return the diagnostics that no comment with a reason suppresses."""
    ignores = [ignore for ignore in ignores_in(documents) if ignore.reason] if faults else []
    return tuple(fault for fault in faults if not any(ignore.covers(fault) for ignore in ignores))
