"""Seed random faults, and report the first tier of tests that catches each.

    python tests/bench/gate/seeded_faults.py FOLDER [--faults 20] [--seed 1] [--jobs 2]

FOLDER is a line map of the present sources (`line_map.py record FOLDER --release`). A fault reverses a comparison, a condition, a
sign or a truth value. The packages take turns. Only lines that a test outside the default run reaches are chosen, because nowhere
else can that run catch less, and only those that few tests reach. The tests that reach the line run in a copy of the checkout.
Faults that no tier catches are listed, and do not count towards `--faults`. Exits with 1 if the default run misses another.
"""

import argparse
import ast
import itertools
import os
import random
import shutil
import subprocess
import sys
import tempfile
from collections import Counter, defaultdict
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple

from line_map import ROOT, TIERS, collect_tiers, read_map

from sim.compiler.sources import rule_sources

MOST_SECONDS = 30.0
"""The most CPU time of all tests that reach a chosen line. A fault that survives costs this much."""
OPPOSITES = {
    ast.Eq: ast.NotEq, ast.NotEq: ast.Eq, ast.Lt: ast.GtE, ast.GtE: ast.Lt, ast.Gt: ast.LtE, ast.LtE: ast.Gt, ast.In: ast.NotIn,
    ast.NotIn: ast.In, ast.Is: ast.IsNot, ast.IsNot: ast.Is, ast.And: ast.Or, ast.Or: ast.And, ast.Add: ast.Sub, ast.Sub: ast.Add,
}  # fmt: skip


class Fault(NamedTuple):
    file: str
    line: int
    old: str
    new: str
    source: bytes


def reverse(node):
    """Return the source of an expression with its meaning reversed, or None if it has no opposite."""
    match node:
        case ast.Compare(ops=[operator]):
            return ast.unparse(ast.Compare(node.left, [OPPOSITES[type(operator)]()], node.comparators))
        case ast.BoolOp():
            return ast.unparse(ast.BoolOp(OPPOSITES[type(node.op)](), node.values))
        case ast.BinOp(op=ast.Add() | ast.Sub()):
            return ast.unparse(ast.BinOp(node.left, OPPOSITES[type(node.op)](), node.right))
        case ast.UnaryOp(op=ast.Not()):
            return ast.unparse(node.operand)
        case ast.Constant(value=bool()):
            return str(not node.value)
    return None


def seed_fault(place, chance):
    """Return a fault on the line `file:number`, or None if it has nothing to reverse."""
    file, _, number = place.partition(":")
    lines = (ROOT / "sim" / file).read_bytes().splitlines(keepends=True)
    nodes = [node for node in ast.walk(ast.parse(b"".join(lines))) if isinstance(node, ast.expr)]
    nodes = [node for node in nodes if node.lineno == node.end_lineno == int(number) and reverse(node)]
    if not nodes:
        return None
    node = chance.choice(nodes)
    line = lines[node.lineno - 1]
    lines[node.lineno - 1] = line[: node.col_offset] + f"({reverse(node)})".encode() + line[node.end_col_offset :]
    return Fault(file, node.lineno, ast.unparse(node), reverse(node), b"".join(lines))


def draw_faults(places, chance):
    """Yield faults on some of these lines, from one package after the other."""
    by_package = defaultdict(list)
    for place in chance.sample(sorted(places), len(places)):
        by_package[place.partition("/")[0].partition(".")[0]].append(place)
    faults = [filter(None, (seed_fault(place, chance) for place in lines)) for lines in by_package.values()]
    yield from filter(None, itertools.chain.from_iterable(itertools.zip_longest(*faults)))


def find_catching_tier(fault, tests, tiers):
    """Return the first tier in which one of the tests fails, and that test; or `none`."""
    with tempfile.TemporaryDirectory() as name:
        copy = shutil.copytree(ROOT, Path(name, "copy"), ignore=shutil.ignore_patterns(".git", ".venv", "build", "out"))
        (copy / "sim" / fault.file).write_bytes(fault.source)
        for tier in TIERS:
            if chosen := [test for test in tests if tiers[test] == tier]:
                command = [
                    sys.executable,
                    "-m",
                    "pytest",
                    "--release",
                    "-x",
                    "--tb=no",
                    "-rfE",
                    "--basetemp",
                    f"{name}/tests",
                    *chosen,
                ]
                environment = os.environ | {"PYTHONPATH": str(copy)}
                try:
                    done = subprocess.run(
                        command, cwd=copy, env=environment, capture_output=True, text=True, timeout=4 * MOST_SECONDS
                    )
                except subprocess.TimeoutExpired:
                    return tier, "a test hangs"
                if failures := [line.split()[1] for line in done.stdout.splitlines() if line.startswith(("FAILED ", "ERROR "))]:
                    return tier, failures[0]
                if "ERROR: not found" in done.stderr:
                    return "none", "the fault changes which cases exist"
                assert done.returncode == 0, done.stdout + done.stderr
    return "none", ""


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=Path)
    parser.add_argument("--faults", type=int, default=20)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--jobs", type=int, default=2)
    options = parser.parse_args()
    (reached, seconds), tiers, tests_at = read_map(options.folder), collect_tiers(), defaultdict(list)
    for test in sorted(seconds.keys() & tiers.keys(), key=seconds.get):
        for place in reached[test]:
            tests_at[place].append(test)
    compiled = {path.relative_to(ROOT / "sim").as_posix() for path in rule_sources()}
    places = [
        place
        for place, tests in tests_at.items()
        if place.partition(":")[0] not in compiled
        and any(tiers[test] != "default" for test in tests)
        and sum(map(seconds.get, tests)) <= MOST_SECONDS
    ]
    print(f"choosing among {len(places):,} of {len(tests_at):,} lines", flush=True)
    faults, counts = draw_faults(places, random.Random(options.seed)), Counter()

    def judge(fault):
        return fault, *find_catching_tier(fault, tests_at[f"{fault.file}:{fault.line}"], tiers)

    with ThreadPoolExecutor(options.jobs) as pool:
        while batch := [*itertools.islice(faults, options.faults - counts.total() + counts["none"])]:
            for fault, tier, test in pool.map(judge, batch):
                counts[tier] += 1
                print(f"{tier:8} sim/{fault.file}:{fault.line}: {fault.old[:60]} -> {fault.new[:60]}  {test}", flush=True)
    print(", ".join(f"{tier}: {counts[tier]}" for tier in (*TIERS, "none")))
    return int(counts["extended"] + counts["release"] > 0)


if __name__ == "__main__":
    sys.exit(main())
