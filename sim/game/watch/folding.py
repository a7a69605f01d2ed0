"""Which grave crises a spectator gets as one line of news, because the council had no hard question to answer."""

from sim.game.watch.episodes import Episode, is_about_troops
from sim.report.script import WITHOUT_FIGHT
from sim.vocab import kinds


def asks_little(episode: Episode) -> bool:
    """Return whether no more than a statement was asked for in a crisis, and troops were never at issue."""
    vote = episode.roll_call
    return episode.asked <= kinds.STATEMENT and not episode.helpers and (vote is None or not is_about_troops(vote))


def is_unopposed_relief(episode: Episode) -> bool:
    """Return whether troops went to a crisis without a fight, and nobody voted against them."""
    vote = episode.roll_call
    return episode.kind in WITHOUT_FIGHT and bool(episode.contingents) and vote is not None and not vote.ruling.no
