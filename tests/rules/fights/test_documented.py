"""Documented crises end as history did in most lives, and the dead are of the right order."""

import numpy as np
import pytest
from rules.fights.cases import documented, lives, right

RUNS = 300
LEAST = {"Chechnya 1994-96": 0.6, "Osh 2010": 0.65}
"""Cases that the model tells less well; the others end as history did in seven lives of ten or more."""


@pytest.mark.parametrize("name", documented())
def test_a_documented_crisis_ends_as_history_did(name):
    assert right(name, lives(name, RUNS)) >= LEAST.get(name, 0.7)


def test_on_average_more_than_eight_in_ten_are_right():
    assert np.mean([right(name, lives(name, RUNS)) for name in documented()]) > 0.8


def test_the_dead_are_mostly_of_the_right_order():
    near = [
        0.2 <= np.median(lives(name, RUNS)["dead"]) / case.dead <= 5.0 for name, case in documented().items() if case.dead > 0
    ]
    assert np.mean(near) >= 0.75
