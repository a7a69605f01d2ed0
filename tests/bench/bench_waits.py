"""The CPU time of three common uses, as a ratio to that of another checkout, such as one of 0.7.0. Both have warm caches.

python tests/bench/bench_waits.py OTHER_CHECKOUT [ballot] [what-if] [loop]

The reruns at other assumed sizes are left out.
"""

import os
import resource
import subprocess
import sys
import tempfile
from pathlib import Path

FILES = {
    "war.yaml": "format: 8\nextends: real-timeline\nstart: 2023-03-01\nevents:\n"
    "  invasion: {at: 2023-05-01, crisis: {kind: aggression, target: TJK, by: AFG, men: 30000}}\n",
    "liberal.yaml": "format: 8\nextends: real-timeline\nevents:\n"
    "  turn: {at: 2000-03-26, do: [{leader: {state: RUS, name: Another, character: liberal}}]}\n",
}
BEGIN = """
import importlib.util, random, sys
from sim import lab
from sim.cli import main
if importlib.util.find_spec("sim.experiments.grid"):
    importlib.import_module("sim.experiments.grid.sizes").SPARE = 0.0
"""
USES = {
    "ballot": "main(['compare', 'real-timeline', '--ballot', '--out', sys.argv[1]])",
    "what-if": "main(['batch', 'liberal.yaml', '--out', sys.argv[1]])",
    "loop": "for men in random.sample(range(1000, 20000), 10):\n"
    "    lab.batch('war.yaml', runs=200, change=[f'units.ksor-98th-division.personnel={men}'])",
}


def cpu(checkout, use, folder):
    before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
    command = [sys.executable, "-c", BEGIN + USES[use], tempfile.mkdtemp(dir=folder)]
    subprocess.run(command, cwd=folder, env=os.environ | {"PYTHONPATH": str(checkout)}, check=True, capture_output=True)
    return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before


if __name__ == "__main__":
    checkouts = Path(sys.argv[1]).resolve(), Path(__file__).resolve().parents[2]
    with tempfile.TemporaryDirectory() as folder:
        for name, text in FILES.items():
            (Path(folder) / name).write_text(text, "utf-8")
        for use in sys.argv[2:] or USES:
            rounds = [[cpu(checkout, use, folder) for checkout in checkouts] for _ in range(int(os.environ.get("ROUNDS", 3)))]
            other, own = map(min, zip(*rounds, strict=True))
            print(f"{use}: {own / other:.2f} ({own:.1f} against {other:.1f} CPU s)")
