"""What a move costs in this checkout, as a ratio to another version: `python tests/bench/bench_moves.py OTHER_PYTHON`.

OTHER_PYTHON is the interpreter of an environment in which the other version is installed with the extra `agents`.

table        a random move of `Table`, without reading any text
environment  a random legal step of the PettingZoo environment with its default settings, after reading the observation

Both versions play the same starts and seeds in short alternating rounds, so that a busy machine slows them alike. The times are
CPU time. Loading a game is not counted, and neither is a first round that warms the caches. Run it twice with a new installation,
which may still compile in a later round. Versions with different rules play different games: `same` counts the rounds in which
both made the same moves.
"""

import argparse
import hashlib
import json
import os
import random
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
STARTS = (
    ("real-timeline", "KAZ", "bloody-january"),
    ("real-timeline", "ARM", "forty-four-days"),
    ("siberia", "SIB", "an-ocean-away"),
)


def play_table(world: str, seat: str, bookmark: str, seed: int) -> Iterator[str]:
    """Yield once when the game is loaded, and then the id of each move."""
    from sim.game.turns.table import Table

    table, choose = Table.start(world, seat, bookmark, seed), random.Random(seed).choice
    yield ""
    while (question := table.question) is not None:
        table.play(move := choose(question.moves))
        yield move.id


def play_environment(world: str, seat: str, bookmark: str, seed: int) -> Iterator[str]:
    """Like `play_table`, for the environment. Turning a page is a step too."""
    from sim.seats import article4_v1

    environment, choose = article4_v1.env(world=world, seats=seat, bookmark=bookmark), random.Random(seed).choice
    environment.reset(seed=seed)
    yield ""
    for _ in environment.agent_iter():
        observation, _, terminated, truncated, info = environment.last()
        if terminated or truncated:
            return
        environment.step(slot := choose(observation["action_mask"].nonzero()[0].tolist()))
        yield info["moves"][slot]


PLAYERS = {"table": play_table, "environment": play_environment}


def serve() -> None:
    """Play the round that each line of the standard input asks for, and print its CPU time, length and checksum."""
    for line in sys.stdin:
        player, start, seed, most = json.loads(line)
        moves = PLAYERS[player](*start, seed)
        next(moves)
        started = time.process_time()
        played = [move for _, move in zip(range(most), moves, strict=False)]
        seconds = time.process_time() - started
        print(json.dumps([seconds, len(played), hashlib.sha256(" ".join(played).encode()).hexdigest()]), flush=True)


@contextmanager
def start_worker(python: str, source: Path | None) -> Iterator[subprocess.Popen]:
    """Run `serve` in an interpreter, with the package in `source`, or else with the one that is installed there."""
    with tempfile.TemporaryDirectory() as home:
        environment = os.environ | {"ARTICLE4_HOME": home, "PYTHONPATH": str(source or ""), "OPENBLAS_NUM_THREADS": "1"}
        command, pipe = [python, str(Path(__file__).resolve()), "--serve"], subprocess.PIPE
        with subprocess.Popen(command, stdin=pipe, stdout=pipe, text=True, cwd=home, env=environment) as worker:
            yield worker


def play_round(worker: subprocess.Popen, *request: object) -> tuple[float, int, str]:
    """Return the CPU seconds, the number of moves and their checksum."""
    print(json.dumps(request), file=worker.stdin, flush=True)
    if not (answer := worker.stdout.readline()):
        raise SystemExit(f"{worker.args[0]} stopped; its error is printed above")
    return tuple(json.loads(answer))


def format_row(player: str, start: str, rounds: list[list[tuple[float, int, str]]]) -> str:
    """Return the line of some rounds, each with the results of this checkout and of the other version."""
    here, other = (1000 * sum(one[0] for one in side) / sum(one[1] for one in side) for side in zip(*rounds, strict=True))
    moves, same = sum(ours[1] for ours, _ in rounds), sum(ours[2] == theirs[2] for ours, theirs in rounds)
    return f"{player:12s} {start:16s} {moves:6d} {here:8.2f} {other:9.2f} {here / other:6.2f} {same:3d}/{len(rounds)}"


def main() -> None:
    """Print the table."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("python", metavar="OTHER_PYTHON")
    parser.add_argument("--only", choices=PLAYERS, help="measure one of the two")
    parser.add_argument("--seeds", type=int, default=4, help="rounds for each start (default: 4)")
    parser.add_argument("--moves", type=int, default=150, help="the most moves in a round (default: 150)")
    options = parser.parse_args()
    print("player       start             moves  ms here  ms other  ratio  same")
    with start_worker(sys.executable, ROOT) as here, start_worker(options.python, None) as other:
        for player in [options.only] if options.only else PLAYERS:
            all_rounds = []
            for start in STARTS:
                rounds = []
                for seed in range(options.seeds + 1):
                    turn, most = 1 if seed % 2 else -1, options.moves if seed else options.moves // 3
                    rounds.append([play_round(worker, player, start, seed, most) for worker in (here, other)[::turn]][::turn])
                all_rounds += rounds[1:]
                print(format_row(player, start[2], rounds[1:]), flush=True)
            print(format_row(player, "all", all_rounds), flush=True)


if __name__ == "__main__":
    if sys.argv[1:] == ["--serve"]:
        serve()
    else:
        main()
