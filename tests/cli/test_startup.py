"""What the commands that need no compiled code import, and how their processes exit."""

import os
import subprocess
import sys

import pytest

pytestmark = pytest.mark.extended

TELL = "import atexit, sys; atexit.register(lambda: print(*sys.modules, file=sys.stderr))"


def carried_out(folder, command, before=TELL):
    """Run a command line as the installed script does, with an empty cache."""
    start = f"{before}; from sim.cli import main; sys.exit(main())"
    environment = {**os.environ, "ARTICLE4_CACHE": str(folder / "cache"), "NUMBA_DISABLE_JIT": "0"}
    arguments = [sys.executable, "-c", start, *command.split()]
    return subprocess.run(arguments, cwd=folder, env=environment, capture_output=True, text=True, check=False)


@pytest.mark.parametrize(
    ("command", "needless"),
    [
        ("scenarios", {"numpy"}), ("show schema", {"numpy"}), ("new mine --from tutorial", {"numpy"}),
        ("new mine", {"numpy", "yaml", "sim.scenario.models.schema"}),
    ],
)  # fmt: skip
def test_nothing_is_loaded_that_the_answer_does_not_need(command, needless, tmp_path):
    done = carried_out(tmp_path, command)
    loaded = set(done.stderr.split())
    assert done.returncode == 0 and "sim.cli.app" in loaded
    assert not needless & loaded


@pytest.mark.parametrize(
    ("command", "code"), [("check nowhere", 1), ("check", 2), ("check --runs=x tutorial", 2), ("--version", 0)]
)
def test_a_command_returns_its_exit_code_runs_exit_handlers_and_flushes(command, code, tmp_path):
    done = carried_out(tmp_path, command, f"{TELL}; atexit.register(print, 'at the end', end='')")
    assert done.returncode == code and done.stdout.endswith("at the end")


def test_a_command_succeeds_without_standard_output(tmp_path):
    done = carried_out(tmp_path, "new mine", "import sys; sys.stdout = None")
    assert (done.returncode, done.stderr) == (0, "")
