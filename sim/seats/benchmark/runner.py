"""Run a benchmark: play the games that are missing, then compare the agent with baselines on the same games."""

from collections.abc import Callable, Generator, Sequence
from concurrent.futures import FIRST_COMPLETED, Future, wait
from contextlib import closing
from dataclasses import asdict, replace
from itertools import chain, count, islice
from pathlib import Path
from typing import Any

from loky import BrokenProcessPool

from sim import __version__
from sim.experiments.batch.result_folders.kinds import note_results_as_input
from sim.seats.benchmark.agents import BASELINES, USUAL_BASELINES, Agent
from sim.seats.benchmark.digests import rules_digest, scenario_digest
from sim.seats.benchmark.errors import AgentError, BenchmarkError
from sim.seats.benchmark.games import MOVE_SECONDS, Task, play
from sim.seats.benchmark.results import SAVES, SUMMARY, BaselineCache, GameResult, Header, ResultFolder
from sim.seats.benchmark.suites import Case, Suite, suite_named
from sim.seats.benchmark.summary import Summary, standing
from sim.utils.worker_processes import worker_pool

Progress = Callable[[str, GameResult, int, int], None]
"""Receives a player's name, its game that has just ended, the number of games played so far and the number to play."""


def run_benchmark(
    agent: str | Callable[..., Any],
    out: str | Path,
    suite: str | Suite = "quick-v4",
    *,
    games: int | None = None,
    masked: bool = False,
    against: Sequence[str | Path] = USUAL_BASELINES,
    jobs: int = 1,
    move_seconds: float | None = MOVE_SECONDS,
    fresh: bool = False,
    keep_games: bool = False,
    progress: Progress | None = None,
) -> Summary:
    """Measure an agent. Each game is recorded as it ends, and a second call plays only those that are missing.

    Args:
        agent: A baseline's name, `file.py:name`, `module:name`, or a function or class (see `sim.seats.benchmark.games`).
        out: The result folder.
        suite: A shipped suite's name, or a suite.
        games: Play only this many of the suite's first games.
        masked: Hide names and years from the agent.
        against: Baselines by name, and result folders of other agents.
        jobs: The number of processes. It does not affect the results of an agent that is itself reproducible.
        move_seconds: The time limit for one move, or None.
        fresh: Move the results that `out` holds to its subfolder `earlier-results`.
        keep_games: Keep finished games although the agent's source has changed since.
        progress: Is called after each game.

    Raises:
        AgentError: The agent failed in a game. The finished games are kept.
        BenchmarkError: The agent cannot be loaded, a simulation failed, or a folder holds results that are not comparable.
        ValueError: `games` or `jobs` is less than 1.
    """
    if jobs < 1 or (games is not None and games < 1):
        raise ValueError(f"jobs and games must be at least 1, not {jobs} and {games}")
    suite = suite_named(suite) if isinstance(suite, str) else suite
    player, cases = Agent.of(agent), suite.cases[:games]
    header = Header(player.name, masked, suite.name, rules_digest(), scenario_digest(suite), __version__)
    rivals: dict[str, dict[str, GameResult]] = {}
    for one in dict.fromkeys(against):
        name = str(one) if one in BASELINES else _folder_label(Path(one), [*rivals, *BASELINES])
        rivals[name] = {} if one in BASELINES else _games_in(Path(one), header, cases)
    if player.is_baseline:
        rivals.pop(player.name, None)
    cache = BaselineCache(header)
    with ResultFolder.opened(Path(out), header, fresh) as folder:
        if not keep_games and any(one.source != player.digest for one in folder.games.values()):
            raise BenchmarkError(
                f"{player.name} has been edited since it played the games in {out}; choose another --out, move them to "
                "earlier-results with --fresh, or add to them with --keep-games"
            )
        saves = folder.path / SAVES
        tasks = [Task(player, case, masked, move_seconds, saves) for case in cases if case.key not in folder.games]
        for name in (one for one in dict.fromkeys(against) if isinstance(one, str) and one in BASELINES and one in rivals):
            rivals[name] = {case.key: game for case in cases if (game := cache.get(name, case)) is not None}
            tasks += [Task(Agent(name), case) for case in cases if case.key not in rivals[name]]
        if tasks:
            (folder.path / SUMMARY).unlink(missing_ok=True)
        try:
            with closing(_played(tasks, jobs)) as played:
                for done, (task, game) in enumerate(played, 1):
                    if task.agent.is_baseline:
                        cache.put(task.agent.name, task.case, game)
                    if task.agent is player:
                        folder.add(_without_illegal_text(game, player))
                    else:
                        rivals[task.agent.name][game.game] = game
                    if progress is not None:
                        progress(task.agent.name, game, done, len(tasks))
        except AgentError as error:
            kept = f"Finished games kept in {out}: {len(folder.games)}"
            raise AgentError(f"{error}\n{kept}. Run again to resume; after editing the agent, add --keep-games.") from error
        own = {case.key: folder.games[case.key] for case in cases}
        others = (standing(name, [found[key] for key in own if key in found], own) for name, found in rivals.items())
        sources = tuple(dict.fromkeys(one.source for one in own.values() if one.source))
        summary = Summary(header, len(suite.cases), sources, standing(player.name, [*own.values()]), tuple(others))
        folder.write(SUMMARY, asdict(summary))
    return summary


