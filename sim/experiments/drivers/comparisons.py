"""A comparison from request to result folder: one batch per scenario, paired differences, effects and first divergences."""

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, NamedTuple

from sim.experiments.batch.commands import LETTERS, MOST_PARTINGS, PARTINGS, unique_names
from sim.experiments.batch.crisis_outcomes import crisis_outcomes
from sim.experiments.batch.layout import CARD, STORIES_DATA, STORIES_TABLES
from sim.experiments.batch.render import rules_warning
from sim.experiments.batch.request import FORMAT, json_text
from sim.experiments.batch.result_folders.claims import claim_folder, replacing_results
from sim.experiments.batch.result_folders.kinds import COMPARISON, note_results_as_input
from sim.experiments.batch.serialisation import as_data
from sim.experiments.comparison.batches import ComparedBatches
from sim.experiments.comparison.differences import compare_folders
from sim.experiments.comparison.divergence import Divergence, first_divergences, stories, when
from sim.experiments.comparison.explanation import explain_comparison
from sim.experiments.comparison.factorial import WORLDS, FactorialEffect, effects
from sim.experiments.comparison.outcome_names import (
    CRISES,
    NamedOutcome,
    by_name,
    is_comparable,
    outcomes_of_scenario,
    unknown_outcome,
)
from sim.experiments.comparison.side_by_side import are_unrelated
from sim.experiments.comparison.tables import divergence_data, divergence_sentence, effects_block, story_blocks
from sim.experiments.drivers.agents import Agents, entries_of
from sim.experiments.drivers.batches import PlannedBatch, connected, plan, run_batch, run_partition
from sim.experiments.drivers.default_folders import make_room_for_comparison, make_room_for_folders
from sim.experiments.drivers.display import Display
from sim.experiments.drivers.options import ExecutionOptions, OptionError, RunOptions, check_range, with_state_ids
from sim.experiments.drivers.periods import aligning_overrides, period_warning
from sim.experiments.drivers.shared_questions import with_shared_questions
from sim.experiments.drivers.sweeps import SweepRequest
from sim.experiments.formatting.tables import as_markdown
from sim.scenario.start import Start
from sim.utils.atomic_files import write_atomically

FOR_ONE = re.compile(rf"([{LETTERS}]):(.+)", re.DOTALL)
"""An override for one scenario: `B:PATH=VALUE`."""
OPTIONS = "comparison-options.json"
"""In each partition of the first scenario: what `merge` needs to finish the comparison."""


@dataclass(frozen=True)
class ComparisonRequest:
    """The scenarios to compare, by id or path, or the folders of finished batches. The first is the baseline."""

    worlds: tuple[str, ...]
    overrides: tuple[str, ...] = ()
    """`PATH=VALUE` for all scenarios, or `B:PATH=VALUE` for one; A is the first."""
    options: RunOptions = field(default_factory=RunOptions)
    partings: int = PARTINGS
    """The number of seeds that are searched for the first divergence."""
    factorial: bool = False
    agents: Agents = None
    """The user's agents. A letter restricts an entry to one scenario, as for overrides."""
    outcomes: tuple[str, ...] = ()
    """The names of the outcomes that the comparison is about."""

    def __post_init__(self) -> None:
        if len(self.worlds) < 2:
            raise OptionError("name at least two scenarios", "SCENARIO...")
        if len(self.worlds) > len(LETTERS):
            raise OptionError(f"at most {len(LETTERS)} scenarios can be compared at once", "SCENARIO...")
        if self.factorial and len(self.worlds) != WORLDS:
            raise OptionError(f"name {WORLDS} scenarios: neither change, the first alone, the second alone, both", "--factorial")
        check_range(min(self.partings, self.options.runs), 0, MOST_PARTINGS, "--partings")
        for match in map(FOR_ONE.fullmatch, self.overrides):
            if match and match[1] not in LETTERS[: len(self.worlds)]:
                raise OptionError(f"there is no scenario {match[1]}: {len(self.worlds)} are named", "--set")
        for entry in entries_of(self.agents, with_sides=True):
            if entry.side not in ("", *LETTERS[: len(self.worlds)]):
                raise OptionError(f"there is no scenario {entry.side}: {len(self.worlds)} are named", "--agents")

    def agents_of(self, index: int) -> Agents:
        """Return the agents of one scenario."""
        entries = entries_of(self.agents, with_sides=True)
        return [entry._replace(side="") for entry in entries if entry.side in ("", LETTERS[index])]

    def overrides_of(self, index: int) -> list[str]:
        """Return the overrides of one scenario, without their letter."""
        matches = ((override, FOR_ONE.fullmatch(override)) for override in self.overrides)
        return [match[2] if match else text for text, match in matches if not match or match[1] == LETTERS[index]]


