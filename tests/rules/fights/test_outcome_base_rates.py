"""Fights of which a scenario says nothing end about as often so as the literature has them (`ENDS` in the parameters)."""

from functools import cache

import numpy as np
import pytest
from rules.fights.rollouts import COLUMNS, foresee
from rules.fights.test_casualties import morning, world

from sim.rules.compiler import call
from sim.rules.fights.setup import open_theatre
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.vocab.theatre import OUTCOMES
from sim.rules.world.pools import open_crisis

pytestmark = pytest.mark.extended  # with an empty cache, these rules take long to compile

LIVES, LONGEST = 150, 7_300


@cache
def ends(kind: int, intensity: float, target: str, attacker: str | None = None) -> dict[str, float]:
    """The share of lives in which such a crisis ends with each outcome."""
    space, start = morning().space.fork(), world()
    states = start.names.states
    by = states.index(attacker) if attacker else -1
    slot = call(open_crisis, space.world, kind, states.index(target), by, intensity, 0.1, 0.7, 1, 1, NEVER, 0.0, -1, -1, 77)
    parameters, lives = start.setting.parameters, np.zeros((LIVES, len(COLUMNS)))
    spread = float(parameters["hidden_spread"][0])
    parameters["hidden_spread"] = 0.0  # each life draws what is hidden by itself
    theatre = call(open_theatre, space.world, start.setting, space.world.crises[slot])
    parameters["hidden_spread"] = spread
    foresee(space.world, start.setting, theatre, 1, LONGEST, 1.0, lives)
    return {name: float(np.mean(lives[:, 0] == place)) for place, name in enumerate(OUTCOMES)}


def test_bloodless_coups_mostly_hold_and_bloody_ones_mostly_do_not():
    held = [ends(kinds.COUP, intensity, "KAZ")["held"] for intensity in (0.2, 0.3, 0.5)]
    assert held[0] > 0.7 > held[1] > 0.5 > held[2]


def test_protests_topple_one_government_in_five_however_they_begin():
    """Of 21 large protests in member states some four did, three of them in Kyrgyzstan (`record/hazards.yaml`)."""
    fallen = [ends(kinds.UNREST, intensity, state)["government_fallen"] for intensity in (0.25, 0.65) for state in ("KAZ", "KGZ")]
    assert 0.1 < np.mean(fallen) < 0.4 and max(fallen) < 0.75
    assert fallen[0] < fallen[1] and fallen[2] < fallen[3], "police who are paid stand longer"


def test_a_rising_for_power_may_end_in_every_way():
    found = ends(kinds.INSURGENCY, 0.65, "KGZ")
    assert all(0.08 < found[end] < 0.75 for end in ("held", "settled", "government_fallen"))


@pytest.mark.parametrize(("target", "attacker", "least", "most"), [("GEO", "RUS", 0.8, 1.0), ("KAZ", "UZB", 0.05, 0.6)])
def test_only_giants_mostly_take_what_they_want(target, attacker, least, most):
    found = ends(kinds.AGGRESSION, 0.6, target, attacker)
    assert least <= found["territory_lost"] + found["frozen_line"] <= most  # an invader may stop short of its objective
