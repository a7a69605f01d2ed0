"""What bargaining does in games.

    python tests/bench/bench_deals.py [--seeds N] [BOOKMARK:STATE[:WORLD] ...]

It plays each start by the baseline `judgement` and counts the seat's decisions about the alliance. A vote is contested if
its chance is between 10 % and 90 %. It can be moved if one affordable offer changes that chance by 15 points in either direction
and is likely to be accepted.
"""

import argparse
from collections import Counter

from sim.game.session import Game
from sim.game.turns.baselines import judgement
from sim.game.turns.table import Table

STARTS = (
    "who-renews:UZB", "five-days-in-august:BLR", "four-nights-in-june:KGZ", "forty-four-days:ARM",
    "bloody-january:KAZ",
)  # fmt: skip
ALLIANCE = ("vote", "deal", "keep", "appeal", "contribute", "consent", "renew", "membership")


def look_at_vote(game: Game, seat: str, serial: int, counts: Counter[str]) -> None:
    """Count whether a vote is contested, and whether the seat could move it."""
    if 0.1 <= game.motion(serial).chance <= 0.9:
        offers = [offer for side in ("yes", "no") for offer in game.offers(serial, seat, side=side)]
        moving = [offer for offer in offers if offer.refusal is None and offer.acceptance >= 0.5 and abs(offer.gain) >= 0.15]
        counts.update(contested=1, moved=bool(moving), raised=any(offer.gain > 0.0 for offer in moving))


def play(start: str, seed: int) -> Counter[str]:
    """Play a start by judgement without offers, and count what the seat is asked."""
    bookmark, seat, world = (*start.split(":"), "real-timeline")[:3]
    table, counts = Table.start(world, seat, bookmark, seed, ask=("hand", "card", "decision", "vote")), Counter[str]()
    game, first, seen = table.game, table.game.day, set()
    while (question := table.question) is not None:
        for decision in game.waiting(seat):
            if decision.kind in ALLIANCE and decision.deadline <= game.today and decision.serial not in seen:
                seen.add(decision.serial)
                counts.update([decision.kind, "decisions"])
        if question.kind == "vote":
            look_at_vote(game, seat, int(question.turn.subject), counts)
        table.play(judgement(table, bargains=False))
    dealings = game.space.world.dealings
    counts.update(days=game.day - first, deals=int(dealings["made"].sum()) // 2, broken=int(dealings["broken"].sum()))
    return counts


def games(starts: list[str], seeds: int) -> None:
    """Print the counts per two years played, for each start and in all."""
    whole = Counter[str]()
    for start in starts:
        counts = sum((play(start, seed) for seed in range(1, seeds + 1)), Counter[str]())
        whole += counts
        print(
            start,
            f"({counts['days'] // seeds} days)",
            ", ".join(f"{name} {730 * count / counts['days']:.1f}" for name, count in counts.items() if name != "days"),
        )
    print(f"{730 * whole['decisions'] / whole['days']:.1f} decisions in two years; of {whole['contested']} contested votes")
    print(f"an offer moves {whole['moved'] / whole['contested']:.0%}, and raises {whole['raised'] / whole['contested']:.0%}")


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("starts", nargs="*", default=list(STARTS))
    parser.add_argument("--seeds", type=int, default=4)
    options = parser.parse_args()
    games(options.starts, options.seeds)
