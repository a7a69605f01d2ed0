"""What ordinary use of the Mesa model costs, in runs of a batch and beside the Mesa yardstick.

    python tests/bench/bench_mesa_use.py [--rounds 5] [--profile plain]

Each case builds a further `AllianceModel("real-timeline")` and takes it to its end. The cases take turns and count processor
time, so that a busy machine slows each alike.
"""

import argparse
import cProfile
import pstats
import runpy
import sys
from pathlib import Path

import mesa
import numpy as np

ROOT = Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT), str(ROOT / "tests")]

from bench.bench_yardstick import SCENARIO, agenda_of, spread, timed  # noqa: E402
from bench.yardstick import live  # noqa: E402

from sim.experiments.batch.worker import LocalWorker  # noqa: E402
from sim.model import AllianceModel  # noqa: E402
from sim.scenario.build import build  # noqa: E402
from sim.scenario.load import load  # noqa: E402

GRUDGE = runpy.run_path(str(ROOT / "docs" / "examples" / "agents" / "grudge.py"))["Grudge"]
END = "2025-01-01"


def plain(seeds):
    for seed in seeds:
        AllianceModel(SCENARIO, rng=seed).go_to(END)


def with_grudges(seeds):
    for seed in seeds:
        AllianceModel(SCENARIO, rng=seed, state_class=GRUDGE).go_to(END)


def stepped(seeds):
    mesa.batch_run(AllianceModel, {"scenario": SCENARIO, "rng": seeds}, max_steps=20_000, display_progress=False)


CASES = {"plain": (plain, 20), "grudge": (with_grudges, 4), "stepped": (stepped, 1)}
"""Each case with its models in a round."""


def main():
    """Measure and print."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--profile", choices=CASES, help="print where one case spends its time instead")
    wanted = parser.parse_args()
    start = build(load(SCENARIO))
    worker, agenda = LocalWorker(start), agenda_of(start)
    worker.live(np.arange(100, dtype=np.uint64))
    with_grudges([0])
    if wanted.profile:
        case, count = CASES[wanted.profile]
        with cProfile.Profile() as profile:
            case([*range(count)])
        pstats.Stats(profile).sort_stats("cumulative").print_stats(60)
        return
    seconds = {name: [] for name in ("batch", *CASES, "yardstick")}
    for turn in range(wanted.rounds):
        seconds["batch"].append(timed(worker.live, np.arange(100, dtype=np.uint64) + np.uint64(100 * turn)) / 100)
        for name, (case, count) in CASES.items():
            seconds[name].append(timed(case, [*range(100 * turn, 100 * turn + count)]) / count)
        seconds["yardstick"].append(timed(live, agenda, turn))
    for name, times in seconds.items():
        ratios = [own / run for own, run in zip(times, seconds["batch"], strict=True)]
        print(f"{name:10} ms {spread([1000 * one for one in times]):32} runs of a batch {spread(ratios)}")


if __name__ == "__main__":
    main()
