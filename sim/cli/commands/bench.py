"""`article4 bench`: score a game-playing program on a fixed suite, against baselines on the same games."""

import re
import signal
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import asdict
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from sim.cli.common import DONE, FAULT
from sim.cli.options import QuietOption, compile_first
from sim.cli.output import TableOutput, print_notice, write_json
from sim.experiments.drivers.options import usable_cores
from sim.utils.exit_codes import INTERRUPTED

if TYPE_CHECKING:
    from sim.seats.benchmark.results import GameResult
    from sim.seats.benchmark.summary import Estimate, Standing, Summary

SHOWN_DIGITS = 12


def command(
    agent: Annotated[
        str,
        typer.Argument(
            help="random, autopilot, judgement, planner or search; or your function or class, FILE.py:NAME or MODULE:NAME."
        ),
    ],
    suite: Annotated[str, typer.Option(help="The games to play: quick-v4 (12) or v4 (300).")] = "quick-v4",
    games: Annotated[int | None, typer.Option(min=1, help="Play only this many of the suite's first games.")] = None,
    masked: Annotated[bool, typer.Option("--masked", help="Hide names and years from the agent.")] = False,
    against: Annotated[
        list[str] | None,
        typer.Option(metavar="WHAT", help="Also compare with planner, search (slow) or a result folder. Repeatable."),
    ] = None,
    jobs: Annotated[
        int | None,
        typer.Option(min=0, max=256, help="Number of processes; 0 for one per core. By default 0, but 1 for your own agent."),
    ] = None,
    out: Annotated[Path | None, typer.Option(help="Result folder; by default one in benchmarks/, named after the agent.")] = None,
    time_limit: Annotated[float, typer.Option(min=0, metavar="SECONDS", help="Time for one move; 0 for no limit.")] = 60,
    fresh: Annotated[bool, typer.Option("--fresh", help="Move the results to earlier-results and start again.")] = False,
    keep_games: Annotated[
        bool, typer.Option("--keep-games", help="Keep the finished games although the agent has been edited.")
    ] = False,
    quiet: QuietOption = False,
    as_json: Annotated[bool, typer.Option("--json", help="Print the summary as JSON instead of a table.")] = False,
) -> int:
    """Score a program on a fixed suite of games, against the random, autopilot and judgement baselines on the same seeds.

    Every game is saved as it ends. Run the same command again to resume.
    """
    from sim.seats.benchmark.agents import BASELINES, USUAL_BASELINES
    from sim.seats.benchmark.errors import BenchmarkError
    from sim.seats.benchmark.runner import run_benchmark

    name = re.sub(r"\.py:|\W+", "-", Path(agent).name)
    out = out or Path("benchmarks") / f"{name}-{suite}{'-masked' * masked}"
    if jobs is None:  # another's agent may hold a large model, or pay for each request
        jobs = 0 if agent in BASELINES else 1
    compile_first(quiet)
    try:
        with _raising_on_ctrl_c():
            summary = run_benchmark(
                agent, out, suite, games=games, masked=masked, against=[*USUAL_BASELINES, *(against or ())],
                jobs=jobs or usable_cores(), move_seconds=time_limit or None, fresh=fresh, keep_games=keep_games,
                progress=None if quiet else _print_game,
            )  # fmt: skip
    except BenchmarkError as error:
        print_notice(f"error: {error}")
        return FAULT
    except KeyboardInterrupt:
        print_notice(f"interrupted; finished games are kept in {out}. Run the command again, without --fresh, to resume")
        return INTERRUPTED
    if as_json:
        write_json(asdict(summary), indent=2)
    else:
        _print_summary(summary, out)
    return DONE


@contextmanager
def _raising_on_ctrl_c() -> Iterator[None]:
    """Let Ctrl-C raise KeyboardInterrupt. The program's own handler exits at once, which would leave the workers running."""
    if threading.current_thread() is not threading.main_thread():
        yield
        return
    before = signal.signal(signal.SIGINT, signal.default_int_handler)
    try:
        yield
    finally:
        signal.signal(signal.SIGINT, before)


def _print_game(player: str, game: "GameResult", done: int, of: int) -> None:
    print_notice(f"{done} of {of}: {player} scored {game.score:.0f} in {game.game}{' and fell' * game.fell}")
    if game.illegal:
        print_notice(f"  illegal moves: {game.illegal}. The first: {game.first_illegal}")


def _interval(estimate: "Estimate | None", sign: str = "") -> str:
    if estimate is None:
        return ""
    return f"{estimate.mean:{sign}.1f}" + ("" if estimate.margin is None else f" ± {estimate.margin:.1f}")


def _row(one: "Standing") -> tuple[str, ...]:
    counts = (str(one.falls), str(one.illegal), f"{one.characters:,.0f}")
    return one.player, str(one.games), _interval(one.score), _interval(one.lead, "+"), *counts


def _print_summary(summary: "Summary", out: Path) -> None:
    header, page = summary.header, TableOutput()
    title = f"Suite {header.suite}{', masked' * header.masked}: {summary.agent.games} of {summary.suite_games} games"
    page.line(title, style="bold")
    head = ("player", "games", "score", "agent's lead", "falls", "illegal", "characters")
    page.table(head, map(_row, (summary.agent, *summary.against)), right=range(1, len(head)))
    page.line("Scores are out of 100, with 95 % intervals. The lead is paired by game. Characters are those read in a game.")
    digests = {"Rules": [header.rules], "scenario": [header.scenario], "agent": summary.sources}
    page.line(", ".join(f"{name} {' and '.join(one[:SHOWN_DIGITS] for one in all)}" for name, all in digests.items() if all))
    if len(summary.sources) > 1:
        page.line(f"These games were played by {len(summary.sources)} versions of the agent.")
    page.line(f"Games and saves are in {out}")
