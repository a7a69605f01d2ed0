"""Write and read `consequences.json`: the titles, the change, its consequences and assumptions, and a typical pair of runs."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import asdict
from datetime import date
from pathlib import Path
from typing import Any

import numpy as np

from sim.experiments.batch.agent_records import agent_options
from sim.experiments.batch.answers.markdown import with_answers
from sim.experiments.batch.crisis_outcomes import shared_titles
from sim.experiments.batch.files import write_error_message
from sim.experiments.batch.layout import GRID_TABLE
from sim.experiments.batch.measures import QUESTION
from sim.experiments.batch.metadata_reader import read_json, read_run_metadata, read_summary
from sim.experiments.batch.parquet import read_table
from sim.experiments.batch.request import FORMAT, json_text, sampled_inputs
from sim.experiments.batch.serialisation import as_data
from sim.experiments.comparison.answer import comparison_answers, summaries_of
from sim.experiments.comparison.assumptions import assumptions
from sim.experiments.comparison.batches import ComparedBatches
from sim.experiments.comparison.chain import Consequence, Pair, consequences, tallies, typical_pair, unmatched
from sim.experiments.comparison.changes import Change, changed_events, english, scenario_changes
from sim.experiments.comparison.differences import COMPARISON_TABLES, CONSEQUENCES_DATA, MEMBER
from sim.experiments.comparison.findings import Findings, all_findings, chain_name, labels_of
from sim.experiments.comparison.influences import TheChange
from sim.experiments.comparison.milestones import MOVED, MilestoneReader
from sim.experiments.comparison.outcome_names import A_QUESTION, CRISES, NamedOutcome
from sim.experiments.comparison.pair_search import CONDITION
from sim.experiments.comparison.paths import search_pair
from sim.experiments.comparison.side_by_side import are_unrelated, changes_treaty, treaties_along_chain, worlds_side_by_side
from sim.experiments.comparison.stored_milestones import StoredMilestones
from sim.experiments.comparison.story.evidence import evidence, read_pair
from sim.experiments.comparison.summary import comparison_summary
from sim.experiments.comparison.tracing import Question, about_expression, about_milestone, trace
from sim.experiments.formatting.tables import as_markdown
from sim.experiments.grid.parts import Grid
from sim.experiments.grid.table import interval_block, tidy_csv
from sim.rules.vocab.calendar import NEVER
from sim.rules.vocab.readings import AT_DAY, AT_END
from sim.scenario.build import Start
from sim.scenario.models.readings import readings_of
from sim.utils.atomic_files import write_atomically

Data = dict[str, Any]


def explain_comparison(
    out: Path,
    comparison: Data,
    batches: ComparedBatches,
    seeds: Sequence[int],
    progress: Callable[[int, int], object] = lambda _done, _total: None,
) -> Data:
    """Work out what was changed and what follows from it; write that into a comparison's folder, and at the head of its summary.

    Args:
        out: The folder of the comparison.
        comparison: The contents of its `comparison.json`.
        batches: Its batches. Without their initial states, only what their tables show is explained.
        seeds: The seeds whose chronicles are compared.
        progress: Receives the number of seeds done and their total.

    Returns:
        The contents of `consequences.json`.

    Raises:
        BatchError: A batch is damaged, or a file cannot be written.
    """
    runs = (read_summary(batches.folders[comparison["first"]]) or {})["seeds"]["runs"]
    if are_unrelated(batches):  # no world is an edit of another, so there is nothing to trace
        summaries = {name: read_summary(folder) or {} for name, folder in batches.folders.items()}
        explanation = {"format": FORMAT, "first": comparison["first"], **labels_of(summaries), "others": {}}
        grid = worlds_side_by_side(batches, runs)
        return _saved(out, explanation, as_markdown([interval_block(grid)], grid.question), grid)
    explanation, (first, *others) = _described(batches), batches.folders
    shared = shared_titles([*batches.scenarios.values()])
    readers = {name: MilestoneReader(start, shared) for name, start in batches.scenarios.items()}
    for event in shared.keys() & explanation["crises"].keys():
        explanation["crises"][event]["target"] = ""  # its flag would stand for one side only
    pairs: dict[str, list[Pair]] = {name: [] for name in others}
    known = batches.scenarios
    changed = {name: changed_events(known[first].scenario, known[name].scenario) for name in others if {first, name} <= {*known}}
    for done, seed in enumerate(seeds if batches.starts else (), start=1):
        baseline = readers[first].chronicle(seed)
        for name in others:
            if baseline is not None and (other := readers[name].chronicle(seed)) is not None:
                pairs[name].append(read_pair(seed, [readers[first], readers[name]], [baseline, other], changed[name]))
        progress(done, len(seeds))
    for other in comparison["others"]:
        name, stored = other["scenario"], None
        if all(one in readers and one not in batches.without_crises for one in (first, name)):
            stored = StoredMilestones([batches.folders[first], batches.folders[name]], [readers[first], readers[name]])
        if not pairs[name] and stored is None:
            continue
        options = _option_changes(*(read_run_metadata(batches.folders[one]) for one in (first, name)), with_overrides=False)
        change, explained = TheChange([readers[first], readers[name]], options), explanation["others"][name]
        explained |= _counted(pairs[name], stored, change)
        explained |= evidence(pairs[name], change.readers, changed[name], explained["chain"])
        if pairs[name]:
            questions = _questions(Findings(comparison, explanation, other), batches, pairs[name], stored)
            traces = trace(change, dict(questions))
            explained["paths"] = {key: as_data(answer) for key, answer in traces.items()}
            for entry in explained["chain"]:
                entry["is_consequence"] = not entry["is_change"] and bool(traces[chain_name(entry["key"])].steps)
            explained["assumptions"] = [*assumptions(Findings(comparison, explanation, other), batches)]
    answers = comparison_answers(comparison, explanation, summaries_of(out, comparison))
    summary = with_answers(comparison_summary(comparison, all_findings(comparison, explanation)), answers)
    is_treaty = any(changes_treaty(one["changes"]) for one in explanation["others"].values())
    return _saved(out, explanation, summary, treaties_along_chain(batches, runs) if is_treaty else None)


def _saved(out: Path, explanation: Data, summary: str, grid: Grid | None) -> Data:
    """Write an explanation with its grid, and the comparison's summary. Return the former."""
    explanation |= {"grid": asdict(grid)} if grid else {}
    files = {CONSEQUENCES_DATA: json_text(explanation).encode(), COMPARISON_TABLES: summary.encode()}
    try:
        (out / GRID_TABLE).unlink(missing_ok=True)  # that of an earlier command would pass for this one's
        for file, content in (files | ({GRID_TABLE: tidy_csv(grid)} if grid else {})).items():
            write_atomically(out / file, content)
    except OSError as error:
        raise write_error_message(Path(error.filename or out), error) from None
    return explanation


