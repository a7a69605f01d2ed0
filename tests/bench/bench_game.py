"""Measure whether a player's decisions change history, and whether thinking and bargaining pay.

    python tests/bench/bench_game.py strategies [--seeds 2] [--first 7001] [--keep FILE] [--only START ...]
    python tests/bench/bench_game.py cards [--games 100]

`strategies` plays every start (a shipped bookmark with one of its seats, in turn by seed) by five strategies of `habits.py` with
the same seeds. "Best" play looks ahead to raise its score and "worst" to lower it. Ballots are compared on motions that come to a
vote in both games. `--keep` appends each game to a file and skips those that it has.

`cards` plays at random and audits each game for cards that contradict the world.
"""

import argparse
import json
import sys
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from random import Random
from statistics import fmean, stdev
from typing import NamedTuple

sys.path.insert(0, str(Path(__file__).resolve().parents[2]))
sys.path.insert(0, str(Path(__file__).resolve().parents[1]))

from bench.habits import WITHOUT_FIGHTS, lived

from sim.game.review.alternatives import outcome_of
from sim.game.review.card_contradictions import contradictions
from sim.game.session import Game
from sim.game.turns.questions import ALLIANCE, PASS
from sim.game.turns.table import Table
from sim.report import facts
from sim.scenario.load import load
from sim.vocab import kinds

WORLDS = ("real-timeline", "present", "ukraine-intervention", "nato", "ecowas", "fourteen-votes", "siberia", "preserved-ussr")
FIRST_SEED = 7001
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


def play_strategies(worlds, seeds: range, rollouts: int, keep: Path | None = None, only=()) -> Iterator[dict[str, dict]]:
    """Play each start and seed by every strategy, and yield the summaries of those games by strategy."""
    kept = [json.loads(line) for line in keep.read_text().splitlines()] if keep and keep.exists() else []
    known = {tuple(key): game for key, game in kept}
    for seed in seeds:
        for world, bookmark, seats in starts(worlds):
            if only and bookmark not in only:
                continue
            seat, games = seats[(seed - seeds.start) % len(seats)], {}
            for habit in (BEST, WORST, *RIVALS):
                key, log = (bookmark, seat, seed, habit), []
                if key not in known:
                    known[key] = summary(lived(bookmark, seat, habit, seed, rollouts, world, log), seat, log)
                    if keep:
                        with keep.open("a") as file:
                            print(json.dumps([key, known[key]]), file=file)
                games[habit] = known[key]
            scores = " ".join(f"{game['score']:4.0f}" for game in games.values())
            print(
                f"{bookmark:24} {seat} {seed} {scores} {'differs' * (games[BEST]['order'] != games[WORST]['order'])}", flush=True
            )
            yield games


class Pairs(NamedTuple):
    """Best play beside worst play. `ballots` says of each ballot cast in both games whether it differs."""

    differing: int
    ballots: list[bool]
    decisions: float
    about_alliance: float
    score: float


def compare_pairs(sets: list[dict[str, dict]]) -> Pairs:
    """Compare the best and the worst game of each start."""
    pairs = [(games[BEST], games[WORST]) for games in sets]
    both = [
        best["ballots"][key] != worst["ballots"][key]
        for best, worst in pairs
        for key in best["ballots"].keys() & worst["ballots"]
    ]
    decisions, alliance = (sum(best[count] for best, _ in pairs) for count in ("decisions", "alliance"))
    differing = sum(best["order"] != worst["order"] for best, worst in pairs)
    return Pairs(differing, both, decisions / len(pairs), alliance / decisions, fmean(best["score"] for best, _ in pairs))


def strategies(given: argparse.Namespace) -> None:
    seeds = range(given.first, given.first + given.seeds)
    sets = list(play_strategies(given.worlds, seeds, given.rollouts, given.keep, given.only))
    pairs = compare_pairs(sets)
    print(f"membership or charter differs in {pairs.differing} of {len(sets)} pairs")
    print(f"other states' ballots differ in {sum(pairs.ballots)} of {len(pairs.ballots)} ({fmean(pairs.ballots):.1%})")
    print(f"{pairs.decisions:.0f} decisions a game, {pairs.about_alliance:.0%} about the alliance")
    print(f"thinking scores {pairs.score:.1f}")
    for habit in (WORST, *RIVALS):
        print(f"{habit}, against thinking: {interval([games[habit]['score'] - games[BEST]['score'] for games in sets])}")


def audit_cards(worlds, seeds: range) -> Counter:
    """Play a random game for each seed, print its contradictions, and count them with the cards and answers dealt."""
    every = [(world, bookmark, seat) for world, bookmark, seats in starts(worlds) for seat in seats]
    counts = Counter()
    for number, seed in enumerate(seeds):
        world, bookmark, seat = every[number % len(every)]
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
    return counts


def cards(given: argparse.Namespace) -> None:
    counts = audit_cards(given.worlds, range(given.first, given.first + given.games))
    print(f"{given.games} games, {counts['cards']} cards, {counts['contradictions']} contradictions")
    print(f"{counts['real'] / counts['answers']:.0%} of the answers dealt give an order or have an effect beyond the meters")


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("what", choices=("strategies", "cards"))
    parser.add_argument("--seeds", type=int, default=2)
    parser.add_argument("--first", type=int, default=FIRST_SEED, help="the first seed")
    parser.add_argument("--games", type=int, default=100)
    parser.add_argument("--rollouts", type=int, default=12, help="futures per move of the players that look ahead")
    parser.add_argument("--keep", type=Path)
    parser.add_argument("--only", nargs="*", help="ids of bookmarks")
    parser.add_argument("--worlds", nargs="*", default=WORLDS)
    options = parser.parse_args()
    {"strategies": strategies, "cards": cards}[options.what](options)
