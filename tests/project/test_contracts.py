"""What the tools say of the whole source: imports point downward, types agree, the linter is content."""

import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
BESIDE = Path(sys.executable).parent

TOOLS = {
    "imports": [str(BESIDE / "lint-imports"), "--no-cache"],
    "types": [str(BESIDE / "pyrefly"), "check", "--threads", "1"],  # more wait for one another, and other tests run beside
    "lint": [sys.executable, "-m", "ruff", "check", "--no-cache", "."],
}


@pytest.mark.parametrize("tool", TOOLS)
@pytest.mark.extended(but=("imports", "lint"))
def test_a_tool_has_nothing_to_say(tool):
    done = subprocess.run(TOOLS[tool], cwd=ROOT, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
