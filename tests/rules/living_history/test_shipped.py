"""Every shipped scenario with living history has a reference that fits it."""

import numpy as np
import pytest

from sim.rules.engine.run import Run
from sim.rules.vocab import history
from sim.scenario.build import build
from sim.scenario.load import load
from sim.scenario.reader.discovery import shipped
from sim.scenario.validation.risks import has_usable_reference, risk_of

pytestmark = pytest.mark.extended

RUNS = 20
SCRIPTED = (
    "fourteen-votes", "nato", "nicaragua-2012", "siberia-2012", "tutorial", "union-kazakhstan-1995", "union-presidency-1993",
    "armenia-2021", "first-appeal", "kyrgyzstan-campaign", "russia-2021", "siberia-convoy", "union-1996",
    "kazakhstan-campaign", "siberia-campaign",
)  # fmt: skip
WITHOUT_DATED_CRISES = ("preserved-ussr", "preserved-ussr-federation")
"""Their references measure only the usual risks."""
WITH_OWN_RECORD = ("ecowas", "real-timeline", "siberia", "ukraine-intervention")
"""The other living scenarios are variants of the real timeline. They inherit its reference and are meant to depart from it."""


def conditioned_crises(scenario):
    return [
        name
        for name, event in scenario.events.items()
        if event.occurs == "conditioned"
        and scenario.span.first <= event.at <= scenario.span.last
        and risk_of(scenario, event).kind != history.SUCCESSION
    ]


@pytest.mark.parametrize("name", shipped())
def test_a_shipped_scenario_is_scripted_or_has_a_usable_reference(name):
    scenario = load(name).scenario
    assert scenario.history == ("scripted" if name in SCRIPTED else "living")
    if name not in SCRIPTED:
        assert has_usable_reference(scenario)
        assert set(conditioned_crises(scenario)) <= set(scenario.reference.events)
        assert name in WITH_OWN_RECORD + WITHOUT_DATED_CRISES or scenario.reference == load("real-timeline").scenario.reference


@pytest.mark.parametrize("name", WITH_OWN_RECORD)
def test_an_unchanged_scenario_repeats_its_conditioned_crises_in_most_runs(name):
    start = build(load(name))
    counts = np.zeros(len(start.names.events), int)
    for seed in range(101, 101 + RUNS):  # not the seeds on which the reference was measured
        run = Run(start, seed)
        run.finish()
        assert run.fault is None
        counts += run.space.world.events["fired"][: len(counts)] > 0
    repeats = {crisis: int(counts[start.names.event(crisis)]) for crisis in conditioned_crises(start.scenario)}
    assert repeats
    assert {crisis: count for crisis, count in repeats.items() if count <= RUNS / 2} == {}
