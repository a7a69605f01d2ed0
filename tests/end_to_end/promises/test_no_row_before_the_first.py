"""No rule reads or writes a row of -1, which is nobody and would be taken for the last row of the table.

Shipped worlds are lived as plain Python, stretch by stretch over their whole span, on tables that refuse a negative index.
"""

import json
import os
import subprocess
from pathlib import Path

import pytest
from brief import python
from project.gate.cases import MULTI_FILE_SCENARIOS

from sim.rules.engine.run import Run
from sim.scenario.build import build
from sim.scenario.load import load

pytestmark = pytest.mark.extended

ROOT = Path(__file__).resolve().parents[3]
STRETCHES, DAYS = 8, 25

GUARDED = """
import json
import sys
import traceback
from pathlib import Path
import numpy as np
from sim.rules.compiler.tables import Tables

WHOLE, get, put = (int, np.integer), np.ndarray.__getitem__, np.ndarray.__setitem__

class Guarded(np.ndarray):
    "A table without a row before its first."

    def __getitem__(self, key):
        self.refuse(key)
        return get(self, key)

    def __setitem__(self, key, value):
        self.refuse(key)
        put(self, key, value)

    def refuse(self, key):
        for place in key if type(key) is tuple else (key,):
            if isinstance(place, WHOLE) and place < 0:
                raise IndexError(f"row {key} of a table with {self.shape}")

seen = Tables.__getattr__

def guarded(tables, name):
    table = seen(tables, name).view(Guarded)
    setattr(tables, name, table)
    return table

Tables.__getattr__ = guarded

from sim.rules.engine.run import Run
from sim.scenario.build import build
from sim.scenario.load import load

def ask_for_nobody():
    "What the guard is there for."
    Run(build(load("tutorial")), 1).space.world.states[-1]

def live(scenario):
    "Some days from each kept morning of a world."
    run = Run(build(load(scenario), crises="both"), 1)
    for morning in sorted((Path(sys.argv[1]) / scenario).iterdir()):
        run.space.take(morning.read_bytes())
        for _ in run.live(min(run.day + int(sys.argv[2]), run.last_day + 1)):
            pass

def told(function, *arguments):
    "How it ended."
    try:
        function(*arguments)
        return "lived"
    except Exception:
        return traceback.format_exc()

found = {"guard": told(ask_for_nobody)}
for scenario in sys.argv[3:]:
    found[scenario] = told(live, scenario)
print(json.dumps(found))
"""


@pytest.fixture(scope="module")
def found(tmp_path_factory):
    """How each world ended in a program with guarded tables, as plain Python; one for all, since it takes long to begin."""
    folder = tmp_path_factory.mktemp("mornings")
    for scenario in MULTI_FILE_SCENARIOS:
        (folder / scenario).mkdir()
        run = Run(build(load(scenario), crises="both"), 1)
        first, span = run.day, run.last_day - run.day
        for part in range(STRETCHES):
            for _ in run.live(first + span * part // STRETCHES):
                pass
            (folder / scenario / f"{part}.world").write_bytes(run.space.content())
    environment = {**os.environ, "NUMBA_DISABLE_JIT": "1", "PYTHONPATH": str(ROOT)}
    command = python(GUARDED, str(folder), str(DAYS), *MULTI_FILE_SCENARIOS)
    done = subprocess.run(command, env=environment, cwd=ROOT, capture_output=True, text=True, timeout=900)
    assert done.returncode == 0, done.stderr
    return json.loads(done.stdout)


def test_the_guard_sees_a_row_before_the_first(found):
    assert "IndexError: row -1" in found["guard"]


@pytest.mark.parametrize("scenario", MULTI_FILE_SCENARIOS)
def test_a_shipped_world_never_reads_nobodys_row(scenario, found):
    assert found[scenario] == "lived"
