"""Give the scenarios of a comparison one period and the same neighbours, or say that their counts cover different periods."""

from collections.abc import Mapping, Sequence
from pathlib import Path

from sim.experiments.batch.metadata_reader import read_summary
from sim.experiments.batch.parquet import read_table
from sim.scenario.load import examine, load_for_runs
from sim.scenario.merging.neighbours import entry_override, waiting_states
from sim.scenario.merging.what_if import is_start_written
from sim.scenario.reader.discovery import find


def aligning_overrides(worlds: Sequence[tuple[str, Sequence[str]]]) -> list[list[str]]:
    """Return, for each scenario with its overrides, the further overrides that give it the others' period and neighbours.

    A scenario whose file has no `start` gets the others', unless events of its author would then be in the past. A parent runs on
    to the last day of its longest variant. A neighbour that only others name enters with its shipped values.

    Raises:
        ScenarioError: A scenario or one of its own overrides is invalid.
    """
    loaded = [load_for_runs(world, overrides) for world, overrides in worlds]
    scenarios, named = [one.scenario for one in loaded], dict.fromkeys(code for one in loaded for code in one.written.neighbours)
    parents = [{one.file.resolve() for one in examine(*world, is_played=False).layers[:-1] if one.file} for world in worlds]
    starts, found = {one.scenario.start for one in loaded if is_start_written(one.written)}, []
    starts = starts or {*sorted(scenario.start for scenario in scenarios if scenario.start)[:1]}
    for (world, overrides), scenario, own in zip(worlds, scenarios, loaded, strict=True):
        absent = (code for code in named if code in waiting_states(own.written) and code not in scenario.states)
        entries = [entry_override(code) for code in absent]
        variants = (one.span for one, files in zip(scenarios, parents, strict=True) if find(world).resolve() in files)
        last = max((span.last for span in variants if span.first == scenario.span.first), default=scenario.span.last)
        has_own_end = any(override.startswith("span") for override in overrides)
        more = [*entries, f"span.to={last}"] if last > scenario.span.last and not has_own_end else entries
        if len(starts) == 1 and scenario.start not in starts and not is_start_written(own.written):
            later = [*more, f"start={next(iter(starts))}"]
            tried = examine(world, (*overrides, *later), is_played=False)
            more = later if tried.loaded is not None and all(fault.key != "before-start" for fault in tried.faults) else more
        found.append(more)
    return found


def period_warning(folders: Mapping[str, Path]) -> str:
    """Return a warning if some finished batches, given by name, do not all cover the same days; otherwise ""."""
    firsts = {name: (read_summary(folder) or {}).get("first_day") for name, folder in folders.items()}
    lasts = {name: read_table(folder / "runs.parquet", ["last_day"])["last_day"].max() for name, folder in folders.items()}
    if len({*firsts.values()} - {None}) <= 1 and len({*lasts.values()}) == 1:
        return ""
    periods = "; ".join(f"{name} {f'from {firsts[name]} ' if firsts[name] else ''}to {lasts[name]}" for name in folders)
    return f"counts cover different periods ({periods}). To compare like with like, give them one `start` and one `span`."