def under_both_voting_rules(worlds: tuple[str, ...], overrides: tuple[str, ...]) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """Return the scenarios and overrides that compare one scenario under consensus with itself under a ballot."""
    if len(worlds) != 1:
        raise OptionError("name one scenario, or sweep several with vary='voting=consensus,ballot'", "--ballot")
    return 2 * worlds, (*overrides, "A:voting=consensus", "B:voting=ballot")


def worlds_by_voting_rules(request: ComparisonRequest) -> SweepRequest:
    """Return the grid of some scenarios under consensus and under a ballot. Raises OptionError for options that it lacks."""
    options, has_sides = request.options, any(entry.side for entry in entries_of(request.agents, with_sides=True))
    is_plain = options == RunOptions(options.runs, options.seed, options.crises) and not (request.partings or request.factorial)
    if not is_plain or has_sides or any(map(FOR_ONE.fullmatch, request.overrides)) or _finished_folders(request):
        others = "--uncertain, --series, --from, --partings, --factorial, a letter or a folder of results"
        raise OptionError(f"several scenarios cannot be compared under both rules with {others}: name only one", "--ballot")
    return SweepRequest(
        request.worlds, ("voting=consensus,ballot",), runs=options.runs, seed=options.seed, outcomes=request.outcomes,
        overrides=request.overrides, crises=options.crises, agents=request.agents,
    )  # fmt: skip


class ComparisonResult(NamedTuple):
    """A finished comparison. The mappings are by scenario name."""

    folders: dict[str, Path]
    comparison: dict[str, Any]
    """The contents of `comparison.json`."""
    divergences: dict[str, list[Divergence]]
    partings: dict[str, Any]
    """The summary of the divergences, as in `stories.json`."""
    effects: list[FactorialEffect]
    consequences: dict[str, Any]
    """The contents of `consequences.json`."""


def run_comparison(
    request: ComparisonRequest, out: Path, display: Display, way: ExecutionOptions, *, makes_room: bool = False
) -> ComparisonResult | None:
    """Simulate what is missing and write the comparison into `out`. Return None if only a partition was asked for.

    With `makes_room` or `way.fresh`, the finished results of a different request are first moved aside.

    Raises:
        OptionError: The options contradict each other, or an outcome is unknown.
        ScenarioError: A scenario or an override is invalid. All are validated before the first run.
        BatchError: A folder holds other results, is in use or cannot be written, or the cluster failed.
        Interrupted: The user stopped the comparison. Finished runs are saved.
    """
    makes_room = makes_room or way.makes_room(out)
    question = tuple(dict.fromkeys(request.outcomes))
    if finished := _finished_folders(request):
        if way.shard or request.options != RunOptions(request.options.runs, request.options.seed):
            options, folder = "--shard, --crises, --uncertain, --series and --from", next(iter(finished.values()))
            raise OptionError(f"{folder} holds finished results, to which {options} do not apply", "SCENARIO...")
        for folder in finished.values():
            note_results_as_input(folder)
        if makes_room:
            make_room_for_folders(out, finished, display, way.fresh)
        claim_folder(out, COMPARISON, way.fresh)
        return finish_comparison(out, finished, {}, range(0), request.factorial, display, question)
    batches = _planned(request, display)
    starts = {name: batch.start for name, batch in batches.items()}
    question = with_state_ids(question, starts.values()) or _authors_question(batches.values())
    _check_question(question, [*starts.values()], *_outcomes_of_scenarios([*starts.values()]))
    if makes_room:
        make_room_for_comparison(out, {name: batch.request for name, batch in batches.items()}, display, way.fresh)
    if run_batches(batches, out, request.partings, request.factorial, display, way, question) is None:
        return None
    seeds = range(request.options.seed, request.options.seed + min(request.options.runs, request.partings))
    return finish_comparison(out, {name: out / name for name in batches}, starts, seeds, request.factorial, display, question)


