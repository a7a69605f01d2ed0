"""`article4 compare`: run scenarios with common random numbers; report their differences and first divergence."""

from pathlib import Path
from typing import Annotated

import typer

from sim.cli.commands.sweep import print_outcomes, sweep_and_print
from sim.cli.common import DONE
from sim.cli.options import (
    AsRecordedOption,
    ClusterOption,
    Crises,
    CrisesOption,
    FromOption,
    JobsOption,
    ListOutcomesOption,
    SeriesOption,
    ShardOption,
    UncertainOption,
)
from sim.cli.output import write_json
from sim.experiments.batch.limits import LARGEST_SEED, MOST_RUNS
from sim.experiments.drivers.options import ExecutionOptions, RunOptions, recorded_until, uncertainty, usable_cores


def command(
    worlds: Annotated[
        list[str],
        typer.Argument(
            metavar="SCENARIO",
            help="Scenarios by id, folder or file, or the folders of finished batches. All are compared with the first.",
        ),
    ],
    runs: Annotated[int, typer.Option(min=2, max=MOST_RUNS, help="Number of runs per scenario.")] = 1000,
    seed: Annotated[int, typer.Option(min=0, max=LARGEST_SEED, help="Seed of the first run; run i uses seed + i.")] = 1,
    overrides: Annotated[
        list[str] | None,
        typer.Option(
            "--set", metavar="[B:]PATH=VALUE", help="Override a value in all scenarios, or in one (A is the first). Repeatable."
        ),
    ] = None,
    outcome: Annotated[
        list[str] | None,
        typer.Option(
            metavar="NAME", help="A question, statistic, measure, ending or crisis. Repeatable. By default an added crisis."
        ),
    ] = None,
    ballot: Annotated[
        bool, typer.Option("--ballot", help="Compare each scenario under consensus with itself under a simple majority.")
    ] = False,
    list_outcomes: ListOutcomesOption = False,
    partings: Annotated[
        int | None,
        typer.Option(
            min=0, max=100_000, help="Number of seeds traced for causes; by default 100. If given, the paths are printed."
        ),
    ] = None,
    factorial: Annotated[
        bool,
        typer.Option(
            "--factorial", help="Separate two effects, given four scenarios: neither change, the first, the second, both."
        ),
    ] = False,
    crises: CrisesOption = Crises.scripted,
    out: Annotated[
        Path | None,
        typer.Option(
            help="Output folder, with one subfolder per scenario. Default: compared, where earlier results are moved aside."
        ),
    ] = None,
    jobs: JobsOption = 0,
    fresh: Annotated[bool, typer.Option("--fresh", help="Move results of other settings to earlier-results.")] = False,
    quiet: Annotated[bool, typer.Option("--quiet", help="Print only errors (and JSON, if requested).")] = False,
    as_json: Annotated[bool, typer.Option("--json", help="Print the findings as JSON instead of tables.")] = False,
    uncertain: UncertainOption = None,
    series: SeriesOption = False,
    since: FromOption = None,
    as_recorded: AsRecordedOption = False,
    shard: ShardOption = None,
    cluster: ClusterOption = None,
    agents: Annotated[
        list[str] | None,
        typer.Option(
            "--agents",
            metavar="[B:][IDS=]FILE.py:CLASS",
            help="Run your own subclass of State in all scenarios, or in one (A is the first). Repeatable.",
        ),
    ] = None,
    tables: Annotated[bool, typer.Option("--tables", help="Also print every outcome and path.")] = False,
) -> int:
    """Run several scenarios with the same seeds; report their differences and first divergence.

    Run i uses the same random numbers in every scenario, so any difference is caused by the change. A scenario may be named
    twice, with an override for one copy: `compare real-timeline real-timeline --set B:parameters.vote_habit=0.6`
    """
    from sim.cli.batch_answers import print_comparison, write_page
    from sim.cli.batch_screen import Screen
    from sim.experiments.batch.serialisation import as_data
    from sim.experiments.drivers import comparisons

    options = RunOptions(runs, seed, crises.value, uncertainty(uncertain), series, recorded_until(since, as_recorded))
    names, changes = tuple(worlds), tuple(overrides or ())
    way = ExecutionOptions(jobs or usable_cores(), fresh=fresh, cluster=cluster, shard=shard)
    makes_room, out = way.makes_room(out), out or Path("compared")
    if ballot and len(names) > 1 and not list_outcomes:
        request = comparisons.ComparisonRequest(names, changes, options, partings or 0, factorial, agents, tuple(outcome or ()))
        grid = comparisons.worlds_by_voting_rules(request)
        sweep_and_print(grid, out, way, makes_room=makes_room, quiet=quiet, as_json=as_json)
        return DONE
    if ballot and len(names) == 1:
        names, changes = comparisons.under_both_voting_rules(names, changes)
    traced = comparisons.PARTINGS if partings is None else partings
    request = comparisons.ComparisonRequest(names, changes, options, traced, factorial, agents, tuple(outcome or ()))
    if list_outcomes:
        print_outcomes(comparisons.list_outcomes(request, Screen(quiet)), as_json)
        return DONE
    result = comparisons.run_comparison(request, out, Screen(quiet), way, makes_room=makes_room)
    if result is None:
        return DONE
    page = write_page(out)
    if as_json:
        data = {"comparison": result.comparison, "partings": result.partings, "effects": as_data(result.effects)}
        write_json(data | {"consequences": result.consequences}, indent=2)
    elif not quiet:
        wanted = {"outcomes": bool(outcome), "paths": bool(partings), "tables": tables}
        print_comparison(out, result.comparison, result.consequences, page, **wanted)
    return DONE
