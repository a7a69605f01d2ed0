"""`sim/_public.py` lists the public names: each works, and the manual uses the short paths."""

import ast
import importlib
import re
import subprocess
import sys
from pathlib import Path

import pytest

from sim._public import PUBLIC, names_of

pytestmark = pytest.mark.extended

ROOT = Path(__file__).resolve().parents[2]
LAZY = [path for path, homes in PUBLIC.items() if path not in homes]
SHORT = {f"{path}.{name}" for path in PUBLIC for name in names_of(path)} | PUBLIC.keys()
NOT_THE_MANUAL = re.compile(r"development\.md|generat(e\.py|or/)|figures|reference/python-api")


def imports_in(source):
    """Return the dotted name of everything that a program imports from `sim`."""
    nodes = [node for node in ast.walk(ast.parse(source)) if isinstance(node, ast.Import | ast.ImportFrom)]
    names = {
        f"{node.module}.{one.name}" if isinstance(node, ast.ImportFrom) else one.name for node in nodes for one in node.names
    }
    return {name for name in names if name.startswith("sim.")}


@pytest.mark.parametrize("path", [path for path in PUBLIC if path != "sim.cli"])
def test_a_short_path_exports_exactly_its_listed_names(path):
    module = importlib.import_module(path)
    assert sorted(module.__all__) == sorted(names_of(path)) and set(names_of(path)) <= set(dir(module))
    for home, names in PUBLIC[path].items():
        assert all(getattr(module, name) is getattr(importlib.import_module(home), name) for name in names.split())
    assert not hasattr(module, "unknown")


@pytest.mark.parametrize("path", LAZY)
def test_type_checkers_see_the_names_of_a_lazy_package(path):
    source = Path(importlib.import_module(path).__file__).read_text(encoding="utf-8")
    listed = {f"{home}.{name}" for home, names in PUBLIC[path].items() for name in names.split()}
    assert imports_in(source) == listed | {"sim._public.export_lazily"}


def test_importing_a_lazy_package_loads_none_of_its_modules():
    code = f"import sys, {', '.join(LAZY)}; print(*(name for name in sys.modules if name.startswith(('sim.', 'numpy'))))"
    loaded = subprocess.run([sys.executable, "-c", code], cwd=ROOT, capture_output=True, text=True, check=True).stdout.split()
    assert set(loaded) == {*LAZY, "sim._public"}


def test_no_short_name_hides_a_module():
    taken = {f"{path}.{entry.stem}" for path in LAZY for entry in ROOT.joinpath(*path.split(".")).glob("*")}
    assert (SHORT - PUBLIC.keys()) & taken == set()


def test_the_manual_uses_only_short_paths():
    pages = [page for page in (ROOT / "docs").rglob("*") if page.suffix in (".md", ".py", ".ipynb")]
    used = set()
    for page in (ROOT / "README.md", *(page for page in pages if not NOT_THE_MANUAL.search(page.relative_to(ROOT).as_posix()))):
        text = page.read_text(encoding="utf-8")
        for path, names in re.findall(r"from (sim[\w.]*) import ([\w, ]+)", text):
            used |= {f"{path}.{name.strip()}" for name in names.split(",")}
        used |= set(re.findall(r"(?<!-m )(?<![\w/])sim(?:\.\w+)+", text))
    assert len(used) > 15 and sorted(used - SHORT) == []
