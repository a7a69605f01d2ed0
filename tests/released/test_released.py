"""The commands, scripts and files of every earlier release still work."""

import os
import subprocess
import sys
from pathlib import Path

import pytest
from gate.tiers import excluded_tiers

import sim

HERE = Path(__file__).parent
RELEASES = sorted(facts.parent.name for facts in HERE.glob("*/facts.json"))
LATEST = "91c38de"
RECENT = ("7c13c6b", "f5acd91", LATEST)
"""The releases that `--extended` checks completely. The later corpora leave out what would only repeat the first."""
PARTS = ("surface", "programs", "commands", "settings", "worlds", "results", "saves")
SAMPLE = (
    "commands ", "python ", "vocabulary ", "columns ", "settings", "orders.json", "readme.py", "mesa_model.py", "table.py",
    "read_results.py", "saves/own-world.article4", "saves/generic-goals", "saves/tutorial-finished", "worlds/my-world",
    "warsaw-pact.article4world", "results/batch", "archive.zip", "archive-sweep", ": merge",
    "summits_env.py", "saves/own-calendar", "saves/own-appeals", "brigade.article4world",
)  # fmt: skip
"""Parts of the names of the checks in the default run."""


def run(script, *arguments):
    """Run a script in a process of its own: it changes the working directory and the environment."""
    environment = os.environ | {"PYTHONPATH": str(Path(sim.__file__).parents[1]), "PYTHONUTF8": "1"}
    command = [sys.executable, str(HERE / script), *arguments]
    return subprocess.run(command, capture_output=True, encoding="utf-8", env=environment, check=False)


def test_no_corpus_is_missing():
    assert {"ad70412", "e06bd7f", *RECENT} <= set(RELEASES)
    assert all((HERE / release / "results" / "interrupted" / ".shards").is_dir() for release in RELEASES)


@pytest.mark.parametrize("release", RELEASES)
@pytest.mark.extended(but=[LATEST])
def test_what_a_release_offered_or_wrote_still_works(release, pytestconfig):
    """The default run checks the latest surface and a sample of its files. `--extended` checks `RECENT` and samples the rest."""
    is_complete = ("extended" if release in RECENT else "release") not in excluded_tiers(pytestconfig)
    parts = PARTS if is_complete else [*PARTS, *(f"-k{text}" for text in SAMPLE)]
    done = run("check.py", release, *parts, "-v")
    assert done.returncode == 0, done.stdout + done.stderr
    assert {line.split()[1] for line in done.stdout.splitlines() if line.startswith("ok ")} == {f"{part}:" for part in PARTS}


def test_a_corpus_is_never_written_twice():
    done = run("freeze.py", str(HERE / RELEASES[0]))
    assert done.returncode == 1 and "already holds a corpus" in done.stderr
