"""Compiling all rules, where they were edited since the package was made or the program that comes with it does not fit."""

import gc
import os
import re
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager, nullcontext
from pathlib import Path
from typing import TYPE_CHECKING

from sim.charter import voting_power
from sim.compiler.digests import named
from sim.compiler.rules import PLAIN, RULES, USUAL, Entry, Rule
from sim.compiler.sources import PACKAGE
from sim.engine import branches, day, futures, many, motions
from sim.orders import edits, initiatives, prices
from sim.system.collector import others_freeze
from sim.theatre import ahead, outlook
from sim.world import parameters  # noqa: F401  # states the layout of the setting

if TYPE_CHECKING:
    from sim.compiler.program import Program

ABOUT_SECONDS = 30
"""What compiling all rules takes on a plain two-core machine, for the notice."""
NOTICE = f"the rules were edited since they were compiled: compiling what is new (all of them take about {ABOUT_SECONDS} s)"
ENTRY_MODULES = (voting_power, day, many, edits, prices, initiatives, branches, motions, futures, outlook, ahead)
"""The modules that bring every entry into the process when they are imported, by themselves or by what they import."""
FEW = 8
"""Missing phases of the day up to which one process is quicker than starting others."""
MOST_PARTS = 4
"""More processes would mostly compile the same rules twice."""
NEW_OBJECTS = 50_000
"""How many objects more there must be before Python looks for garbage while rules are compiled; else it is 700."""
CALL = re.compile(r"\bcall\(\s*(?:\w+\.)*(\w+)")
"""How a source asks something of a rule that is no entry."""
IS_SOURCE = (PACKAGE.parent / "pyproject.toml").is_file()
TESTS = (PACKAGE.parent / "tests",) if IS_SOURCE else ()
"""The tests beside the sources of the package. Beside an installed one lie those of others."""
RUN = ("sim.engine.day.begin", "sim.engine.day.live_until")
"""What a single run calls."""
TABLES_ONLY = ("world", "setting")
"""Arguments of rules whose kinds are known before anybody calls them."""

_found = [False]
"""Whether a whole program has been found: reading it again would take as long as a few runs."""


def entries() -> list[Entry]:
    """Every rule that Python calls by name."""
    return [rule for rule in RULES.values() if isinstance(rule, Entry) and rule.key.startswith("sim.")]


def is_compiled() -> bool:
    """True when there is nothing to compile beforehand: the rules are plain, or numba's own affair, or a whole program fits."""
    if PLAIN or USUAL:
        return True
    from sim.compiler.program import find_program

    _found[0] = _found[0] or find_program() is not None
    return _found[0]


def compile_rules(on_progress: Callable[[int, int], None] | None = None) -> bool:
    """Compile everything that Python calls, with all rules below it, into one program for this machine.

    False when there was nothing to do. `on_progress(done, of)` is told of each rule that is ready. Where another process is
    compiling the same rules, this one waits for it.
    """
    if is_compiled():
        return False
    from sim.compiler import forms, program
    from sim.system.folders import write_sealed

    path = program.path_here()
    with program.shared_work(path):
        if program.read_program(path) is None:
            with forms.told_of_each(on_progress, len(RULES)):
                write_sealed(path, compiled_program().packed())
            forms.tidy()
    program.use_whole()
    return True


def has_pieces() -> bool:
    """True when `compile_pieces` would find nothing to compile."""
    from sim.compiler import forms

    return is_compiled() or all(forms.at_hand(entry.key, entry.kinds) for entry in entries() if entry.key in RUN)


def compile_pieces(on_progress: Callable[[int, int], None] | None = None) -> None:
    """Compile what was edited, as pieces: enough for a run or two, and after an edit seconds sooner than the whole."""
    from sim.compiler import forms

    if is_compiled():
        return
    with forms.told_of_each(on_progress, len(RULES)):
        bring_forms([entry for entry in entries() if entry.key in RUN])


