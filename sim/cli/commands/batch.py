"""`article4 batch`: run one or more scenarios many times, store the results and summarise them."""

from pathlib import Path
from typing import Annotated

import typer

from sim.cli.common import DONE, FAULT
from sim.cli.options import (
    AgentsOption,
    AsRecordedOption,
    ClusterOption,
    Crises,
    CrisesOption,
    FromOption,
    JobsOption,
    SeriesOption,
    ShardOption,
    UncertainOption,
)
from sim.experiments.batch.limits import LARGEST_SEED, MOST_RUNS
from sim.experiments.drivers.options import ExecutionOptions, OptionError, RunOptions, recorded_until, uncertainty, usable_cores


def command(
    scenarios: Annotated[
        list[str],
        typer.Argument(metavar="SCENARIO", help="Scenarios by id, folder or file. Several are compared with the first."),
    ],
    runs: Annotated[int, typer.Option(min=1, max=MOST_RUNS, help="Number of runs per scenario.")] = 1000,
    seed: Annotated[int, typer.Option(min=0, max=LARGEST_SEED, help="Seed of the first run; run i uses seed + i.")] = 1,
    jobs: JobsOption = 0,
    out: Annotated[
        Path | None,
        typer.Option(
            help="Output folder; several scenarios get subfolders. Default: out, where earlier results are moved aside."
        ),
    ] = None,
    overrides: Annotated[
        list[str] | None, typer.Option("--set", metavar="PATH=VALUE", help="Override a value in every scenario. Repeatable.")
    ] = None,
    series: SeriesOption = False,
    crises: CrisesOption = Crises.scripted,
    uncertain: UncertainOption = None,
    since: FromOption = None,
    as_recorded: AsRecordedOption = False,
    fresh: Annotated[bool, typer.Option("--fresh", help="Move results of other settings to earlier-results.")] = False,
    chunk: Annotated[
        int | None,
        typer.Option(min=1, max=1_000_000, help="Runs per work chunk; automatic by default. Does not affect results."),
    ] = None,
    shard: ShardOption = None,
    cluster: ClusterOption = None,
    quiet: Annotated[bool, typer.Option("--quiet", help="Print only errors (and JSON, if requested).")] = False,
    as_json: Annotated[bool, typer.Option("--json", help="Print the summary as JSON instead of tables.")] = False,
    tables: Annotated[bool, typer.Option("--tables", help="Print every table of the summary.")] = False,
    agents: AgentsOption = None,
) -> int:
    """Run many simulations, store the results in a folder and summarise them.

    A batch can be interrupted at any time; the same command resumes it and produces identical files. The folder receives
    runs.parquet, crises.parquet, decisions.parquet, deployments.parquet, deals.parquet, years.parquet, summary.md,
    summary.json, report.html, card.json (the exact settings) and timing.json (the time taken).
    """
    options = RunOptions(runs, seed, crises.value, uncertainty(uncertain), series, recorded_until(since, as_recorded))
    from sim.cli.batch_screen import Screen
    from sim.experiments.drivers.batches import plan, run_batch, run_partition
    from sim.experiments.drivers.default_folders import make_room_for_batch, make_room_for_comparison
    from sim.experiments.drivers.parents import compare_batch_with_parent

    screen, way = Screen(quiet), ExecutionOptions(jobs or usable_cores(), chunk, fresh, cluster=cluster, shard=shard)
    batches = {}
    for scenario in scenarios:  # all are validated before the first run
        batch = plan(scenario, overrides or (), options, screen, agents)
        if batches.setdefault(batch.request.scenario, batch) is not batch:
            raise OptionError(f"two scenarios have the id {batch.request.scenario}", "SCENARIOS...")
    comparison, makes_room, out = None, way.makes_room(out), out or Path("out")
    if len(batches) == 1:
        [batch] = batches.values()
        if shard is not None:
            run_partition(batch, out, out, screen, way)
            return DONE
        if makes_room:
            make_room_for_batch(out, batch.request, screen, fresh)
        summaries = [run_batch(batch.start, batch.request, out, screen, way)]
        compare_batch_with_parent(scenarios[0], batch, out, summaries[0], screen, agents, may_run=not as_json)
    else:
        from sim.experiments.drivers.comparisons import finish_comparison, run_batches

        if makes_room:
            make_room_for_comparison(out, {name: batch.request for name, batch in batches.items()}, screen, fresh)
        summaries = run_batches(batches, out, 0, False, screen, way)
        if summaries is None:
            return DONE
        comparison = finish_comparison(out, {name: out / name for name in batches}, {}, range(0), False, screen)
    screen.results(summaries, comparison, out, (as_json, tables), scenarios[0])
    return FAULT if any(summary["counts"]["faulted"] == runs for summary in summaries) else DONE
