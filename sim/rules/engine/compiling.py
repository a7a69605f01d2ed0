"""Compile the model when its sources were edited or the shipped program cannot be used."""

import gc
import importlib
import os
import re
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager, nullcontext, suppress
from pathlib import Path
from typing import TYPE_CHECKING

from sim.rules.compiler.decorators import PLAIN, Entry
from sim.rules.compiler.digests import named
from sim.rules.compiler.registry import RULES, Rule
from sim.rules.compiler.sources import PACKAGE, rule_sources
from sim.rules.engine import day
from sim.rules.world import parameters  # noqa: F401  # states the layout of the setting
from sim.utils.gc_control import others_freeze
from sim.utils.module_files import modules_in

if TYPE_CHECKING:
    from sim.rules.compiler.program import Program

ABOUT_SECONDS = 120
"""Approximate elapsed time of a full compilation on two cores. A test compares it with the manual's page on performance."""
NOTICE = f"the rules were edited since they were compiled: compiling what is new (all of them take about {ABOUT_SECONDS} seconds)"
PLAIN_HINT = "to try a few runs without compiling, set NUMBA_DISABLE_JIT=1: plain Python gives the same results"
FEW = 8
"""With at most this many uncompiled phases of the day, one process is faster than starting workers."""
MOST_PARTS = 4
"""Maximum number of compiling processes. More would mostly duplicate work."""
NEW_OBJECTS = 50_000
"""Garbage collection threshold during compilation, in net allocations. Python's default is 700."""
CALL = re.compile(r"\bcall\(\s*(?:\w+\.)*(\w+)")
"""Matches `call(function, ...)`, the way Python calls a compiled function that is not an entry point."""
RUN = ("sim.rules.engine.day.begin", "sim.rules.engine.day.simulate_until")
"""The entry points that a single run needs."""
TABLES_ONLY = ("world", "setting")
"""The argument names whose types are known without seeing a caller."""

_found = [False]
"""Caches that a linked program was found, because reading it again takes as long as a few runs."""


def entries() -> list[Entry]:
    """Return every entry point of the `sim` package, whichever modules this process has imported so far."""
    return [rule for rule in package_rules() if isinstance(rule, Entry)]


def package_rules() -> list[Rule]:
    """Import every file that may define a compiled function, and return all such functions of the `sim` package."""
    for path in rule_sources():
        module = path.relative_to(PACKAGE.parent).with_suffix("").parts
        if module[2] != "compiler":  # it defines none, and parts of it import Numba
            importlib.import_module(".".join(module).removesuffix(".__init__"))
    return [rule for rule in RULES.values() if rule.key.startswith("sim.")]


def exported_signatures() -> dict[str, tuple[str, ...]]:
    """Return the argument kinds of each entry point, and of each annotated function that the package passes to `call`.

    A function without annotations is exported in the variants that its compiled callers need.
    """
    from sim.rules.compiler.ffi import declared_kinds

    signatures, called = {entry.key: entry.kinds for entry in entries()}, asked_in(PACKAGE)
    for rule in package_rules():
        if rule.function.__name__ in called:
            with suppress(TypeError):
                signatures[rule.key] = declared_kinds(rule.function)
    return signatures


def is_compiled() -> bool:
    """Return True if no compilation is needed: in plain Python mode, or with an up-to-date program."""
    if PLAIN:
        return True
    from sim.rules.compiler.program import find_program, linked_program

    is_loaded = linked_program.cache_info().currsize > 0 and linked_program() is not None  # which saves unpacking it again
    _found[0] = _found[0] or is_loaded or find_program() is not None
    return _found[0]


def compile_rules(on_progress: Callable[[int, int], None] | None = None) -> bool:
    """Compile all entry points and their callees into one linked program for this machine.

    If another process is compiling the same sources, wait for it.

    Args:
        on_progress: Called as `on_progress(done, total)` after each compiled function.

    Returns:
        False if there was nothing to compile, otherwise True.
    """
    if is_compiled():
        return False
    from sim.rules.compiler import ir_cache, program
    from sim.utils.cache_dirs import write_checksummed
    from sim.utils.file_locks import file_build_lock

    path = program.path_here()
    with file_build_lock(path):
        if program.read_program(path) is None:
            with ir_cache.reporting_progress(on_progress, len(RULES)):
                write_checksummed(path, compiled_program().packed())
            ir_cache.tidy()
    program.use_linked_program()
    return True


def has_pieces() -> bool:
    """Return True if `compile_pieces` would have nothing to compile."""
    from sim.rules.compiler import ir_cache

    return is_compiled() or all(ir_cache.at_hand(entry.key, entry.kinds) for entry in entries() if entry.key in RUN)


