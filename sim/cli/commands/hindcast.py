"""`article4 hindcast`: score forecasts of documented crises against the historical record."""

from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from sim.cli.common import DONE
from sim.cli.options import (
    AgentsOption,
    AsRecordedOption,
    ClusterOption,
    FromOption,
    JobsOption,
    JsonOption,
    QuietOption,
    ScenarioArgument,
    SetOption,
    compile_first,
    pinned,
)
from sim.cli.output import TableOutput, print_notice, show_progress, write_json
from sim.experiments.batch.limits import LARGEST_SEED
from sim.experiments.drivers.options import ExecutionOptions, OptionError, usable_cores
from sim.utils.command_lines import command_line, quote_word
from sim.utils.input_files import require_not_input

if TYPE_CHECKING:
    from sim.experiments.formatting.tables import Block

MOST_RUNS = 100_000


def command(
    scenario: ScenarioArgument,
    runs: Annotated[
        int, typer.Option(min=1, max=MOST_RUNS, help="Runs from each forecast origin, and from the first day.")
    ] = 1000,
    seed: Annotated[int, typer.Option(min=0, max=LARGEST_SEED - MOST_RUNS, help="Seed of the first run.")] = 1,
    jobs: JobsOption = 0,
    record: Annotated[
        Path | None, typer.Option(help="The record to forecast, instead of the scenario's own `record/decisions.yaml`.")
    ] = None,
    events: Annotated[
        Path | None, typer.Option(help="File of additional `events:` that the record refers to, in scenario format.")
    ] = None,
    alliances: Annotated[
        Path | None,
        typer.Option(
            help=(
                "Forecast this record of other organisations instead, using the scenario's weights and the other "
                "organisations' behaviour."
            )
        ),
    ] = None,
    since: FromOption = None,
    as_recorded: AsRecordedOption = False,
    out: Annotated[Path | None, typer.Option(help="Write the probability of each response, by id, to this JSON file.")] = None,
    page: Annotated[
        Path | None, typer.Option(help="Write the tables and chart between the markers in this Markdown page.")
    ] = None,
    report: Annotated[
        Path | None, typer.Option(help="Save the hindcast in this results folder, for `article4 report` to include.")
    ] = None,
    overrides: SetOption = None,
    as_json: JsonOption = False,
    quiet: QuietOption = False,
    agents: AgentsOption = None,
    cluster: ClusterOption = None,
) -> int:
    """Forecast the historical record and score the forecasts against baseline models.

    Each crisis is forecast twice: from recorded history up to the day before it began, and from freely simulated history (with
    `--from DATE --as-recorded`, simulated from that date). Whether the target asked for help and how the organisation
    responded are scored separately. No forecast sees its own recorded outcome. For a held-out --record, the baseline models are
    fitted on the scenario's own records. With --agents, your agents forecast each crisis too, and are compared with the built-in
    judgement.
    """
    from sim.experiments.batch.commands import without_folders
    from sim.experiments.drivers.hindcasts import run_hindcast
    from sim.experiments.hindcast.alliances import forecast_alliances
    from sim.experiments.hindcast.cases import read_cases
    from sim.experiments.hindcast.questions import alliances_beside, questions_of, record_of, world_with
    from sim.experiments.hindcast.scores import Panel
    from sim.experiments.hindcast.tables import (
        alliance_blocks,
        alliance_forecasts_by_id,
        alliances_as_values,
        as_values,
        blocks,
        calibration,
        forecasts_by_id,
    )
    from sim.experiments.pages.hindcast import save_hindcast, write_page
    from sim.scenario.build import build
    from sim.scenario.record.recorded_decisions import read_occasions

    def progress(done: int, of: int, what: str) -> None:
        if not quiet:
            show_progress(done, of, what)

    if alliances is not None and (agents or cluster):
        raise OptionError("the cases of other organisations have no states for your agents to govern", "--alliances")
    start, seeds = build(world_with(scenario, events, tuple(overrides or ()))), range(seed, seed + runs)
    if alliances is not None:
        cases, beside = read_cases(alliances), alliances_beside(scenario)
        _check_outputs(out, page)
        compile_first(quiet)
        others = forecast_alliances(cases, read_cases(beside) if beside else (), start.setting.parameters, seeds, progress)
        told = f"{runs:,} runs per case; seeds from {seed}; {date.today()}."
        tables, panels = alliance_blocks(others), [Panel("Answers", others.bands)]
        values, forecasts = alliances_as_values(others), alliance_forecasts_by_id(others)
    else:
        file = record or record_of(scenario)
        occasions = read_occasions(file)
        origin = pinned(start, scenario, since, as_recorded, file)
        first = None if since is None else date.fromisoformat(since).toordinal()
        questions = questions_of(start, occasions, file, first)
        _check_outputs(out, page)
        compile_first(quiet)
        way = ExecutionOptions(jobs or usable_cores(), cluster=cluster)
        found = run_hindcast(scenario, start, occasions, questions, seeds, way, origin, progress, agents)
        begins = since or start.scenario.span.first
        told = f"{runs:,} runs from each forecast origin, and as many from {begins}; seeds from {seed}; {date.today()}."
        tables, panels, values, forecasts = blocks(found), calibration(found), as_values(found), forecasts_by_id(found)
    if page is not None:
        write_page(page, told, tables, panels)
        print_notice(f"{page}: wrote the tables and the chart")
    if report is not None:
        options = {"--record": record, "--events": events, "--alliances": alliances, "--from": since, "--report": report}
        named = [word for agent in agents or () for word in ("--agents", agent)]
        said = _command([scenario, "--runs", str(runs), "--seed", str(seed), *named], options, as_recorded, overrides or ())
        save_hindcast(report, without_folders(said), told, tables, panels)
        print_notice(f"{report}: `article4 report {quote_word(report)}` shows the forecasts")
    print_results(tables, values, as_json, out, forecasts)
    return DONE


def _check_outputs(*outputs: Path | None) -> None:
    """Refuse an output that is an input now, and not only after the runs."""
    for path in filter(None, outputs):
        require_not_input(path)


def _command(begins: list[str], options: Mapping[str, Any], as_recorded: bool, overrides: Iterable[str]) -> str:
    """Return the command that reproduces this hindcast, omitting unset options."""
    said = ["article4", "hindcast", *begins]
    said += [part for name, value in options.items() if value is not None for part in (name, str(value))]
    said += ["--as-recorded"] if as_recorded else []
    return command_line([*said, *(part for override in overrides for part in ("--set", override))])


def print_results(
    blocks: "Sequence[Block]", values: Any, as_json: bool, out: Path | None, forecasts: Mapping[str, Sequence[float]]
) -> None:
    """Print the results as tables or JSON, and write the forecasts if requested."""
    from sim.utils.escaping import as_json as json_text
    from sim.utils.own_files import write_output

    if out is not None:
        write_output(out, (json_text(forecasts) + "\n").encode(), "hindcast")
        print_notice(f"{out}: the probabilities of none, words, mission, aid and troops by id, {len(forecasts)} of them")
    if as_json:
        write_json(values, indent=2)
        return
    TableOutput().blocks(blocks)
