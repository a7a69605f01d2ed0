"""What a variant changes, as far as a batch without its parent can tell, and what becomes of the states that it names."""

import os
from pathlib import Path
from typing import Any

import polars as pl

from sim.experiments.batch.parquet import column_names, scan_table
from sim.narration.event_labels import describe_change
from sim.scenario.load import LoadedScenario
from sim.scenario.merging.levers import LEVER_EVENTS
from sim.scenario.merging.state_mentions import mentions_in
from sim.scenario.models.schema import Scenario
from sim.scenario.own_entries import written_paths
from sim.scenario.reader.discovery import shipped_id

Data = dict[str, Any]
MOST_STATES = 2
SETTINGS = {"states": "the data of states", "pairs": "relations", "organisations": "the alliance", "parameters": "parameters"}
"""The sections that a variant may change without an event, in words."""
LEVERS = {"covers": "what the treaty covers", "voting": "the voting rule", "force": "the rapid reaction force"}


def describe_variant(loaded: LoadedScenario) -> Data:
    """Return a variant's `parent`, its `changes` in words, their `states`, and the days `since` and `until`; {} for a world.

    `events` are those that an author expects to happen.
    """
    written, scenario = loaded.written, loaded.scenario
    own = written.origins[()][0].data
    if not written.variants or not (parents := own.get("extends")):
        return {}
    paths = written_paths(loaded, written.variants[0], ("events", *SETTINGS))
    events = [name for name in scenario.events if ("events", name) in paths and name not in LEVER_EVENTS.values()]
    events.sort(key=lambda name: scenario.events[name].at or scenario.span.last)
    changes = [describe_change(scenario, name) for name in events if name not in written.never]
    changes += [f"without {path.partition('.')[2] or path}" for path in own.get("remove") or () if path.startswith("events.")]
    changes += [words for lever, words in LEVERS.items() if lever in own]
    changes += [words for section, words in SETTINGS.items() if any(path[0] == section for path in paths)]
    effects = (written.value(("events", name, "do")) for name in events)
    named = [mention.word for node in effects for mention in mentions_in(node, ("events", "", "do"))]
    named += [state for state in scenario.states if ("states", state) in paths]
    is_shipped = not loaded.overrides and loaded.file is not None and shipped_id(loaded.file) is not None
    days = [day for name in events if (day := scenario.events[name].at)]
    parent = parents if isinstance(parents, str) else parents[0]
    if Path(parent).is_absolute() and loaded.file is not None:  # it would show the user's folders
        parent = Path(os.path.relpath(Path(parent).resolve(), loaded.file.parent.resolve())).as_posix()
    return {
        "parent": parent,
        "changes": changes,
        "events": [] if is_shipped else [name for name in events if name not in written.never and not _is_off(scenario, name)],
        "since": max(min(days, default=scenario.first_day), scenario.first_day).isoformat(),
        "until": scenario.span.last.isoformat(),
        "members": [*scenario.organisations[scenario.focus].members],
        "states": [state for state in dict.fromkeys(named) if state in scenario.states][:MOST_STATES],
    }


def _is_off(scenario: Scenario, event: str) -> bool:
    return str(scenario.events[event].requires).lower() == "false"


def count_fortunes(folder: Path, variant: Data) -> dict[str, Data]:
    """Return for each of a variant's states the runs in which it is a `member` at the end, and `attacked` after the change."""
    runs, crises = (scan_table(folder / f"{name}.parquet").filter(~pl.col("faulted")) for name in ("runs", "crises"))
    wars = crises.filter(pl.col("date") >= pl.lit(variant["since"]).str.to_date(), kind="aggression")
    return {
        state: {
            "member": runs.select(pl.col(f"member_{state}").sum()).collect().item(),
            "attacked": wars.filter(target=state).select(pl.col("seed").n_unique()).collect().item(),
        }
        for state in variant["states"]
        if f"member_{state}" in column_names(folder / "runs.parquet")
    }
