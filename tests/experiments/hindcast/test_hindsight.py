"""Forecasts of fights ignore what only hindsight supplies, and living history derives resolve instead."""

import numpy as np
import pytest

from sim.experiments.hindcast.hindsight import has_hindsight, without_hindsight
from sim.experiments.hindcast.questions import questions_of
from sim.experiments.hindcast.runner import WITH_HINDSIGHT, hindcast
from sim.rules.engine.run import Run
from sim.rules.vocab.theatre import HOLDER
from sim.scenario.build import build
from sim.scenario.load import load_text
from sim.scenario.record.recorded_decisions import Occasion

SCENARIO = """
format: 3
id: fights
title: Fights
history: {history}
span: {{from: 2000-01-01, to: 2003-12-31}}
focus: PACT
parameters: {{hidden_spread: {spread}}}
organisations:
  PACT: {{name: Pact, charter: {{ladder: [consultation]}}}}
states:
  AAA: {{name: A, capital: {{name: A, latitude: 0, longitude: 0}}, population: 9000000, gdp: 9000000000,
        active_military: 40000, government: {{regime: {regime}}}}}
  BBB: {{name: B, capital: {{name: B, latitude: 0, longitude: 4}}, population: 9000000, gdp: 9000000000, active_military: 40000}}
actors:
  BAND: {{name: Band, men: 5000{group}}}
events:
  first: {{at: 2000-01-02, crisis: {{target: AAA, intensity: 0.6, {crisis}}}}}
  second: {{at: 2001-01-02, crisis: {{kind: unrest, target: BBB}}}}
  third: {{at: 2002-01-02, crisis: {{kind: unrest, target: BBB}}}}
"""
RISING, WAR = "kind: insurgency, by: BAND", "kind: aggression, aggressor: BBB"
TERMS = ("resolve_personal_rule", "resolve_party_rule", "resolve_disputed_land")


def start_of(crisis, regime="democracy", history="living", group="", spread=0.0):
    text = SCENARIO.format(crisis=crisis, regime=regime, history=history, group=group, spread=spread)
    return build(load_text(text, "fights"))


def resolve(start):
    run = Run(start, 1)
    for _ in run.live(start.scenario.events["first"].at.toordinal() + 1):
        pass
    world = run.space.world
    (theatre,) = np.flatnonzero((world.theatres["crisis"] > 0) & (world.theatres["event"] == start.names.event("first")))
    return float(world.theatre_sides["cause"][theatre, HOLDER])


def scores(start):
    occasions = tuple(
        Occasion(
            id=name, event=name, type="crisis", first=event.at, end=None, targets=(event.crisis.target,), asked_by=(),
            outcome="none", decided=None, ended="held",
        )
        for name, event in start.scenario.events.items()
    )  # fmt: skip
    return hindcast(start, occasions, questions_of(start, occasions, None), range(1, 31), 1)


@pytest.mark.parametrize("crisis", [RISING, WAR])
def test_the_regime_changes_resolve_against_an_armed_enemy(crisis):
    start = start_of(crisis)
    personal, party, _ = (float(start.setting.parameters[name][0]) for name in TERMS)
    assert resolve(start_of(crisis, "personal")) == pytest.approx(resolve(start) - personal)
    assert resolve(start_of(crisis, "party")) == pytest.approx(resolve(start) + party)


def test_disputed_land_raises_the_defenders_resolve():
    assert resolve(start_of(f"{WAR}, delimited: false")) == pytest.approx(resolve(start_of(WAR)) + 0.11)


@pytest.mark.parametrize(
    ("crisis", "history"),
    [(RISING, "scripted"), (f"{RISING}, loyalty: 0.5", "living"), ("kind: unrest", "living"), ("kind: coup", "living")],
)
def test_the_regime_changes_nothing_elsewhere(crisis, history):
    assert resolve(start_of(crisis, "personal", history)) == resolve(start_of(crisis, "party", history))


@pytest.mark.parametrize(
    ("keys", "group"),
    [(", loyalty: 0.2", ""), (", cause: 0.3", ""), (", fire: 0.1", ""), (", enough: 0.2", ""), ("", ", cause: 0.3")],
)
def test_without_hindsight_a_scenario_equals_one_that_omits_the_key(keys, group):
    written, omitted = start_of(RISING + keys, group=group), start_of(RISING)
    blind = without_hindsight(written)
    assert has_hindsight(written) and not has_hindsight(omitted) and not has_hindsight(blind)
    assert np.array_equal(Run(blind, 1).finish()[0], Run(omitted, 1).finish()[0])


def test_a_hindcast_scores_written_resolve_only_in_its_own_row():
    written, omitted = (scores(start_of(RISING + keys, spread=0.35)) for keys in (", loyalty: 0.12", ""))
    assert [one.shares.tolist() for one in written.fights] == [one.shares.tolist() for one in omitted.fights]
    assert len(omitted.ends) == 2 and written.ends[2].name == WITH_HINDSIGHT
    assert written.ends[2].brier.value != written.ends[0].brier.value
