"""`python -m sim.scenario.ship FOLDER` parses the shipped worlds into a folder, which a wheel takes along (`packaging/`).

Why: parsing the real timeline is a third of the work of a first `check`, and every job of a cluster has an empty cache. Why not
in the repository, as the compiled rules are: this takes a second, not a minute, and would change with every word of a card.
"""

import sys
from contextlib import suppress
from pathlib import Path

from sim.scenario import kept
from sim.scenario.faults import ScenarioError
from sim.scenario.find import ENDINGS, scenario_folder


def ship(worlds: Path, folder: Path) -> None:
    """Write into a folder what is read from the files of the worlds in another. Raises OSError where that cannot be written.

    A file with a fault is left out: who reads it is told.
    """
    folder.mkdir(parents=True, exist_ok=True)
    for file in (*worlds.glob("*"), *worlds.glob("*/*")):
        if file.suffix in ENDINGS:
            with suppress(ScenarioError):
                kept.ship(file, folder)


if __name__ == "__main__":
    ship(scenario_folder(), Path(sys.argv[1]))
