"""`article4 sweep`: run scenarios over a range of parameter values and report which parameters matter."""

import enum
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from sim.cli.commands.batch import MOST_JOBS
from sim.cli.commands.compare import print_outcomes
from sim.cli.common import DONE
from sim.cli.options import AgentsOption, ClusterOption, Crises, ListOutcomesOption, SetOption, ShardOption
from sim.cli.output import TableOutput, print_notice, write_json
from sim.experiments.batch.limits import MOST_POINTS
from sim.experiments.drivers.options import ExecutionOptions, usable_cores
from sim.utils.command_lines import quote_word

if TYPE_CHECKING:
    from sim.experiments.sweep.findings import SweepFindings


class Design(enum.StrEnum):
    """How the points are chosen."""

    lhs = "lhs"
    grid = "grid"
    morris = "morris"
    sobol = "sobol"


def command(
    worlds: Annotated[list[str], typer.Argument(metavar="SCENARIO", help="Scenarios by id, folder or file.")],
    vary: Annotated[
        list[str] | None,
        typer.Option(
            "--vary",
            metavar="NAME[=LOW..HIGH]",
            help="A parameter or a pattern such as 'weight_*'. Default range: the scenario's, else its limits. Repeatable.",
        ),
    ] = None,
    design: Annotated[
        Design, typer.Option(help="lhs spreads points evenly, grid combines values, morris ranks many, sobol splits variance.")
    ] = Design.lhs,
    table: Annotated[
        Path | None, typer.Option("--table", help="Points of your own: a CSV or xlsx file with one column per parameter.")
    ] = None,
    points: Annotated[int, typer.Option(min=1, max=MOST_POINTS, help="Maximum number of points.")] = 300,
    runs: Annotated[
        int, typer.Option(min=1, max=100_000, help="Runs per scenario at each point, with the same seeds everywhere.")
    ] = 10,
    seed: Annotated[int, typer.Option(min=0, max=2**32, help="Seed of the first run, and of the design.")] = 1,
    until: Annotated[str | None, typer.Option(metavar="DATE", help="Last day to simulate, YYYY-MM-DD.")] = None,
    outcome: Annotated[
        list[str] | None,
        typer.Option(
            metavar="NAME",
            help="A question, statistic, measure, ending or crisis; by default all questions, measures and endings. Repeatable.",
        ),
    ] = None,
    list_outcomes: ListOutcomesOption = False,
    overrides: SetOption = None,
    crises: Annotated[
        Crises, typer.Option(help="Use documented crises, randomly generated ones (drawn), or both.")
    ] = Crises.scripted,
    out: Annotated[
        Path | None, typer.Option(help="Folder for the results. Default: sweep, where earlier results are moved aside.")
    ] = None,
    jobs: Annotated[
        int, typer.Option(min=0, max=MOST_JOBS, help="Number of threads; 0 for one per core. Does not affect results.")
    ] = 0,
    fresh: Annotated[bool, typer.Option("--fresh", help="Move results of other settings to earlier-results.")] = False,
    quiet: Annotated[bool, typer.Option("--quiet", help="Print only errors (and JSON, if requested).")] = False,
    as_json: Annotated[bool, typer.Option("--json", help="Print the findings as JSON instead of tables.")] = False,
    shard: ShardOption = None,
    cluster: ClusterOption = None,
    agents: AgentsOption = None,
) -> int:
    """Run scenarios over a range of model parameter values and report which parameters affect the outcomes.

    Every point and scenario uses the same seeds, and a parameter is named only if it stands out from dummy parameters. The same
    command resumes an interrupted sweep. The folder receives runs.parquet (one row per run), points.parquet and sweep.json.
    """
    from sim.cli.batch_screen import Screen
    from sim.experiments.drivers.default_folders import make_room_for_sweep
    from sim.experiments.drivers.sweeps import SweepRequest, plan_sweep, run_sweep, sweep_outcomes
    from sim.experiments.sweep.results import as_values

    if list_outcomes:
        print_outcomes(sweep_outcomes(worlds, overrides or (), until), as_json)
        return DONE
    request = SweepRequest(
        tuple(worlds),
        tuple(vary or ()),
        design=design.value,
        table=table,
        points=points,
        runs=runs,
        seed=seed,
        until=until,
        outcomes=tuple(outcome or ()),
        overrides=tuple(overrides or ()),
        crises=crises.value,
        agents=agents,
    )
    screen, way = Screen(quiet), ExecutionOptions(jobs or usable_cores(), fresh=fresh, cluster=cluster, shard=shard)
    planned, folder = plan_sweep(request, screen), out or Path("sweep")
    if way.makes_room(out):
        make_room_for_sweep(folder, planned.plan, screen, fresh)
    findings = run_sweep(planned, folder, screen, way)
    if findings is not None and as_json:
        write_json(as_values(findings.influences, findings.differences) | {"cautions": findings.cautions}, indent=2)
    elif findings is not None and not quiet:
        print_sweep(findings)
    return DONE


def print_sweep(findings: "SweepFindings") -> None:
    """Print a sweep's tables and cautions, and where its files are."""
    from sim.cli.batch_screen import print_blocks

    paper, folder = TableOutput(), findings.folder
    print_blocks(paper, findings.title, findings.blocks, note=findings.ranges)
    for caution in findings.cautions:
        paper.line(f"Caution: {caution}")
    print_notice(f"{folder / 'runs.parquet'} has every run, {folder / 'points.parquet'} the points")
    print_notice(f"For a report with charts, run: article4 report {quote_word(folder)}")
