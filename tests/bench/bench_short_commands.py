"""What short commands cost, as ratios to another version: `python tests/bench/bench_short_commands.py OTHER_PYTHON`.

OTHER_PYTHON is the interpreter of an environment in which the other version is installed.

Each command runs as a process of its own, alternately in both versions, so that a busy machine slows them alike. `repeated` is a
command that has run before. `edited` follows an edit of the scenario, a copy of the real timeline that extends nothing. The table
gives the medians of the rounds: elapsed time, CPU time and peak memory. It needs a POSIX system.
"""

import argparse
import os
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from statistics import median

ROOT = Path(__file__).resolve().parents[2]
REPEATED = (
    "run real-timeline --seed 7",
    "explain real-timeline kazakhstan_2022 --seed 11",
    "check real-timeline",
    "run siberia",
    "run ballot-2010",
    "run tutorial",
)
EDITED = ("run mine --seed 7", "check mine")
START = "import sys; from sim.cli import main; sys.exit(main())"
"""Equivalent to the installed `article4` script."""


def measure(python, command, folder):
    """Return the elapsed seconds, CPU seconds and peak megabytes of a command."""
    environment = {name: value for name, value in os.environ.items() if name != "PYTHONDONTWRITEBYTECODE"}
    began = time.perf_counter()
    quiet = {"stdout": subprocess.DEVNULL, "stderr": subprocess.DEVNULL}
    process = subprocess.Popen([python, "-c", START, *command.split()], cwd=folder, env=environment, **quiet)
    _, status, usage = os.wait4(process.pid, 0)
    process.returncode = os.waitstatus_to_exitcode(status)
    if process.returncode:
        sys.exit(f"article4 {command} failed with {python}")
    return time.perf_counter() - began, usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024


def compare(pythons, command, folder, rounds):
    """Return the medians for each version. The first round fills the caches and is not counted."""
    samples = [[] for _ in pythons]
    for _ in range(rounds + 1):
        for python, sample in zip(pythons, samples, strict=True):
            if command in EDITED:
                with (folder / "mine" / "scenario.yaml").open("a", encoding="utf-8") as file:
                    file.write("# an edit\n")
            sample.append(measure(python, command, folder))
    return [[median(values) for values in zip(*sample[1:], strict=True)] for sample in samples]


def main():
    """Print a row for each command."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("other_python", type=os.path.abspath)
    parser.add_argument("--rounds", type=int, default=7)
    options = parser.parse_args()
    print(f"{'this version, other version, ratio':58}{'elapsed s':>20}{'CPU s':>20}{'MB':>20}")
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        shutil.copytree(ROOT / "scenarios" / "real-timeline", folder / "mine")
        for command in (*REPEATED, *EDITED):
            ours, theirs = compare((sys.executable, options.other_python), command, folder, options.rounds)
            cells = (f"{new:8.3g}{old:6.3g}{new / old:6.2f}" for new, old in zip(ours, theirs, strict=True))
            print(f"{'edited' if command in EDITED else 'repeated':9}{command:49}{''.join(cells)}", flush=True)


if __name__ == "__main__":
    main()
