"""The files of a world that are new to the cache, parsed by a second process while a command is still being loaded.

It only fills the cache folder, beginning with the file that is read last; the command reads as it always does.
"""

import os
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

from sim.scenario import kept
from sim.scenario.extends import files_of
from sim.scenario.faults import ScenarioError
from sim.scenario.find import find
from sim.scenario.packed import is_packed


def read_ahead(words: Iterable[str]) -> None:
    """Parse and keep the files that are missing in the cache, of the scenarios that some words of a command line name.

    A packed world is left alone: both processes would unpack it.
    """
    if not kept.is_shared():
        return
    for word in words:
        if os.path.isfile(word) and is_packed(Path(word)):
            continue
        with suppress(ScenarioError):  # an option or its value, or a fault that is told by who reads the scenario
            for file in reversed([*files_of(find(word))]):
                if kept.is_missing(file):
                    kept.read(file)
