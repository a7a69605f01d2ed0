"""The copy of its scenario that a result folder holds, so that it does not depend on files that change later."""

from collections.abc import Mapping
from pathlib import Path

from sim.experiments.batch.layout import SCENARIO_COPY
from sim.scenario.build import with_reference
from sim.scenario.load import LoadedScenario
from sim.scenario.merging.resolve import Resolved
from sim.utils.input_files import is_input
from sim.utils.own_files import write_output

GAME_ONLY = ("cards", "record")
"""Sections that no batch reads, unless it follows the record to a `start`.

Bookmarks are kept, because their goals are part of the built scenario and its digest.
"""


def flat_scenario(loaded: LoadedScenario) -> bytes:
    """Return a scenario as one YAML file: parents merged, overrides applied, with its reference, without `GAME_ONLY`."""
    return _WithoutGame(with_reference(loaded).written, (), ()).text().encode()


class _WithoutGame(Resolved):
    @property
    def data(self) -> dict[str, object]:
        data = super().data
        return {key: value for key, value in data.items() if key not in GAME_ONLY or (key == "record" and "start" in data)}


def write_copy(folder: Path, files: Mapping[str, bytes]) -> None:
    """Write scenario files, given by relative path, into a result folder. Raises OSError."""
    for name, content in files.items():
        path = folder / SCENARIO_COPY / name
        path.parent.mkdir(parents=True, exist_ok=True)
        if not is_input(path):  # the same results are resumed from their own copy
            write_output(path, content, "scenario copy")
