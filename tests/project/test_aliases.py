"""Old paths and names keep working, with one warning. The project uses none of them, and only public names get new aliases."""

import hashlib
import importlib
import importlib.util
import inspect
import pickle
import re
import shutil
import subprocess
import sys
import warnings
from pathlib import Path

import pytest

from sim import _aliases
from sim._aliases import AliasFinder, AliasTable, read_table
from sim._public import PUBLIC, RELEASED, names_of

pytestmark = pytest.mark.extended

ROOT = Path(__file__).resolve().parents[2]
FROZEN = (1132, "dede87b959be394f")
"""The number of aliases in release 0.2.0, and the digest of their old names. Never change these."""
LAYOUT = "\n# The layout of 0.6.0\n"
FOR_RELEASES = re.compile(
    r"tests/released/(?!test_)|tests/project/test_(aliases|deprecations)|sim/game/storage/frozen/|packaging/frozen_releases"
    r"|sim/_public|docs/generate|docs/reference/deprecations"
)
"""Code that was written for a released version, and uses old paths on purpose."""

SOURCE = """
from dataclasses import dataclass
from typing import NamedTuple

__all__ = ["LIMIT", "Clock", "scale"]
LIMIT = 3

def scale(value, factor, *, offset=0, **more):
    return value * factor + offset

class Point(NamedTuple):
    east: int

@dataclass
class Clock:
    day: int

    def advance(self, days=1):
        return self.day + days

    @classmethod
    def start(cls, day):
        return cls(day)

if __name__ == "__main__":
    print("ran")
"""
TABLE = """
demo.oldest -> demo.older  # moved twice
demo.older -> demo.clock
demo.before.* -> demo.tools.*
demo.before.watch -> demo.clock
demo.split.* -> none
demo.split.tools -> demo.before.saw
demo.before.saw:TOOTH_COUNT -> TEETH
demo.older:MOST -> LIMIT
demo.clock:Lived -> Clock
demo.clock:root -> math:sqrt
demo.clock:Clock.live -> advance
demo.clock:Clock.morning -> day
demo.clock:Clock(morning) -> day
demo.clock:Clock.advance(count) -> days
demo.clock:Clock.start(morning) -> day
demo.clock:Point(x) -> east
demo.clock:scale(by) -> factor
demo.clock:scale(plus) -> offset
"""


@pytest.fixture
def clock(tmp_path, monkeypatch):
    """The module `demo.clock`, with the aliases of `TABLE`."""
    (tmp_path / "demo").mkdir()
    (tmp_path / "demo" / "__init__.py").write_text("", encoding="utf-8")
    (tmp_path / "demo" / "clock.py").write_text(SOURCE, encoding="utf-8")
    (tmp_path / "demo" / "tools").mkdir()
    (tmp_path / "demo" / "tools" / "__init__.py").write_text("", encoding="utf-8")
    (tmp_path / "demo" / "tools" / "saw.py").write_text("TEETH = 40\nclass Saw: ...", encoding="utf-8")
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setattr(sys, "meta_path", [AliasFinder(AliasTable(TABLE)), *sys.meta_path])
    monkeypatch.setattr(_aliases, "_warned", set())
    yield importlib.import_module("demo.clock")
    for name in [name for name in sys.modules if name.partition(".")[0] == "demo"]:
        del sys.modules[name]


@pytest.mark.parametrize(
    ("code", "replacement"),
    [
        ("import demo.oldest as old; assert old is clock", "demo.clock"),
        ("from demo import older; assert older is clock", "demo.clock"),
        ("from demo.clock import MOST; assert MOST == 3", "demo.clock.LIMIT"),
        ("assert clock.Lived is clock.Clock", "demo.clock.Clock"),
        ("assert clock.root(9) == 3", "math.sqrt"),
        ("assert clock.Clock(4).live(2) == 6", "advance"),
        ("one = clock.Clock(4); one.morning += 1; assert one.day == 5", "day"),
        ("assert clock.Clock(morning=4).day == 4", "day=..."),
        ("assert clock.Clock(4).advance(count=2) == 6", "days=..."),
        ("assert clock.Clock.start(morning=4).day == 4", "day=..."),
        ("assert clock.Point(x=4).east == 4", "east=..."),
        ("assert clock.scale(2, by=3) == 6", "factor=..."),
        ("assert clock.scale(2, 3, plus=1) == 7", "offset=..."),
    ],
)
def test_an_old_name_works_and_warns_once_at_the_callers_line(clock, code, replacement):
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        for _ in range(2):
            exec(compile(code, "user.py", "exec"), {"clock": clock})
    assert [(one.category, one.filename) for one in caught] == [(DeprecationWarning, "user.py")]
    assert str(caught[0].message).endswith(f"use {replacement}")


