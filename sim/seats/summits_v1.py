"""Version 1 of the Gymnasium environment for one seat: `from sim.seats import summits_v1`, then `summits_v1.env()`.

The version covers the actions, the observation and the reward. The rules of the game are those of the installed release.
"""

from typing import Any

from sim.utils.extras import require_extra

require_extra("agents", "the Gymnasium environment", "gymnasium")

import gymnasium  # noqa: E402

from sim.seats.features import MOVE_FEATURES, QUESTION_FEATURES, SEAT_FEATURES, split  # noqa: E402
from sim.seats.single_seat import SingleSeatEnv as raw_env  # noqa: E402

__all__ = ["MOVE_FEATURES", "QUESTION_FEATURES", "SEAT_FEATURES", "env", "raw_env", "split"]

ID = "article4/Summits-v1"
gymnasium.register(ID, "sim.seats.summits_v1:raw_env")


def env(**options: Any) -> gymnasium.Env:
    """Return the environment in Gymnasium's usual wrappers. `options` are those of `raw_env`."""
    return gymnasium.make(ID, **options)
