"""Measure saving and loading of the longest card game: 1992 to 2024, with the ministers answering every card.

python tests/bench/bench_saves.py
"""

import tempfile
import time
from pathlib import Path

from sim.game.core.setup import start_of
from sim.game.session import Game, next_month
from sim.game.storage import saves
from sim.game.storage.capture import capture


def least(work, rounds=5):
    """Return the least processor time of several calls, in seconds."""
    times = []
    for _ in range(rounds):
        begun = time.process_time()
        work()
        times.append(time.process_time() - begun)
    return min(times)


def main():
    bookmarks = start_of("real-timeline", (), "scripted", False).scenario.bookmarks
    name = min(bookmarks, key=lambda one: bookmarks[one].day)
    game = Game.start("real-timeline", 1, {next(iter(bookmarks[name].seats)): "person"}, bookmark=name, length="campaign")
    begun = time.process_time()
    while game.day <= game.last_day and game.ending is None:
        if game.out_of_office is not None:
            game.out_of_office.follow()
        game.pass_time(next_month(game.day), answers=False)
    playing = time.process_time() - begun
    with tempfile.TemporaryDirectory() as folder:
        path = saves.save(game, Path(folder, "campaign.article4"))
        print(f"{game.today}: {len(game.branch.entries):,} orders, {path.stat().st_size / 1e6:.1f} MB, played in {playing:.1f} s")
        for what, work in (
            ("capture, in the window's thread", lambda: capture(game)),
            ("save", lambda: saves.save(game, path)),
            ("load, with the scenario cached", lambda: saves.load(path)),
        ):
            seconds = least(work)
            print(f"{what}: {1000 * seconds:.1f} ms, {seconds / playing:.2%} of playing")


if __name__ == "__main__":
    main()
