"""`article4 pack SCENARIO`: pack a scenario into one file for sharing."""

from pathlib import Path
from typing import Annotated

import typer

from sim.cli.common import DONE
from sim.cli.output import print_notice
from sim.utils.command_lines import quote_word


def command(
    world: Annotated[str, typer.Argument(metavar="SCENARIO", help="Scenario id, folder or file.")],
    out: Annotated[Path | None, typer.Option(help="The file to write; default ID.article4world.")] = None,
) -> int:
    """Pack a scenario into one file, which `article4 play FILE` and every other command that takes a scenario can open."""
    from sim.authoring.pack import pack_world
    from sim.utils.archives import packing_list

    packed = pack_world(world, out)
    count = "one file" if len(packed.files) == 1 else f"{len(packed.files)} files"
    print_notice(f"{packed.file}: {packed.title}, {count}; `article4 play {quote_word(packed.file)}` opens it")
    for line in packing_list(packed.files, packed.left):
        print_notice(line)
    return DONE
