"""The time from an edit to its answer, as a ratio to another checkout: `python tests/bench/bench_author_loop.py OTHER_CHECKOUT`.

Each command runs as a process of its own, alternately in both checkouts, with this Python and its libraries. The README's
invasion is edited before each command. The table gives the medians of the CPU time. It needs a POSIX system, and both checkouts
need an up-to-date compiled program.
"""

import argparse
import os
import subprocess
import sys
import tempfile
from itertools import count
from pathlib import Path
from statistics import median

ROOT = Path(__file__).resolve().parents[2]
INVASION = """format: 7
extends: real-timeline
start: 2023-03-01
play: TJK
events:
  invasion: {at: 2023-05-01, crisis: {kind: aggression, target: TJK, by: AFG, men: %d}}
"""
COMMANDS = (
    "check invasion.yaml",
    "batch invasion.yaml --runs 10",
    "batch invasion.yaml --runs 1000",
    "batch real-timeline --runs 1000",
)
WARM_UP = "batch real-timeline --runs 4000 --jobs 1"
"""Long enough for the machine code to be optimised."""
EDITS = count(20_001)


def cpu_seconds(checkout: Path, command: str, folder: Path) -> float:
    """Edit the invasion, and return the CPU time of a command in a checkout."""
    (folder / "invasion.yaml").write_text(INVASION % next(EDITS), encoding="utf-8")
    environment = {key: value for key, value in os.environ.items() if key != "PYTHONDONTWRITEBYTECODE"}
    with tempfile.TemporaryDirectory() as out:
        words = [*command.split(), *(("--out", out) if command.startswith("batch") else ())]
        before = sum(os.times()[2:4])
        subprocess.run(
            [sys.executable, "-c", "import sys; from sim.cli import main; sys.exit(main())", *words],
            cwd=folder,
            env=environment | {"PYTHONPATH": str(checkout)},
            check=True,
            capture_output=True,
        )
        return sum(os.times()[2:4]) - before


def main() -> None:
    """Print one line for each command."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("other", type=Path)
    parser.add_argument("--rounds", type=int, default=9)
    given = parser.parse_args()
    checkouts = (ROOT, given.other.resolve())
    with tempfile.TemporaryDirectory() as name:
        for checkout in checkouts:
            for command in (WARM_UP, *COMMANDS[:2]):
                cpu_seconds(checkout, command, Path(name))
        for command in COMMANDS:
            rounds = [[cpu_seconds(checkout, command, Path(name)) for checkout in checkouts] for _ in range(given.rounds)]
            ours, theirs = map(median, zip(*rounds, strict=True))
            print(f"{command:34}{ours:6.2f} s against {theirs:5.2f} s: {median(a / b for a, b in rounds):.2f}", flush=True)


if __name__ == "__main__":
    main()
