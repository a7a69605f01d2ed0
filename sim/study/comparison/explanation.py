"""Write and read `consequences.json`: the titles, the change, the chain of consequences and a typical pair of runs."""

from collections.abc import Callable, Mapping, Sequence
from datetime import date
from pathlib import Path
from typing import Any

from sim.batch.agent_records import agent_options
from sim.batch.compare import CONSEQUENCES_DATA
from sim.batch.files import write_error_message
from sim.batch.layout import SCENARIO_COPY
from sim.batch.metadata_reader import read_json, read_run_metadata, read_summary
from sim.batch.request import FORMAT, json_text, sampled_inputs
from sim.engine.run import Run
from sim.scenario.build import Start
from sim.scenario.errors import ScenarioError
from sim.scenario.load import load
from sim.scenario.models.schema import Scenario
from sim.scenario.reader.discovery import MAIN_FILE
from sim.study.changes import Change, changed_events, english, scenario_changes
from sim.study.comparison.chain import Consequence, Pair, consequences, typical_pair, unmatched
from sim.study.comparison.milestones import MilestoneReader
from sim.study.comparison.reasons import RunRecord, why_missing
from sim.study.serialisation import as_data
from sim.utils.atomic_files import write_atomically

Data = dict[str, Any]


def explain_comparison(
    out: Path,
    folders: Mapping[str, Path],
    starts: Mapping[str, Start],
    seeds: Sequence[int],
    progress: Callable[[int, int], object] = lambda _done, _total: None,
) -> Data:
    """Work out what was changed and what follows from it, and write that into a comparison's folder.

    Args:
        out: The folder of the comparison.
        folders: The finished batches by name, baseline first.
        starts: Their initial states by name. If empty, the chain of consequences is left out.
        seeds: The seeds whose chronicles are compared.
        progress: Receives the number of seeds done and their total.

    Returns:
        The contents of `consequences.json`.

    Raises:
        BatchError: A batch is damaged, or the file cannot be written.
    """
    explanation = _described(folders, {name: start.scenario for name, start in starts.items()})
    if starts and seeds:
        first, *others = folders
        readers = {name: MilestoneReader(start) for name, start in starts.items()}
        pairs: dict[str, list[Pair]] = {name: [] for name in others}
        for done, seed in enumerate(seeds, start=1):
            baseline = readers[first].milestones(seed)
            for name in others:
                if baseline is not None and (other := readers[name].milestones(seed)) is not None:
                    pairs[name].append(Pair(seed, baseline, other))
            progress(done, len(seeds))
        for name in others:
            explanation["others"][name] |= _traced(pairs[name], readers[first], readers[name])
    try:
        write_atomically(out / CONSEQUENCES_DATA, json_text(explanation).encode())
    except OSError as error:
        raise write_error_message(out / CONSEQUENCES_DATA, error) from None
    return explanation


def read_explanation(out: Path, names: Sequence[str]) -> Data:
    """Return a comparison's explanation. Without a stored one, return what the batches in its folder show.

    Raises:
        BatchError: A file is damaged or has a newer format.
    """
    return read_json(out / CONSEQUENCES_DATA) or _described({name: out / name for name in names}, {})


def _described(folders: Mapping[str, Path], scenarios: Mapping[str, Scenario]) -> Data:
    """Return the titles of the scenarios, outcomes and states, and each scenario's changes from the first."""
    first, *others = folders
    summaries = {name: summary for name, folder in folders.items() if (summary := read_summary(folder)) is not None}
    cards = {name: read_run_metadata(folder) for name, folder in folders.items()}
    known = {name: scenarios.get(name) or _stored_scenario(folder) for name, folder in folders.items()}
    titles: Data = {"scenarios": {name: summary["scenario"]["title"] for name, summary in summaries.items()}}
    for kind in ("statistics", "measures"):
        titles[kind] = {entry["name"]: entry["meaning"] for one in reversed(summaries.values()) for entry in one[kind]}
    titles["states"] = {state: title for one in summaries.values() for state, title in one["names"]["states"].items()}
    described = {}
    for name in others:
        before, after = known[first], known[name]
        changes = _option_changes(cards[first], cards[name], with_overrides=before is None or after is None)
        described[name] = {"summary": "", "is_complete": False, "changes": as_data(changes)}
        if before is not None and after is not None:
            summary = english(after.summary) if after.summary != before.summary else ""
            described[name] = {"summary": summary, "is_complete": True}
            described[name]["changes"] = as_data([*scenario_changes(before, after), *changes])
    return {"format": FORMAT, "first": first, "titles": titles, "others": described}


def _stored_scenario(folder: Path) -> Scenario | None:
    """Return the scenario that a batch simulated, or None if the folder has no copy that this version can read."""
    copy = folder / SCENARIO_COPY / MAIN_FILE
    try:
        return load(copy).scenario if copy.is_file() else None
    except ScenarioError:
        return None


def _option_changes(first: Data | None, second: Data | None, with_overrides: bool) -> list[Change]:
    """Return the differences between the options of two batches."""
    if first is None or second is None:
        return []
    before, after = (
        {
            "--crises": card["crises"],
            "--uncertain": ",".join(sampled_inputs(card)),
            "--from": card.get("as_recorded_until"),
            "--agents": ", ".join(agent_options(card)),
            "--set": ", ".join(card["overrides"]) if with_overrides else "",
        }
        for card in (first, second)
    )
    different = (flag for flag in before if before[flag] != after[flag])
    return [Change(f"Option {flag} from {before[flag] or 'none'} to {after[flag] or 'none'}", flag) for flag in different]


def _traced(pairs: Sequence[Pair], first: MilestoneReader, second: MilestoneReader) -> Data:
    """Return the chain of consequences and a typical pair of runs."""
    changed = changed_events(first.start.scenario, second.start.scenario)
    chain, examined = consequences(pairs)
    pair = typical_pair(pairs, chain)
    return {
        "pairs": len(pairs),
        "examined": examined,
        "chain": [as_data(one) | {"is_change": one.event in changed} for one in chain],
        "typical": None if pair is None else {"seed": pair.seed, "lines": _lines(pair, chain, changed, (first, second))},
    }


def _lines(pair: Pair, chain: Sequence[Consequence], changed: frozenset[str], readers: Sequence[MilestoneReader]) -> list[Data]:
    """Return the milestones that only one run of a pair has, in date order."""
    usual = {one.key: one.value > 0 for one in chain}
    records = [RunRecord(reader.start, Run(reader.start, pair.seed).finish()[0]) for reader in readers]
    return [
        {
            "date": str(date.fromordinal(milestone.day)),
            "text": milestone.text,
            "in_second": in_second,
            "is_change": milestone.event in changed,
            "in_chain": usual.get(milestone.key) == in_second,
            "why": why_missing(milestone.event, records[not in_second], records[in_second]),
        }
        for milestone, in_second in sorted(unmatched(pair), key=lambda line: line[0].day)
    ]
