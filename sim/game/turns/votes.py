"""Which votes are put to a player. Ministers cast the others."""

from sim.game.diplomacy.motion_view import MotionFork
from sim.game.session import Game
from sim.vocab import kinds

DOUBTFUL = 0.1
"""A vote is in doubt if its chance is between this value and 1 minus this value."""
BLOCKED = 0.02
"""A motion whose chance is below this is as good as rejected."""
DRAWS = 200
"""Samples for the chance that decides whether to ask. A rough value is enough."""
CONSTITUTIONAL = frozenset(kinds.MATTERS.index(matter) for matter in ("membership", "amendment", "suspension"))
"""Matters that change the alliance itself."""
BY_PERSON = kinds.DECIDERS[kinds.BY_PERSON]


def is_worth_asking(game: Game, seat: str, serial: int) -> bool:
    """Return whether the vote on an open motion is put to a player.

    It is if the seat proposed the motion or is its subject, if the result is in doubt, or if the motion could pass and either
    changes the alliance or sends material help. A player who has voted for help is not asked again about the same crisis.
    """
    place = game.names.state(seat)
    fork = MotionFork(game.space, game.setting, serial)
    motion = fork.proposal
    if place in (int(motion.proposer), int(motion.target)):
        return True
    if any(one != seat and game.in_office(one) and game.names.state(one) in fork.votes() for one in game.seats.people):
        return True  # another player's ballot is sealed, so the result is never certain
    chance = fork.chance({place: kinds.CHOICES.index("yes")}, DRAWS)
    if chance < BLOCKED:
        return False
    if DOUBTFUL <= chance <= 1.0 - DOUBTFUL or int(motion.matter) in CONSTITUTIONAL:
        return True
    is_help = int(motion.crisis) > 0 and kinds.MISSION <= int(motion.instrument) <= kinds.COLLECTIVE_DEFENCE
    return is_help and not has_agreed(game, seat, int(motion.crisis))


def has_agreed(game: Game, seat: str, crisis: int) -> bool:
    """Return whether a player has voted in person on the crisis with this serial, and always yes."""
    votes = (vote for ruling in game.rulings if ruling.crisis == crisis for vote in ruling.votes)
    return {vote.choice for vote in votes if vote.state == seat and vote.chosen_by == BY_PERSON} == {"yes"}
