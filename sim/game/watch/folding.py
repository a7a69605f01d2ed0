"""Which grave crises a spectator gets as one line of news, because the council had no hard question to answer."""

from collections.abc import Callable

from sim.narration.crises import CrisisRecord, is_about_troops
from sim.rules.vocab import kinds
from sim.rules.world.layout import World


def asks_little(episode: CrisisRecord) -> bool:
    """Return whether no more than a statement was asked for in a crisis, and troops were never at issue."""
    vote = episode.roll_call
    return episode.asked <= kinds.STATEMENT and not episode.helpers and (vote is None or not is_about_troops(vote))


def has_unopposed_troops(episode: CrisisRecord) -> bool:
    """Return whether troops went to a crisis, and nobody voted against them."""
    vote = episode.roll_call
    return bool(episode.contingents) and vote is not None and not vote.ruling.no


def is_unopposed_aid(episode: CrisisRecord) -> bool:
    """Return whether material aid was all that was asked for or voted on, and nobody voted against it."""
    vote = episode.roll_call
    if vote is None or episode.helpers or not episode.asked == vote.ruling.instrument == kinds.MATERIAL_AID:
        return False
    return not (is_about_troops(vote) or vote.ruling.no or vote.ruling.verdict == kinds.WITHDRAWN)


def is_invasion_with_appeal(episode: CrisisRecord, world_on: Callable[[int], World]) -> bool:
    """Return whether a state appealed over an attack on land that the treaty covers, which is never mere news."""
    if episode.kind != kinds.AGGRESSION or episode.appeal is None:
        return False
    crises = world_on(episode.day + 1).crises
    return bool(crises["treaty_territory"][crises["serial"] == episode.serial].any())
