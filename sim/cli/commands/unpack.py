"""`article4 unpack`: extract a replication archive and optionally verify it."""

from pathlib import Path
from typing import Annotated

import typer

from sim.cli.common import DONE, FAULT
from sim.cli.options import ClusterOption
from sim.experiments.drivers.options import ExecutionOptions, usable_cores


def command(
    archive: Annotated[Path, typer.Argument(metavar="ARCHIVE", help="An archive written by article4 pack.")],
    out: Annotated[Path | None, typer.Option(help="New folder to extract into; by default named after the archive.")] = None,
    verify: Annotated[
        bool, typer.Option("--verify", help="Run every batch, comparison and sweep again and compare the results.")
    ] = False,
    quiet: Annotated[bool, typer.Option("--quiet", help="Print nothing but errors.")] = False,
    cluster: ClusterOption = None,
    agents: Annotated[
        list[str] | None,
        typer.Option(
            "--agents",
            metavar="FILE.py:CLASS",
            help="With --verify: an agent that the results used. Code in an archive never runs unless you name it. Repeatable.",
        ),
    ] = None,
) -> int:
    """Extract a replication archive. With --verify, rerun it from its own scenarios and compare the tables."""
    from sim.cli.batch_screen import Screen
    from sim.experiments.drivers.replication import unpack

    way = ExecutionOptions(usable_cores(), cluster=cluster)
    failures = unpack(archive, out or Path(archive.stem), verify, Screen(quiet), way, agents)
    return FAULT if failures else DONE
