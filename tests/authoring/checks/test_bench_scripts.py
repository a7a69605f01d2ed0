"""The scripts in `tests/bench/` are run seldom, and would break unseen."""

import ast
import pkgutil
from pathlib import Path

TESTS = Path(__file__).resolve().parents[2]


def test_what_a_script_imports_from_the_package_is_there():
    for script in (TESTS / "bench").rglob("*.py"):
        for node in ast.parse(script.read_text(encoding="utf-8")).body:
            if isinstance(node, ast.ImportFrom) and node.module.startswith("sim."):
                for name in node.names:
                    pkgutil.resolve_name(f"{node.module}.{name.name}")
