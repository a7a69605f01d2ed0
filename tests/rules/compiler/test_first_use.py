"""A new installation never starts the compiler: `first_use.py` uses everything, with an empty cache and without Numba."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest
from rules.compiler.current import current_program

from sim.cli.app import COMMANDS
from sim.game import KINDS
from sim.game.turns.questions import ALLIANCE, CARD, DECISION, FIGHT, PASS
from sim.gui.screens.flow.dialogs import DIALOGS
from sim.gui.screens.inspectors.registry import PANELS
from sim.gui.screenshot import CARDS, PLACES
from sim.rules.compiler import PLAIN
from sim.rules.compiler.program import SHIPPED, path_here, read_program
from sim.rules.orders.initiatives import OPTIONS
from sim.rules.vocab.kinds import DECISION_KINDS
from sim.utils.cache_dirs import write_checksummed

TESTS = Path(__file__).parents[2]
FORBIDDEN = """
import traceback
with open({trace!r}, "a") as file:
    traceback.print_stack(file=file)
raise ImportError("Numba must not be needed")
"""
"""Takes Numba's place, also in child processes. The file shows an import whose error a thread or a screen has caught."""
EVERYTHING = {
    "commands": {command.name for command in COMMANDS},
    "questions": set(KINDS),
    "moves": {*ALLIANCE, PASS, CARD, DECISION, FIGHT},
    "orders": {DECISION_KINDS[kind] for kind in OPTIONS},
    "opened": {*PLACES, *CARDS, *PANELS, *DIALOGS},
    "drawn": {*PANELS, *DIALOGS},
}


@pytest.mark.skipif(PLAIN, reason="nothing is compiled")
@pytest.mark.extended
def test_no_command_move_panel_or_step_of_the_tutorial_needs_the_compiler(tmp_path):
    trace, cache, command = (
        tmp_path / "imports.txt",
        tmp_path / "cache",
        [sys.executable, str(TESTS / "rules" / "compiler" / "first_use.py")],
    )
    (tmp_path / "numba.py").write_text(FORBIDDEN.format(trace=str(trace)))
    if read_program(SHIPPED) != current_program():  # test what would be shipped after a rebuild
        linked = cache / "programs" / path_here().name
        linked.parent.mkdir(parents=True)
        write_checksummed(linked, current_program().packed())
        command.append(str(linked))
    paths = os.pathsep.join(map(str, (tmp_path, TESTS, TESTS.parent)))
    environment = os.environ | {"PYTHONPATH": paths, "ARTICLE4_CACHE": str(cache), "ARTICLE4_HOME": str(tmp_path / "home")}
    done = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True)
    assert not trace.exists(), trace.read_text()
    assert done.returncode == 0, done.stderr
    used = json.loads((tmp_path / "used.json").read_text())
    unused = {name: wanted - set(used[name]) for name, wanted in EVERYTHING.items()}
    assert unused == {name: set() for name in EVERYTHING}, "add these to first_use.py"
    translated = {path.stem for path in (cache / "programs").iterdir() if path.suffix in ("", ".unoptimised")}
    assert len(translated) == 1, "a second program was translated"
