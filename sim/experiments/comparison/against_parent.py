"""What a variant changes, from a few pairs of runs with its parent: the short comparison that the command `batch` stores."""

from collections.abc import Collection, Iterator, Sequence
from pathlib import Path
from typing import Any

import numpy as np
import polars as pl

from sim.experiments.batch.crisis_outcomes import shared_titles
from sim.experiments.batch.measures import scenario_questions
from sim.experiments.batch.parquet import scan_table
from sim.experiments.batch.request import FORMAT
from sim.experiments.batch.serialisation import as_data
from sim.experiments.comparison.chain import Pair, consequences
from sim.experiments.comparison.changes import changed_events, scenario_changes
from sim.experiments.comparison.differences import DerivedOutcomes, RunTable, compare_runs
from sim.experiments.comparison.findings import labels_of
from sim.experiments.comparison.milestones import MOVED, OTHER, MilestoneReader
from sim.experiments.comparison.story.evidence import evidence, read_pair
from sim.experiments.sweep.worker import PointSimulator
from sim.scenario.build import Start
from sim.scenario.models.series import number

Data = dict[str, Any]
PARENT, VARIANT = "parent", "variant"
AT_A_TIME = 50
"""The parent's runs whose raw results are in memory together."""


def compare_with_parent(parent: Start, variant: Start, folder: Path, summary: Data, pairs: int) -> Data:
    """Compare the first runs of a finished batch with the same seeds of its parent. No cause is traced.

    Args:
        parent: The parent, over the variant's period.
        variant: The batch's scenario.
        folder: The batch's folder.
        summary: Its summary.
        pairs: The number of seeds.

    Returns:
        The `comparison` and the `explanation`, as far as they go, in the forms of `comparison.json` and `consequences.json`.

    Raises:
        BatchError: The table of runs is damaged.
    """
    after = scan_table(folder / "runs.parquet").head(pairs).collect()
    simulator = PointSimulator.of(parent, None, ())
    simulator = simulator._replace(measures=(*simulator.measures, *scenario_questions(parent.scenario)))
    before = pl.concat(simulator.runs(part["seed"].to_numpy().astype(np.uint64)) for part in after.iter_slices(AT_A_TIME))
    entries = [(one.section, one._asdict()) for one in simulator.measures]
    described = summary | {
        "scenario": {"title": parent.scenario.title.get("en") or next(iter(parent.scenario.title.values()))},
        "measures": [entry for section, entry in entries if section == "measures"],
        "questions": [entry | entry["notes"] for section, entry in entries if section == "questions"],
        "endings": [entry for section, entry in entries if section == "endings" and entry["name"] in variant.scenario.endings],
    }
    # An ending that only the variant has is reached by no run of the parent.
    before = before.with_columns(**{name: False for name in after.columns if name.startswith("ending_") and name not in before})
    tables = (
        RunTable(PARENT, before.columns, before.get_column, described),
        RunTable(VARIANT, after.columns, after.get_column, summary),
    )
    other = compare_runs(*tables, DerivedOutcomes((), {}))
    explained = {"summary": "", "is_complete": True, "changes": as_data(scenario_changes(parent.scenario, variant.scenario))}
    explained |= _chain(parent, variant, after["seed"].to_list())
    labels = labels_of({PARENT: described, VARIANT: summary})
    labels["crises"] = _written_crises(parent) | labels["crises"]
    return {
        "comparison": {"format": FORMAT, "first": PARENT, "others": [other]},
        "explanation": {**labels, "others": {VARIANT: explained}},
    }


def _written_crises(parent: Start) -> Data:
    """Return the labels of the parent's crises as written. The batch's tables know nothing of one that the change prevents."""
    crises = ((name, event.crisis) for name, event in parent.scenario.events.items() if event.crisis)
    return {name: {"kind": one.kind, "target": one.target, "peak": number(one.intensity)} for name, one in crises}


def _pairs(readers: Sequence[MilestoneReader], changed: Collection[str], seeds: list[int]) -> Iterator[Pair]:
    """Yield the pairs without a failed run, with only what a chain counts and without what only its paths need."""
    for seed in seeds:
        first, second = (reader.chronicle(seed) for reader in readers)
        if first is not None and second is not None:
            pair = read_pair(seed, readers, [first, second], changed)
            before, after = ([one._replace(text="", row=None) for one in own if one.category != OTHER] for own in pair[1:3])
            yield pair._replace(first=before, second=after)


def _chain(parent: Start, variant: Start, seeds: list[int]) -> Data:
    """Return the milestones that clearly differ. Tables have no governments, so both sides' chronicles are read."""
    shared, changed = shared_titles([parent, variant]), changed_events(parent.scenario, variant.scenario)
    readers = [MilestoneReader(start, shared) for start in (parent, variant)]
    pairs = [*_pairs(readers, changed, seeds)]
    chain, examined = consequences(pairs)
    entries = [as_data(one) | {"is_change": one.event in changed and one.category != MOVED} for one in chain]
    return {"pairs": len(pairs), "examined": examined, "chain": entries, **evidence(pairs, readers, changed, entries)}
