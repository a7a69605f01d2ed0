"""What a calendar scores when the fight of its announced crisis ends as in some rollouts."""

from typing import NamedTuple

import numpy as np

from sim.game.forecasting.crisis_outcomes import Rollouts
from sim.rules.fights.order_preview import SEEN
from sim.rules.world.layout import Setting


class Scores(NamedTuple):
    """The expected scores in each rollout."""

    security: np.ndarray
    office: np.ndarray
    independence: np.ndarray


def scores_of(found: Rollouts, setting: Setting) -> Scores:
    """Count each rollout as `sim.rules.calendars.schedule.close_calendar` would."""
    p, (security, office, independence) = setting.parameters[0], found.scores.T
    deposed, security = found.seen[:, SEEN.index("ousted")], security * found.seen[:, SEEN.index("security")]
    office = np.maximum(0.0, office - p["calendar_defeat"] * np.maximum(0.0, p["calendar_safe"] - security))
    return Scores(security, (1.0 - deposed) * office, independence)
