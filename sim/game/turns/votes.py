"""Which votes are put to a player. Ministers cast the others."""

from sim.game.diplomacy.motion_view import MotionFork
from sim.game.session import Game
from sim.game.view.goal_effects import GoalEffects
from sim.rules.orders.prices import open_motion_index
from sim.rules.vocab import deals, kinds
from sim.scenario.models.bookmarks import ADDED_CRISIS

DOUBTFUL = 0.1
"""A vote is in doubt if its chance is at least this far from certain, and hangs on a ballot that moves it this far."""
BLOCKED = 0.02
"""A motion whose chance is below this is as good as rejected."""
DRAWS = 200
"""Samples for the chance that decides whether to ask. A rough value is enough."""
TOKENS = ("consultation", "statement", "mission")
"""The measures that send neither supplies nor troops."""
BY_PERSON = kinds.DECIDERS[kinds.BY_PERSON]


def is_worth_asking(game: Game, seat: str, serial: int) -> bool:
    """Return whether the vote on an open motion is put to a player.

    It is if the motion is a ruling, if the seat proposed it, is its subject or has promised its vote, or if the motion could pass
    and is in doubt, hangs on this vote or sends material help. A player who has voted for help is not asked again about the same
    crisis unless the result is in doubt. Ministers cast the vote on computer states' routine business.
    """
    place = game.names.state(seat)
    fork = MotionFork(game.seen_by(seat), game.setting, serial)
    motion, yes, no = fork.proposal, kinds.CHOICES.index("yes"), kinds.CHOICES.index("no")
    if not fork.is_seated(place):  # it has been suspended or has left since the motion was tabled
        return False
    if motion.claim or place in (int(motion.proposer), int(motion.target)) or game.promises_on(serial, seat):
        return True
    is_routine = deals.NO_BUSINESS < motion.business < deals.AMENDMENT
    if is_routine and game.names.states[motion.proposer] not in game.seats.people and not is_saved_under_other_rules(game):
        return place == motion.subject  # a statement against the seat itself
    if any(one != seat and game.in_office(one) and game.names.state(one) in fork.votes() for one in game.seats.people):
        return True  # another player's ballot is sealed, so the result is never certain
    chance, crisis = fork.chance({place: yes}, DRAWS), int(motion.crisis)
    if chance <= 1.0 - DOUBTFUL:
        return chance >= BLOCKED
    if crisis > 0 and has_agreed(game, seat, crisis):
        return False
    is_help = crisis > 0 and kinds.MISSION <= int(motion.instrument) <= kinds.COLLECTIVE_DEFENCE
    return is_help or chance - fork.chance({place: no}, DRAWS) >= DOUBTFUL


def is_grave(game: Game, seat: str, serial: int) -> bool:
    """Return whether a motion is on troops or their claim, or binds or concerns the seat, or changes the alliance and may pass.

    So is the first vote in another state's crisis. Ministers answer the lesser measures after it, and routine business. In a
    game that `skips_routine`, they also answer what `_changes_little`.
    """
    if open_motion_index(game.space, serial) < 0:
        return False
    place, fork = game.names.state(seat), MotionFork(game.seen_by(seat), game.setting, serial)
    motion = fork.proposal
    if place not in fork.votes() or fork.reason != kinds.NO_REASON or fork.is_withdrawn:
        return False
    if motion.claim or game.promises_on(serial, seat):
        return True
    if game.skips_routine and _changes_little(game, seat, fork):
        return False
    if motion.business == deals.RENEWAL:
        return _is_grave_renewal(game, place, fork)
    if motion.crisis > 0:
        is_first = place != motion.target and not any(one.votes for one in game.rulings if one.crisis == motion.crisis)
        return is_first or motion.instrument in kinds.TROOPS
    if motion.proposer >= 0 and game.names.states[motion.proposer] in game.seats.people:
        return True
    is_routine = motion.business not in (deals.NO_BUSINESS, deals.AMENDMENT)
    return not is_routine and fork.chance({place: kinds.YES}, DRAWS) >= DOUBTFUL


def _is_grave_renewal(game: Game, place: int, fork: MotionFork) -> bool:
    """Return whether a force on a front has a state's own troops, or defends that state and may not be renewed."""
    world, motion = game.space.world, fork.proposal
    if not world.theatres["is_front"][world.theatres["crisis"] == motion.crisis].any():
        return False
    if place == motion.target:
        return fork.chance({place: kinds.YES}, DRAWS) <= 1.0 - DOUBTFUL
    return bool(world.contingents["troops"][world.deployments["serial"] == motion.value, place].any())


def _changes_little(game: Game, seat: str, fork: MotionFork) -> bool:
    """Return whether a motion offers only words or observers, or is the seat's own and needs no bargaining.

    Help counts if it bears on a goal or belongs to a what-if's story, and any motion if it concerns another player.
    """
    motion, place = fork.proposal, game.names.state(seat)
    if any(game.names.state(one) in (motion.proposer, motion.target) for one in game.seats.people if one != seat):
        return False
    if motion.crisis <= 0:
        is_words = motion.matter == kinds.DECLARATION
        return bool(motion.proposer == place and (is_words or fork.chance({place: kinds.YES}, DRAWS) > 1.0 - DOUBTFUL))
    if game.setup.bookmark == ADDED_CRISIS and game.is_in_story:
        return False
    measure = kinds.INSTRUMENTS[motion.instrument]
    return measure in TOKENS and not GoalEffects(game, seat).of_help(int(motion.crisis), measure)


def is_routine_offer(game: Game, seat: str, serial: int) -> bool:
    """Return whether ministers refuse an offer unasked: a computer state's mere promise of support, for a vote not on troops."""
    deal = game.deal(serial)
    if not game.skips_routine or deal is None or (deal.taker, deal.give) != (seat, "support") or deal.giver in game.seats.people:
        return False
    if deal.get not in ("yes", "no") or (slot := open_motion_index(game.space, deal.subject)) < 0:
        return False
    motion = game.space.world.proposals[slot]
    return not motion["claim"] and motion["instrument"] not in kinds.TROOPS


def is_saved_under_other_rules(game: Game) -> bool:
    """Return whether today is the day of an older save, which may have stopped at a routine vote and has to open there."""
    frame = game.branch.before(game.day, game.given_today)
    return frame.day == game.day and frame.origin == "other rules"


def has_agreed(game: Game, seat: str, crisis: int) -> bool:
    """Return whether a player has voted in person on help in the crisis with this serial, and always yes."""
    votes = (vote for ruling in game.rulings if ruling.crisis == crisis and not ruling.claim for vote in ruling.votes)
    return {vote.choice for vote in votes if vote.state == seat and vote.chosen_by == BY_PERSON} == {"yes"}
