"""How many instructions a run takes, and in which rules: the same number on a busy machine as on a quiet one.

    python tests/bench/bench_instructions.py [--crises drawn] [--apart] [--runs 20] [--most 25]

The compiled rules become a program of C that lives runs without Python, and valgrind counts what it does: gcc and valgrind
have to be there. A rule that was written into its caller counts as the caller; with `--apart` none is, which is dearer and
tells them all. Time also hangs on memory and on branches that are guessed wrong: for that, run versions in turn and take the
quickest of many short rounds.

The compiler does without LLVM's optimisation level 3 for the linked program, pointer alias information, branch weights, aligned
branches and huge memory pages, because each gains at most 3% in speed.
"""

import argparse
import re
import subprocess
import tempfile
from collections import Counter
from pathlib import Path

import numpy as np

from sim.rules.compiler import llvm
from sim.rules.compiler.program import Program, find_program, link
from sim.rules.engine.compiling import compiled_program, ensure_ir_cached, entries, package_rules
from sim.rules.engine.day import TO_BE_DRAINED, begin, simulate_until
from sim.scenario.build import Start, build
from sim.scenario.load import load

RINGS = ("chronicle", "rulings")
SOURCE = """
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
typedef long long Word;
int BEGIN(void*, void*, void*, void*);
int LIVE(void*, void*, void*, void*, Word, Word);
double numba_ldexp(double x, int power) { return ldexp(x, power); }
double numba_frexp(double x, int *power) { return frexp(x, power); }
static Word world[WORLD / 8], start[WORLD / 8], setting[SETTING / 8], tables[2][DIRECTORY];
static void take(const char *name, void *into, size_t bytes) {
    FILE *file = fopen(name, "rb");
    if (!file || fread(into, 1, bytes, file) != bytes) exit(1);
}
void lived(void) {
    Word answer = 0, *now = world;
    void *error = 0;
    BEGIN(&answer, &error, tables[0], tables[1]);
    do {
        LIVE(&answer, &error, tables[0], tables[1], now[LAST_DAY] + 1, 0);
        now[CHRONICLE_DRAINED] = now[CHRONICLE_WRITTEN];
        now[RULINGS_DRAINED] = now[RULINGS_WRITTEN];
    } while (answer == TO_BE_DRAINED);
}
int main(void) {
    take("world", start, WORLD), take("setting", setting, SETTING), take("tables", tables, sizeof tables);
    for (int row = 0; row < DIRECTORY; row += 6) tables[0][row] += (Word)world, tables[1][row] += (Word)setting;
    for (int seed = 1; seed <= RUNS; seed++) {
        memcpy(world, start, WORLD);
        world[SEED] = seed;
        lived();
    }
    return 0;
}
"""
"""Lives some runs of a start. `now` is the first table of a world."""


def apart() -> Program:
    """The rules of a run, none written into another."""
    wanted = entries()
    ensure_ir_cached(wanted)
    for rule in package_rules():
        rule.is_seldom = True
    return link({entry.key: entry.kinds for entry in wanted})


def written(start: Start, program: Program, runs: int, folder: Path) -> list[str]:
    """Write what the program of C needs into a folder. Returns the names that the compiler is to know."""
    world, setting = start.space.world, start.setting
    start.space.buffer.tofile(folder / "world")
    start.setting_buffer.tofile(folder / "setting")
    directories = [world._directory.copy(), setting._directory.copy()]
    for directory, buffer in zip(directories, (start.space.buffer, start.setting_buffer), strict=True):
        directory[:, 0] -= np.uint64(buffer.ctypes.data)
    rows = max(map(len, directories))
    np.stack([np.pad(directory, ((0, rows - len(directory)), (0, 0))) for directory in directories]).tofile(folder / "tables")
    (folder / "rules.o").write_bytes(llvm.translated(program.bitcode, any_processor=True))  # valgrind knows no AVX-512
    (folder / "runs.c").write_text(SOURCE)
    symbols = {rule: symbol for rule, _, _, symbol in program.doors}
    fields = ("seed", "last_day", *(f"{ring}_{what}" for ring in RINGS for what in ("written", "drained")))
    known = {field.upper(): world.now.dtype.names.index(field) for field in fields}
    known |= {"WORLD": start.space.buffer.nbytes, "SETTING": start.setting_buffer.nbytes, "DIRECTORY": rows * 6, "RUNS": runs}
    known |= {"BEGIN": symbols[begin.key], "LIVE": symbols[simulate_until.key], "TO_BE_DRAINED": TO_BE_DRAINED}
    return [f"-D{name}={value}" for name, value in known.items()]


def counted(lines: list[str]) -> Counter[str]:
    """The instructions of each function, without what it called, from a file of callgrind."""
    found: Counter[str] = Counter()
    names: dict[str, str] = {}
    function, is_call = "", False
    for line in lines:
        if line.startswith("fn="):
            number, _, name = line[3:].partition(" ")
            function = names.setdefault(number, name)
        elif line.startswith(("cfn=", "cfi=", "cob=")):
            number, _, name = line[4:].partition(" ")
            if line.startswith("cfn="):
                names.setdefault(number, name)
        elif line.startswith("calls="):
            is_call = True
        elif re.match(r"[\d+*-]", line):
            found[function] += 0 if is_call else int(line.split()[1])
            is_call = False
    return found


def rule_of(symbol: str) -> str:
    """The name of a rule with its module, from what valgrind makes of its symbol."""
    return re.sub(r"::_?[0-9a-f]{16}.*", "", symbol).replace("::", ".")


def main() -> None:
    """Count and print."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--scenario", default="real-timeline")
    parser.add_argument("--crises", default="scripted")
    parser.add_argument("--apart", action="store_true", help="write no rule into its caller")
    parser.add_argument("--runs", type=int, default=20)
    parser.add_argument("--most", type=int, default=25, help="how many rules are listed")
    asked = parser.parse_args()
    start = build(load(asked.scenario), crises=asked.crises)
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        program = apart() if asked.apart else find_program() or compiled_program()
        known = written(start, program, asked.runs, folder)
        subprocess.run(["gcc", "-O1", "-no-pie", *known, "runs.c", "rules.o", "-o", "runs", "-lm"], cwd=folder, check=True)
        command = ["valgrind", "--tool=callgrind", "--toggle-collect=lived", "--callgrind-out-file=counts", "./runs"]
        subprocess.run(command, cwd=folder, check=True, capture_output=True)
        found = counted((folder / "counts").read_text().splitlines())
    total = sum(found.values())
    print(f"{asked.scenario}, crises {asked.crises}: {total / asked.runs / 1e6:.2f} million instructions a run")
    for symbol, count in found.most_common(asked.most):
        print(f"{100 * count / total:5.1f} %  {rule_of(symbol)}")


if __name__ == "__main__":
    main()
