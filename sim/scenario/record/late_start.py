"""Bring a scenario to the day on which its runs and games begin, by following the record until then."""

from functools import lru_cache
from pathlib import Path
from typing import TYPE_CHECKING

from sim.scenario.reader.discovery import find, shipped
from sim.scenario.record.recorded_decisions import Occasion, read_occasions
from sim.scenario.start import Start

if TYPE_CHECKING:
    from sim.scenario.load import LoadedScenario

RECORD = Path("record") / "decisions.yaml"
"""Path of the historical record, relative to a scenario's folder."""


@lru_cache(maxsize=4)
def past_of(world: str) -> tuple[Occasion, ...]:
    """Return a shipped scenario's record. A user's own is not read, because saves must load without its folder."""
    found = record_with_owner(world) if world in shipped() else None
    return () if found is None else read_occasions(found[0])


def record_beside(world: str) -> Path | None:
    """Return the path of a scenario's record, or None if there is no record."""
    record_and_owner = record_with_owner(world)
    return None if record_and_owner is None else record_and_owner[0]


def history_with(world: str, further: tuple[Occasion, ...]) -> tuple[Occasion, ...]:
    """Return the scenario's own record, if any, merged with `further`. Rows of `further` replace those with the same id."""
    own = record_beside(world)
    known = {one.id: one for one in (() if own is None else read_occasions(own))}
    return tuple((known | {one.id: one for one in further}).values())


def record_with_owner(world: str) -> tuple[Path, str] | None:
    """Return a scenario's record and the main file of the scenario that has it, which may be a parent; None without a record."""
    from sim.scenario.merging.extends import ReadContext, read_with_parents  # deferred: a cached start needs none of it
    from sim.scenario.reader.merged_source import included_files

    _, layers = read_with_parents(find(world), ReadContext(lambda section: False))
    for main in (layer.file for layer in reversed(layers) if layer.file is not None):
        for folder in dict.fromkeys(file.parent for file in (main, *included_files(main))):
            if (folder / RECORD).is_file():
                return folder / RECORD, str(main.absolute())
    return None


def at_start(first: Start) -> Start:
    """Return a built scenario on the morning of its `start`, or as it is if it has none.

    Raises:
        RecordError: The scenario cannot be simulated up to that day.
    """
    scenario = first.scenario
    if scenario.start is None:
        return first
    from sim.scenario.record.replay_record import as_recorded  # deferred, as above

    return as_recorded(first, past_of(scenario.record or scenario.id), scenario.start)


def build_at_start(loaded: "LoadedScenario", *, crises: str = "scripted", uncertain: int = 0) -> Start:
    """Return the state from which a scenario's runs begin. Arguments and errors are those of `build` and `at_start`."""
    from sim.scenario.build import build  # deferred, as above

    return at_start(build(loaded, crises=crises, uncertain=uncertain))
