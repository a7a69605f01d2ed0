"""History turns for causes, and not for names or with time. Each test of a cause has its placebo."""

from datetime import date
from functools import cache

import numpy as np
import pytest
from rules.living_history import what_ifs
from rules.living_history.what_ifs import NO_MAIDAN, largest_move, on, shares_of_facts, variant

from sim.rules.engine.run import Run
from sim.rules.vocab import history, kinds, theatre
from sim.scenario.build import build

pytestmark = pytest.mark.extended

RUNS = 30


@cache
def shares(change=""):
    return shares_of_facts(change, RUNS)


@pytest.mark.parametrize("placebo", what_ifs.PLACEBOS)
def test_another_person_of_the_same_kind_changes_no_crisis_and_no_deed(placebo):
    changed = shares(what_ifs.PLACEBOS[placebo])
    assert largest_move(shares(), changed) <= 0.15
    for deed in ("syria_2015", "ksor_signed_2009"):
        assert changed[deed] == pytest.approx(shares()[deed], abs=0.15), deed


@pytest.mark.parametrize("shift", what_ifs.SMALL_SHIFTS)
def test_a_shift_as_small_as_a_cards_swings_no_war(shift):
    assert largest_move(shares(), shares(what_ifs.SMALL_SHIFTS[shift])) <= 0.15


def test_a_westward_democrat_has_another_policy():
    for event in ("georgia_war_2008", "crimea_2014", "syria_2015"):
        assert shares(what_ifs.WESTWARD_DEMOCRAT)[event] <= 0.2 and shares()[event] >= 0.85, event


def test_a_late_cause_brings_a_late_war_and_peace_breeds_no_risings():
    late, never = shares(what_ifs.LATE_MAIDAN), shares(NO_MAIDAN)
    assert late["war RUS>UKR"] >= max(0.6, never["war RUS>UKR"] + 0.25) and late["crimea_2014 on its date"] <= 0.2
    assert never["rising RUS"] <= shares()["rising RUS"] + 0.1


def test_a_patron_answers_a_defection_but_not_a_mere_fall():
    assert shares(what_ifs.DEFECTION)["BLR out or attacked"] >= 0.25
    assert shares(what_ifs.FALL_WITHOUT_TURN)["BLR out or attacked"] <= 0.1


def test_an_alliance_feels_its_leader_collapse():
    assert shares(what_ifs.COLLAPSE)["at most five members"] >= shares()["at most five members"] + 0.3
    assert shares(what_ifs.COLLAPSE)["ksor_signed_2009"] <= 0.7 < shares()["ksor_signed_2009"]


def test_a_war_that_moves_happens_once_with_its_sequel():
    start = build(variant(what_ifs.LATE_MAIDAN))
    war, sequel = start.names.event("crimea_2014"), start.names.event("sevastopol_2014")
    moved = 0
    for seed in range(1, 21):  # in many runs a generated war takes its place
        rows = Run(start, seed).finish()[0]
        days, later = (rows["day"][(rows["kind"] == kinds.E_HAPPENED) & (rows["subject"] == one)] for one in (war, sequel))
        assert len(days) <= 1 and len(later) <= len(days)
        if len(later) and days[0] > date(2018, 2, 22).toordinal():
            moved += 1
            assert later[0] - days[0] == start.setting.script["at"][sequel] - start.setting.script["at"][war]
    assert moved > 0


@pytest.mark.parametrize(
    ("effect", "reason"),
    [
        ("leader: {state: KAZ}", None),
        ("leader: {state: KAZ, regime: democracy}", history.OTHER_REGIME),
        ("leader: {state: KAZ, how: ousted}", history.UNRECORDED_FALL),
        (what_ifs.shift("KAZ", "USA", 0.6), history.TURNED),
    ],
)
def test_a_state_leaves_its_course_only_for_a_reason(effect, reason):
    start = build(variant(on("1993-03-01", effect)))
    rows = np.concatenate([part.events for part in Run(start, 1).live(date(1994, 6, 1).toordinal())])
    left = rows[rows["kind"] == kinds.E_COURSE_LEFT]
    assert left[["who", "detail"]].tolist() == ([(start.names.state("KAZ"), reason)] if reason else [])


def test_a_new_states_interim_government_ends():
    start = build(variant(what_ifs.COLLAPSE))
    runs = [Run(start, seed) for seed in range(1, 5)]
    for run in runs:
        run.finish()
    regimes = [run.space.world.governments["regime"][start.names.state("SIB")] for run in runs]
    assert regimes.count(history.INTERIM) <= 1


def test_a_small_rising_wins_a_settlement_but_not_a_great_power():
    """Russia's troops are made to give up at once, so that the rebels win whenever they can."""
    outcomes = {}
    for needed in (0.0, 0.05):
        start = build(variant(""), crises="drawn")
        for name, value in {"rebels_to_rule": needed, "order_cause": 0.0, "cause_of_stability": 0.0}.items():
            start.setting.parameters[name] = value
        rows = np.concatenate([in_russia(Run(start, seed).finish()[0], start) for seed in range(1, 7)])
        outcomes[needed] = set(rows["detail"].tolist())
    assert theatre.GOVERNMENT_FALLEN in outcomes[0.0] - outcomes[0.05] and theatre.SETTLED in outcomes[0.05]


def in_russia(rows, start):
    """Return the outcomes of the armed risings in Russia."""
    is_rising = (rows["kind"] == kinds.E_CRISIS_OPENED) & (rows["detail"] == kinds.INSURGENCY)
    serials = rows["subject"][is_rising & (rows["who"] == start.names.state("RUS"))]
    return rows[(rows["kind"] == kinds.E_OUTCOME) & np.isin(rows["subject"], serials)]