@pytest.mark.parametrize(
    ("code", "current"),
    [
        ("import demo.before.saw as found", "demo.tools.saw"),
        ("from demo.before import saw as found", "demo.tools.saw"),
        ("import demo; found = demo.before", "demo.tools"),
        ("import demo.before.watch as found", "demo.clock"),
        ("from demo.before import watch as found", "demo.clock"),
        ("import demo.split.tools as found", "demo.tools.saw"),
        ("import demo; found = demo.split.tools", "demo.tools.saw"),
    ],
)
def test_a_module_of_a_moved_or_dissolved_package_is_loaded_once(clock, code, current):
    names = {}
    with pytest.warns(DeprecationWarning) as caught:
        exec(compile(code, "user.py", "exec"), names)
    assert names["found"] is sys.modules[current] and names["found"].__name__ == current
    assert {one.filename for one in caught} == {"user.py"}


@pytest.mark.filterwarnings("ignore:.* is a deprecated alias")
def test_pickles_and_old_names_follow_a_moved_package(clock):
    saw = importlib.import_module("demo.tools.saw")
    assert pickle.loads(b"cdemo.before.saw\nSaw\n.") is saw.Saw
    assert saw.TOOTH_COUNT == 40


@pytest.mark.filterwarnings("ignore:.* is a deprecated alias")
@pytest.mark.parametrize("name", ["demo.before.hammer", "demo.split.hammer", "demo.beforehand"])
def test_a_module_that_never_existed_is_not_found(clock, name):
    assert importlib.util.find_spec(name) is None
    with pytest.raises(ModuleNotFoundError, match=name):
        importlib.import_module(name)


def test_new_names_do_not_warn_and_old_ones_fail_in_tests(clock):
    assert clock.scale(2, factor=3, offset=1) == clock.Clock.start(day=5).advance(days=2)
    for _ in range(2):
        with pytest.raises(DeprecationWarning):
            clock.Clock(1).live()


def test_a_star_import_brings_the_old_names(clock):
    names = {}
    with pytest.warns(DeprecationWarning):
        exec("from demo.clock import *", names)
    assert names["Lived"] is names["Clock"]


def test_an_old_keyword_keeps_its_position_in_the_signature(clock):
    assert list(inspect.signature(clock.scale).parameters) == ["value", "by", "plus", "factor", "offset", "more"]


def test_both_keywords_together_are_refused(clock):
    with pytest.raises(TypeError, match="both factor and its deprecated alias by"):
        clock.scale(1, by=2, factor=3)


def test_an_unknown_name_is_still_an_attribute_error(clock):
    assert not hasattr(clock, "unknown")


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("a => b", "line 1: expected"),
        ("a -> b\na -> c", "line 2: a already has"),
        ("a -> b\nb -> a", "loop"),
        ("a.* -> b", "line 1: expected"),
        ("a.* -> b.*\nb.c -> a.c", "loop"),
    ],
)
def test_a_bad_table_is_refused(text, message):
    with pytest.raises(ValueError, match=message):
        AliasTable(text)


