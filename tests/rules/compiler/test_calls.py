"""How Python calls rules: what goes in, what comes back, and what is refused with a sentence instead of a crash."""

import ast
import re
import subprocess
from importlib import import_module
from operator import attrgetter
from pathlib import Path

import numpy as np
import pytest
import small_world
from brief import python
from rules.compiler.current import current_program, missing_exports

from sim.rules.compiler import PLAIN, call, entry, rule
from sim.rules.compiler.ffi import Reals, kind_of, kind_of_annotation
from sim.rules.compiler.program import SHIPPED, Whole, link, read_program
from sim.rules.compiler.sources import rule_sources
from sim.rules.engine.compiling import asked_in, entries
from sim.rules.engine.day import begin
from sim.rules.engine.run import Run
from sim.rules.vocab.arithmetic import exp, logistic, ratio
from sim.rules.vocab.calendar import year_of
from sim.scenario.build import build
from sim.scenario.load import load

pytestmark = pytest.mark.extended

PACKAGE = Path(__file__).resolve().parents[3] / "sim"
WORLDS = Path(__file__).resolve().parents[2] / "worlds"
only_compiled = pytest.mark.skipif(PLAIN, reason="nothing is compiled")


@rule
def halves(x):
    """A tuple of two kinds of number."""
    return x // 2, 0.5 * x


@rule
def first_of(row):
    """The first number of an array."""
    return row[0]


@entry
def doubled(x: float) -> float:
    """An entry."""
    return 2.0 * x


@entry
def fill(row: Reals) -> None:
    """An entry that writes."""
    row[0] = 1.0


def test_numbers_go_in_and_come_back():
    assert call(halves, 7) == (3, 3.5)
    assert call(first_of, np.array([4.0, 5.0])) == 4.0
    assert doubled(3) == 6.0
    assert call(year_of, 700000) == 1917


def called_from_python():
    """Yield the function that each `call(...)` in the package names, resolved as Python would."""
    for path in PACKAGE.rglob("*.py"):
        text = path.read_text("utf-8")
        if re.search(r"^\s*from sim\.rules\.compiler import .*\bcall\b", text, re.M) and path.parent.name != "compiler":
            module = import_module(".".join(("sim", *path.relative_to(PACKAGE).with_suffix("").parts)))
            for node in ast.walk(ast.parse(text)):
                if isinstance(node, ast.Call) and ast.unparse(node.func) == "call":
                    yield attrgetter(ast.unparse(node.args[0]))(module)


@only_compiled
def test_whatever_the_program_asks_has_a_door_in_the_whole_program():
    """A rule that is called without one is compiled on the machine of whoever installs the program, which takes seconds."""
    program, called = current_program(), {rule.key for rule in called_from_python()}
    assert len(called) > 50 and called <= {rule for rule, _, _, _ in program.doors}
    assert missing_exports(program) == []


@only_compiled
def test_a_missing_export_is_noticed():
    program = current_program()
    gone = ["sim.rules.engine.quotes.read_want", "sim.rules.fights.commands.obey"]
    assert missing_exports(program._replace(doors=[door for door in program.doors if door[0] not in gone])) == gone


@only_compiled
def test_every_entry_point_is_found_in_a_process_that_has_imported_none():
    marked = sum(len(re.findall(r"^@entry$", path.read_text("utf-8"), re.M)) for path in PACKAGE.rglob("*.py"))
    script = "from sim.rules.engine.compiling import entries; print(len(entries()))"
    assert int(subprocess.run(python(script), capture_output=True, check=True).stdout) == marked


@only_compiled
def test_an_argument_of_a_narrower_kind_needs_no_variant_of_its_own():
    program = Whole(link({ratio.key: ("f8", "f8"), year_of.key: ("i8",)}))
    assert program.wrapper(ratio, ("i8", "b1"))(3, np.True_) == 3.0
    assert program.wrapper(year_of, ("b1",))(np.True_) == 1
    assert program.wrapper(year_of, ("f8",)) is None and program.wrapper(ratio, ("f8",)) is None


@only_compiled
@pytest.mark.release
def test_the_shipped_program_is_current():
    remedy = "run `python -m sim.rules.engine.build_bitcode`"
    shipped = read_program(SHIPPED)
    assert shipped is not None, remedy
    assert missing_exports(shipped) == [], remedy


@only_compiled
def test_no_test_keeps_a_rule_out_of_its_caller():
    """Two hundred doors for tests made a run a tenth dearer: they are compiled separately."""
    asked = asked_in(PACKAGE.parent / "tests") - asked_in(PACKAGE)
    doors = {rule for rule, *_ in current_program().doors} - {entry.key for entry in entries()}
    assert [rule for rule in doors if rule.rpartition(".")[2] in asked] == []


@only_compiled
def test_a_bare_rule_says_how_to_call_it():
    with pytest.raises(TypeError, match=r"only rules call so: from Python write sim\.rules\.compiler\.call\(year_of, \.\.\.\)"):
        year_of(700000)


@only_compiled
def test_a_wrong_argument_is_an_error_and_not_a_wrong_answer():
    with pytest.raises(TypeError):
        doubled("three")
    with pytest.raises(TypeError, match="takes 1 arguments, not 2"):
        doubled(1.0, 2.0)
    with pytest.raises(TypeError, match="not str"):
        call(exp, "one")
    with pytest.raises(TypeError, match=r"an array f8\[1\] is needed, not f4\[1\]"):
        fill(np.zeros(3, np.float32))
    with pytest.raises(TypeError, match="tables of a World are needed, not Setting"):
        begin(small_world.make().setting, small_world.make().setting)
    with pytest.raises(ValueError, match="stored row by row"):
        call(first_of, np.arange(6.0)[::2])


def test_an_entry_states_the_kinds_of_its_arguments():
    with pytest.raises(TypeError, match="an entry's argument"):
        kind_of_annotation(str)


def test_whole_numbers_beyond_the_sign_stay_positive():
    assert kind_of(2**63) == kind_of(np.uint64(1)) == "u8"
    assert kind_of(2**63 - 1) == kind_of(np.int64(-1)) == "i8"


def test_an_entry_may_be_called_by_rules_too():
    assert call(logistic, 0.0) == logistic(0.0) == 0.5


def test_bytes_that_are_kept_are_not_written_through():
    run = Run(build(load(WORLDS / "minimal.yaml")), 1)
    kept = run.space.content()
    copied = bytes(bytearray(kept))
    other = Run(run.start, 2)
    other.space.take(kept)
    for life in (run, other):
        for _ in life.live(life.day + 100):
            pass
        assert kept == copied
    assert run.space.digest() == other.space.digest()


def test_every_file_with_a_rule_counts():
    marked = {path for path in PACKAGE.rglob("*.py") if re.search(r"^@(rule|entry)$", path.read_text("utf-8"), re.M)}
    assert marked <= set(rule_sources())
    assert all(path.is_file() for path in rule_sources())