def list_outcomes(request: ComparisonRequest, display: Display) -> list[NamedOutcome]:
    """Return the outcomes that a comparison can be asked about. Raises as `run_comparison` does before its first run."""
    if finished := _finished_folders(request):
        batches = ComparedBatches(finished, {})
        known, stored = batches.outcomes, batches.stored_outcomes
        known = {name: one for name, one in known.items() if one.kind != CRISES or not batches.without_crises}
    else:
        known, stored = _outcomes_of_scenarios([batch.start for batch in _planned(request, display).values()])
    return [one for one in known.values() if is_comparable(one, stored)]


def _finished_folders(request: ComparisonRequest) -> dict[str, Path]:
    """Return the finished batches that a request names in place of scenarios, if it does."""
    finished = [Path(world) for world in request.worlds if (Path(world) / CARD).is_file()]
    if finished and (len(finished) < len(request.worlds) or request.overrides or request.agents):
        message = f"{finished[0]} holds finished results: compare such folders with each other, without --set or --agents"
        raise OptionError(message, "SCENARIO...")
    return _named(finished) if finished else {}


def _planned(request: ComparisonRequest, display: Display) -> dict[str, PlannedBatch]:
    """Plan every batch, over one period where that changes no scenario's meaning, so that only the change tells them apart."""
    worlds = [(world, request.overrides_of(index), request.agents_of(index)) for index, world in enumerate(request.worlds)]
    aligned = aligning_overrides([(world, overrides) for world, overrides, _ in worlds])
    asked = with_shared_questions([(world, [*own, *more]) for (world, own, _), more in zip(worlds, aligned, strict=True)])
    planned = [
        plan(world, overrides, request.options, display, agents)
        for (world, _, agents), overrides in zip(worlds, asked, strict=True)
    ]
    return dict(zip(unique_names([batch.request.scenario for batch in planned]), planned, strict=True))


def _authors_question(batches: Collection[PlannedBatch]) -> tuple[str, ...]:
    """Return the outcomes that ask about the first crisis that the last scenario adds: whether troops come, and how it ends."""
    known = crisis_outcomes([batch.start for batch in batches])
    event = next((event for event in [*batches][-1].request.own.get("events", ()) if event in known), None)
    return () if event is None else (f"{event}.troops", f"{event}.lost")


def _outcomes_of_scenarios(starts: Sequence[Start]) -> tuple[dict[str, NamedOutcome], list[list[NamedOutcome]]]:
    """Return all outcomes of some scenarios by name, and those in each one's table of runs."""
    stored = [[*outcomes_of_scenario(start)] for start in starts]
    return by_name((one for batch in stored for one in batch), crisis_outcomes(starts).values()), stored


def _check_question(
    question: Sequence[str], starts: Sequence[Start], known: Mapping[str, NamedOutcome], stored: Sequence[Sequence[NamedOutcome]]
) -> None:
    for name in question:
        if name not in known:
            raise OptionError(unknown_outcome(name, known, starts, "compare"), "--outcome")
        if not is_comparable(known[name], stored):
            remedy = "define it alike in both, or choose another; --list-outcomes lists them"
            raise OptionError(
                f"{name} cannot be compared, because the first scenario and another must have it: {remedy}", "--outcome"
            )


def run_batches(
    batches: Mapping[str, PlannedBatch],
    out: Path,
    partings: int,
    factorial: bool,
    display: Display,
    way: ExecutionOptions,
    question: Sequence[str] = (),
) -> list[dict[str, Any]] | None:
    """Simulate each batch into its subfolder of `out` and return the summaries, or None for a partition."""
    claim_folder(out, COMPARISON, way.fresh, holds=way.shard is None)
    with connected(way) as ready:
        if way.shard is None:
            return [run_batch(*batch, out / name, display, ready) for name, batch in batches.items()]
        partitions = [run_partition(batch, out / name, out, display, ready) for name, batch in batches.items()]
    options = {"format": FORMAT, "scenarios": [*batches], "partings": partings, "factorial": factorial, "outcomes": [*question]}
    write_atomically(partitions[0] / OPTIONS, json_text(options).encode())
    return None