def python(*arguments):
    done = subprocess.run([sys.executable, *arguments], cwd=ROOT, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return done


def test_python_m_runs_an_old_module_path():
    script = (
        "import runpy, sys; from sim import _aliases as a;"
        "sys.meta_path.insert(0, a.AliasFinder(a.AliasTable('sim.old_tool -> calendar')));"
        "sys.argv[1:] = ['1992', '5']; runpy._run_module_as_main('sim.old_tool')"
    )
    assert "May 1992" in python("-c", script).stdout


def test_every_old_module_path_still_imports():
    """Runs in its own process, because an imported old path would no longer fail in other tests."""
    script = """
import importlib.util, sys
from sim._aliases import read_table
table = read_table()
for old in table.modules:
    parent, _, name = old.rpartition(".")
    if name == "__main__":  # importing it would run the program
        assert importlib.util.find_spec(old), old
        continue
    names = {}
    exec(f"from {parent} import {name} as module" if parent else f"import {name} as module", names)
    assert importlib.import_module(old) is importlib.import_module(table.current(old)), old
    assert names["module"] is sys.modules[old] or table.current(old) == old, old
print(len(table.modules))
"""
    assert int(python("-W", "ignore", "-c", script).stdout.split()[-1]) > 400


@pytest.mark.filterwarnings("ignore:.* is a deprecated alias")
def test_every_renamed_name_has_its_replacement(monkeypatch):
    monkeypatch.setattr(_aliases, "_warned", set())
    for path, names in read_table().names.items():
        module = importlib.import_module(path)  # fails for a keyword that does not exist
        for old, new in names.items():
            owner, dot, _ = old.rpartition(".")
            if old.endswith(")"):
                continue
            if dot:
                cls = _aliases._lookup(module, owner)
                sources = "".join(inspect.getsource(base) for base in cls.__mro__ if base.__module__.startswith("sim."))
                assert hasattr(cls, new) or re.search(rf"self\.{new}\b|^    {new}:", sources, re.M), f"{path}:{old}"
            else:
                assert old not in vars(module), f"{path}:{old} still exists"
                getattr(module, old)


def test_the_modules_of_a_moved_package_import_once_and_replace_nothing():
    """Importing an old path sets an attribute of its parent, which may be a current package with a module of that name."""
    script = """
import importlib, pathlib, sys, types
from sim._aliases import read_table
table = read_table()
moved = [*table.modules]
for old, new in table.packages.items():
    folder = pathlib.Path(*new.split("."))
    moved += [old, *(".".join([old, *file.relative_to(folder).with_suffix("").parts]) for file in folder.rglob("[!_]*.py"))]
for old in moved:
    if not old.endswith("__main__"):
        importlib.import_module(old)
modules = {module for name, module in sys.modules.items() if name.startswith("sim.") and hasattr(module, "__file__")}
assert len({module.__file__ for module in modules}) == len(modules)
for module in modules:
    parent, _, name = module.__name__.rpartition(".")
    found = vars(sys.modules[parent])[name]
    assert found is module or not isinstance(found, types.ModuleType), module
print(len(modules))
"""
    assert int(python("-W", "ignore", "-c", script).stdout.split()[-1]) > 900


def test_python_m_runs_a_moved_package(tmp_path):
    folder = shutil.copytree(ROOT / "scenarios" / "real-timeline", tmp_path / "copy")
    assert "states.yaml: unchanged" in python("-m", "sim.history.coding", folder).stdout


def test_the_short_paths_do_not_warn_and_a_star_import_of_the_agents_works():
    python(
        "-W", "error:sim.:DeprecationWarning", "-c", "import sim.agents, sim.benchmark, sim.game, sim.lab, sim.model, sim.seats"
    )
    python("-c", "from sim.agents import *; import sim.model; assert State is sim.model.State and 'member' in MEMBER_STATUSES")


def test_no_module_has_taken_an_old_path():
    table = read_table()
    paths = [ROOT.joinpath(*old.split(".")) for old in (*table.modules, *table.packages)]
    assert [path for path in paths if path.with_suffix(".py").exists() or (path / "__init__.py").exists()] == []


def test_project_code_names_no_old_module_path():
    """The warning filter does not reach subprocesses and lines that no test runs, nor pages and messages."""
    table, used = read_table(), []
    old = {*table.modules, *table.packages}
    folders = ("sim", "tests", "packaging", "assets", "docs", "scenarios")
    for path in (ROOT / "README.md", *(path for folder in folders for path in (ROOT / folder).rglob("*"))):
        relative = path.relative_to(ROOT).as_posix()
        if path.suffix in (".py", ".md", ".yaml", ".po", ".spec", ".sh") and not FOR_RELEASES.match(relative):
            for name in re.findall(r"(?<![\w.])sim(?:[./]\w+)+", path.read_text(encoding="utf-8", errors="replace")):
                parts = re.split(r"[./]", name)
                if any(".".join(parts[:end]) in old for end in range(2, len(parts) + 1)):
                    used.append(f"{relative}: {name}")
    assert used == []


def old_names(text):
    return [line.split()[0] for line in text.splitlines() if line.partition("#")[0].strip()]


def is_public(old):
    """Return whether the left side of an alias is a listed path or name, or a member or keyword of a listed name."""
    offered = {path: set(names.split()) for path, names in RELEASED.items()}
    current = read_table().current
    for path, names in RELEASED.items():
        offered.setdefault(current(path), set()).update(names.split())
    for path, homes in PUBLIC.items():
        offered.setdefault(path, set()).update(names_of(path))
        for home, names in homes.items():
            offered.setdefault(home, set()).update(names.split())
    module, _, name = old.partition(":")
    if not name:
        return any(f"{path}.".startswith(f"{module}.") for path in offered)
    owner, *member = re.split(r"[.(]", name)
    if not member:
        return owner in offered.get(module, ())
    reference = (ROOT / "docs/reference/python-api.md").read_text(encoding="utf-8")
    is_returned = f"`{member[0]}`" in reference.partition("<!-- generated")[0]
    return is_returned or any(owner in names for names in offered.values())


def test_the_aliases_of_internals_are_frozen():
    """Only the last name of a line is old. Its module and class may be renamed later."""
    frozen = old_names(Path(_aliases.TABLE).read_text(encoding="utf-8").partition(LAYOUT)[0])
    names = sorted(re.split(r"[.:(]", old)[-1] if ":" in old else old for old in frozen)
    digest = hashlib.sha256(" ".join(names).encode()).hexdigest()[:16]
    assert (len(names), digest) == FROZEN, "existing aliases stay, and a renamed internal gets none"


def test_new_aliases_are_for_public_names_only():
    added = old_names(Path(_aliases.TABLE).read_text(encoding="utf-8").partition("\n# Public names\n")[2])
    assert [old for old in added if not is_public(old)] == [], "a renamed internal gets no alias"
    public = ["sim.game.turns", "sim.lab:batch(runs)", "sim.game.turns.table:Table.play", "sim.rules.engine.run:Run"]
    internal = ["sim.experiments.batch.files", "sim.game.turns.table:PASSING", "sim.game.turns.schedule:Schedule.next"]
    assert all(map(is_public, public)) and not any(map(is_public, internal))
