"""The commands, scripts and files of every earlier release still work."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

import sim

pytestmark = pytest.mark.extended

HERE = Path(__file__).parent
RELEASES = sorted(facts.parent.name for facts in HERE.glob("*/facts.json"))
LATEST = "0484325"
PARTS = ("surface", "programs", "commands", "settings", "worlds", "results", "saves")


def run(script, *arguments):
    """Run a script in a process of its own: it changes the working directory and the environment."""
    environment = os.environ | {"PYTHONPATH": str(Path(sim.__file__).parents[1]), "PYTHONUTF8": "1", "COLUMNS": ""}
    command = [sys.executable, str(HERE / script), *arguments]
    return subprocess.run(command, capture_output=True, encoding="utf-8", env=environment, check=False)


def test_no_corpus_is_missing():
    assert {"ad70412", "e06bd7f", "7c13c6b", "f5acd91", "91c38de", "f28cfba", "a16be58", "0484325"} <= set(RELEASES)
    assert all((HERE / release / "results" / "interrupted" / ".shards").is_dir() for release in RELEASES)


@pytest.mark.timeout(900)  # the largest corpus takes three minutes on an idle machine
@pytest.mark.parametrize("release", RELEASES)
def test_what_a_release_offered_or_wrote_still_works(release):
    done = run("check.py", release, *PARTS, "-v")
    assert done.returncode == 0, done.stdout + done.stderr
    checked = {line.split()[1].rstrip(":") for line in done.stdout.splitlines() if line.startswith("ok ")}
    assert checked == set(PARTS) - (set() if release == LATEST else {"surface"})


def test_a_corpus_is_never_written_twice():
    done = run("freeze.py", str(HERE / RELEASES[0]))
    assert done.returncode == 1 and "already holds a corpus" in done.stderr
