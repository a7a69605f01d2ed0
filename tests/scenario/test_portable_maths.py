"""Results do not depend on the last bit of the C maths library, which differs between Linux, Windows and macOS."""

import math

import pytest

from sim.rules.engine.run import Run
from sim.scenario.build import build
from sim.scenario.load import load
from sim.scenario.models.battlefields import distance_degrees
from sim.scenario.reader.discovery import shipped

pytestmark = pytest.mark.extended

FUNCTIONS = ("sin", "cos", "tan", "asin", "acos", "atan", "atan2", "hypot", "exp", "log", "log10", "pow")


def shift_last_bit(monkeypatch, direction):
    for name in FUNCTIONS:
        exact = getattr(math, name)
        monkeypatch.setattr(math, name, lambda *values, exact=exact: math.nextafter(exact(*values), direction))


def outcome(scenario):
    start = build(load(scenario))
    run = Run(start, 1)
    run.finish()
    return start.setting.roads["distance"].tobytes(), run.space.digest()


@pytest.mark.parametrize("scenario", shipped())
def test_a_run_is_the_same_with_another_maths_library(monkeypatch, scenario):
    expected = outcome(scenario)
    shift_last_bit(monkeypatch, 0.0)
    assert outcome(scenario) == expected


@pytest.mark.parametrize("direction", [0.0, math.inf])
def test_equally_distant_towns_tie_on_every_system(monkeypatch, direction):
    shift_last_bit(monkeypatch, direction)
    assert distance_degrees((10.2, 50.0), (10.1, 50.0)) == distance_degrees((10.2, 50.0), (10.3, 50.0))
