"""Membership as questions for a fit: what is asked is what the record has, and runs answer with the weights that they get."""

import numpy as np
import pytest

from sim.experiments.calibration.membership_target import FROZEN, MEMBER, OUT, MembershipSubject
from sim.experiments.hindcast.questions import record_of, world_with
from sim.scenario.build import build
from sim.scenario.record.recorded_decisions import read_occasions

pytestmark = pytest.mark.extended


@pytest.fixture(scope="module")
def start():
    return build(world_with("real-timeline", None, ()))


@pytest.fixture(scope="module")
def seats(start):
    return MembershipSubject(start, read_occasions(record_of("real-timeline")))


def asking(seats, *ids):
    """A mask over the trials."""
    return np.isin([trial.id for trial in seats.trials], ids)


def test_the_changes_that_are_asked_about_are_those_of_the_record(seats):
    changes = {trial.id: (trial.before, trial.answer) for trial in seats.trials if trial.before != trial.answer}
    assert {name: change for name, change in changes.items() if int(name[-4:]) > 1996} == {
        "UZB outside at the end of 2000": (MEMBER, OUT),
        "AZE outside at the end of 2000": (MEMBER, OUT),
        "GEO outside at the end of 2000": (MEMBER, OUT),
        "UZB a member at the end of 2006": (OUT, MEMBER),
        "UZB a member at the end of 2008": (OUT, MEMBER),
        "UZB outside at the end of 2012": (MEMBER, OUT),
        "ARM frozen at the end of 2024": (MEMBER, FROZEN),
    }
    assert not any(trial.id.startswith("RUS") for trial in seats.trials), "the leading power has nothing to decide"


def test_what_gives_an_answer_away_is_left_out_with_it(seats):
    both = asking(seats, "UZB a member at the end of 2006", "UZB a member at the end of 2008")
    assert {seats.trials[place].year for place in np.flatnonzero(both)} == {2008}


def test_runs_are_not_told_what_happened_and_go_by_the_weights(seats, start):
    left = asking(seats, "UZB outside at the end of 2000", "ARM frozen at the end of 2024")
    loyal = start.setting.parameters[:1].copy()
    loyal["renew_habit"], loyal["freeze_grievance"], loyal["exit_rate"] = 4.0, 0.95, 0.002
    assert seats.forecast(left, loyal, range(10))[:, MEMBER].tolist() == [1.0, 1.0]
    assert seats.forecast(left, start.setting.parameters[:1], range(10))[0, OUT] > 0.5


def test_the_rival_goes_by_what_became_of_states_that_stood_alike(seats):
    everything = np.ones(len(seats.trials), bool)
    usual = seats.usual(everything, [str(trial.year) for trial in seats.trials])
    (leaver,), (joiner,) = (
        usual[asking(seats, f"UZB {how}")] for how in ("outside at the end of 2012", "a member at the end of 2006")
    )
    assert leaver[MEMBER] > 0.9 and joiner[OUT] > 0.8


def test_a_record_that_tells_of_no_seat_asks_nothing(start):
    crises = [one for one in read_occasions(record_of("real-timeline")) if one.type != "membership"]
    assert not MembershipSubject(start, crises).trials


def test_nor_does_a_span_of_which_no_years_could_be_left_out(start, monkeypatch):
    monkeypatch.setattr("sim.experiments.calibration.membership_target.years_asked", lambda _: [2000])
    assert not MembershipSubject(start, read_occasions(record_of("real-timeline"))).trials
