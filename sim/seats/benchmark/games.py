"""Play one game of a benchmark.

An agent is a function from an `Observation` to a move id. A class is instantiated without arguments for each game, and the
instance is called in the same way, so it can remember the game so far.
"""

import inspect
import reprlib
import sys
from collections import Counter
from collections.abc import Callable
from contextlib import redirect_stdout
from functools import partial
from pathlib import Path
from time import perf_counter
from typing import Any, NamedTuple

from sim.game.storage.saves import ENDING
from sim.game.turns.questions import PASS, Move, Question
from sim.seats.benchmark.agents import BASELINES, Agent
from sim.seats.benchmark.errors import AgentError, BenchmarkError
from sim.seats.benchmark.observation import Observation
from sim.seats.benchmark.results import GameResult
from sim.seats.benchmark.suites import Case
from sim.seats.session import SeatSession
from sim.utils.time_limit import TimeLimitExceeded, time_limit
from sim.utils.user_code import describe_error

MOVE_SECONDS = 60.0
MOST_MOVES = 500
"""The moves on one day after which an agent is taken to be in a loop. Some moves are free and leave the question open."""


class Task(NamedTuple):
    """A game to play.

    Attributes:
        saves: The folder for its save, or None to write none.
    """

    agent: Agent
    case: Case
    masked: bool = False
    move_seconds: float | None = None
    saves: Path | None = None


def play(task: Task) -> GameResult:
    """Play a game to its end and save it.

    Raises:
        AgentError: The agent failed. The game so far is saved as `KEY-failed`.
        BenchmarkError: The simulation failed, so that the game has no score. It is saved in the same way.
    """
    return _Game(task).play()


class _Game:
    """One game in progress. Baselines read the table directly, but only what the seat's screen shows, and blind copies."""

    def __init__(self, task: Task) -> None:
        self.task, self.table = task, task.case.start()
        self.session = SeatSession(self.table, names="masked" if task.masked else "real")
        self.seconds, self.first_illegal = 0.0, ""

    def play(self) -> GameResult:
        agent, case, session, game = self.task.agent, self.task.case, self.session, self.table.game
        choose, refusal, refused, daily = self._player(), "", set[str](), Counter[int]()
        while (question := self.table.advance()) is not None:
            daily[game.day] += 1
            if daily[game.day] > MOST_MOVES:
                raise self._failure(f"made {MOST_MOVES} moves on one day; play {PASS!r} to end a question")
            move = choose(refusal)
            # The game can refuse a listed move. That is no mistake of the agent's, but asking for it again would never end.
            played = session.play(PASS if move in refused else move)
            if session.counts().illegal and not self.first_illegal:
                self.first_illegal = f"{agent.name} played {reprlib.repr(move)} {self._place(question)}"
            is_open = not played.is_legal and not played.has_passed
            is_refused = is_open and not session.record.seats[case.seat].illegal_in_a_row
            refusal, refused = played.text, refused | {move} if is_refused else refused if is_open else set()
        if game.failure is not None:
            raise BenchmarkError(self._with_save(f"{agent.name} played {self._place(None)}. {game.failure.text}"))
        self._save(case.key)
        if self.task.saves is not None:
            (self.task.saves / f"{case.key}-failed{ENDING}").unlink(missing_ok=True)
        counts = session.counts()
        return GameResult(
            case.key, case.bookmark, case.seat, case.seed, game.score(case.seat), game.is_out(case.seat), counts.moves,
            counts.illegal, 0 if agent.is_baseline else counts.characters, self.first_illegal, round(self.seconds, 3),
            game.digest(), agent.digest,
        )  # fmt: skip

    def _player(self) -> Callable[[str], str]:
        """Return the function that chooses a move id, given why the last one was not played."""
        agent, session = self.task.agent, self.session
        if agent.is_baseline:
            return partial(self._baseline_move, BASELINES[agent.name](self.task.case.seed))
        with redirect_stdout(sys.stderr):
            code = agent.load()
        player = self._call(code) if inspect.isclass(code) else code
        if not callable(player):
            raise self._failure("cannot be called; give the class a method __call__(self, seen) that returns a move id")

        def choose(refusal: str) -> str:
            move = self._call(player, Observation(session, refusal))
            if not isinstance(move, str | Move):
                raise self._failure(f"returned {reprlib.repr(move)}; return one of the ids in `moves`, such as {PASS!r}")
            return move.id if isinstance(move, Move) else move

        return choose

    def _baseline_move(self, player: Callable[..., Move | str], _refusal: str) -> str:
        began, move = perf_counter(), player(self.table)
        self.seconds += perf_counter() - began
        id = move.id if isinstance(move, Move) else move
        return id if self.session.mask is None else self.session.mask.move_id(id)

    def _call(self, function: Callable[..., Any], *arguments: Any) -> Any:
        """Run the agent's code. What it prints goes to standard error, so that the summary can be piped."""
        began = perf_counter()
        try:
            with redirect_stdout(sys.stderr), time_limit(self.task.move_seconds):
                return function(*arguments)
        except TimeLimitExceeded as error:
            place = describe_error(error).removeprefix(TimeLimitExceeded.__name__)
            limit = f"{self.task.move_seconds:g}"
            raise self._failure(f"did not return within {limit} s{place}; make it faster or raise --time-limit") from error
        except (Exception, SystemExit) as error:
            raise self._failure(f"raised {describe_error(error)}") from error
        finally:
            self.seconds += perf_counter() - began

    def _place(self, question: Question | None) -> str:
        case = self.task.case
        where = f"as {case.seat} in {case.bookmark}, seed {case.seed}"
        if question is None:
            return where
        return f"{where}, on {question.day}, at the question '{f'{question.kind} {question.turn.subject}'.strip()}'"

    def _failure(self, cause: str) -> AgentError:
        return AgentError(self._with_save(f"{self.task.agent.name} failed {self._place(self.table.advance())}: it {cause}"))

    def _with_save(self, message: str) -> str:
        """Save the unfinished game, and return an error message that says where."""
        saved = self._save(f"{self.task.case.key}-failed")
        return message + (f"\nThe game so far is in {saved}" if saved else "")

    def _save(self, name: str) -> Path | None:
        if self.task.saves is None:
            return None
        # With a number given, the folder's other saves need not be read.
        return self.session.save(self.task.saves / f"{name}{ENDING}", f"{self.task.agent.name}: {name}", number=1)
