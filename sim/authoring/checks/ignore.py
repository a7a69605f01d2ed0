"""Suppress a warning with a comment on its line or the line above: `# article4: ignore[key] reason`.

The reason is required so that later readers know that the warning was understood and not just silenced. The comment also lifts
a refusal, but no error that keeps the scenario from being built.
"""

from collections.abc import Iterable

from sim.scenario.diagnostic_codes import KEYS
from sim.scenario.errors import Diagnostic, did_you_mean, quote
from sim.scenario.lint.finding import LIKELY, Finding
from sim.scenario.reader.ignore_comments import Ignore

RETIRED_CODES = ("one-sided-border",)


def apply_ignores(findings: list[Finding], ignores: list[Ignore], layers: Iterable[str]) -> list[Finding]:
    """Return the findings that no comment suppresses, followed by warnings about the comments themselves.

    A comment is not reported as unused if its layer is not among the `layers` that were checked.
    """
    kept = [finding for finding in findings if not any(one.reason and one.covers(finding.fault) for one in ignores)]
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
        elif KEYS[key].layer in layers and not any(ignore.covers(one.fault) and one.fault.key == key for one in findings):
            yield _told(ignore, "unused-ignore", f"there is no {key} here any more: remove the comment")


def _told(ignore: Ignore, key: str, message: str, suggestion: str | None = None) -> Finding:
    """Create a warning at a comment."""
    return Finding(Diagnostic("warning", key, ignore.place, message, suggestion, ignore.line), LIKELY)
