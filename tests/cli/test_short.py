"""The commands that need no rules, each in a process of its own: what they load, and how they end."""

import os
import subprocess
import sys

import pytest

TELL = "import atexit, gc, sys; atexit.register(lambda: print(gc.isenabled(), *sys.modules, file=sys.stderr))"


def carried_out(folder, command, before=TELL):
    """A command line as the installed program carries it out, with an empty cache."""
    start = f"{before}; from sim.cli import main; sys.exit(main())"
    environment = {**os.environ, "ARTICLE4_CACHE": str(folder / "cache"), "NUMBA_DISABLE_JIT": "0"}
    arguments = [sys.executable, "-c", start, *command.split()]
    return subprocess.run(arguments, cwd=folder, env=environment, capture_output=True, text=True, check=False)


@pytest.mark.parametrize(
    ("command", "needless"),
    [
        ("check ecowas", {"numpy"}), ("scenarios", {"numpy"}), ("schema", {"numpy"}), ("new mine --from tutorial", {"numpy"}),
        ("new mine", {"numpy", "yaml", "sim.scenario.schema"}),
    ],
)  # fmt: skip
def test_nothing_is_loaded_that_the_answer_does_not_need(command, needless, tmp_path):
    done = carried_out(tmp_path, command)
    loaded = set(done.stderr.split())
    assert done.returncode == 0 and "sim.cli.app" in loaded
    assert not needless & loaded


@pytest.mark.parametrize(
    ("command", "code", "collects"),
    [("check nowhere", 1, False), ("check", 2, False), ("check --runs=x tutorial", 2, True), ("--version", 0, True)],
)
def test_a_short_command_collects_no_garbage_and_ends_like_any_other(command, code, collects, tmp_path):
    done = carried_out(tmp_path, command, f"{TELL}; atexit.register(print, 'at the end', end='')")
    assert done.returncode == code and done.stdout.endswith("at the end")
    assert done.stderr.splitlines()[-1].split()[0] == str(collects)


def test_a_short_command_ends_well_where_it_has_nothing_to_print_on(tmp_path):
    done = carried_out(tmp_path, "new mine", "import sys; sys.stdout = None")
    assert (done.returncode, done.stderr) == (0, "")
