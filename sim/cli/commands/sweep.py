"""`article4 sweep`: run scenarios over a range of parameter values and report which parameters matter."""

import enum
from dataclasses import asdict
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from sim.cli.common import DONE
from sim.cli.options import (
    AgentsOption,
    ClusterOption,
    Crises,
    CrisesOption,
    JobsOption,
    ListOutcomesOption,
    SetOption,
    ShardOption,
)
from sim.cli.output import TableOutput, print_notice, write_json
from sim.experiments.batch.limits import MOST_POINTS
from sim.experiments.drivers.options import ExecutionOptions, usable_cores
from sim.utils.command_lines import quote_word

if TYPE_CHECKING:
    from sim.experiments.comparison.outcome_names import NamedOutcome
    from sim.experiments.drivers.sweeps import SweepRequest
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
            metavar="NAME[=LOW..HIGH|=A,B]",
            help="A parameter or a pattern such as 'weight_*', with a range; covers, voting or force; or any path that --set "
            "takes, with a list of values. Repeatable.",
        ),
    ] = None,
    design: Annotated[
        Design, typer.Option(help="lhs spreads points evenly, grid combines values, morris ranks many, sobol splits variance.")
    ] = Design.lhs,
    table: Annotated[
        Path | None, typer.Option("--table", help="Points of your own: a CSV or xlsx file with one column per parameter or path.")
    ] = None,
    points: Annotated[int, typer.Option(min=1, max=MOST_POINTS, help="Maximum number of points.")] = 300,
    runs: Annotated[
        int | None,
        typer.Option(min=1, max=100_000, help="Runs per scenario at each point, on the same seeds: 10, or 300 with lists."),
    ] = None,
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
    crises: CrisesOption = Crises.scripted,
    out: Annotated[
        Path | None, typer.Option(help="Folder for the results. Default: sweep, where earlier results are moved aside.")
    ] = None,
    jobs: JobsOption = 0,
    fresh: Annotated[bool, typer.Option("--fresh", help="Move results of other settings to earlier-results.")] = False,
    quiet: Annotated[bool, typer.Option("--quiet", help="Print only errors (and JSON, if requested).")] = False,
    as_json: Annotated[bool, typer.Option("--json", help="Print the findings as JSON instead of tables.")] = False,
    shard: ShardOption = None,
    cluster: ClusterOption = None,
    agents: AgentsOption = None,
) -> int:
    """Run scenarios over parameter values or designs of the treaty, and report which matter and which protect best.

    Every point and scenario uses the same seeds, and a parameter is named only if it stands out from dummy parameters. The same
    command resumes an interrupted sweep. The folder receives runs.parquet (one row per run), points.parquet and sweep.json.
    """
    from sim.experiments.drivers.sweeps import SweepRequest, sweep_outcomes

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
    way = ExecutionOptions(jobs or usable_cores(), fresh=fresh, cluster=cluster, shard=shard)
    sweep_and_print(request, out or Path("sweep"), way, makes_room=way.makes_room(out), quiet=quiet, as_json=as_json)
    return DONE


def sweep_and_print(
    request: "SweepRequest", folder: Path, way: ExecutionOptions, *, makes_room: bool, quiet: bool, as_json: bool
) -> None:
    """Run a sweep into a folder, and print its findings."""
    from sim.cli.batch_answers import write_page
    from sim.cli.batch_screen import Screen
    from sim.experiments.drivers.default_folders import make_room_for_sweep
    from sim.experiments.drivers.sweeps import plan_sweep, run_sweep
    from sim.experiments.sweep.results import as_values

    screen = Screen(quiet)
    planned = plan_sweep(request, screen)
    if makes_room:
        make_room_for_sweep(folder, planned.plan, screen, way.fresh)
    if (findings := run_sweep(planned, folder, screen, way)) is None:
        return
    page = write_page(folder) if findings.grid else None
    if as_json:
        values = {"grid": asdict(findings.grid)} if findings.grid else as_values(findings.influences, findings.differences)
        write_json(values | {"cautions": findings.cautions}, indent=2)
    elif not quiet:
        print_sweep(findings, page)
    for failure in findings.grid.failures() if findings.grid and (quiet or as_json) else ():
        screen.warn(f"warning: not simulated: {failure}")


def print_sweep(findings: "SweepFindings", page: Path | None) -> None:
    """Print a grid's answer; or a sweep's tables and cautions, and where its files are."""
    from sim.cli.batch_answers import print_grid
    from sim.cli.batch_screen import print_blocks

    if findings.grid is not None:
        print_grid(findings.grid, page)
        return
    paper, folder = TableOutput(), findings.folder
    print_blocks(paper, findings.title, findings.blocks, note=findings.ranges)
    for caution in findings.cautions:
        paper.line(f"Caution: {caution}")
    print_notice(f"{folder / 'runs.parquet'} has every run, {folder / 'points.parquet'} the points")
    print_notice(f"For a report with charts, run: article4 report {quote_word(folder)}")


def print_outcomes(outcomes: "list[NamedOutcome]", as_json: bool) -> None:
    """Print the names that `--outcome` accepts. The JSON form spells out those that the table gives as patterns."""
    from sim.experiments.comparison.outcome_names import outcomes_block

    if as_json:
        write_json([{"name": one.name, "kind": one.kind, "meaning": one.title, "given": one.given} for one in outcomes], indent=2)
    else:
        block = outcomes_block(outcomes)
        TableOutput().table(block.head, block.rows, note=block.note)
