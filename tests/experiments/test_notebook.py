"""The example notebook runs as it stands, and was executed before it was passed on."""

import json
from pathlib import Path

import pytest

pytestmark = pytest.mark.extended

NOTEBOOK = Path(__file__).resolve().parents[2] / "docs" / "example.ipynb"


def test_every_cell_runs_with_few_runs():
    cells = [cell for cell in json.loads(NOTEBOOK.read_text(encoding="utf-8"))["cells"] if cell["cell_type"] == "code"]
    assert all(cell["outputs"] for cell in cells), "execute it: jupyter execute --inplace docs/example.ipynb"
    program = "\n".join("".join(cell["source"]) for cell in cells)
    assert "RUNS = 300" in program
    exec(compile(program.replace("RUNS = 300", "RUNS = 6"), str(NOTEBOOK), "exec"), {"__name__": "notebook"})
