"""Ids and data files of the generic cards, and the crisis intensity that their conditions read."""

from pathlib import Path
from typing import Any

import numpy as np
import yaml

from sim.utils.fast_yaml import LOADER
from sim.vocab import kinds
from sim.world.layout import World

DATA = Path(__file__).with_name("data")
DECKS = ("decisions.yaml", "alliance.yaml", "neighbours.yaml", "home.yaml", "feedback.yaml")
"""The files of generic cards."""
APPEAL, BASE_REQUEST = "asked-appeal", "asked-consent-base"
"""The generic cards for an appeal and for another state's request for a base."""
TROUBLES = DATA / "troubles.yaml"
SEATS = DATA / "membership.yaml"
WORD = "your-word"
"""The mandatory card for a promise that falls due."""
COUNCIL = "asked-in-council"
"""The card that reports the effects of votes (`sim.game.cards.vote_feedback`). Its answers are the votes."""
ALONE = "asked-in-council-alone"
"""Like `COUNCIL`, for a vote that no other member shared."""
FOUGHT = "asked-after-a-fight"
"""The card that applies the domestic effects of a fight's end (`sim.game.cards.battle_feedback`). Its answers are the
outcomes."""
GROUND = "asked-after-a-place"
"""The card that applies the domestic effects of an ongoing war abroad (`sim.game.cards.war_feedback`). Its answers are gains
and losses."""
FOLLOWED = "asked-to-follow"
"""The card for continuing as a successor government. Its answers are the causes of a fall (`sim.game.cards.collapse`)."""
MEASURE = "asked-after-a-measure"
"""The card that reports the result of an action taken outside any card. Its answers are the possible results."""
SEAT = "asked-about-a-seat"
"""The card that reports a change of membership (`sim.game.cards.membership_feedback`). Its answers are the possible changes."""
WHOM = "whom"
"""The placeholder recipient of a promise: the state that the card is bound to."""
ON_SEATS = frozenset(("renew", "membership"))
"""Engine decisions on membership. Each counts as distinct, never as a repeat of an earlier answer."""
OVERTAKEN = {
    "en": "Events have overtaken this matter. Nothing came of it.",
    "ru": "События опередили это дело. Из него ничего не вышло.",
}
"""The result text of an answer whose facts no longer held."""
IN_TROUBLE = 0.3
"""The intensity from which cards treat a crisis as serious."""


def load_yaml(path: Path) -> dict[str, dict[str, Any]]:
    """Load a shipped YAML file, with the C loader if available."""
    found: dict[str, dict[str, Any]] = yaml.load(path.read_text(encoding="utf-8"), LOADER)
    return found


def hottest(world: World, place: int) -> float:
    """Return the intensity of a state's worst open crisis."""
    mine = (world.crises["stage"] == kinds.CRISIS_OPEN) & (world.crises["target"] == place)
    return float(np.max(world.crises["intensity"], initial=0.0, where=mine))
