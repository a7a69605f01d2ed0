"""`article4 new`: create a small working scenario to edit."""

from pathlib import Path
from typing import Annotated

import typer

from sim.cli.common import DONE
from sim.cli.output import print_notice, show, show_command


def command(
    name: Annotated[str, typer.Argument(help="Id and folder name of the new scenario, or a path ending in it.")],
    parent: Annotated[
        str | None, typer.Option("--from", metavar="SCENARIO", help="Create a variant of this scenario (id or path).")
    ] = None,
    states: Annotated[
        Path | None,
        typer.Option("--states", metavar="TABLE", help="Build from tables: the states, one row per state or per state and year."),
    ] = None,
    pairs: Annotated[
        Path | None, typer.Option("--pairs", metavar="TABLE", help="Table of relations between pairs of states.")
    ] = None,
    alliances: Annotated[
        Path | None, typer.Option("--alliances", metavar="TABLE", help="Table of alliance membership: COW, ATOP, or your own.")
    ] = None,
    span: Annotated[str | None, typer.Option("--span", metavar="YEAR:YEAR", help="With tables: first and last year.")] = None,
    focus: Annotated[
        str | None, typer.Option("--focus", metavar="ALLIANCE", help="With tables: the alliance that the scenario is about.")
    ] = None,
    into: Annotated[Path, typer.Option("--into", help="Parent folder of the new scenario.")] = Path(),
    encoding: Annotated[
        str | None,
        typer.Option("--encoding", metavar="NAME", help="With tables: their encoding, such as cp1251. Default: detected."),
    ] = None,
) -> int:
    """Create a small working scenario: from a template, as a variant of another (--from), or from tables (--states)."""
    from sim.authoring.new_scenario import begin_from_tables, create_scenario

    if states is None and (pairs or alliances or span or focus or encoding):
        raise typer.BadParameter("a scenario built from tables needs a table of states", param_hint="'--states'")
    if states is not None and parent is not None:
        raise typer.BadParameter("a scenario is built from tables or from another scenario, not from both", param_hint="'--from'")
    begun = (
        begin_from_tables(name, (states, pairs, alliances), span, into, focus, encoding)
        if states
        else create_scenario(name, parent, into)
    )
    for line in begun.notes:
        print_notice(line)
    for file in begun.files:
        show(f"written: {file}")
    show_command("next", ["article4", "check", str(begun.folder)])
    show_command("then", ["article4", "batch" if parent else "run", str(begun.folder)])
    show(f"the guide: docs/first-scenario.md{'' if parent else '#build-a-world'}")
    return DONE
