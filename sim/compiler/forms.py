"""Keeps the intermediate form of every rule on disk, so that after an edit only the changed rules are typed and lowered again.

Why: three quarters of a compile are work on each rule by itself. What a rule comes to depends on its own code, the constants that
it names, the layout of the tables and the types that its callees return. Its form is kept under a digest of the first three, with
what its callees returned; it counts as long as they still do. Each rule has the same symbol in every process, so that a kept
caller links with a changed callee. This module reads and follows forms without the compiler, loaded only for missing ones.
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

from sim.compiler.digests import code_digest, layout_digest
from sim.compiler.rules import RULES
from sim.compiler.tables import LAYOUTS
from sim.system.folders import keep_newest, read_sealed, usable_folder, write_sealed
from sim.system.stack import with_room


class Callee(NamedTuple):
    """A rule that another calls: with arguments of which kinds, and what it returned when the caller was compiled."""

    rule: str
    arguments: tuple[str, ...]
    returns: str


class Form(NamedTuple):
    """The intermediate form of a rule for arguments of certain kinds."""

    rule: str
    arguments: tuple[str, ...]
    returns: str
    symbol: str
    callees: tuple[Callee, ...]
    bitcode: bytes
    description: bytes
    """What numba needs to compile a caller, pickled."""


KEPT = 6_000
"""Forms on disk at most: some ten rule books."""
FORMS: dict[tuple[str, tuple[str, ...]], Form] = {}
"""The forms that this process knows to be up to date."""


LISTENERS: list[Callable[[], None]] = []
"""Who wants to be told when one more form is ready."""


@contextmanager
def told_of_each(on_progress: Callable[[int, int], None] | None, expected: int) -> Iterator[None]:
    """Within this context `on_progress(done, of)` is called whenever one more rule is ready; `done` is `of` at its end alone.

    How many forms there will be is not known beforehand: `expected` is a guess.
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
    """Note that a form is up to date."""
    if (one.rule, one.arguments) not in FORMS:
        FORMS[one.rule, one.arguments] = one
        for listener in LISTENERS:
            listener()
    return one


def checks_indices() -> bool:
    """True where rules are compiled so that an index outside its table is an error (`NUMBA_BOUNDSCHECK=1`)."""
    return os.environ.get("NUMBA_BOUNDSCHECK", "0") not in ("", "0")


def own_digest(folder: Path) -> str:
    """SHA-256 of the sources in this package's folder, letter by letter."""
    return hashlib.sha256(b"\0".join(path.read_bytes() for path in sorted(folder.glob("*.py")))).hexdigest()


@functools.cache
def _compiler() -> str:
    """What compiles: numba's version, whether indices are checked, and our own part.

    A form made by another version of that part (how tables are reached, how rules call one another) would be misread, and what is
    misread in compiled code ends the process without a word.
    """
    return f"{version('numba')} {checks_indices()} {own_digest(Path(__file__).parent)}"


def file_name(rule: str, arguments: tuple[str, ...]) -> str:
    """The name of the file for a form: it changes with all that the form depends on but its callees."""
    layouts = [layout_digest(kind) for kind in arguments if kind in LAYOUTS]
    parts = [rule, code_digest(RULES[rule]), *arguments, *layouts, _compiler()]
    return hashlib.sha256("\0".join(parts).encode()).hexdigest()[:32]


def form(rule: str, arguments: tuple[str, ...]) -> Form:
    """The form of a rule as it is now: known, from the disk, or compiled."""
    known = FORMS.get((rule, arguments)) or kept(rule, arguments)
    if known is None:
        from sim.compiler.lowering import lower

        known = with_room(lower, rule, arguments)
    return ready(known)


def at_hand(rule: str, arguments: tuple[str, ...]) -> Form | None:
    """The form of a rule where neither it nor any below it has to be compiled."""
    known = FORMS.get((rule, arguments)) or kept(rule, arguments, at_hand)
    return None if known is None else ready(known)


def kept(rule: str, arguments: tuple[str, ...], form_of: Callable[[str, tuple[str, ...]], Form | None] = form) -> Form | None:
    """The form on disk, if each rule that it calls, as `form_of` gives it, still returns what it returned then."""
    if rule not in RULES:
        return None
    content = read_sealed(usable_folder("forms") / file_name(rule, arguments))
    if content is None:
        return None
    found = Form(*pickle.loads(content))
    for callee in found.callees:
        now = form_of(callee.rule, callee.arguments) if callee.rule in RULES else None
        if now is None or now.returns != callee.returns:
            return None
    return found


def keep(made: Form) -> None:
    """Note a form that has just been compiled, here and on disk."""
    ready(made)
    write_sealed(usable_folder("forms") / file_name(made.rule, made.arguments), pickle.dumps(tuple(made)))


def reached(roots: list[Form]) -> Iterator[Form]:
    """Some forms and all that they call in turn, each once."""
    waiting, seen = list(roots), set()
    while waiting:
        one = waiting.pop()
        if one.symbol not in seen:
            seen.add(one.symbol)
            yield one
            waiting += [form(callee.rule, callee.arguments) for callee in one.callees]


def tidy() -> None:
    """Delete the oldest forms beyond a number."""
    keep_newest(usable_folder("forms"), KEPT)
