"""Assign the dear tests to tiers, so that the default run and `.ci/run` fit their time, and write `tests/gate/schedule.json`.

    python tests/bench/gate/schedule.py FOLDER

FOLDER is a line map (`line_map.py record FOLDER --release`). Cheap tests, unmeasured tests and those with a tier's marker
stay where they are. The others fill the budgets in this order: those that reach the most new lines for their time; one case of
every other test, cheapest first; the remaining cases.
"""

import heapq
import json
import sys
from pathlib import Path

from line_map import ROOT, collect_tests, read_map

from sim.compiler.sources import rule_sources

BUDGETS = {"default": 560.0, "extended": 10.0}
"""CPU seconds of the whole default run, and of the unmarked tests that `--extended` adds to it."""
CHEAP_SECONDS = 0.3
LEAST_LINES_PER_SECOND = 0.5


def rank_by_new_lines(tests, reached, seconds, covered):
    """Yield the tests that reach lines outside `covered`, best first, and add their lines to it."""
    heap = sorted((-len(reached[test] - covered) / seconds[test], test) for test in tests)
    while heap:
        _, test = heapq.heappop(heap)
        rate = len(reached[test] - covered) / seconds[test]
        if heap and rate < -heap[0][0]:
            heapq.heappush(heap, (-rate, test))
        elif rate >= LEAST_LINES_PER_SECOND:
            covered |= reached[test]
            yield test


def rank_by_cost(tests, seconds, running):
    """Return one case of each test function that has none among `running`, cheapest first, and then the other cases."""
    functions, first, repeats = {test.partition("[")[0] for test in running}, [], []
    for test in sorted(sorted(tests), key=seconds.get):
        (repeats if test.partition("[")[0] in functions else first).append(test)
        functions.add(test.partition("[")[0])
    return first + repeats


def main(folder):
    reached, seconds = read_map(folder)
    compiled = {path.relative_to(ROOT / "sim").as_posix() for path in rule_sources()}
    for lines in reached.values():  # most tests run these compiled, which the map cannot see
        lines -= {line for line in lines if line.partition(":")[0] in compiled}
    unmarked = collect_tests("tests", "-m", "not needs")
    dear = {test for test in unmarked if seconds.get(test, 0.0) >= CHEAP_SECONDS and str(ROOT) not in test}
    dear -= collect_tests("tests", "-m", "essential")
    fixed = unmarked - dear
    covered = reached["collect"].union(*(reached[test] for test in fixed))
    ranked = [*rank_by_new_lines(dear, reached, seconds, covered)]
    ranked += rank_by_cost(dear - {*ranked}, seconds, [*fixed, *ranked])
    room = BUDGETS | {"default": BUDGETS["default"] - sum(seconds.get(test, 0.0) for test in fixed), "release": float("inf")}
    schedule = {tier: [] for tier in room}
    for test in ranked:
        tier = next(tier for tier in room if seconds[test] <= room[tier])
        room[tier] -= seconds[test]
        schedule[tier].append(test)
    for tier, tests in schedule.items():
        print(f"{tier}: {len(tests)} dear tests, {sum(map(seconds.get, tests)):.0f} s")
    deferred = {tier: sorted(schedule[tier]) for tier in ("extended", "release")}
    (ROOT / "tests" / "gate" / "schedule.json").write_text(json.dumps(deferred, indent=1) + "\n", encoding="utf-8")


if __name__ == "__main__":
    main(Path(sys.argv[1])) if len(sys.argv) == 2 else sys.exit(__doc__)
