"""List the model's source files and compute their digest, which ignores comments, prose and the install location."""

import ast
import functools
import hashlib
import json
import sys
from collections.abc import Iterator
from pathlib import Path

from sim.utils.cache_dirs import read_checksummed, usable_folder, write_checksummed
from sim.utils.module_files import modules_in

PACKAGE = Path(__file__).resolve().parents[2]
SHIPPED = Path(__file__).with_name("rules.program")
"""Path of the linked program shipped with the package. Its first line is JSON, and has the digests of its sources."""
RULE_FLOORS = (
    "compiler", "vocab", "world", "charter", "dynamics", "judgement", "script", "fights", "living_history", "bargaining",
    "calendars",
)  # fmt: skip
"""The packages that determine the behaviour of compiled code: the functions, their tables and the compiler."""
RULE_FILES = (
    "engine/day.py", "engine/batch_loop.py", "engine/branches.py", "engine/crisis_rollouts.py", "engine/motions.py",
    "engine/harvest.py", "engine/crisis_rows.py", "engine/look_ahead.py", "orders/edits.py",
    "engine/quotes.py", "orders/deal_orders.py",
    "orders/finance_orders.py", "orders/prices.py", "orders/initiatives.py", "engine/risks.py", "engine/council_days.py",
    "engine/calendar_forecasts.py", "engine/campaign_forecasts.py", "orders/calendar_orders.py", "orders/visits.py",
    "orders/lift_orders.py", "orders/clause_orders.py",
)  # fmt: skip
"""Files in higher layers that also contain compiled functions."""
ZERO_COUNTS_IN = ("value", "level", "is_async", "simple")
"""The fields of Python 3.11's syntax trees that can be zero."""


def rule_sources() -> list[Path]:
    """Return every file that affects compiled code, in a fixed order."""
    files = [path for floor in RULE_FLOORS for path in modules_in(PACKAGE / "rules" / floor)]
    return [*files, *(PACKAGE / "rules" / name for name in RULE_FILES)]


@functools.cache
def source_bytes_digest() -> str:
    """Return the SHA-256 of the source bytes, with LF line ends. It is fast, but changes when a comment does."""
    digest = hashlib.sha256()
    for path in rule_sources():
        digest.update(path.relative_to(PACKAGE).as_posix().encode() + b"\0" + _read_with_lf(path) + b"\0")
    return digest.hexdigest()


def _read_with_lf(path: Path) -> bytes:
    """Return a file's bytes without the CRLF line ends that Git gives it on Windows."""
    return path.read_bytes().replace(b"\r\n", b"\n")


@functools.cache
def rules_digest() -> str:
    """Return the SHA-256 of the sources' syntax trees. It is the same on every machine and Python version.

    Parsing all sources takes a second. So unedited sources take the digest of the shipped program, and otherwise each file's
    digest is cached under the hash of its bytes.
    """
    shipped = json.loads((read_checksummed(SHIPPED) or b"{}").partition(b"\n")[0])
    if shipped.get("letters") == source_bytes_digest():
        return shipped["rules"]
    # Each Python and each version of this file has its own cache, so that a wrong digest cannot spread to the others.
    parser = hashlib.sha256(sys.version.encode() + _read_with_lf(Path(__file__))).hexdigest()
    notes = usable_folder("digests") / f"meanings-{parser[:16]}"
    known: dict[str, str] = json.loads(read_checksummed(notes) or b"{}")
    digest, found = hashlib.sha256(), {}
    for path in rule_sources():
        content = _read_with_lf(path)
        letters = hashlib.sha256(content).hexdigest()
        found[letters] = known.get(letters) or hashlib.sha256("\0".join(said(ast.parse(content))).encode()).hexdigest()
        digest.update(path.relative_to(PACKAGE).as_posix().encode() + b"\0" + found[letters].encode())
    if not found.keys() <= known.keys():
        write_checksummed(notes, json.dumps(found).encode())
    return digest.hexdigest()


def said(node: object) -> Iterator[str]:
    """Yield the tokens of a syntax tree, omitting source locations, docstrings and the content of strings with spaces.

    Fields that are empty or zero are omitted, because newer Python versions add such fields: 3.15 gives imports `is_lazy=0`.
    """
    if isinstance(node, ast.AST):
        yield type(node).__name__
        for name in node._fields:
            value = getattr(node, name, None)
            if value is not None and value != [] and (value != 0 or name in ZERO_COUNTS_IN):
                yield name
                yield from said(value)
    elif isinstance(node, list):
        yield "["
        for part in node:
            if not (isinstance(part, ast.Expr) and isinstance(part.value, ast.Constant) and isinstance(part.value.value, str)):
                yield from said(part)
        yield "]"
    else:
        yield "words" if isinstance(node, str) and " " in node else repr(node)
