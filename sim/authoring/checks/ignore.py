"""Suppress a warning with a comment on its line or the line above: `# article4: ignore[key] reason`.

The reason is required so that later readers know that the warning was understood and not just silenced. Errors cannot be
suppressed, because a scenario with an error does not run.
"""

import re
from collections.abc import Iterable
from typing import NamedTuple

from sim.authoring.checks.diagnostic_codes import KEYS
from sim.authoring.checks.finding import LIKELY, Finding
from sim.scenario.errors import Diagnostic, SourceLocation, did_you_mean, quote
from sim.scenario.reader.merged_source import MergedSource

RETIRED_CODES = ("one-sided-border",)
_BEGINNING = "article4:"
_COMMENT = re.compile(r"(?:^|\s)#\s*article4:\s*ignore\b\s*(?:\[(?P<keys>[^\]]*)\])?(?P<reason>.*)$")


class Ignore(NamedTuple):
    """An ignore comment."""

    place: SourceLocation
    line: str
    keys: tuple[str, ...]
    reason: str

    def covers(self, finding: Finding) -> bool:
        """Return whether a finding is a warning with one of this comment's codes, on the same or the next line."""
        place = finding.fault.place
        return (
            finding.fault.severity == "warning"
            and finding.fault.key in self.keys
            and place is not None
            and place.file == self.place.file
            and place.line - self.place.line in (0, 1)
        )


def ignores_in(written: MergedSource) -> list[Ignore]:
    """Return all ignore comments in a scenario's files."""
    files: dict[str, tuple[str, ...]] = {}
    for document in {id(document): document for document, _ in written.origins.values()}.values():
        if document.may_mention(_BEGINNING):
            files |= document.files()
    return [ignore for name, lines in files.items() for ignore in _in_file(name, lines)]


def _in_file(name: str, lines: tuple[str, ...]) -> Iterable[Ignore]:
    """Yield the ignore comments of one file."""
    for number, line in enumerate(lines, start=1):
        if _BEGINNING not in line:
            continue
        found = _COMMENT.search(line)
        if found:
            keys = tuple(key.strip() for key in (found["keys"] or "").split(",") if key.strip())
            yield Ignore(SourceLocation(name, number, line.index("#", found.start()) + 1), line, keys, found["reason"].strip())


def apply_ignores(findings: list[Finding], ignores: list[Ignore], layers: Iterable[str]) -> list[Finding]:
    """Return the findings that no comment suppresses, followed by warnings about the comments themselves.

    A comment is not reported as unused if its layer is not among the `layers` that were checked.
    """
    kept = [finding for finding in findings if not any(one.reason and one.covers(finding) for one in ignores)]
    return kept + [told for ignore in ignores for told in _faults_of(ignore, findings, tuple(layers))]


def _faults_of(ignore: Ignore, findings: list[Finding], layers: tuple[str, ...]) -> Iterable[Finding]:
    """Yield the warnings about one comment."""
    if not ignore.keys:
        yield _told(
            ignore, "bad-ignore", "the comment names nothing to ignore", "write # article4: ignore[key] followed by a reason"
        )
        return
    if not ignore.reason:
        yield _told(
            ignore, "ignore-without-reason", "the comment gives no reason, so it ignores nothing", "add the reason after it"
        )
        return
    for key in ignore.keys:
        if key in RETIRED_CODES:
            yield _told(ignore, "unused-ignore", f"{key} is no longer reported: remove the comment")
        elif key not in KEYS:
            hint = did_you_mean(key, KEYS)
            yield _told(ignore, "bad-ignore", f"there is no diagnostic code {quote(key)}", hint)
        elif KEYS[key].layer in layers and not any(ignore.covers(one) and one.fault.key == key for one in findings):
            yield _told(ignore, "unused-ignore", f"there is no {key} here any more: remove the comment")


def _told(ignore: Ignore, key: str, message: str, suggestion: str | None = None) -> Finding:
    """Create a warning at a comment."""
    return Finding(Diagnostic("warning", key, ignore.place, message, suggestion, ignore.line), LIKELY)