def finish_comparison(
    out: Path,
    folders: dict[str, Path],
    starts: Mapping[str, Start],
    seeds: range,
    factorial: bool,
    display: Display,
    question: Sequence[str] = (),
) -> ComparisonResult:
    """Compare finished batches with the first, and write the results into `out`.

    Args:
        out: The folder for `comparison.json`, `stories.json` and their Markdown forms.
        folders: The batches by name.
        starts: Their initial states by name. If empty, no divergences are searched.
        seeds: The seeds to search for the first divergence.
        factorial: Whether the four batches are a factorial design.
        display: Shows progress and warnings.
        question: The names of the outcomes that lead the results.

    Raises:
        OptionError: The batches do not have one of those outcomes.
        BatchError: A batch is missing, the seeds differ, or the comparison cannot be written.
    """
    first, *others = folders
    batches = ComparedBatches(folders, starts)
    question = with_state_ids(question, batches.scenarios.values())
    _check_question(question, [*batches.scenarios.values()], batches.outcomes, batches.stored_outcomes)
    if batches.without_crises and (name := next((name for name in question if batches.outcomes[name].kind == CRISES), None)):
        old = folders[batches.without_crises[0]]
        raise OptionError(f"{name} is counted from crises.parquet, which {old} lacks: simulate that batch again", "--outcome")
    derived = batches.derived(question)

    def progress(done: int) -> None:
        display.count(done, len(seeds), "seeds compared day by day")

    with replacing_results(out, (*COMPARISON.files, COMPARISON.marker)):
        comparison = compare_folders(out, folders, derived, question, batches.unlike)
        periods = "" if are_unrelated(batches) else period_warning(folders)
        for warning in filter(None, (*(rules_warning(comparison, name) for name in folders), periods)):
            display.warn(f"warning: {warning}")
        for name in (STORIES_DATA, STORIES_TABLES):  # those of an earlier command would pass for this one's
            (out / name).unlink(missing_ok=True)
        worked = effects(folders, derived, set().union(*batches.unlike.values())) if factorial else []
        explanation = explain_comparison(
            out, comparison, batches, seeds, lambda done, total: display.count(done, total, "seeds traced")
        )
        blocks, sentences = [effects_block([*folders], worked)] if factorial else [], []
        result = ComparisonResult(folders, comparison, {}, {}, worked, explanation)
        for name in explanation["others"] if starts and seeds else ():
            divergences = result.divergences[name] = first_divergences(starts[first], starts[name], seeds, progress)
            dates, examples = when(divergences), stories(starts[first], starts[name], divergences)
            result.partings[name] = divergence_data(first, name, dates, examples)
            sentences.append(divergence_sentence(first, name, dates))
            blocks.extend(story_blocks(first, name, examples))
        if result.partings or factorial:
            title = f"Divergence of {', '.join(others)} from {first}" if result.partings else f"Changes to {first}"
            write_atomically(out / STORIES_TABLES, "\n\n".join([as_markdown(blocks, title), *sentences, ""]).encode())
            data = {
                "first": first,
                "others": result.partings,
                "changes": [*folders] if factorial else [],
                "effects": as_data(worked),
            }
            write_atomically(out / STORIES_DATA, json_text(data).encode())
    return result


def _named(finished: Sequence[Path]) -> dict[str, Path]:
    """Name each result folder by the shortest path suffix that is unique."""
    for length in range(1, 1 + max(len(folder.resolve().parts) for folder in finished)):
        names = ["/".join(folder.resolve().parts[-length:]) for folder in finished]
        if len(set(names)) == len(names):
            return dict(zip(names, finished, strict=True))
    raise OptionError(f"{finished[0]} is named twice", "SCENARIO...")
