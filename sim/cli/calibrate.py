"""`article4 calibrate`: the weights of the judgement fitted to what is on record."""

from datetime import date
from pathlib import Path
from typing import Annotated

import typer

from sim.batch.limits import LARGEST_SEED
from sim.cli.batch import MOST_JOBS, usable_cores
from sim.cli.common import DONE
from sim.cli.options import QuietOption, ScenarioArgument, SetOption, compile_first
from sim.cli.output import count_up, say


def command(
    scenario: ScenarioArgument,
    out: Annotated[Path, typer.Option(help="Folder for what was lived so far, the weights and the page about them.")] = Path(
        "calibration"
    ),
    record: Annotated[Path | None, typer.Option(help="The record to fit to, instead of the world's own.")] = None,
    alliances: Annotated[
        Path | None, typer.Option(help="Occasions of other organisations, instead of those beside the record.")
    ] = None,
    further: Annotated[
        Path | None,
        typer.Option(help="A folder with `record.yaml` and `events.yaml` of further crises, instead of that beside the record."),
    ] = None,
    points: Annotated[int, typer.Option(min=16, max=65536, help="Points at each of two looks; 32 give a rough fit.")] = 256,
    runs: Annotated[int, typer.Option(min=1, max=10_000, help="Runs of each question at each point.")] = 20,
    seed: Annotated[int, typer.Option(min=0, max=LARGEST_SEED // 2, help="Seed of the first run.")] = 1,
    jobs: Annotated[int, typer.Option(min=0, max=MOST_JOBS, help="Threads; 0 for one a core. Changes no result.")] = 0,
    fresh: Annotated[bool, typer.Option("--fresh", help="Replace what another calibration has left in the folder.")] = False,
    overrides: SetOption = None,
    quiet: QuietOption = False,
) -> int:
    """Fit the weights of the judgement to what is on record, within their stated ranges.

    Those of answers are fitted to crises, then those of membership to who was a member when. What they are worth is told on years
    and organisations that were left out of the fit; unless they do as well there as those that the world has, these stay, and
    only their ranges are new. A weight whose size no reason gives is always the record's. The habits of another organisation go
    into a file of their own, for a world about it. After an interruption the same command goes on where it stopped.
    """
    from sim.calibration.kept import Kept, Options
    from sim.calibration.perform import FEWEST, calibrate
    from sim.calibration.seats import Seats
    from sim.calibration.trials import Answers, other_trials, own_trials
    from sim.calibration.written import REPORT, blocks, write
    from sim.cli.hindcast import print_blocks
    from sim.hindcast.cases import read_cases
    from sim.hindcast.questions import ALLIANCES, FURTHER, record_of, world_with
    from sim.history.occasions import read_occasions
    from sim.scenario.build import build

    def progress(done: int, of: int, what: str) -> None:
        if not quiet:
            count_up(done, of, what)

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
    options = Options(points, runs, seed, jobs or usable_cores())
    crises, states = Answers(trials), Seats(start, read_occasions(file))
    kept = Kept(out, (crises, states), parameters, options, fresh)
    answers, seats = calibrate(crises, own, parameters, kept, options, progress), None
    if len(states.trials) >= FEWEST:  # after the answers, since who is let down leaves
        seats = calibrate(states, own, answers.row(parameters), kept, options, progress)
    weights = write(answers, seats, out, date.today())
    if not quiet:
        print_blocks(blocks(answers, seats))
    if seats is None:
        say(f"{file} tells too little of who joined and left: the weights of membership are not fitted")
    for subject, found in ((crises, answers), (states, seats)):
        if found is not None and not found.is_moved:
            say(f"{subject.name}: on what was left out no fit beat the believed weights: these stay, each with a range")
    say(f"{weights}: `include` it in a scenario; {out / REPORT} tells what it is worth")
    return DONE
