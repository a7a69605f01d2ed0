"""Suggestions for a state's id that an author has guessed."""

import pytest

from sim.scenario.errors import ScenarioError
from sim.scenario.load import load


def test_the_start_of_a_states_name_suggests_its_id():
    with pytest.raises(ScenarioError, match='did you mean "TJK"'):
        load("real-timeline", overrides=["play=TAJ"])
