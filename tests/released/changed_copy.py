"""Make and run a copy of the program with some changes, as a later version might have them."""

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

HERE = Path(__file__).parent
ROOT = HERE.parents[1]


def changed_copy(root, changes):
    """Copy the program into a folder, and apply each (file, regular expression, replacement) there."""
    for part in ("sim", "scenarios", "assets"):
        shutil.copytree(ROOT / part, root / part, ignore=shutil.ignore_patterns("pictures", "recipe", "scenes"))
    for file, old, new in changes:
        path = root / (ROOT / file).relative_to(ROOT)
        text, count = re.subn(old, new, path.read_text(encoding="utf-8"))
        assert count, f"{old} is no longer in {path.name}"
        path.write_text(text, encoding="utf-8")
    return root


def run_in_copy(root, script, *arguments, **variables):
    """Run a script of this folder against the copy."""
    environment = os.environ | {"PYTHONPATH": str(root), "PYTHONUTF8": "1"} | variables
    command = [sys.executable, HERE / script, *arguments]
    return subprocess.run(command, capture_output=True, encoding="utf-8", env=environment, cwd=root, check=False)
