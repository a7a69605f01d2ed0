"""More, better, earlier or steadier troops never do worse on average, and one soldier never matters.

Both arms of a comparison have the same seeds, so the standard error is that of the paired differences.
"""

from itertools import pairwise

import numpy as np
import pytest
from rules.fights.arena import AGAINST_THE_GOVERNMENT, FIGHTS, arena, defeats, run

pytestmark = pytest.mark.extended
RUNS = 400
ERRORS = 3.0
"""The standard errors by which a comparison may go the wrong way. There are some hundreds of them."""
SLACK = 0.02
CAVEATS = ("no_combat", "guard_only", "no_caveat")


def harm(fight, **changes):
    """Return for each seed how badly the side fares that help would go to."""
    costs = defeats(arena(fight, **changes), RUNS)
    return 1.0 - costs if fight in AGAINST_THE_GOVERNMENT else costs


def assert_never_worse(arms):
    """Compare each of some results with the one before it, which had the weaker defence."""
    means = {name: round(float(costs.mean()), 3) for name, costs in arms.items()}
    for weaker, stronger in pairwise(arms.values()):
        change = stronger - weaker
        assert change.mean() <= SLACK + ERRORS * change.std() / np.sqrt(RUNS), means


def assert_alike(first, second):
    assert abs(first.mean() - second.mean()) <= 0.05


@pytest.mark.parametrize("caveat", CAVEATS)
@pytest.mark.parametrize("fight", FIGHTS)
def test_more_allies_never_do_worse_and_ten_do_not_matter(fight, caveat):
    arms = {troops: harm(fight, troops=troops, caveat=caveat) for troops in (0, 10, 500, 2_000, 8_000, 30_000)}
    assert_alike(arms[0], arms[10])
    assert_never_worse(arms)


@pytest.mark.parametrize("fight", FIGHTS)
def test_freer_or_earlier_allies_never_do_worse(fight):
    assert_never_worse({caveat: harm(fight, troops=4_000, caveat=caveat) for caveat in CAVEATS})
    assert_never_worse({delay: harm(fight, troops=4_000, delay=delay) for delay in (60, 10, 1)})


INPUTS = {
    "holders": lambda step: {"crisis": {"holders": 500 * 3**step}},
    "men": lambda step: {"crisis": {"men": 54_000 // 3**step}},
    "loyalty": lambda step: {"crisis": {"loyalty": 0.15 + 0.25 * step}},
    "cause": lambda step: {"crisis": {"cause": 0.9 - 0.2 * step}},
    "army": lambda step: {"victim": {"active_military": 5_000 * 3**step}},
    "readiness": lambda step: {"victim": {"readiness": 0.1 + 0.28 * step}},
    "attacker's army": lambda step: {"attacker": {"active_military": 270_000 // 3**step}},
    "attacker's readiness": lambda step: {"attacker": {"readiness": 0.95 - 0.28 * step}},
}
"""Each input at four steps, from the government's worst to its best."""


def inputs_of(fight):
    if fight == "coup":  # both sides are the government's own army
        return ["holders", "men", "loyalty", "cause"]
    return [name for name in INPUTS if "by" in FIGHTS[fight] or not name.startswith("attacker")]


@pytest.mark.parametrize(("fight", "name"), [(fight, name) for fight in FIGHTS for name in inputs_of(fight)])
def test_a_stronger_government_never_does_worse(fight, name):
    assert_never_worse({step: defeats(arena(fight, **INPUTS[name](step)), RUNS) for step in range(4)})


@pytest.mark.parametrize(
    ("fight", "key", "men"),
    [("incursion", "men", 5_000), ("war", "holders", 4_000), ("secession", "men", 2_999), ("unrest", "holders", 3_000)],
)
def test_one_more_soldier_changes_nothing(fight, key, men):
    more = {"men": 20_000} if fight == "war" else {}
    arms = [run_outcomes(fight, {**more, key: count}) for count in (men, men + 1)]
    assert (arms[0] != arms[1]).mean() <= 0.02


def run_outcomes(fight, crisis):
    (crises,) = run(arena(fight, crisis), RUNS, "crises")
    return crises.filter(event="fight").sort("seed")["outcome"].cast(str).to_numpy()


@pytest.mark.parametrize("fight", ["war", "rising"])
def test_half_of_the_army_is_missed_when_it_is_abroad(fight):
    world = arena(fight)
    whole = defeats(world, RUNS)
    world["events"]["away"] = {"at": "2000-01-02", "do": [{"send_troops": {"from": "SUD", "to": "WES", "troops": "50%"}}]}
    assert defeats(world, RUNS).mean() >= whole.mean() + 0.05
