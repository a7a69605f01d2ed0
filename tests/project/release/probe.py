"""Print results that must be equal on every system. `check_platforms.sh` compares the output of two installations.

python probe.py save FILE         play half a year of a card game and save it
python probe.py results SAVE...   print the digest of some runs, and of each save before and after playing on
"""

import sys
from pathlib import Path

from sim.game.session import Game, next_month
from sim.game.storage import saves
from sim.rules.engine.run import Run
from sim.scenario.build import build
from sim.scenario.load import load

SCENARIOS = ("tutorial", "real-timeline", "siberia", "nato", "armenia-2021")
SEEDS = (1, 2, 7)


def play(game: Game, months: int) -> None:
    """Give the first allowed answer to two cards a month."""
    for _ in range(months):
        if game.is_over:
            return
        for cabinet in game.cabinets.values():
            for card in cabinet.deal()[:2]:
                offers = [offer for offer in card.offers if not offer.refusal]
                if offers:
                    cabinet.take(card.name, offers[0].name)
        game.advance(next_month(game.day))


def write_save(path: Path) -> None:
    """Save a game in progress."""
    game = Game.start("real-timeline", 4, governors={"ARM": "person"}, bookmark="six-signatures")
    play(game, 6)
    saves.save(game, path)


def position(game: Game, exact: bool) -> str:
    """Return the day, the numbers of events and rulings and, if `exact`, the digest of the world state."""
    digest = f", {game.space.digest()[:16]}" if exact else ""
    return f"{game.today}, {game.seen_events} events, {game.seen_rulings} rulings{digest}"


def print_results(paths: list[Path]) -> None:
    """Print one line for each run and each save."""
    for scenario in SCENARIOS:
        start = build(load(scenario))
        for seed in SEEDS:
            run = Run(start, seed)
            run.finish()
            print(f"run {scenario} seed {seed}: {run.space.digest()[:16]}")
    for path in paths:
        game = saves.load(path)
        # A format-1 save is replayed by its own release, whose last bits depend on the system.
        exact = not path.read_bytes().startswith(b"article4 saved game, format 1\n")
        opened = position(game, exact)
        play(game, 4)
        print(f"save {path.name}: opens at {opened}; continues to {position(game, exact)}")


if __name__ == "__main__":
    match sys.argv[1:]:
        case ["save", file]:
            write_save(Path(file))
        case ["results", *files]:
            print_results([Path(file) for file in files])
        case _:
            sys.exit(__doc__)
