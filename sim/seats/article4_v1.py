"""Version 1 of the PettingZoo environment: `from sim.seats import article4_v1`, then `article4_v1.env()`.

The version covers the actions, the observation and the reward. The rules of the game are those of the installed release.
"""

from typing import Any

from sim.utils.extras import require_extra

require_extra("agents", "the PettingZoo environment, which is for Python up to 3.14,", "pettingzoo", "gymnasium")

import pettingzoo  # noqa: E402
from pettingzoo.utils.wrappers import OrderEnforcingWrapper  # noqa: E402

from sim.seats.environment import Article4Env as raw_env  # noqa: E402
from sim.seats.features import MOVE_FEATURES, QUESTION_FEATURES, SEAT_FEATURES, split  # noqa: E402

__all__ = ["MOVE_FEATURES", "QUESTION_FEATURES", "SEAT_FEATURES", "env", "raw_env", "split"]


def env(**options: Any) -> pettingzoo.AECEnv:
    """Return the environment in PettingZoo's wrapper that checks the order of calls. `options` are those of `raw_env`."""
    return OrderEnforcingWrapper(raw_env(**options))


if hasattr(pettingzoo, "register"):  # older versions have no registry
    pettingzoo.register("aec", "article4-v1", env)