def compile_pieces(on_progress: Callable[[int, int], None] | None = None) -> None:
    """Compile the edited functions separately, without linking.

    This is enough for a run or two, and after an edit it finishes seconds sooner than `compile_rules`.
    """
    from sim.rules.compiler import ir_cache

    if is_compiled():
        return
    with ir_cache.reporting_progress(on_progress, len(RULES)):
        ensure_ir_cached([entry for entry in entries() if entry.key in RUN])


def ensure_ir_cached(wanted: list[Entry]) -> None:
    """Ensure that the IR of these entry points and their callees is cached, using worker processes if much is missing."""
    from sim.rules.compiler import ir_builder, ir_cache

    missing = sum(ir_cache.load_cached_ir(rule.key, ("World", "Setting"), ir_builder.form) is None for rule in phases())
    with helped(wanted) if missing > FEW else nullcontext(), reduced_gc() if missing > 0 else nullcontext():
        for entry in wanted:
            ir_builder.form(entry.key, entry.kinds)


def compiled_program() -> "Program":
    """Build and return the linked program, compiling any function whose IR is not cached."""
    from sim.rules.compiler import program

    ensure_ir_cached(entries())
    return program.link(exported_signatures(), asked_in(PACKAGE))


def asked_in(*folders: Path) -> set[str]:
    """Return the unqualified names passed to `sim.rules.compiler.call` in the sources under `folders`.

    A shipped program exports these functions. Otherwise each would be compiled on the user's machine at its first call.
    """
    texts = (path.read_text("utf-8") for folder in folders for path in modules_in(folder))
    return {name for text in texts for name in CALL.findall(text)}


def reached_from(first: Rule) -> list[Rule]:
    """Return a compiled function and its transitive callees, in depth-first order."""
    found: dict[str, Rule] = {}
    waiting = [first]
    while waiting:
        rule = waiting.pop()
        if rule.key not in found:
            found[rule.key] = rule
            waiting += [value for _, value in reversed([*named(rule)]) if isinstance(value, Rule)]
    return [*found.values()]


def phases() -> list[Rule]:
    """Return the functions that take only `(world, setting)`, in call order. They are the units of parallel compilation."""
    reached = reached_from(day.simulate_until)  # type: ignore[arg-type]  # in compiled mode it is an Entry
    return [rule for rule in reached if _arguments_of(rule) == TABLES_ONLY]


def _arguments_of(rule: Rule) -> tuple[str, ...]:
    """Return the argument names of a compiled function."""
    code = rule.function.__code__
    return code.co_varnames[: code.co_argcount]


@contextmanager
def helped(wanted: list[Entry]) -> Iterator[None]:
    """Run `help_compile` in worker processes for the duration of the context. Their results go to the disk cache."""
    parts = min(os.cpu_count() or 1, MOST_PARTS)
    command, silent = [sys.executable, "-P", "-m", "sim.rules.engine.compiling"], subprocess.DEVNULL
    keys = [entry.key for entry in wanted]
    helpers = [
        subprocess.Popen([*command, str(part), str(parts), *keys], stdin=silent, stdout=silent, stderr=silent)
        for part in range(1, parts)
    ]
    try:
        yield
    finally:
        for helper in helpers:
            helper.terminate()
            helper.wait()


@contextmanager
def reduced_gc() -> Iterator[None]:
    """Make garbage collection less frequent within the context, and restrict it to new objects.

    The compiler holds about a million permanent objects. Scanning them repeatedly took a tenth of the compile time.
    """
    import sim.rules.compiler.lowering  # noqa: F401  # brings the compiler's own objects, before what is there counts as old

    usual, is_ours = gc.get_threshold(), not others_freeze()
    gc.freeze()
    gc.set_threshold(NEW_OBJECTS, *usual[1:])
    try:
        yield
    finally:
        gc.set_threshold(*usual)
        if is_ours:
            gc.unfreeze()


def help_compile(part: int, parts: int, wanted: list[str]) -> None:
    """Compile as worker `part` of `parts`, going backwards through the phases of the day from the end of this worker's share.

    The parent process works forwards. The last worker starts with the wanted entry points that are listed after the day loop and
    do not call it; otherwise the parent would have to compile all of those alone.
    """
    from sim.rules.compiler.ir_builder import form

    work = phases()
    last = len(work) * part // (parts - 1)
    behind = [entry for entry in entries() if entry.key in wanted[wanted.index(RUN[-1]) :]] if part == parts - 1 else []
    with reduced_gc():
        for entry in reversed(behind):
            if day.simulate_day not in reached_from(entry):
                form(entry.key, entry.kinds)
        for rule in reversed((*work[last:], *work[:last])):
            form(rule.key, ("World", "Setting"))


if __name__ == "__main__":
    help_compile(int(sys.argv[1]), int(sys.argv[2]), sys.argv[3:])
