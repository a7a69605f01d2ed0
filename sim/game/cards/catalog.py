"""Ids and data files of the generic cards, and the crisis intensity that their conditions read."""

from pathlib import Path

import numpy as np

from sim.rules.vocab import kinds
from sim.rules.world.layout import World

DATA = Path(__file__).with_name("data")
DECKS = ("decisions.yaml", "alliance.yaml", "neighbours.yaml", "home.yaml")
"""The files of generic cards."""
APPEAL, BASE_REQUEST, REACTION = "asked-appeal", "asked-consent-base", "asked-escalate-reaction"
"""The generic cards for an appeal and for another state's request for a base."""
RATIFICATION = "asked-renew-amendment"
TROUBLES = DATA / "troubles.yaml"
SEATS = DATA / "membership.yaml"
RESULTS = DATA / "results.yaml"
WORD = "your-word"
"""The card on which a promise fell due in version 0.1.0. Its saves may hold it."""
IN_TROUBLE = 0.3
"""The intensity from which cards treat a crisis as serious."""


def hottest(world: World, place: int) -> float:
    """Return the intensity of a state's worst open crisis."""
    mine = (world.crises["stage"] == kinds.CRISIS_OPEN) & (world.crises["target"] == place)
    return float(np.max(world.crises["intensity"], initial=0.0, where=mine))
