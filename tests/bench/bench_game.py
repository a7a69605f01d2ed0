"""Measure whether a player's decisions change history, and whether thinking and bargaining pay.

    python tests/bench/bench_game.py strategies [--seeds 2] [--first 7001] [--keep FILE] [--only START ...]
    python tests/bench/bench_game.py cards [--games 100]
    python tests/bench/bench_game.py speed [--seeds 2]

`strategies` plays every start (a shipped bookmark with one of its seats, in turn by seed) by five strategies of `habits.py` with
the same seeds. "Best" play looks ahead to raise its score and "worst" to lower it. Ballots are compared on motions that come to a
vote in both games. `--keep` appends each game to a file and skips those that it has.

`cards` plays at random and audits each game for cards that contradict the world. `speed` counts random moves per CPU second,
including the start of each game.
"""

import argparse
import json
import sys
import time
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from random import Random
from statistics import fmean, stdev

sys.path.insert(0, str(Path(__file__).resolve().parents[2]))
sys.path.insert(0, str(Path(__file__).resolve().parents[1]))

from bench.habits import WITHOUT_FIGHTS, lived

from sim.game.review.alternatives import outcome_of
from sim.game.review.card_contradictions import contradictions
from sim.game.session import Game
from sim.game.turns.questions import ALLIANCE, KINDS, PASS
from sim.game.turns.table import Table
from sim.report import facts
from sim.scenario.load import load
from sim.vocab import kinds

WORLDS = ("real-timeline", "present", "ukraine-intervention", "nato", "ecowas", "fourteen-votes", "siberia", "preserved-ussr")
BEST, WORST = "thinking", "worst"
RIVALS = ("thinking, no bargains", "always yes", "always no")
MOTION = ("organisation", "matter", "instrument", "target", "aggressor")


def starts(worlds) -> Iterator[tuple[str, str, list[str]]]:
    """Yield each bookmark once, with its world and seats."""
    seen = set()
    for world in worlds:
        for name, bookmark in load(world).scenario.bookmarks.items():
            if name not in seen:
                seen.add(name)
                yield world, name, list(bookmark.seats)