def read_explanation(out: Path, names: Sequence[str]) -> Data:
    """Return a comparison's explanation. Without a stored one, return what the batches in its folder show.

    Raises:
        BatchError: A file is damaged or has a newer format.
    """
    return read_json(out / CONSEQUENCES_DATA) or _described(ComparedBatches({name: out / name for name in names}, {}))


def _described(batches: ComparedBatches) -> Data:
    """Return the titles of the scenarios, outcomes and states, and each scenario's changes from the first."""
    folders = batches.folders
    first, *others = folders
    summaries = {name: summary for name, folder in folders.items() if (summary := read_summary(folder)) is not None}
    cards = {name: read_run_metadata(folder) for name, folder in folders.items()}
    known = {name: start.scenario for name, start in batches.scenarios.items()}
    described = {}
    for name in others:
        before, after = known.get(first), known.get(name)
        changes = _option_changes(cards[first], cards[name], with_overrides=before is None or after is None)
        described[name] = {"summary": "", "is_complete": False, "changes": as_data(changes)}
        if before is not None and after is not None:
            summary = english(after.summary) if after.summary != before.summary else ""
            described[name] = {"summary": summary, "is_complete": True}
            described[name]["changes"] = as_data([*scenario_changes(before, after), *changes])
    return {"format": FORMAT, "first": first, **labels_of(summaries), "others": described}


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


