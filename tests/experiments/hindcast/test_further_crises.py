"""Crises of members that the world does not script: most never came before the council, and do not here."""

import numpy as np
import pytest

from sim.experiments.calibration.crisis_target import own_trials
from sim.experiments.hindcast.questions import FURTHER, record_of, world_with
from sim.experiments.hindcast.scores import scored
from sim.scenario.build import build

pytestmark = pytest.mark.extended

WORLD, RUNS = "real-timeline", 40
FOLDER = record_of(WORLD).parent / FURTHER.parent


@pytest.mark.parametrize(("half", "most"), [("fitted", 0.65), ("unseen", 0.95)])
def test_answers_are_forecast_and_few_governments_ask(half, most):
    """The log scores are 0.53 and 0.79. They were 1.00 and 1.31 while four governments in ten asked, where one in eight did."""
    start = build(world_with(WORLD, FOLDER / half / "events.yaml", ()))
    trials = own_trials(WORLD, start, FOLDER / half / "record.yaml")
    told = np.array([trial.live(start.setting.parameters[:1], range(1, RUNS + 1))[0] for trial in trials])
    answers = np.array([trial.answer for trial in trials])
    assert len(trials) == 29
    assert scored(half, told[:, :-1], answers, (), [trial.id for trial in trials], ranks=False).log.value < most
    assert told[:, -1].mean() < 0.3
