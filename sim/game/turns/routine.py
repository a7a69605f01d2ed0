"""Which votes and offers are more than routine. Ministers answer the others."""

from sim.game.diplomacy.motion_view import MotionFork
from sim.game.session import Game
from sim.game.view.goal_effects import GoalEffects
from sim.rules.orders.prices import open_motion_index
from sim.rules.vocab import deals, kinds
from sim.scenario.models.bookmarks import ADDED_CRISIS

DOUBTFUL = 0.1
"""A vote is in doubt if its chance is at least this far from certain."""
DRAWS = 200
"""Samples for the chance that decides whether to ask. A rough value is enough."""
TOKENS = ("consultation", "statement", "mission")
"""The measures that send neither supplies nor troops."""


def is_grave(game: Game, seat: str, serial: int) -> bool:
    """Return whether a motion is on troops or their claim, or binds or concerns the seat, or changes the alliance and may pass.

    So is the first vote in another state's crisis, or in its own if a goal depends on it. Ministers answer the lesser measures
    after it, and routine business. They also answer what `_changes_little`.
    """
    if open_motion_index(game.space, serial) < 0:
        return False
    place, fork = game.names.state(seat), MotionFork(game.seen_by(seat), game.setting, serial)
    motion = fork.proposal
    if place not in fork.votes() or fork.reason != kinds.NO_REASON or fork.is_withdrawn:
        return False
    if motion.claim or game.promises_on(serial, seat):
        return True
    if _changes_little(game, seat, fork):
        return False
    if motion.business == deals.RENEWAL:
        return _is_grave_renewal(game, place, fork)
    if motion.crisis > 0:
        is_first = not any(one.votes for one in game.rulings if one.crisis == motion.crisis)
        return motion.instrument in kinds.TROOPS or (is_first and (place != motion.target or _is_goal_in_doubt(game, seat, fork)))
    if motion.proposer >= 0 and game.names.states[motion.proposer] in game.seats.people:
        return True
    is_routine = motion.business not in (deals.NO_BUSINESS, deals.AMENDMENT)
    return not is_routine and fork.chance({place: kinds.YES}, DRAWS) >= DOUBTFUL


def _is_goal_in_doubt(game: Game, seat: str, fork: MotionFork) -> bool:
    """Return whether the help that a seat has asked for bears on a goal, and may be refused unless it bargains."""
    motion = fork.proposal
    if not GoalEffects(game, seat).of_help(int(motion.crisis), kinds.INSTRUMENTS[motion.instrument]):
        return False
    return fork.chance({game.names.state(seat): kinds.YES}, DRAWS) <= 1.0 - DOUBTFUL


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
    if deal is None or (deal.taker, deal.give) != (seat, "support") or deal.giver in game.seats.people:
        return False
    if deal.get not in ("yes", "no") or (slot := open_motion_index(game.space, deal.subject)) < 0:
        return False
    motion = game.space.world.proposals[slot]
    return not motion["claim"] and motion["instrument"] not in kinds.TROOPS
