"""`article4 show description`: describe a scenario for journals and archives."""

from pathlib import Path
from typing import Annotated

import typer

from sim.cli.common import DONE
from sim.cli.options import ScenarioArgument, SetOption
from sim.cli.output import print_notice, show


def command(
    world: ScenarioArgument,
    out: Annotated[Path | None, typer.Option(help="Write the description into this file instead of printing it.")] = None,
    overrides: SetOption = None,
) -> int:
    """Describe a scenario in Markdown, following the ODD protocol, to attach to a paper.

    It has the model's equations, and an appendix with the parameters, the constants and the columns of the results.
    """
    from sim.experiments.description.odd_protocol import description
    from sim.scenario.build import build
    from sim.scenario.load import load_as_written
    from sim.utils.own_files import write_output

    text = description(build(load_as_written(world, tuple(overrides or ()))))
    if out is None:
        show(text, newline=False)
    else:
        write_output(out, text.encode(), "description")
        print_notice(f"{out}: wrote the description of {world}")
    return DONE
