"""Version 0 of the Gymnasium environment for one seat of a calendar: `from sim.seats import summits_v0`, then `summits_v0.env()`.

The version covers the actions, the observation and the reward. The rules of the game are those of the installed release.
"""

from typing import Any

from sim.utils.extras import require_extra

require_extra("agents", "the Gymnasium environment", "gymnasium")

import gymnasium  # noqa: E402

from sim.seats.calendar_environment import SummitsEnv as raw_env  # noqa: E402
from sim.seats.calendar_features import MOVE_FEATURES, SEAT_FEATURES  # noqa: E402

__all__ = ["MOVE_FEATURES", "SEAT_FEATURES", "env", "raw_env"]

ID = "article4/Summits-v0"
gymnasium.register(ID, "sim.seats.summits_v0:raw_env")


def env(**options: Any) -> gymnasium.Env:
    """Return the environment in Gymnasium's usual wrappers. `options` are those of `raw_env`."""
    return gymnasium.make(ID, **options)
