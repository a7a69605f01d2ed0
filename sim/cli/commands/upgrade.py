"""`article4 upgrade`: convert scenario files to the current format, preserving comments."""

from typing import Annotated

import typer

from sim.cli.common import DONE, FAULT
from sim.cli.output import print_notice, show


def command(
    files: Annotated[list[str], typer.Argument(help="Scenario folders or files.")],
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Show what would change, and change nothing.")] = False,
) -> int:
    """Upgrade scenario files to the current format. Comments, layout, permissions and symbolic links are preserved."""
    from sim.authoring.upgrade import upgraded, write_all
    from sim.scenario.errors import ScenarioError

    failed = 0
    for name in files:
        try:
            changed = upgraded(name)
        except ScenarioError as error:
            print_notice(str(error))
            failed += 1
            continue
        if not changed:
            show(f"{name}: nothing to do")
        if not dry_run:
            write_all(changed)
        for one in changed:
            for warning in one.warnings:
                print_notice(warning.render())
            if dry_run:
                show(one.difference(), newline=False)
            else:
                show(f"{one.path}: {len(one.changes)} change{'s' if len(one.changes) != 1 else ''}")
    return FAULT if failed else DONE