def _folder_label(path: Path, taken: list[str]) -> str:
    """Return a result folder's name in the summary, which must not show the folders above it."""
    name = path.resolve().name
    return next(label for label in chain([name], (f"{name} ({number})" for number in count(2))) if label not in taken)


def _without_illegal_text(game: GameResult, player: Agent) -> GameResult:
    """Return a game as it is stored. An illegal move may be any text, such as a service's error message with a key in it."""
    _, seat, place = game.first_illegal.rpartition(f" as {game.seat} in ")
    return replace(game, first_illegal=f"{player.name} played an illegal move{seat}{place}") if seat else game


def _games_in(path: Path, header: Header, cases: list[Case]) -> dict[str, GameResult]:
    """Return another agent's games. Raises BenchmarkError unless some can be paired with `cases`."""
    if not path.is_dir():
        raise BenchmarkError(f"cannot compare with {path}: name one of {', '.join(BASELINES)} or a result folder")
    other = ResultFolder.read(path)
    note_results_as_input(path)
    if differences := header.differences(other.header):
        raise BenchmarkError(f"cannot compare with {path}, which has {differences}; measure that agent again")
    if not any(case.key in other.games for case in cases):
        raise BenchmarkError(f"cannot compare with {path}, which has none of these games; finish that benchmark first")
    return other.games


def _played(tasks: list[Task], jobs: int) -> Generator[tuple[Task, GameResult]]:
    """Yield each task with its result as it ends. After a failure, the games in progress are finished but no more are begun."""
    if jobs == 1 or len(tasks) <= 1:
        yield from ((task, play(task)) for task in tasks)
        return
    pool = worker_pool(min(jobs, len(tasks)))
    waiting, failure = iter(tasks), None
    try:
        running: dict[Future[GameResult], Task] = {pool.submit(play, task): task for task in islice(waiting, jobs)}
        while running:
            for future in wait(running, return_when=FIRST_COMPLETED).done:
                try:
                    game = future.result()
                except BrokenProcessPool:
                    games = ", ".join(f"{task.agent.name} on {task.case.key}" for task in running.values())
                    failure = failure or AgentError(f"a process crashed or ran out of memory while playing {games}; try --jobs 1")
                except BenchmarkError as error:
                    failure = failure or error
                else:
                    yield running[future], game
                del running[future]
            if failure is None:
                running |= {pool.submit(play, task): task for task in islice(waiting, jobs - len(running))}
    finally:
        pool.shutdown(kill_workers=True)
    if failure is not None:
        raise failure
