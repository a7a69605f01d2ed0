"""`article4 forecast`: dated probabilities for the years after a scenario's record."""

from datetime import date, timedelta
from typing import Annotated

import typer

from sim.cli.commands.hindcast import MOST_RUNS
from sim.cli.common import DONE, FAULT
from sim.cli.options import JobsOption, QuietOption, ScenarioArgument, SetOption, UncertainOption, compile_first
from sim.cli.output import TableOutput, print_notice, show_command, show_progress, write_json
from sim.experiments.batch.limits import LARGEST_SEED
from sim.experiments.drivers.options import as_date, uncertainty, usable_cores

TEXT_WIDTH = 80


def command(
    scenario: ScenarioArgument,
    until: Annotated[str, typer.Option(metavar="DATE", help="The last day of the forecast, YYYY-MM-DD.")],
    runs: Annotated[int, typer.Option(min=1, max=MOST_RUNS, help="Number of runs.")] = 1000,
    seed: Annotated[int, typer.Option(min=0, max=LARGEST_SEED - MOST_RUNS, help="Seed of the first run.")] = 1,
    jobs: JobsOption = 0,
    overrides: SetOption = None,
    uncertain: UncertainOption = None,
    as_json: Annotated[bool, typer.Option("--json", help="Print every year and event as one JSON object.")] = False,
    quiet: QuietOption = False,
) -> int:
    """Replay the record to its last day, then run freely: who leaves, asks and is helped, where war comes, who falls.

    The result is a model's conditional projection, not a prediction. The scenario needs `history: living`.
    """
    from sim.cli.batch_answers import record_age
    from sim.experiments.forecast.runner import ForecastError, forecast, load_for_forecast
    from sim.experiments.forecast.tables import CAVEAT, forecast_blocks, forecast_values

    def progress(done: int, of: int) -> None:
        if not quiet:
            show_progress(done, of, "runs")

    last, sampled, seeds = as_date(until, "--until"), uncertainty(uncertain), range(seed, seed + runs)
    try:
        loaded = load_for_forecast(scenario, last, overrides or ())
        compile_first(quiet)
        result = forecast(scenario, loaded, last, seeds, uncertain=sampled, jobs=jobs or usable_cores(), progress=progress)
    except ForecastError as error:
        print_notice(f"error: {error}")
        return FAULT
    if as_json:
        write_json(forecast_values(result), indent=2)
        return DONE

    span, has_range = loaded.scenario.span, any(chance.parameter_low is not None for chance in result.chances)
    legend = (
        f"{loaded.scenario.id}: {runs:,} free runs from {result.first_day} to {last}; the model knows no event from that "
        "first day on. Each cell is the percentage of runs with the event by that date, and its 95 % Monte Carlo interval. The "
        "least likely rows are omitted; `--json` has them all. "
    )
    if has_range:
        legend += "`parameters` is the central 90 % range of the last percentage over the sampled parameters."
    else:
        legend += "For parameter uncertainty, use `--uncertain parameters` with at least 200 runs."
    prose = TableOutput(TEXT_WIDTH)
    prose.line(legend)
    reference, today = loaded.scenario.reference, date.today()
    if reference is not None and result.first_day == reference.until + timedelta(days=1):
        prose.line(record_age(reference.until))
    if result.horizons[0] < today:
        prose.line("A column marked (past) is about days that have passed: the model does not know what happened in them.")
    TableOutput().blocks(forecast_blocks(result, today))
    for paragraph in ("", CAVEAT, ""):
        prose.line(paragraph)
    words = ["article4", "run", scenario, "--seed", str(seed), "--until", str(last)]
    words += ["--from", str(result.first_day), "--as-recorded"] if result.first_day > span.first else []
    words += [word for override in (*(overrides or ()), f"span.to={span.last}") for word in ("--set", override)]
    words += ["--uncertain", uncertain] if uncertain else []
    show_command("To read one run", words)
    return DONE
