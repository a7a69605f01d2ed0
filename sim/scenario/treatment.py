"""The one rule for diagnostics: what becomes of a warning follows from the class of its code (`diagnostic_codes`).

An error means that nothing can be built. A warning about a shipped file is a consequence of a change, and not its author's
mistake, so it is only advice.
"""

from collections.abc import Iterable
from dataclasses import replace

from sim.scenario.diagnostic_codes import ADVISE, ANSWER, CLASS_OF, REFUSE
from sim.scenario.errors import Diagnostic
from sim.scenario.merging.authorship import OPTION
from sim.scenario.reader.discovery import is_shipped_file
from sim.scenario.reader.ignore_comments import comment_for


def class_of(fault: Diagnostic) -> str:
    """Return `REFUSE`, `ANSWER` or `ADVISE` for a diagnostic that no comment ignores."""
    if fault.severity == "error":
        return REFUSE
    return CLASS_OF[fault.key] if fault.place is None or is_authors_file(fault.place.file) else ADVISE


def is_authors_file(name: str) -> bool:
    """Return whether the name of a diagnostic's file stands for a user's file or for an override."""
    return name == OPTION or not is_shipped_file(name)


def as_reported(fault: Diagnostic) -> Diagnostic:
    """Return a refused warning as an error that says how to lift it, and any other diagnostic as it is."""
    if fault.severity == "error" or class_of(fault) != REFUSE:
        return fault
    has_comments = fault.place is not None and not fault.place.file.lower().endswith("json")
    return replace(fault, severity="error", lift=comment_for(fault.key, "REASON") if has_comments else None)


def refused(faults: Iterable[Diagnostic]) -> tuple[Diagnostic, ...]:
    """Return the errors for which a scenario or a record is not run."""
    return tuple(as_reported(fault) for fault in faults if class_of(fault) == REFUSE)


def answered(faults: Iterable[Diagnostic]) -> tuple[Diagnostic, ...]:
    """Return the warnings that go with an answer."""
    return tuple(fault for fault in faults if class_of(fault) == ANSWER)


def sentence_of(warning: Diagnostic) -> str:
    """Return a warning with its remedy for an answer. It names no file, because answers are shared."""
    text = f"{warning.message}; {warning.suggestion or 'correct or remove it'}"
    is_key = warning.message.partition(" ")[0].endswith(":") or "." in warning.message.partition(" ")[0]
    return (text if is_key else text[0].upper() + text[1:]) + ("" if text.endswith("?") else ".")
