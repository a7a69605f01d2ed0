"""An author's shift moves history in its own direction, against the parent on the same seeds. A placebo moves no war."""

import json
from datetime import date
from functools import cache
from itertools import product

import numpy as np
import pytest

from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.scenario.build import build
from sim.scenario.load import load, load_text

pytestmark = pytest.mark.extended

SEEDS = range(1, 17)
WORLDS = {
    "real-timeline": (2004, ("RUS", "UKR", "KAZ", "ARM")),
    "preserved-ussr": (1994, ("UKR", "KAZ", "AZE")),
    "siberia": (2011, ("SIB", "CUB", "NIC")),
}
"""The year of the shifts, and the states that get them."""
SIZES = {"affinity": 0.6, "fading": 0.6, "orientation": 0.5, "active_military": "50%", "gdp": "50%"}
EXTREME = 0.75
"""An affinity that a war brings. Where both histories have it, the scale leaves a shift no room to show."""
NOISE = 0.03
"""How far the mean of so few runs may lie on the wrong side once a shift has faded, in index points or logarithms."""


@cache
def patrons_of(world):
    return load(world).scenario.patrons


def partner_of(world, state):
    first, second = patrons_of(world)
    return second if state == first else first


def shift(world, quantity, state, sign):
    size = SIZES[quantity]
    by = sign * size if isinstance(size, float) else f"{'-+'[sign > 0]}{size}"
    if quantity in ("affinity", "fading"):
        return {"affinity": [state, partner_of(world, state)], "by": by, "lasting": quantity == "affinity"}
    return {quantity: state, "by": by}


@cache
def variants(world):
    """Return one start with an event for every shift, and the index of each. A run cancels all but its own."""
    year, states = WORLDS[world]
    shifts = {key: shift(world, *key) for key in product(SIZES, states, (1, -1))}
    shifts["placebo"] = {"population": states[-1], "by": 1}
    events = {f"x{n}": {"at": f"{year}-03-01", "do": [{"shift": one}]} for n, one in enumerate(shifts.values())}
    start = build(load_text(json.dumps({"format": 7, "extends": world, "events": events})))
    return start, dict(zip(shifts, map(start.names.event, events), strict=True))


@cache
def histories(world, key=None, seeds=SEEDS):
    """Return the states and affinities of each seed in every second year, and the crises that opened."""
    (start, events), states, affinities, crises = variants(world), [], [], []
    for seed in seeds:
        run = Run(start, seed)
        run.space.world.events["cancelled"][[index for other, index in events.items() if other != key]] = 1
        for year in range(WORLDS[world][0], start.scenario.span.last.year + 1, 2):
            day = min(date(year, 12, 30), start.scenario.span.last).toordinal()
            crises += [part.events[part.events["kind"] == kinds.E_CRISIS_OPENED] for part in run.live(day)]
            states.append(np.array(run.space.world.states))
            affinities.append(np.array(run.space.world.pairs["affinity"]))
    by_seed = (np.reshape(rows, (len(seeds), -1, *rows[0].shape)) for rows in (states, affinities))
    return *by_seed, np.concatenate(crises)


def yearly(world, quantity, state, key):
    """Return the mean, in those years, of what a shift of a quantity should move."""
    (states, affinities, _), index = histories(world, key), variants(world)[0].names.state
    own = states[:, :, index(state)]
    is_free = (own["victors_sponsor"] == 0).all(axis=1)  # a quarrel can end in a government that serves the other side
    ties = affinities[is_free if is_free.any() else ...][:, :, index(state)].mean(axis=0)
    if quantity == "orientation":
        return (ties[:, index(patrons_of(world)[1])] - ties[:, index(patrons_of(world)[0])]) / 2
    if quantity == "active_military":
        return np.log((own["active_military"] * own["readiness"]).mean(axis=0))
    return np.log(own["gdp"].mean(axis=0)) if quantity == "gdp" else ties[:, index(partner_of(world, state))]


@pytest.mark.parametrize("world", WORLDS)
@pytest.mark.parametrize("quantity", SIZES)
def test_a_shift_never_reverses_and_a_lasting_one_shows_after_ten_years(world, quantity):
    wrong = {}
    for state, sign in product(WORLDS[world][1], (1, -1)):
        if quantity != "orientation" or state not in patrons_of(world):
            shifted, plain = (sign * yearly(world, quantity, state, key) for key in ((quantity, state, sign), None))
            gain = shifted - plain
            if quantity == "affinity":
                gain[np.minimum(shifted, plain) > EXTREME] = np.inf
            if gain[0] <= 0 or gain.min() < -NOISE or (quantity != "fading" and gain[:6][-1] < NOISE):
                wrong[state, sign] = gain.round(2).tolist()
    assert not wrong, str(wrong)


@pytest.mark.parametrize("world", WORLDS)
def test_a_slump_breeds_revolts_and_a_boom_does_not(world):
    seeds = range(1, 161) if world == "preserved-ussr" else SEEDS  # the Union has only about ten revolts in 16 runs

    def revolts(sign):
        total = 0
        for state in WORLDS[world][1]:
            crises = histories(world, ("gdp", state, sign) if sign else None, seeds)[2]
            is_own = crises["who"] == variants(world)[0].names.state(state)
            total += np.isin(crises["detail"][is_own], (kinds.UNREST, kinds.INSURGENCY, kinds.COUP)).sum()
        return total

    assert revolts(1) <= 1.1 * revolts(0) < revolts(-1)  # a tenth is chance, once the histories have parted


def test_a_stronger_or_more_hostile_patron_is_no_more_peaceful():
    def wars(key):
        crises = histories("real-timeline", key)[2]
        return (crises["whom"][crises["detail"] == kinds.AGGRESSION] == variants("real-timeline")[0].names.state("RUS")).sum()

    assert wars(("active_military", "RUS", -1)) < wars(None) <= wars(("active_military", "RUS", 1))
    assert wars(("affinity", "RUS", 1)) < wars(None) <= wars(("affinity", "RUS", -1))


@pytest.mark.parametrize("world", WORLDS)
def test_a_placebo_moves_no_war(world):
    plain, placebo = (histories(world, key)[2][["day", "who", "whom", "detail"]].tolist() for key in (None, "placebo"))
    assert plain == placebo and any(kind == kinds.AGGRESSION for *_, kind in plain)