def bring_forms(wanted: list[Entry]) -> None:
    """Have the forms of some entries and all that they reach on disk; several processes compile where many are missing."""
    from sim.compiler import forms

    missing = sum(forms.kept(rule.key, ("World", "Setting")) is None for rule in phases())
    with helped(wanted) if missing > FEW else nullcontext(), seldom_collected() if missing > 0 else nullcontext():
        for entry in wanted:
            forms.form(entry.key, entry.kinds)


def compiled_program() -> "Program":
    """The whole program, compiled now as far as its parts are not on disk."""
    from sim.compiler import program

    wanted = entries()
    bring_forms(wanted)
    return program.link({entry.key: entry.kinds for entry in wanted}, asked_in(PACKAGE))


def compiled_questions() -> "Program":
    """The program of the rules that only tests ask, compiled as far as its parts are not on disk."""
    from sim.compiler import program

    wanted = entries()
    bring_forms(wanted)
    return program.link_questions({entry.key: entry.kinds for entry in wanted}, asked_in(*TESTS) - asked_in(PACKAGE))


def asked_in(*folders: Path) -> set[str]:
    """The bare names of the rules that Python asks something now and then (`sim.compiler.call`) in the sources of some folders.

    They get a door in a program that travels along: else each would be compiled on the machine of whoever asks.
    """
    texts = (path.read_text("utf-8") for folder in folders for path in folder.rglob("*.py"))
    return {name for text in texts for name in CALL.findall(text)}


def reached_from(first: Rule) -> list[Rule]:
    """A rule and all that it calls in turn, in the order in which it reaches them."""
    found: dict[str, Rule] = {}
    waiting = [first]
    while waiting:
        rule = waiting.pop()
        if rule.key not in found:
            found[rule.key] = rule
            waiting += [value for _, value in reversed([*named(rule)]) if isinstance(value, Rule)]
    return [*found.values()]


def phases() -> list[Rule]:
    """The rules that take nothing but the tables, in the order in which the day reaches them: work that can be divided."""
    reached = reached_from(day.live_until)  # type: ignore[arg-type]  # in compiled mode it is an Entry
    return [rule for rule in reached if _arguments_of(rule) == TABLES_ONLY]


def _arguments_of(rule: Rule) -> tuple[str, ...]:
    """The names of a rule's arguments."""
    code = rule.function.__code__
    return code.co_varnames[: code.co_argcount]


@contextmanager
def helped(wanted: list[Entry]) -> Iterator[None]:
    """Within this context other processes compile for some entries too (`help_compile`); what they finish is on disk."""
    parts = min(os.cpu_count() or 1, MOST_PARTS)
    command, silent = [sys.executable, "-m", "sim.engine.compiling"], subprocess.DEVNULL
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
def seldom_collected() -> Iterator[None]:
    """Within this context Python looks for garbage more seldom, and only among what is new.

    The compiler keeps a million objects for good: going through them again and again took a tenth of its time.
    """
    import sim.compiler.lowering  # noqa: F401  # brings the compiler's own objects, before what is there counts as old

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
    """Compile the phases of the day backwards from the end of one of so many parts: who asked for help comes from the front.

    The last part begins with the wanted entries that stand behind the day and do not live it: else they would be left to one.
    """
    from sim.compiler.forms import form

    work = phases()
    last = len(work) * part // (parts - 1)
    behind = [entry for entry in entries() if entry.key in wanted[wanted.index(RUN[-1]) :]] if part == parts - 1 else []
    with seldom_collected():
        for entry in reversed(behind):
            if day.live_one_day not in reached_from(entry):
                form(entry.key, entry.kinds)
        for rule in reversed((*work[last:], *work[:last])):
            form(rule.key, ("World", "Setting"))


if __name__ == "__main__":
    help_compile(int(sys.argv[1]), int(sys.argv[2]), sys.argv[3:])
