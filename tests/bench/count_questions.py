"""Count the questions that the window asks in a campaign with random answers.

Usage: python tests/bench/count_questions.py [WORLD STATE BOOKMARK LENGTH]
"""

import random
import sys
from collections import Counter

from sim.game.turns.questions import CARD, DECISION, HAND, VOTE
from sim.game.turns.table import Table
from sim.rules.orders.prices import open_motion_index
from sim.rules.vocab import kinds

SEEDS = range(1, 6)


def count_questions(world: str, seat: str, bookmark: str, length: str, seed: int) -> Counter[str]:
    """Play one game, in which ministers decide on membership, and return its questions by kind, and its years."""
    table = Table.start(world, seat, bookmark, seed, (HAND, CARD, DECISION, VOTE), length=length)
    game, dice, counts, years = table.game, random.Random(seed), Counter[str](), set()
    first = game.today.year
    while (question := table.question) is not None:
        kind = table.schedule.decision_of(question.turn).kind if question.kind == DECISION else question.kind
        moves = [move for move in question.answers[1:] if move.category != "membership" and kind != "renew"]
        move, label = dice.choice(moves or question.answers[:1]), "offers" if kind == "deal" else "other"
        if kind == VOTE:
            motion = game.space.world.proposals[open_motion_index(game.space, question.turn.subject)]
            label = "votes on troops" if motion["claim"] or motion["instrument"] in kinds.TROOPS else "other votes"
        elif kind in (HAND, CARD):
            label = "repeated cards" if game.cabinet.card_log.times.get(move.id.partition(":")[0], 0) > 1 else "new cards"
        counts.update(("questions", label))
        years.add(question.day.year)
        table.play(move)
    played = game.today.fromordinal(game.day - 1).year - first + 1
    return counts + Counter({"years": played, "quiet years": played - len(years)})


if __name__ == "__main__":
    start = sys.argv[1:] or ("real-timeline", "RUS", "six-signatures", "campaign")
    total = sum((count_questions(*start, seed) for seed in SEEDS), Counter())
    print(", ".join(f"{name} {total[name] / len(SEEDS):.1f}" for name in sorted(total)))
