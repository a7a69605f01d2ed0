"""What a variant changes, from a few pairs of runs with its parent: the short comparison that the command `batch` stores."""

from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

import numpy as np
import polars as pl

from sim.experiments.batch.crisis_outcomes import shared_titles
from sim.experiments.batch.parquet import scan_table
from sim.experiments.batch.request import FORMAT
from sim.experiments.batch.serialisation import as_data
from sim.experiments.comparison.chain import Pair, consequences, tallies
from sim.experiments.comparison.changes import scenario_changes
from sim.experiments.comparison.differences import DerivedOutcomes, RunTable, compare_runs
from sim.experiments.comparison.findings import Findings, chain_name, labels_of
from sim.experiments.comparison.influences import TheChange
from sim.experiments.comparison.milestones import MOVED, OTHER, MilestoneReader
from sim.experiments.comparison.outcome_names import outcomes_of_scenario, unlike
from sim.experiments.comparison.story.evidence import evidence, read_pair
from sim.experiments.comparison.story.story import Story
from sim.experiments.comparison.story.wording import Wording
from sim.experiments.comparison.tracing import Question, about_milestone, trace
from sim.experiments.sweep.worker import PointSimulator
from sim.scenario.build import Start
from sim.scenario.models.series import number

Data = dict[str, Any]
PARENT, VARIANT = "parent", "variant"
AT_A_TIME = 50
"""The parent's runs whose raw results are in memory together."""
TRACED = 3
"""The pairs in which the cause of an event is sought. Each costs as much as dozens of runs."""


def compare_with_parent(parent: Start, variant: Start, folder: Path, summary: Data, pairs: int) -> Data:
    """Compare the first runs of a finished batch with the same seeds of its parent.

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
    other = compare_runs(*tables, DerivedOutcomes((), {}), unlike(*map(outcomes_of_scenario, (parent, variant))))
    explained = {"summary": "", "is_complete": True, "changes": as_data(scenario_changes(parent.scenario, variant.scenario))}
    change = _change(parent, variant)
    read = [*_pairs(change, after["seed"].to_list())]
    explained |= _chain(change, read)
    labels = labels_of({PARENT: described, VARIANT: summary})
    labels["crises"] = _written_crises(parent) | labels["crises"]
    comparison, explanation = {"format": FORMAT, "first": PARENT, "others": [other]}, {**labels, "others": {VARIANT: explained}}
    explained["causes"] = _causes(Findings(comparison, explanation, other), summary, change, read)
    return {"comparison": comparison, "explanation": explanation}


def _written_crises(parent: Start) -> Data:
    """Return the labels of the parent's crises as written. The batch's tables know nothing of one that the change prevents."""
    crises = ((name, event.crisis) for name, event in parent.scenario.events.items() if event.crisis)
    return {name: {"kind": one.kind, "target": one.target, "peak": number(one.intensity)} for name, one in crises}


def _change(parent: Start, variant: Start) -> TheChange:
    shared = shared_titles([parent, variant])
    return TheChange([MilestoneReader(start, shared) for start in (parent, variant)], [])


def _pairs(change: TheChange, seeds: list[int]) -> Iterator[Pair]:
    """Yield the pairs without a failed run, with only what a chain counts and without what only its paths need."""
    readers, changed = change.readers, change.events
    for seed in seeds:
        first, second = (reader.chronicle(seed) for reader in readers)
        if first is not None and second is not None:
            pair = read_pair(seed, readers, [first, second], changed)
            before, after = ([one._replace(text="", row=None) for one in own if one.category != OTHER] for own in pair[1:3])
            yield pair._replace(first=before, second=after)


def _chain(change: TheChange, pairs: Sequence[Pair]) -> Data:
    """Return the milestones that clearly differ. Tables have no governments, so both sides' chronicles are read."""
    readers, changed = change.readers, change.events
    chain, examined = consequences(pairs)
    entries = [as_data(one) | {"is_change": one.event in changed and one.category != MOVED} for one in chain]
    return {"pairs": len(pairs), "examined": examined, "chain": entries, **evidence(pairs, readers, changed, entries)}


def _causes(findings: Findings, summary: Data, change: TheChange, pairs: Sequence[Pair]) -> dict[str, str]:
    """Return the nearest cause of each event of the story, if most of a few pairs that have the event show a path to it."""
    shown = {one.name for _, one in Story(findings, summary, Wording()).events}
    signs = {one.name: np.sign(one.value) for _, one in findings.chain() if one.name in shown}
    tallied = [(one, signs[name]) for one in tallies(pairs) if (name := chain_name(one.key)) in signs]
    differs = [np.sign(one.counts[1] - one.counts[0]) == sign for one, sign in tallied]
    order = np.argsort(-np.sum(differs, axis=0), kind="stable")  # a pair that has many of the events is simulated only once
    questions = {
        chain_name(one.key): Question(one.seeds[order][has[order]][:TRACED].tolist(), about_milestone(one.key, int(sign > 0)))
        for (one, sign), has in zip(tallied, differs, strict=True)
    }
    premises = {f"{entry['title']}." for entry, _ in findings.chain() if entry["is_change"]}  # the screen begins with them
    return {name: one.cause for name, one in trace(change, questions).items() if one.steps[1:] and one.cause not in premises}
