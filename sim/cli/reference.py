"""`article4 reference`: measure the chances on which a scenario's living history is conditioned."""

from datetime import date
from pathlib import Path
from typing import Annotated

import typer

from sim.cli.common import DONE, FAULT
from sim.cli.options import Crises, QuietOption, ScenarioArgument, beginning, compile_first
from sim.cli.output import print_notice, write_text
from sim.experiments.options import day_within
from sim.utils.atomic_files import rewrite_file


def command(
    scenario: ScenarioArgument,
    out: Annotated[Path | None, typer.Option(help="Write to this file instead of standard output.")] = None,
    until: Annotated[
        str | None, typer.Option(help="The last day of the record. Defaults to that of the span, or to a later dated event.")
    ] = None,
    runs: Annotated[int, typer.Option(min=1, max=1000, help="Number of runs to measure.")] = 60,
    quiet: QuietOption = False,
) -> int:
    """Measure the yearly chances of attacks, falls and risings while a scenario follows its record.

    Add the file to the scenario's `include`. Do not measure a variant: it inherits the reference of the history that it changes.
    """
    from sim.hindcast.reference import measure_reference, reference_yaml

    start = beginning(scenario, None, Crises.scripted, None, quiet)
    latest = max((event.at for event in start.scenario.events.values() if event.at), default=date.min)
    if latest > start.scenario.span.last:  # the record goes on beyond the span
        start = beginning(scenario, [f"span.to={latest}"], Crises.scripted, None, quiet=True)
    compile_first(quiet)
    last = date.fromordinal(day_within(until, "--until", start)) if until else None
    try:
        reference = measure_reference(start, runs, last)
    except ValueError as error:
        print_notice(f"error: {error}")
        return FAULT
    text = reference_yaml(reference, f"article4 reference {start.scenario.id} --until {reference.until} --runs {runs}")
    if out is None:
        write_text(text)
    else:
        first_line = out.read_bytes().partition(b"\n")[0] if out.is_file() else b""
        schema = first_line + b"\n" if first_line.startswith(b"# yaml-language-server:") else b""
        rewrite_file(out, schema + text.encode())
    return DONE
