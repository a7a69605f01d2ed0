"""`article4 calibrate`: fit the decision weights to the historical record."""

from datetime import date
from pathlib import Path
from typing import Annotated

import typer

from sim.cli.common import DONE
from sim.cli.options import JobsOption, QuietOption, ScenarioArgument, SetOption, compile_first
from sim.cli.output import TableOutput, print_notice, show_progress
from sim.experiments.batch.limits import LARGEST_SEED
from sim.experiments.drivers.options import usable_cores


def command(
    scenario: ScenarioArgument,
    out: Annotated[Path, typer.Option(help="Folder for intermediate results, the fitted weights and the report.")] = Path(
        "calibration"
    ),
    record: Annotated[Path | None, typer.Option(help="Historical record to fit, instead of the scenario's own.")] = None,
    alliances: Annotated[
        Path | None, typer.Option(help="Cases from other organisations, instead of those stored with the record.")
    ] = None,
    further: Annotated[
        Path | None,
        typer.Option(
            help="Folder with `record.yaml` and `events.yaml` of further crises, instead of the one stored with the record."
        ),
    ] = None,
    points: Annotated[
        int, typer.Option(min=16, max=65536, help="Sample points in each of the two stages; 32 gives a rough fit.")
    ] = 256,
    runs: Annotated[int, typer.Option(min=1, max=10_000, help="Runs per question at each point.")] = 20,
    seed: Annotated[int, typer.Option(min=0, max=LARGEST_SEED // 2, help="Seed of the first run.")] = 1,
    jobs: JobsOption = 0,
    fresh: Annotated[bool, typer.Option("--fresh", help="Move results of other settings to earlier-results.")] = False,
    overrides: SetOption = None,
    quiet: QuietOption = False,
) -> int:
    """Fit the decision weights to the historical record, within their stated ranges.

    Response weights are fitted to crises, then membership weights to membership history. The fit is evaluated on held-out
    years and organisations. If it does worse there than the scenario's current weights, those are retained and only their
    ranges are updated. A weight with no reasoned prior value always takes its fitted value. Another organisation's habits are
    written to a separate file, for scenarios about it. The same command resumes an interrupted calibration.
    """
    from sim.experiments.calibration.checkpoint import CalibrationOptions, CalibrationStore
    from sim.experiments.calibration.crisis_target import ResponseSubject, other_trials, own_trials
    from sim.experiments.calibration.membership_target import MembershipSubject
    from sim.experiments.calibration.output import REPORT, blocks, write
    from sim.experiments.calibration.runner import FEWEST, calibrate
    from sim.experiments.hindcast.cases import read_cases
    from sim.experiments.hindcast.questions import ALLIANCES, FURTHER, record_of, world_with
    from sim.scenario.build import build
    from sim.scenario.record.recorded_decisions import read_occasions

    def progress(done: int, of: int, what: str) -> None:
        if not quiet:
            show_progress(done, of, what)

    file = record or record_of(scenario)
    others, more, changes = alliances or file.parent / ALLIANCES, further or file.parent / FURTHER, tuple(overrides or ())
    cases = read_cases(others) if alliances is not None or others.is_file() else ()
    start = build(world_with(scenario, None, changes))
    compile_first(quiet)
    own, parameters = start.scenario.focus, start.setting.parameters[:1]
    trials = own_trials(scenario, start, file)
    if further is not None or more.is_dir():
        trials += own_trials(scenario, build(world_with(scenario, more / "events.yaml", changes)), more / "record.yaml")
    trials += other_trials(cases, parameters, progress)
    options = CalibrationOptions(points, runs, seed, jobs or usable_cores())
    crises, states = ResponseSubject(trials), MembershipSubject(start, read_occasions(file))
    kept = CalibrationStore(out, (crises, states), parameters, options, fresh)
    answers, seats = calibrate(crises, own, parameters, kept, options, progress), None
    if len(states.trials) >= FEWEST:  # after the answers, since who is let down leaves
        seats = calibrate(states, own, answers.row(parameters), kept, options, progress)
    weights = write(answers, seats, out, date.today())
    if not quiet:
        TableOutput().blocks(blocks(answers, seats))
    if seats is None:
        print_notice(f"{file} has too little data on who joined and left: the membership weights are not fitted")
    for subject, found in ((crises, answers), (states, seats)):
        if found is not None and not found.is_moved:
            print_notice(f"{subject.name}: no fit beat the prior weights on held-out data; they are retained, each with a range")
    print_notice(f"{weights}: `include` it in a scenario; {out / REPORT} reports how well it performs")
    return DONE