def ballots(game: Game, seat: str) -> dict[str, int]:
    """Return the other states' ballots, by the motion's content, quarter and voter."""
    found = {}
    for ruling, votes in game.course.rulings:
        motion = (*(int(ruling[field]) for field in MOTION), int(ruling["day"]) // 91)
        for state, choice in zip(game.names.states, votes["choice"].tolist(), strict=True):
            if state != seat and choice in (kinds.YES, kinds.NO, kinds.ABSTAIN):
                found.setdefault(f"{motion} {state}", choice)
    return found


def summary(game: Game, seat: str, log: list) -> dict:
    """Reduce a game to what is compared. The seat's own membership is left out."""
    found = outcome_of(game).facts
    is_in = {kinds.SEAT_STATUSES[status] for status in kinds.IN}
    members = [key for key, fact in found.items() if key[0] == facts.SEAT and key[2] != seat and fact.value in is_in]
    clauses = [(*key, fact.value) for key, fact in found.items() if key[0] == facts.CLAUSE]
    moves = [move.category for _, move in log if move.category != PASS]
    return {
        "score": game.score(seat), "order": sorted(map(str, members + clauses)), "ballots": ballots(game, seat),
        "decisions": len(moves), "alliance": sum(category in ALLIANCE for category in moves), "is_out": game.is_out(seat),
    }  # fmt: skip


def interval(values: list[float]) -> str:
    return f"{fmean(values):+.1f} ± {1.96 * stdev(values) / len(values) ** 0.5:.1f}" if len(values) > 1 else f"{values[0]:+.1f}"


def strategies(given: argparse.Namespace) -> None:
    kept = [json.loads(line) for line in given.keep.read_text().splitlines()] if given.keep and given.keep.exists() else []
    known, sets = {tuple(key): game for key, game in kept}, []
    for seed in range(given.first, given.first + given.seeds):
        for world, bookmark, seats in starts(given.worlds):
            if given.only and bookmark not in given.only:
                continue
            seat, games = seats[(seed - given.first) % len(seats)], {}
            for habit in (BEST, WORST, *RIVALS):
                key, log = (bookmark, seat, seed, habit), []
                if key not in known:
                    known[key] = summary(lived(bookmark, seat, habit, seed, given.rollouts, world, log), seat, log)
                    if given.keep:
                        with given.keep.open("a") as file:
                            print(json.dumps([key, known[key]]), file=file)
                games[habit] = known[key]
            sets.append(games)
            scores = " ".join(f"{game['score']:4.0f}" for game in games.values())
            print(
                f"{bookmark:24} {seat} {seed} {scores} {'differs' * (games[BEST]['order'] != games[WORST]['order'])}", flush=True
            )
    pairs = [(games[BEST], games[WORST]) for games in sets]
    both = [
        best["ballots"][key] != worst["ballots"][key]
        for best, worst in pairs
        for key in best["ballots"].keys() & worst["ballots"]
    ]
    print(
        f"membership or charter differs in {sum(best['order'] != worst['order'] for best, worst in pairs)} of {len(pairs)} pairs"
    )
    print(f"other states' ballots differ in {sum(both)} of {len(both)} ({fmean(both):.1%})")
    decisions, alliance = (sum(best[count] for best, _ in pairs) for count in ("decisions", "alliance"))
    print(f"{decisions / len(pairs):.0f} decisions a game, {alliance / decisions:.0%} about the alliance")
    print(f"thinking scores {fmean(best['score'] for best, _ in pairs):.1f}")
    for habit in (WORST, *RIVALS):
        print(f"{habit}, against thinking: {interval([games[habit]['score'] - games[BEST]['score'] for games in sets])}")


def cards(given: argparse.Namespace) -> None:
    every = [(world, bookmark, seat) for world, bookmark, seats in starts(given.worlds) for seat in seats]
    counts = Counter()
    for number in range(given.games):
        (world, bookmark, seat), seed = every[number % len(every)], given.first + number
        table, random = Table.start(world, seat, bookmark, seed, WITHOUT_FIGHTS), Random(seed)
        while (question := table.question) is not None:
            table.play(random.choice(question.answers))
        cabinet = table.game.cabinets[seat]
        for name, times in cabinet.ledger.times.items():
            answers = cabinet.cards[name].answers.values()
            counts.update(cards=times, answers=times * len(answers), real=times * sum(answer.is_real for answer in answers))
        for found in contradictions(table.game):
            counts.update(contradictions=1)
            print(bookmark, seat, seed, found, flush=True)
    print(f"{given.games} games, {counts['cards']} cards, {counts['contradictions']} contradictions")
    print(f"{counts['real'] / counts['answers']:.0%} of the answers dealt give an order or have an effect beyond the meters")


def speed(given: argparse.Namespace) -> None:
    def play(seeds: range, ask: tuple[str, ...], group: str) -> int:
        count = 0
        for seed in seeds:
            for seat in ("KAZ", "RUS", "ARM"):
                table, random = Table.start("real-timeline", seat, "bloody-january", seed, ask), Random(seed)
                while (question := table.question) is not None:
                    table.play(random.choice(getattr(question, group)))
                    count += 1
        return count

    play(range(1), WITHOUT_FIGHTS, "answers")  # load the scenario and compile its cards
    for name, ask, group in (
        ("cards, decisions and votes", WITHOUT_FIGHTS, "answers"),
        ("with offers", WITHOUT_FIGHTS, "moves"),
        ("with offers and fights", KINDS, "moves"),
    ):
        began = time.process_time()
        count = play(range(given.first, given.first + given.seeds), ask, group)
        print(f"{name}: {count / (time.process_time() - began):.0f} moves a CPU second")


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("what", choices=("strategies", "cards", "speed"))
    parser.add_argument("--seeds", type=int, default=2)
    parser.add_argument("--first", type=int, default=7001, help="the first seed")
    parser.add_argument("--games", type=int, default=100)
    parser.add_argument("--rollouts", type=int, default=12, help="futures per move of the players that look ahead")
    parser.add_argument("--keep", type=Path)
    parser.add_argument("--only", nargs="*", help="ids of bookmarks")
    parser.add_argument("--worlds", nargs="*", default=WORLDS)
    options = parser.parse_args()
    {"strategies": strategies, "cards": cards, "speed": speed}[options.what](options)
