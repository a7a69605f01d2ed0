"""Score the hindcast of fights in this checkout against that of another, fight by fight.

    python tests/bench/paired_fights.py OTHER_CHECKOUT [--development]

Lower log scores are better. `--development` leaves out the held-out fights, for use while the rules are being changed.
"""

import argparse
import json
import os
import subprocess
import sys
from pathlib import Path

import numpy as np

from sim.experiments.hindcast.scores import paired_losses, scored

PROGRAM = """
import json, sys
from bench.measures.fights import fights
print(json.dumps([(one.ended, one.shares.tolist()) for one in fights(sys.argv[1] == "held out", True, 1000)]))
"""


def forecasts(checkout, sample):
    """Return the recorded outcomes and a checkout's forecasts."""
    environment = os.environ | {"PYTHONPATH": f"{checkout}{os.pathsep}{checkout / 'tests'}"}
    output = subprocess.check_output([sys.executable, "-c", PROGRAM, sample], cwd=checkout, env=environment)
    return map(np.array, zip(*json.loads(output), strict=True))


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("other", type=Path)
    parser.add_argument("--development", action="store_true")
    arguments = parser.parse_args()
    for sample in ("development",) if arguments.development else ("held out", "development"):
        (ended, own), (_, other) = (forecasts(one.resolve(), sample) for one in (Path(__file__).parents[2], arguments.other))
        ids = [str(index) for index in range(len(ended))]
        here, there = (scored("", one, ended, (), ids, ranks=False).log.value for one in (own, other))
        mean, low, high = paired_losses(own, other, ended, ids)[0][1:]
        print(f"{len(ended)} {sample}: {here:.3f} against {there:.3f}, difference {mean:+.3f} [{low:+.3f}, {high:+.3f}]")
        for index in np.flatnonzero(abs(own - other).max(axis=1) > 0.05):
            here, there = own[index, ended[index]], other[index, ended[index]]
            print(f"  fight {index}: chance of its recorded end {here:.2f} against {there:.2f}")


if __name__ == "__main__":
    main()
