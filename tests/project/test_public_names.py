"""`sim/_public.py` lists everything that a release offered, every listed name works, and the manual uses the short paths."""

import ast
import importlib
import json
import re
import subprocess
import sys
from pathlib import Path

import pytest

from sim._aliases import read_table
from sim._public import PUBLIC, RELEASED, names_of

pytestmark = pytest.mark.extended

ROOT = Path(__file__).resolve().parents[2]
CORPORA = ROOT / "tests" / "released"
CHECKER = ("check.py", "freeze.py", "reading.py", "surface.py")
"""These run on every release. The other programs beside them only test this one."""
LAZY = [path for path, homes in PUBLIC.items() if path not in homes]
SHORT = {f"{path}.{name}" for path in PUBLIC for name in names_of(path)} | PUBLIC.keys()
LISTED = SHORT | RELEASED.keys() | {f"{path}.{name}" for path, names in RELEASED.items() for name in names.split()}
NOT_THE_MANUAL = re.compile(r"development\.md|generate\.py|figures|reference/(python-api|deprecations)")


def imports_in(source):
    """Return the dotted name of everything that a program imports from `sim`."""
    nodes = [node for node in ast.walk(ast.parse(source)) if isinstance(node, ast.Import | ast.ImportFrom)]
    names = {
        f"{node.module}.{one.name}" if isinstance(node, ast.ImportFrom) else one.name for node in nodes for one in node.names
    }
    return {name for name in names if name.startswith("sim.")}


def test_every_name_that_a_release_offered_is_listed():
    surfaces = [json.loads(path.read_text(encoding="utf-8"))["python"] for path in CORPORA.glob("*/surface.json")]
    offered = {name.replace(":", ".") for surface in surfaces for name in surface if ":" in name}
    for program in (*CORPORA.glob("*/**/*.py"), *(CORPORA / name for name in CHECKER)):
        offered |= imports_in(program.read_text(encoding="utf-8"))
    assert len(surfaces) >= 3 and len(offered) > 200
    assert sorted(name for name in offered - LISTED if not name.startswith("sim._public")) == []


@pytest.mark.parametrize("path", [path for path in PUBLIC if path != "sim.cli"])
def test_a_short_path_exports_exactly_its_listed_names(path):
    module = importlib.import_module(path)
    assert sorted(module.__all__) == sorted(names_of(path)) and set(names_of(path)) <= set(dir(module))
    for home, names in PUBLIC[path].items():
        assert all(getattr(module, name) is getattr(importlib.import_module(home), name) for name in names.split())
    assert not hasattr(module, "unknown")


def test_every_released_path_works_and_agrees_with_its_short_path():
    """Runs in its own process, because an imported old path would no longer fail in other tests."""
    lines = [f"from {path} import {', '.join(names.split())}" if names else f"import {path}" for path, names in RELEASED.items()]
    reference = (ROOT / "docs/reference/deprecations.md").read_text(encoding="utf-8")
    rows = re.findall(r"^\| `(sim\S+)` \| (.*) \| `(sim\S+)` \|$", reference, re.MULTILINE)
    assert len(rows) > 10
    for path, names, short in rows:
        for name in re.findall(r"`(\w+)`", names):
            lines += [f"from {path} import {name} as old; from {short} import {name}; assert old is {name}, '{path}.{name}'"]
    done = subprocess.run([sys.executable, "-c", "\n".join(lines)], cwd=ROOT, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize("path", LAZY)
def test_type_checkers_see_the_names_of_a_lazy_package(path):
    source = Path(importlib.import_module(path).__file__).read_text(encoding="utf-8")
    listed = {f"{home}.{name}" for home, names in PUBLIC[path].items() for name in names.split()}
    assert imports_in(source) == listed | {"sim._public.export_lazily"}


def test_importing_a_lazy_package_loads_none_of_its_modules():
    code = f"import sys, {', '.join(LAZY)}; print(*(name for name in sys.modules if name.startswith(('sim.', 'numpy'))))"
    loaded = subprocess.run([sys.executable, "-c", code], cwd=ROOT, capture_output=True, text=True, check=True).stdout.split()
    assert set(loaded) == {*LAZY, "sim._aliases", "sim._public"}


def test_no_short_name_hides_a_module_or_an_alias():
    taken = set(read_table().modules)
    taken |= {f"{path}.{entry.stem}" for path in LAZY for entry in ROOT.joinpath(*path.split(".")).glob("*")}
    assert (SHORT - PUBLIC.keys()) & taken == set()


def test_no_module_exports_an_unlisted_name():
    """An `__all__` would offer the name in the next release."""
    exported = set()
    for file in (ROOT / "sim").rglob("*.py"):
        if listed := re.search(r"^__all__ = (\[.*?\])", file.read_text(encoding="utf-8"), re.MULTILINE | re.DOTALL):
            path = ".".join(file.relative_to(ROOT).with_suffix("").parts).removesuffix(".__init__")
            exported |= {f"{path}.{name}" for name in ast.literal_eval(listed[1])}
    moved = {f"{read_table().current(path)}.{name}" for path, names in RELEASED.items() for name in names.split()}
    assert len(exported) > 100 and sorted(exported - LISTED - moved) == []


def test_the_manual_uses_only_short_paths():
    pages = [page for page in (ROOT / "docs").rglob("*") if page.suffix in (".md", ".py", ".ipynb")]
    used = set()
    for page in (ROOT / "README.md", *(page for page in pages if not NOT_THE_MANUAL.search(page.relative_to(ROOT).as_posix()))):
        text = page.read_text(encoding="utf-8")
        for path, names in re.findall(r"from (sim[\w.]*) import ([\w, ]+)", text):
            used |= {f"{path}.{name.strip()}" for name in names.split(",")}
        used |= set(re.findall(r"(?<!-m )(?<![\w/])sim(?:\.\w+)+", text))
    assert len(used) > 15 and sorted(used - SHORT) == []
