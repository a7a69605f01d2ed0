"""Recipes and benchmarks that no test runs still find what they import from the program."""

import ast
import pkgutil
from pathlib import Path

import pytest

pytestmark = pytest.mark.extended

ROOT = Path(__file__).parents[2]


@pytest.mark.parametrize("folder", ["assets/recipe", "packaging", "tests/bench", "tests/project/release"])
def test_every_name_that_a_script_imports_exists(folder):
    files, missing = sorted((ROOT / folder).rglob("*.py")), []
    for file in files:
        for node in ast.walk(ast.parse(file.read_bytes())):
            if isinstance(node, ast.ImportFrom) and (node.module or "").partition(".")[0] == "sim":
                for name in node.names:
                    try:
                        pkgutil.resolve_name(f"{node.module}.{name.name}")
                    except (ImportError, AttributeError):
                        missing.append(f"{file.name}: {node.module}.{name.name}")
    assert files and not missing, " ".join(missing)
