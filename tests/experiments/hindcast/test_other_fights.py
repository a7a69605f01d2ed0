"""Fights of other regions, which no rule was set against: how often they end here as they did."""

from functools import cache

import numpy as np
import pytest

from sim.experiments.hindcast.conditional_forecasts import forecast_origins, forecasts
from sim.experiments.hindcast.conflict_outcomes import Fight, fights_of
from sim.experiments.hindcast.questions import questions_of, record_of
from sim.scenario.build import build
from sim.scenario.load import load
from sim.scenario.reader.discovery import scenario_folder
from sim.scenario.record.recorded_decisions import read_occasions

WORLD = scenario_folder() / "real-timeline" / "record" / "other-fights"
RUNS = range(1, 21)
DRAWN = (
    "drawn", "drawn_again", "drawn_third", "drawn_fourth", "drawn_fifth",
    "drawn_sixth", "drawn_seventh", "drawn_eighth", "drawn_ninth", "drawn_tenth",
)  # fmt: skip


@cache
def fights_in(name: str) -> tuple[Fight, ...]:
    """The forecasts for one record: the first sixteen fights, the ten that were coded later, or some that were drawn."""
    start, record = build(load(WORLD)), record_of(str(WORLD)).with_name(f"{name}.yaml")
    occasions = read_occasions(record)
    asked = forecast_origins(start, occasions, questions_of(start, occasions, record))
    return fights_of(forecasts(asked, start.setting, RUNS, 1, lambda *_: None))


@pytest.mark.extended
def test_more_of_them_end_as_history_did_than_a_guess_would_have_it():
    found = [one for name in ("decisions", "later", *DRAWN) for one in fights_in(name)]
    right, guessed = np.mean([one.right for one in found]), np.mean([one.guessed for one in found])
    assert len(found) == 226
    assert right > max(0.63, 2.0 * guessed), "0.70 with these rules, 0.66 at the first run of the last draw; a guess has 0.33"


@pytest.mark.extended
def test_a_fight_is_fought_out():
    """None of the wars that took years on record is still undecided in most runs."""
    assert all(one.shares[0] < 0.5 for one in fights_in("decisions"))
