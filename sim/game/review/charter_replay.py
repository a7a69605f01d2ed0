"""A campaign's last crisis twice: as it went, and from the same morning with the same seed under the first charter."""

from typing import NamedTuple

from sim.game.session import Game
from sim.game.storage.copies import copy_at
from sim.game.view.campaign import Campaign
from sim.rules.engine.campaign_forecasts import suppose_first_charter


class Replay(NamedTuple):
    """A finished game whose last act was played under some steps, with the tokens at home and the security that it left."""

    game: Game
    in_force: frozenset[int]
    at_home: int
    kept: float


def replay_last_crisis(game: Game, seat: str) -> tuple[Replay, Replay]:
    """Return the last act under the player's charter, and under the first. The latter has the tied tokens at home."""
    seen = Campaign(game, seat)
    last = seen.results()[-1]
    old = copy_at(game, game.branch.number, last.day.toordinal(), 0)
    then = Campaign(old, seat)
    own = Replay(game, then.in_force(), then.at_home(), last.kept)
    suppose_first_charter(old.space.world, old.setting)
    changed, at_home = old.checkpoint(), then.at_home()
    old.branch.keyframes = [one for one in old.branch.keyframes if one.position < changed.position]
    old.branch.keep(changed)  # no order gives this charter, so a rewind must start from it
    while not old.is_over:
        old.pass_time(old.last_day + 1, answers=False)
    return own, Replay(old, frozenset(), at_home, then.results()[-1].kept)
