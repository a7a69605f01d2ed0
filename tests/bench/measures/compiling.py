"""What compiling costs: the first command after installing, a full compilation, and an edit of one function."""

import os
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from bench.measures.figure import ROOT, Figure, scaled, table

from sim.rules.engine.compiling import NOTICE

EDIT = ("sim/rules/dynamics/relations.py", "return share(", "return 1.0 * share(")
"""A file, and a change of a compiled function in it that leaves the results as they are."""
FULL = "A full compilation"
ARTICLE4 = ("-m", "sim.cli")


def time_command(copy: Path, cache: str, *arguments: str, may_compile: bool = True) -> tuple[str, str]:
    """Run Python in a copy of the program with a cache of its own. Return the elapsed and the CPU seconds.

    Raises:
        RuntimeError: The command fails, or compiles although it may not.
    """
    environment = os.environ | {"PYTHONPATH": str(copy), "ARTICLE4_CACHE": str(copy / cache), "ARTICLE4_HOME": str(copy / "home")}
    before = os.times()
    began = time.perf_counter()
    done = subprocess.run([sys.executable, *arguments], cwd=copy, env=environment, capture_output=True, text=True)
    elapsed, cpu = time.perf_counter() - began, sum(os.times()[2:4]) - sum(before[2:4])
    if done.returncode != 0:
        raise RuntimeError(done.stderr)
    if not may_compile and NOTICE in " ".join(done.stderr.split()):
        raise RuntimeError("the shipped program is stale: first run `python -m sim.rules.engine.build_bitcode`")
    return f"{elapsed:.1f}", f"{cpu:.1f}"


def measure_compiling(scale: float) -> dict[str, Figure]:
    """Time a batch in each state of the compiled code. The scale changes only the number of its runs."""
    runs = scaled(1000, scale)
    batch = (*ARTICLE4, "batch", "real-timeline", "--runs", str(runs), "--out")
    with tempfile.TemporaryDirectory() as folder:
        copy = Path(folder)
        for part in ("sim", "scenarios", "assets"):
            shutil.copytree(ROOT / part, copy / part, ignore=shutil.ignore_patterns("__pycache__"))
        subprocess.run([sys.executable, "-m", "compileall", "-q", "sim"], cwd=copy, check=True)  # as pip does
        run, game = (*ARTICLE4, "run", "real-timeline"), str(ROOT / "tests" / "bench" / "first_game.py")
        rows = [
            ("The first run after installing", *time_command(copy, "run", *run, may_compile=False)),
            ("The next run", *time_command(copy, "run", *run, may_compile=False)),
            ("The first frame of a game after installing", *time_command(copy, "game", game, may_compile=False)),
            ("The first batch after installing", *time_command(copy, "cache", *batch, "first", may_compile=False)),
            ("The next batch", *time_command(copy, "cache", *batch, "second", may_compile=False)),
        ]
        for program in (copy / "sim" / "rules" / "compiler").glob("*.program"):
            program.unlink()
        rows.append((f"{FULL}, and a batch", *time_command(copy, "empty", *batch, "third")))
        file, old, new = copy / EDIT[0], *EDIT[1:]
        file.write_text(file.read_text(encoding="utf-8").replace(old, new, 1), encoding="utf-8")
        rows.append(("Then one edited function, and one run", *time_command(copy, "empty", *run)))
        rows.append(("Then linking, and a batch", *time_command(copy, "empty", *batch, "fourth")))
    method = f"A batch is {runs:,} runs of the real timeline, in a copy of the program that starts with an empty cache."
    return {"compiling": Figure(table(("Step", "Elapsed s", "CPU s"), rows), method)}
