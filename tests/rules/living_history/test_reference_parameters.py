"""The reference follows the parameters: no assumption alters the record, and each still decides what a change does."""

from functools import cache

import numpy as np
import pytest
from rules.living_history.what_ifs import NO_MAIDAN, variant

from sim.narration.risks import weighed_risks
from sim.rules.compiler import call
from sim.rules.engine.run import Run
from sim.rules.living_history.reference import forgiven
from sim.rules.vocab import history
from sim.rules.world.layout import Setting
from sim.rules.world.params.history import HISTORY_PARAMETERS
from sim.rules.world.uncertainty import VALUE, uncertainty_range
from sim.scenario.build import build
from sim.scenario.errors import ScenarioError
from sim.scenario.load import load_text
from sim.scenario.reference.measurement import PARAMETERS

pytestmark = pytest.mark.extended


@cache
def start_of(change):
    return build(variant(change))


def ratios(change="", mode=history.REPLAYED, **values):
    """Return each recorded event's chance over its reference, as `explain` shows them."""
    start = start_of(change)
    run = Run(start, 1)
    run.setting = Setting(*(table.copy() for table in start.setting))
    run.setting.history["mode"] = mode
    for name, value in values.items():
        run.setting.parameters[name][VALUE] = value
    risks = weighed_risks(run.finish()[0], run.setting, start.names)
    return {one.event: one.chance / one.reference for one in reversed(risks) if one.reference}


@pytest.mark.parametrize("parameter", [one for one in HISTORY_PARAMETERS if one.name in PARAMETERS], ids=lambda one: one.name)
def test_no_parameter_of_the_risks_makes_a_recorded_event_unlikely(parameter):
    usual, value = ratios(), float(start_of("").setting.parameters[parameter.name][VALUE])
    below, above = uncertainty_range(parameter, value, None)
    for other in (max(parameter.low, value - below), min(parameter.high, value + above)):
        changed = ratios(**{parameter.name: other})
        assert all(changed[event] >= 0.85 * min(1.0, usual[event]) for event in usual), (other, changed)


def test_a_weight_still_decides_what_a_change_does():
    weak, usual, strong = (ratios(NO_MAIDAN, history.LIVING, estrangement_war=one)["crimea_2014"] for one in (1.0, 3.0, 5.0))
    assert weak > 1.5 * usual and strong < usual < 0.2  # the claim to Crimea stands without the Maidan too


def test_the_margin_forgives_a_small_difference_and_no_large_one():
    differences = np.linspace(-0.2, 0.6, 81)
    counted = differences - [call(forgiven, float(one), 0.1) for one in differences]
    assert np.all(np.diff(counted) > -1e-12)
    assert counted[[0, 25, 30, 50, 80]] == pytest.approx([-0.2, 0.0, 0.0, 0.3, 0.6])


@pytest.mark.parametrize("entry", ["parameters: {full_turn: 0}", "pair_inputs: {RUS-GEO: {heat: [0, -5]}}"])
def test_an_impossible_value_in_a_reference_is_refused(entry):
    with pytest.raises(ScenarioError, match=r"reference\.\w+\..*no measurement gives this value"):
        load_text(f"format: 3\nid: edited\ntitle: Edited\nextends: real-timeline\nreference: {{{entry}}}\n")
