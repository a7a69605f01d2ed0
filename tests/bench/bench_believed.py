"""What an expert would laugh at, counted: in how many of a hundred runs each happens, and in how many it may.

python tests/bench/bench_believed.py [--runs 1000]
"""

import argparse
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT), str(ROOT / "tests")]

from end_to_end.features.believed import WORLDS, shares  # noqa: E402


def main() -> int:
    """Print the table; 1 where something is read in more runs than it may be."""
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--runs", type=int, default=1000)
    runs, back = parser.parse_args().runs, 0
    print("share of runs | what is read | what is right | at most, or why it stays\n--- | --- | --- | ---")
    for world in WORLDS:
        for one, share in shares(world, runs):
            back += one.is_back(share)
            bound = one.answer or f"{100 * one.at_most:.0f} %{', exceeded' if one.is_back(share) else ''}"
            print(f"{100 * share:.1f} % | {one.what} | {one.right} | {bound}")
    return 1 if back else 0


if __name__ == "__main__":
    sys.exit(main())
