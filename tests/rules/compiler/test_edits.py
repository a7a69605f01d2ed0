"""An edited rule costs its own compile: which rules are compiled anew after which edit, seen from outside in new processes."""

import json
import os
import subprocess
from pathlib import Path
from types import SimpleNamespace

import pytest
from brief import python

from sim.rules.compiler import PLAIN, ir_cache

ROOT = Path(__file__).resolve().parents[3]
pytestmark = [pytest.mark.extended, pytest.mark.skipif(PLAIN, reason="nothing is compiled")]

LEAF = '''
from sim.rules.compiler import rule

STEP = 2


@rule
def leaf(x):
    """A step up."""
    return x + STEP


@rule
def other(x):
    """Not touched by any edit here."""
    return min(x, 100)
'''
TOP = '''
from sim.rules.compiler import rule
import leaves
from leaves import leaf


@rule
def top(x):
    """Calls both."""
    return leaf(x) * leaves.other(x)
'''
ASK = """
import json, sys
from sim.rules.compiler import call, ir_cache as forms
from sim.utils.cache_dirs import usable_folder
compiled, store_ir = [], forms.store_ir
def note(form):
    compiled.append(form.rule)
    store_ir(form)
forms.store_ir = note
from tops import top
answer = call(top, 3)
print(json.dumps([answer, sorted(compiled), "numba" in sys.modules]))
"""


class Book:
    """Two files of rules that a new process calls."""

    def __init__(self, folder):
        self.folder = folder
        self.write(LEAF, TOP)

    def write(self, leaf, top):
        (self.folder / "leaves.py").write_text(leaf)
        (self.folder / "tops.py").write_text(top)

    def ask(self, script=ASK, **environment):
        """(answer, rules compiled, whether the compiler was loaded)."""
        paths = os.pathsep.join([str(self.folder), str(ROOT)])
        surroundings = {**os.environ, "PYTHONPATH": paths, "ARTICLE4_CACHE": str(self.folder / "cache"), **environment}
        surroundings["PYTHONDONTWRITEBYTECODE"] = "1"  # two edits within a second look alike to Python's own cache
        done = subprocess.run(python(script), env=surroundings, capture_output=True, text=True, check=True)
        return json.loads(done.stdout)


@pytest.fixture(scope="module")
def book(tmp_path_factory):
    book = Book(tmp_path_factory.mktemp("rules"))
    assert book.ask() == [15, ["leaves.leaf", "leaves.other", "tops.top"], True]
    return book


def test_the_second_start_loads_no_compiler(book):
    assert book.ask() == [15, [], False]


@pytest.mark.parametrize(
    ("old", "new", "answer", "compiled"),
    [
        ("A step up.", "Another word.", 15, []),
        ("x + STEP", "x + STEP  # a comment", 15, []),
        ("x + STEP", "x - STEP", 3, ["leaves.leaf"]),
        ("STEP = 2", "STEP = 4", 21, ["leaves.leaf"]),
        ("return min(x, 100)", "return min(x, 2)", 10, ["leaves.other"]),
        ("x + STEP", "x + 0.5 * STEP", 12.0, ["leaves.leaf", "tops.top"]),
    ],
    ids=["docstring", "comment", "code", "constant", "a helper of the compiler", "another type comes back"],
)
def test_an_edit_compiles_what_it_changes(book, old, new, answer, compiled):
    assert old in LEAF
    book.write(LEAF.replace(old, new), TOP)
    assert book.ask() == [answer, compiled, bool(compiled)]
    assert book.ask() == [answer, [], False]


AT_HAND = """
import json, sys
from sim.rules.compiler import ir_cache as forms
import tops
print(json.dumps([forms.at_hand("tops.top", ("i8",)) is not None, "numba" in sys.modules]))
"""


def test_whether_anything_is_to_be_compiled_is_known_without_the_compiler(book):
    """`run` said that it was compiling at every start after an edit, also when all had been compiled by the first."""
    book.write(LEAF.replace("STEP = 2", "STEP = 7"), TOP)
    assert book.ask(AT_HAND) == [False, False]
    book.ask()
    assert book.ask(AT_HAND) == [True, False]


@pytest.mark.parametrize(("is_at_hand", "whole", "is_told"), [(True, False, False), (False, False, True), (True, True, True)])
def test_a_command_says_that_it_compiles_only_where_it_does(is_at_hand, whole, is_told, monkeypatch, capsys):
    from sim.cli.options import compile_first
    from sim.rules.engine import compiling

    done = []
    monkeypatch.setattr(compiling, "is_compiled", lambda: False)
    monkeypatch.setattr(ir_cache, "at_hand", lambda *_: is_at_hand)
    monkeypatch.setattr(compiling, "compile_rules" if whole else "compile_pieces", done.append)
    compile_first(quiet=False, whole=whole)
    assert ("were edited" in capsys.readouterr().err, bool(done)) == (is_told, is_told)


def test_progress_comes_to_its_end_once_however_many_rules_were_expected(monkeypatch):
    """A terminal ends the line there."""
    for expected in (2, 3, 9):
        monkeypatch.setattr(ir_cache, "FORMS", {})
        told = []
        with ir_cache.reporting_progress(lambda done, of, told=told: told.append(done == of), expected):
            for name in "abc":
                ir_cache.ready(SimpleNamespace(rule=name, arguments=()))
        assert told == [False, False, False, True]


def test_a_caller_may_be_edited_alone(book):
    book.write(LEAF, TOP)
    book.ask()
    book.write(LEAF, TOP.replace("leaf(x) *", "leaf(x) +"))
    assert book.ask() == [8, ["tops.top"], True]


def test_checked_indices_are_another_program(book):
    book.write(LEAF, TOP)
    assert book.ask(NUMBA_BOUNDSCHECK="1")[:2] == [15, ["leaves.leaf", "leaves.other", "tops.top"]]
    assert book.ask() == [15, [], False]
