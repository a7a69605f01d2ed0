"""Commands that simulate nothing load no compiler: it alone takes longer than they do."""

import subprocess
import sys

import pytest

pytestmark = pytest.mark.extended

SCRIPT = """
import sys
from sim.cli import main
try:
    code = main(sys.argv[1:])
except SystemExit as stop:
    code = stop.code
heavy = sorted({"numba", "llvmlite", "mesa", "polars", "pygame"} & sys.modules.keys())
sys.exit(f"exit code {code}, loaded {heavy}" if code or heavy else 0)
"""


@pytest.mark.parametrize(
    "command",
    [
        "--help",
        "scenarios",
        "show schema",
        "check tutorial",
        "show scenario ballot-2010 --why organisations.CSTO.charter",
        "show rules --numbers",
        "new world --from tutorial",
    ],
)
def test_no_compiler_is_loaded(command, tmp_path):
    done = subprocess.run([sys.executable, "-c", SCRIPT, *command.split()], cwd=tmp_path, capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
