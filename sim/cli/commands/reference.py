"""`article4 reference`: measure the chances on which a scenario's living history is conditioned."""

from datetime import date
from pathlib import Path
from typing import Annotated

import typer

from sim.cli.common import DONE, FAULT
from sim.cli.options import Crises, QuietOption, ScenarioArgument, beginning, compile_first
from sim.cli.output import print_notice, show_progress, write_text
from sim.experiments.drivers.options import day_within
from sim.utils.input_files import is_input, protecting_inputs, require_not_input
from sim.utils.own_files import write_output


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

    A scenario of format 4 needs no such file. One under `include` saves others the measuring, or ends the record early.
    Do not measure a variant: it inherits the reference of the history that it changes.
    """
    from sim.scenario.build import build
    from sim.scenario.load import load_for_runs
    from sim.scenario.reader.discovery import find, shipped_id
    from sim.scenario.reference.measurement import measure_reference, reference_yaml
    from sim.scenario.reference.upkeep import fingerprint_of, last_recorded_day

    loaded = load_for_runs(scenario)
    latest = last_recorded_day(loaded.scenario)
    longer = [f"span.to={latest}"] if latest > loaded.scenario.span.last else []
    start = beginning(scenario, ["reference=none", *longer], Crises.scripted, None)
    if out is not None and not _is_earlier_output(out):
        require_not_input(out)
    compile_first(quiet)
    last = date.fromordinal(day_within(until, "--until", start)) if until else None
    try:
        reference = measure_reference(start, runs, last, lambda done: None if quiet else show_progress(done, runs, "runs"))
    except ValueError as error:
        print_notice(f"error: {error}")
        return FAULT
    if not shipped_id(find(scenario)):  # tests keep those current, so that no start pays for the check
        reference = reference.model_copy(update={"fingerprint": fingerprint_of(loaded, build)})
    text = reference_yaml(reference, f"article4 reference {start.scenario.id} --until {reference.until} --runs {runs}")
    if out is None:
        write_text(text)
    else:
        first_line = out.read_bytes().partition(b"\n")[0] if out.is_file() else b""
        schema = first_line + b"\n" if first_line.startswith(b"# yaml-language-server:") else b""
        with protecting_inputs():  # none: the output was checked above
            write_output(out, schema + text.encode(), "reference")
    return DONE


def _is_earlier_output(file: Path) -> bool:
    """Return whether a file of the scenario holds only a reference, which is not used for measuring the new one."""
    from sim.scenario.reader.cache import read

    return is_input(file) and file.suffix in (".yaml", ".yml") and [*read(file).data] == ["reference"]
