"""Which lines of `sim` does the default test run miss, and which of the other tests reach them?

    python tests/bench/gate/line_map.py record FOLDER [PYTEST OPTIONS]    run the tests; needs Python 3.12 or later
    python tests/bench/gate/line_map.py report FOLDER                     compare the tiers as they are marked now

Recording needs an editable installation. Compiled functions are seen only where a test runs them as plain Python.
"""

import json
import os
import shutil
import subprocess
import sys
import sysconfig
from collections import defaultdict
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]
TIERS = {"default": [], "extended": ["--extended"], "release": ["--release"]}
SHOWN = 25


def record(folder, options):
    folder.mkdir(parents=True, exist_ok=True)
    # A .pth file also reaches the child processes that get a PYTHONPATH of their own.
    hook = Path(sysconfig.get_path("purelib"), "line_recorder.pth")
    hook.write_text(
        f"import os, sys; 'LINE_MAP_FOLDER' in os.environ and (sys.path.append({str(HERE)!r}), __import__('line_recorder'))"
    )
    environment = os.environ | {"LINE_MAP_FOLDER": str(folder), "LINE_MAP_PACKAGE": str(ROOT / "sim")}
    try:
        done = subprocess.run([sys.executable, "-m", "pytest", "-p", "line_recorder", *options], cwd=ROOT, env=environment)
    finally:
        hook.unlink()
    shutil.copy(ROOT / "build" / "cpu_times.json", folder)
    return done.returncode


def read_map(folder):
    """Return the lines (`file:number`) that each test reaches, and each test's CPU seconds."""
    reached = defaultdict(set)
    for path in folder.glob("*.txt"):
        for line in path.read_text(encoding="utf-8").splitlines():
            if line.startswith("#"):
                lines = reached[line[1:]]
            elif line.rpartition(".py:")[2].isdigit():  # a test that limits a child's disk space can cut a line short
                lines.add(sys.intern(line))
    return reached, json.loads((folder / "cpu_times.json").read_text(encoding="utf-8"))


def collect_tests(*options):
    """Return the ids of the tests that pytest would run with these options."""
    command = [sys.executable, "-m", "pytest", "--collect-only", *options]
    lines = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=True).stdout.splitlines()
    return {line for line in lines if line.startswith("tests/") and "::" in line}


def collect_tiers():
    """Return the first tier that runs each test. Those that need a program count as extended."""
    return {test: tier for tier in reversed(TIERS) for test in collect_tests(*(TIERS[tier] or ["-m", "not needs"]))}


def report(folder):
    (reached, seconds), tiers = read_map(folder), collect_tiers()
    covered, everything = set(reached["collect"]), set().union(*reached.values())
    for tier in TIERS:
        tests = [test for test in seconds if tiers.get(test) == tier]
        new = sorted(((len(reached[test] - covered), test) for test in tests), reverse=True)
        covered.update(*(reached[test] for test in tests))
        print(
            f"{tier}: {len(tests):,} tests, {sum(map(seconds.get, tests)):.0f} s; {len(covered):,} of {len(everything):,} lines"
        )
        for count, test in new[:SHOWN] if tier != "default" else ():
            print(f"{count:6} new lines {seconds[test]:5.1f} s  {test}")


if __name__ == "__main__":
    match sys.argv[1:]:
        case ["record", name, *pytest_options]:
            sys.exit(record(Path(name).resolve(), pytest_options))
        case ["report", name]:
            report(Path(name))
        case _:
            sys.exit(__doc__)
