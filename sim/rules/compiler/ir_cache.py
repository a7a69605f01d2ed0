"""Disk cache of each compiled function's IR, so that only edited functions are typed and lowered again.

Three quarters of the compile time is per-function work. A function's IR depends on its code, the constants it references, the
table layouts and the return types of its callees. The cache key is a digest of the first three. The callees' return types are
stored in the entry, which is valid while they are unchanged. Symbols are the same in every process, so a cached caller links
against a recompiled callee. The compiler is imported only on a cache miss.
"""

import functools
import hashlib
import os
import pickle
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from importlib.metadata import version
from pathlib import Path
from typing import NamedTuple

from sim.rules.compiler.digests import code_digest, layout_digest
from sim.rules.compiler.registry import RULES
from sim.rules.compiler.tables import LAYOUTS
from sim.utils.cache_dirs import prune_oldest, read_checksummed, usable_folder, write_checksummed
from sim.utils.module_files import modules_in


class Callee(NamedTuple):
    """A called function, with its argument kinds and its return kind at the time the caller was compiled."""

    rule: str
    arguments: tuple[str, ...]
    returns: str


class Form(NamedTuple):
    """The IR of a function, specialised for particular argument kinds."""

    rule: str
    arguments: tuple[str, ...]
    returns: str
    symbol: str
    callees: tuple[Callee, ...]
    bitcode: bytes
    description: bytes
    """What numba needs to compile a caller, pickled."""


KEPT = 6_000
"""Maximum number of cache entries on disk: about ten versions of the whole model."""
FORMS: dict[tuple[str, tuple[str, ...]], Form] = {}
"""The IR that this process has verified to be up to date."""


LISTENERS: list[Callable[[], None]] = []
"""Callbacks invoked each time another function's IR is ready."""


@contextmanager
def reporting_progress(on_progress: Callable[[int, int], None] | None, expected: int) -> Iterator[None]:
    """Call `on_progress(done, total)` each time a function becomes ready within the context.

    `expected` is an estimate of the total, which is not known in advance. `done` equals `total` only when the context exits.
    """

    def report() -> None:
        if on_progress is not None:
            on_progress(min(len(FORMS), expected - 1), expected)

    LISTENERS.append(report)
    try:
        yield
    finally:
        LISTENERS.remove(report)
    if on_progress is not None:
        on_progress(expected, expected)


def ready(one: Form) -> Form:
    """Record that a function's IR is up to date, notify the listeners, and return it."""
    if (one.rule, one.arguments) not in FORMS:
        FORMS[one.rule, one.arguments] = one
        for listener in LISTENERS:
            listener()
    return one


def checks_indices() -> bool:
    """Return True if bounds checking is enabled (`NUMBA_BOUNDSCHECK=1`)."""
    return os.environ.get("NUMBA_BOUNDSCHECK", "0") not in ("", "0")


def own_digest(folder: Path) -> str:
    """Return the SHA-256 of the exact bytes of the Python files in a folder."""
    return hashlib.sha256(b"\0".join(path.read_bytes() for path in modules_in(folder))).hexdigest()


@functools.cache
def _compiler() -> str:
    """Return the compiler's identity: the numba version, the bounds-checking flag and a digest of this package.

    IR from another version of this package may access tables or call functions differently, which would crash the process without
    a message.
    """
    return f"{version('numba')} {checks_indices()} {own_digest(Path(__file__).parent)}"


def file_name(rule: str, arguments: tuple[str, ...]) -> str:
    """Return the cache file name for a function's IR: a digest of all its dependencies except its callees."""
    layouts = [layout_digest(kind) for kind in arguments if kind in LAYOUTS]
    parts = [rule, code_digest(RULES[rule]), *arguments, *layouts, _compiler()]
    return hashlib.sha256("\0".join(parts).encode()).hexdigest()[:32]


def obtain(rule: str, arguments: tuple[str, ...], lower: Callable[[str, tuple[str, ...]], Form]) -> Form:
    """Return a function's current IR, calling `lower` for it and for its callees where the cache has none."""
    known = FORMS.get((rule, arguments)) or load_cached_ir(rule, arguments, functools.partial(obtain, lower=lower))
    return ready(known or lower(rule, arguments))


def at_hand(rule: str, arguments: tuple[str, ...]) -> Form | None:
    """Return a function's IR if neither it nor any callee needs compiling, otherwise None."""
    known = FORMS.get((rule, arguments)) or load_cached_ir(rule, arguments, at_hand)
    return None if known is None else ready(known)


def load_cached_ir(rule: str, arguments: tuple[str, ...], form_of: Callable[[str, tuple[str, ...]], Form | None]) -> Form | None:
    """Return the IR cached on disk, or None if it is missing or a callee's return kind (from `form_of`) has changed."""
    if rule not in RULES:
        return None
    content = read_checksummed(usable_folder("forms") / file_name(rule, arguments))
    if content is None:
        return None
    found = Form(*pickle.loads(content))
    for callee in found.callees:
        now = form_of(callee.rule, callee.arguments) if callee.rule in RULES else None
        if now is None or now.returns != callee.returns:
            return None
    return found


def store_ir(made: Form) -> None:
    """Store newly compiled IR in memory and on disk."""
    ready(made)
    write_checksummed(usable_folder("forms") / file_name(made.rule, made.arguments), pickle.dumps(tuple(made)))


def tidy() -> None:
    """Delete the oldest cache entries in excess of `KEPT`."""
    prune_oldest(usable_folder("forms"), KEPT)
