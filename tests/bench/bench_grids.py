"""What a grid costs beside its runs, as ratios of CPU time in one process, and its memory at two sizes.

python tests/bench/bench_grids.py [designs] [worlds] [memory]

The reruns at other assumed sizes are left out. They add at most a third to the runs.
"""

import resource
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import numpy as np

from sim import lab
from sim.experiments.batch.worker import LocalWorker
from sim.experiments.grid import sizes
from sim.experiments.sweep.worker import PointSimulator
from sim.scenario.load import load
from sim.scenario.record.late_start import build_at_start

WAR = """format: 9
extends: real-timeline
start: 2023-03-01
events:
  invasion: {at: 2023-05-01, crisis: {kind: aggression, target: TJK, by: AFG, men: 30000}}
"""
WORLDS = ("real-timeline", "siberia", "preserved-ussr")


def cpu(work):
    times = []
    for _ in range(3):
        began = time.process_time()
        work()
        times.append(time.process_time() - began)
    return min(times)


def cpu_of_runs(world, change, runs):
    worker = LocalWorker(PointSimulator.of(build_at_start(load(world, [change])), None, []).opening)
    return cpu(lambda: worker.live(np.arange(1, runs + 1, dtype=np.uint64)))


def forces(count):
    return "force=" + ",".join(str(10_000 + 100 * place) for place in range(count))


def designs(war):
    few, many = (cpu(lambda count=count: lab.sweep(war, vary=[forces(count)], runs=200, jobs=1)) for count in (2, 10))
    print(f"a further design of a war: {(many - few) / 8 / cpu_of_runs(war, 'force=10500', 200):.1f} times its 200 runs")


def worlds(_war):
    whole = cpu(lambda: lab.sweep(WORLDS, vary=["voting=consensus,ballot"], runs=300, jobs=1))
    runs = sum(cpu_of_runs(world, f"voting={rule}", 300) for world in WORLDS for rule in ("consensus", "ballot"))
    print(f"three worlds by two rules: {whole / runs:.1f} times their runs")


def memory(war):
    for count in (6, 600):
        sweep = ["sweep", war, "--vary", forces(count), "--runs", "10", "--quiet", "--out", war.with_name(f"cells-{count}")]
        subprocess.run([sys.executable, "-m", "sim.cli", *sweep], check=True, stdout=subprocess.DEVNULL)
        print(f"{count} cells: {resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss / 1024:.0f} MB")


if __name__ == "__main__":
    sizes.SPARE = 0.0
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder) / "war.yaml"
        file.write_text(WAR, "utf-8")
        for measure in (memory, designs, worlds):  # memory is first, as a child's peak starts at the size of its parent
            if not sys.argv[1:] or measure.__name__ in sys.argv[1:]:
                measure(file)
