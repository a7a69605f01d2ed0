"""The numbers of a motion without its words, for programs that play many games."""

from sim.game.diplomacy.motion_view import MotionFork
from sim.game.session import Game
from sim.game.turns.questions import Facts
from sim.game.turns.votes import DRAWS
from sim.vocab import kinds


def motion(game: Game, seat: str, serial: int) -> Facts:
    """Return the main facts of `descriptions.motion`, with a rough chance from fewer samples. Other ballots are sealed."""
    fork, states = MotionFork(game.seen_by(seat), game.setting, serial, game.aims(serial)), (*game.names.states, None)
    row, odds = fork.proposal, fork.odds()
    leanings = {states[voter]: round(float(odds[voter, 0]), 2) for voter in fork.votes()}
    own = leanings.pop(seat, 0.0)
    facts = {
        "matter": kinds.MATTERS[int(row.matter)], "proposer": states[int(row.proposer)], "target": states[int(row.target)],
        "chance": round(fork.chance(draws=DRAWS), 3), "yes": leanings, "ministers_yes": own,
    }  # fmt: skip
    return {"motion": facts, "promised": [{"to": one.to, "vote": one.choice} for one in game.promises_on(serial, seat)]}
