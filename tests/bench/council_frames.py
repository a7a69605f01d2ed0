"""The worst frames while bargaining in the council at 1920x1080, for `bench_frames.py --council`.

open      the council opens, with the offers to its most doubtful member and the stakes of the vote
select    another member is clicked, which lists the offers to it
offer     an offer is made

Each action is followed by frames at 60 a second until its forecasts are shown. A round is a new game in a new window, so only the
first has cold caches. `CPU` is the drawing thread's own time. `clock` includes its waits for the threads beside it, and for
whatever else the machine runs. This file also runs in version 0.2.0, so it uses no helper of the tests.
"""

import json
import os
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
STARTS = ("cards", "no cards")
"""Kazakhstan's appeal of January 2022: from its bookmark, and in a game without cards, which also shows the key factors."""
ROUNDS, FRAME, QUIET = 3, 1 / 60, 20
"""Rounds for each start, seconds per frame, and the frames without background work that end an action."""


def start_game(start: str):
    """Return a game in which Kazakhstan's appeal is before a council that decides by consensus."""
    from datetime import date

    from sim.game.battles.battle import led_by
    from sim.game.core.standing_orders import HANDED_OVER
    from sim.game.session import Game
    from sim.game.turns.table import Table
    from sim.orders.order import Order
    from sim.vocab import kinds

    if start == "cards":
        table = Table.start("real-timeline", "KAZ", "bloody-january", seed=1)
        while table.question.kind != "vote":
            table.play("pass")
        game = table.game
    else:
        game = Game.start("real-timeline", 7, {"KAZ": "person"})
        game.advance(date(2022, 1, 6), answers=False)
    game.space.world.procedures["rule"][:] = kinds.CONSENSUS
    for serial in led_by(game, "KAZ"):
        game.give(Order("KAZ", "command", HANDED_OVER, serial))
    return game


class Window:
    """A game's window without a display, whose frames are timed."""

    def __init__(self, start: Callable) -> None:
        from sim.gui.app import App
        from sim.gui.screens.flow.game_screen import GameScreen
        from sim.gui.screens.flow.loading import Loading
        from sim.gui.settings import Settings

        self.app = App((1920, 1080), headless=True, settings=Settings(scale=1.0, pause_on=()))
        self.app.waits_for_queries = False  # as with a display
        self.app.push(Loading(self.app, start, lambda game: GameScreen(self.app, game)))
        while not hasattr(self.app.top, "view"):
            assert not self.app.top.fault, self.app.top.fault
            self.app.settle(1)
            time.sleep(0.1)
        self.view = self.app.top.view
        self.app.settle(5)
        self.view.dialog = None
        self.app.top.ground.wait()
        self.app.top.ground.waiting = False
        self.time_frames()

    def time_frames(self, *events) -> tuple[float, float]:
        """Draw a frame for each event and more until all is shown. Return the worst (CPU, clock) milliseconds."""
        cpu, clock, quiet, waiting = [], [], 0, [*events]
        while quiet < QUIET:
            started, used = time.perf_counter(), time.thread_time()
            self.app.frame([waiting.pop(0)] if waiting else [], self.app.now + FRAME)
            self.app.hand_over()
            cpu.append(time.thread_time() - used)
            clock.append(time.perf_counter() - started)
            quiet = 0 if self.view.forecasting or self.app.ui.layers.is_coming else quiet + 1
            time.sleep(max(0.0, FRAME - clock[-1]))
        return 1000 * max(cpu), 1000 * max(clock)

    def time_click(self, id: str) -> tuple[float, float]:
        """Click a widget and return `time_frames`."""
        import pygame

        self.app.now = max(self.app.now, self.app.ui.deaf_until)
        position = tuple(map(int, self.app.ui.place_of(id).centre))
        move = pygame.event.Event(pygame.MOUSEMOTION, pos=position, rel=(0, 0), buttons=(0, 0, 0))
        down, up = (pygame.event.Event(kind, pos=position, button=1) for kind in (pygame.MOUSEBUTTONDOWN, pygame.MOUSEBUTTONUP))
        return self.time_frames(move, down, up)

    def list_widgets(self, prefix: str) -> list:
        """Return the notes of the widgets whose ids begin with a prefix."""
        return [note for note in self.app.ui.notes if note.id.startswith(prefix)]


def play_round(start: str) -> dict[str, tuple[float, float]]:
    """Return the worst (CPU, clock) milliseconds of each action."""
    window = Window(lambda: start_game(start))
    view = window.view
    view.open("council", view.motions()[0])
    worst = {"open": window.time_frames()}
    is_open = bool(window.list_widgets("council.offer.BLR."))
    worst["select"] = window.time_click(f"council.member.{'ARM' if is_open else 'BLR'}")
    orders = view.game.given_today
    worst["offer"] = window.time_click(next(note.id for note in window.list_widgets("council.offer.") if not note.state))
    assert view.game.given_today > orders, "no offer was made"
    window.app.close()
    return worst


def start_worker(stack: ExitStack, python: str, source: Path | None) -> subprocess.Popen:
    """Run this file in an interpreter, with the package in `source`, or else with the one that is installed there."""
    home = stack.enter_context(tempfile.TemporaryDirectory())
    environment = os.environ | {"ARTICLE4_HOME": home, "PYTHONPATH": str(source or ""), "PYGAME_HIDE_SUPPORT_PROMPT": "1"}
    command, pipe = [python, str(Path(__file__).resolve())], subprocess.PIPE
    return stack.enter_context(subprocess.Popen(command, stdin=pipe, stdout=pipe, text=True, cwd=home, env=environment))


def request_round(worker: subprocess.Popen, start: str) -> dict[str, list[float]]:
    """Return a worker's `play_round`."""
    print(start, file=worker.stdin, flush=True)
    if not (answer := worker.stdout.readline()):
        raise SystemExit(f"{worker.args[0]} stopped; its error is printed above")
    return json.loads(answer)


def print_table(other_python: str | None) -> None:
    """Print the median and the largest of the rounds' worst frames. Another interpreter plays its rounds in turn with ours."""
    other_columns = "   other: CPU  clock   ratio: CPU  clock" if other_python else ""
    print(f"start     action   CPU  (most)  clock  (most){other_columns}")
    with ExitStack() as stack:
        workers = [start_worker(stack, sys.executable, ROOT)]
        workers += [start_worker(stack, other_python, None)] if other_python else []
        for start in STARTS:
            here, *others = zip(*([request_round(worker, start) for worker in workers] for _ in range(ROUNDS)), strict=True)
            for action in here[0]:
                cpu, clock = ([one[action][column] for one in here] for column in (0, 1))
                ours = statistics.median(cpu), statistics.median(clock)
                line = f"{start:9s} {action:6s} {ours[0]:5.0f} {max(cpu):6.0f} {ours[1]:7.0f} {max(clock):6.0f}"
                for other in others:
                    theirs = [statistics.median(one[action][column] for one in other) for column in (0, 1)]
                    line += f" {theirs[0]:13.0f} {theirs[1]:6.0f} {ours[0] / theirs[0]:12.2f} {ours[1] / theirs[1]:6.2f}"
                print(line, flush=True)


if __name__ == "__main__":
    for request in sys.stdin:
        print(json.dumps(play_round(request.strip())), flush=True)
