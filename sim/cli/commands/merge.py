"""`article4 merge`: merge the partitions of an array job into one batch, comparison or sweep."""

from pathlib import Path
from typing import Annotated

import typer

from sim.cli.common import DONE


def command(
    folder: Annotated[
        Path, typer.Argument(metavar="FOLDER", help="The --out folder of the partitions, containing shard-1-of-16 and so on.")
    ],
    world: Annotated[
        str | None,
        typer.Option("--world", metavar="SCENARIO", help="A batch's scenario, instead of the copy that its partitions hold."),
    ] = None,
    out: Annotated[Path | None, typer.Option(help="Output folder; by default, the folder of the partitions.")] = None,
    tables: Annotated[bool, typer.Option("--tables", help="Print every table of the summary.")] = False,
    quiet: Annotated[bool, typer.Option("--quiet", help="Print nothing but errors.")] = False,
) -> int:
    """Merge the output of `batch`, `compare` or `sweep` with --shard, from one or more machines.

    The results are those of the same command without --shard. If runs are missing, the partitions to rerun are listed.
    """
    from sim.cli.batch_answers import print_comparison, write_page
    from sim.cli.batch_screen import Screen
    from sim.cli.commands.sweep import print_sweep
    from sim.experiments.drivers.comparisons import ComparisonResult
    from sim.experiments.drivers.partitions import merge

    target, screen = out or folder, Screen(quiet)
    merged = merge(folder, target, world, screen)
    if isinstance(merged, dict):
        screen.results([merged], None, target, (False, tables))
    elif isinstance(merged, ComparisonResult):
        page = write_page(target)
        if not quiet:
            print_comparison(target, merged.comparison, merged.consequences, page, tables=tables)
    else:
        page = write_page(target) if merged.grid else None
        if not quiet:
            print_sweep(merged, page)
    return DONE
