"""`article4 pack`: pack a scenario, or archive results together with their scenarios."""

import os
from pathlib import Path
from typing import Annotated

import typer

from sim.cli.common import DONE
from sim.cli.output import print_notice
from sim.utils.command_lines import quote_word


def command(
    folder: Annotated[str, typer.Argument(metavar="SOURCE", help="A scenario, or the output folder of batch, compare or sweep.")],
    out: Annotated[
        Path | None, typer.Option(help="The file to write; by default ID.article4world, or FOLDER.zip for results.")
    ] = None,
    worlds: Annotated[
        list[str] | None,
        typer.Option("--world", metavar="ID=PATH", help="The scenario of results that hold no copy. Repeatable."),
    ] = None,
) -> int:
    """Pack a scenario or a folder of results into one file.

    A packed scenario can be opened by `article4 play FILE` and every other command that takes a scenario.

    Results become a replication archive, with everything that `article4 unpack --verify` needs to reproduce them.
    Other files in the folder stay out. The command lists what it packed and what it left.
    """
    if not worlds and _means_scenario(folder, out):
        return _pack_scenario(folder, out)
    from sim.cli.batch_screen import Screen
    from sim.experiments.drivers.replication import pack

    named = {name: path for name, _, path in (entry.partition("=") for entry in worlds or [])}
    if not all(named.values()):
        raise typer.BadParameter("write my-world=path/to/my-world", param_hint="'--world'")
    pack(Path(folder), out, named, Screen(quiet=False))
    return DONE


def _pack_scenario(source: str, out: Path | None) -> int:
    from sim.authoring.pack import pack_world
    from sim.utils.archives import packing_list

    packed = pack_world(source, out)
    count = "one file" if len(packed.files) == 1 else f"{len(packed.files)} files"
    print_notice(f"{packed.file}: {packed.title}, {count}; `article4 play {quote_word(packed.file)}` opens it")
    for line in packing_list(packed.files, packed.left):
        print_notice(line)
    return DONE


def _means_scenario(source: str, out: Path | None) -> bool:
    """Return whether to pack `source` as a scenario. If it names results too, they win unless `out` is a packed scenario."""
    from sim.scenario.reader.discovery import MAIN_FILE, find_shipped, path_named
    from sim.scenario.reader.zip_archive import ENDING

    folder = Path(source)
    if not os.path.isdir(source):
        return True
    if not ((folder / MAIN_FILE).is_file() or find_shipped(source) or path_named(source) != folder):
        return False
    from sim.experiments.archives.archive import holds_results

    if (out is not None and out.suffix == ENDING) or not holds_results(folder):
        return True
    print_notice(f"{source}: packing its results; to pack the scenario, add `--out NAME{ENDING}`")
    return False