def _counted(pairs: Sequence[Pair], stored: StoredMilestones | None, change: TheChange) -> Data:
    """Return the milestones that clearly differ, the share of runs in which each recorded war moved, and a typical pair."""
    moved: dict[str, np.ndarray] = {}
    for tally in (one for one in tallies(pairs, stored) if one.key[0] == MOVED):
        moved[tally.key[1]] = moved.get(tally.key[1], 0.0) + tally.counts.mean(axis=1)
    chain, examined = consequences(pairs, stored)
    pair = typical_pair(pairs, chain)
    return {
        "pairs": len(pairs),
        "counted": len(pairs) if stored is None else len(stored.seeds),
        "examined": examined,
        "chain": [as_data(one) | {"is_change": one.event in change.events and one.category != MOVED} for one in chain],
        "moved": {event: shares.tolist() for event, shares in sorted(moved.items())},
        "typical": None if pair is None else {"seed": pair.seed, "lines": _lines(pair, chain, change)},
    }


def _lines(pair: Pair, chain: Sequence[Consequence], change: TheChange) -> list[Data]:
    """Return the milestones that only one run of a pair has, in date order, each with the last step of its path."""
    usual, search, lines = {one.key: one.value > 0 for one in chain}, search_pair(change, pair.seed), []
    for milestone, in_second in sorted(unmatched(pair), key=lambda line: line[0].day):
        if milestone.category == MOVED:  # the war itself has a line
            continue
        is_change, other = milestone.event in change.events, search.runs[not in_second]
        path = search.path_to(milestone, int(in_second))
        notes = [] if is_change else [path[-1] if path else "No path found"]
        if milestone.event in other.events and other.start.scenario.events[milestone.event].once:
            reasons = (note for note in notes if not note.startswith(CONDITION))  # it held on that other day
            notes = [f"Moved: here on {date.fromordinal(other.events[milestone.event].day)}", *reasons]
        lines.append(
            {
                "date": str(date.fromordinal(milestone.day)),
                "text": milestone.text,
                "in_second": in_second,
                "is_change": is_change,
                "in_chain": usual.get(milestone.key) == in_second,
                "why": f"({'. '.join(notes)})" if notes else "",
            }
        )
    return lines


def _questions(
    findings: Findings, batches: ComparedBatches, pairs: Sequence[Pair], stored: StoredMilestones | None
) -> Iterator[tuple[str, Question]]:
    """Yield what is to be traced, by name: each milestone that clearly differs, and each such outcome that is no total."""
    signs = {outcome.name: np.sign(outcome.value) for entry, outcome in findings.chain() if not entry["is_change"]}
    for tally in tallies(pairs, stored):
        if sign := signs.get(chain_name(tally.key)):
            seeds = tally.seeds[np.sign(tally.counts[1] - tally.counts[0]) == sign]
            yield chain_name(tally.key), Question(seeds.tolist(), about_milestone(tally.key, int(sign > 0)))
    for outcome in (one for one in findings.outcomes if one.is_clear and one.name in batches.outcomes):
        named = batches.outcomes[outcome.name]
        is_told = named.kind != A_QUESTION or named.name in findings.question  # the events behind the others are traced
        if is_told and (read := _reading(named, batches.starts[findings.name])) is not None:
            seeds = read_table(batches.folders[findings.first] / "runs.parquet", ["seed"])["seed"].to_numpy()
            changes = (batches.values(findings.name, named) - batches.values(findings.first, named)).to_numpy()
            yield outcome.name, Question(seeds[changes * outcome.value > 0].tolist(), about_expression(*read))


def _reading(outcome: NamedOutcome, start: Start) -> tuple[str, int] | None:
    """Return an expression with the quantities behind an outcome, and the day on which it is read; None for a total."""
    event, _, aspect = outcome.name.partition(".")
    if outcome.kind == CRISES:
        word = "fired" if not aspect else "granted" if aspect in ("upheld", "troops") else "outcome"
        return (f"{word}({event})", NEVER) if start.names.knows("events", event) else None
    if outcome.kind == A_QUESTION:
        path = ("questions", outcome.name.removeprefix(QUESTION))
        reading = next(one for one in readings_of(start.scenario) if one.path[:2] == path)
        return (reading.text, reading.day) if reading.way in (AT_END, AT_DAY) else None
    if (measure := start.scenario.measures.get(outcome.name)) is not None:
        day = measure.when.toordinal() if isinstance(measure.when, date) else NEVER if measure.when == "end" else None
        return None if day is None else (measure.expression, day)
    if outcome.name.startswith(MEMBER) and (focus := int(start.space.world.now["focus"][0])) >= 0:
        return f"member({outcome.name.removeprefix(MEMBER)}, {start.names.organisations[focus]})", NEVER
    return None
