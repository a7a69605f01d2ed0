"""List the seeds that suit the tutorial, for when a change of the rules has spoilt `tutorial_steps.SEED`.

    python tests/bench/bench_tutorial.py [--seeds N]

A seed suits if the advice wins every goal with one offer of its own, which both sides honour, and one from another state, and the
ministers alone win fewer. Fights are left to commanders here, so confirm a seed with `tests/gui/screens/test_tutorial.py`.
"""

import argparse

from sim.game.review.alternatives import Alternatives
from sim.game.turns.questions import CARD, DECISION, HAND, PASS, VOTE
from sim.game.turns.table import Table
from sim.game.view.council import Council
from sim.gui.screens.flow.tutorial_choices import advised_answer, advised_offer, advised_vote, needs_offer
from sim.gui.screens.flow.tutorial_steps import BOOKMARK, SCENARIO, STATE


def follow(seed: int) -> tuple[Table, list[str]]:
    """Play the tutorial as advised, and return the finished table and the moves."""
    table, moves = Table.start(SCENARIO, STATE, BOOKMARK, seed, ask=(HAND, CARD, DECISION, VOTE)), []
    game, council = table.game, Council(table.game, STATE)
    while (question := table.question) is not None:
        if question.kind == VOTE:
            serial = int(question.turn.subject)
            while needs_offer(council.motion(serial), STATE):
                offer = advised_offer(council, serial, council.offers(serial).result())
                if offer is None or game.give(offer.order) is not None:
                    break
                moves.append(f"offer:{offer.whom}")
            table.refresh()
            wanted = [f"vote:{advised_vote(game, serial, STATE)}"]
        else:
            places = [(card, advised_answer(game, card)) for card in game.cabinets[STATE].hand]
            wanted = [f"{card.name}:{card.offers[place].name}" for card, place in places if place is not None]
        moves.append(next((move for move in wanted if question.move(move) is not None), PASS))
        table.play(moves[-1])
    return table, moves


def main() -> None:
    """Print a line for each seed."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--seeds", type=int, default=30)
    for seed in range(1, parser.parse_args().seeds + 1):
        table, moves = follow(seed)
        advised, alone = table.score(STATE), Alternatives(table.game).ministers.scores[STATE]
        offers = [move for move in moves if move.startswith("offer:")]
        suits = alone < advised == 100 and offers == ["offer:COS"] and {"asked-deal:yes", "asked-contribute:send"} <= set(moves)
        bought = [deal for deal in table.game.deals(STATE) if deal.proposer == STATE]
        suits = suits and [(deal.give_status, deal.get_status) for deal in bought] == [("kept", "kept")]
        print(f"{seed:3} advice {advised:3.0f}, ministers {alone:3.0f}, {len(moves):2} moves{', suits' if suits else ''}")


if __name__ == "__main__":
    main()
