"""The program measures the reference of living history, for the unchanged scenario, and never uses a stale one."""

import json
import re
from datetime import date
from pathlib import Path

import pytest

from sim.authoring.checks.check import report
from sim.cli.commands import reference as reference_command
from sim.cli.commands import scenario as resolve_command
from sim.experiments.batch.scenario_copy import flat_scenario
from sim.game.core.setup import GameStart, Setup
from sim.scenario.build import build
from sim.scenario.errors import ScenarioError
from sim.scenario.load import load, load_text
from sim.scenario.reference import cache, measurement
from sim.utils.input_warnings import InputWarning

WORLD = """
format: 4
id: small
title: Small
span: {from: 2000-01-01, to: 2001-12-31}
focus: PACT
history: living
states:
  BIG: {name: Big, capital: {name: B, at: [37, 55]}, neighbours: [MID], population: 90000000,
        gdp: 900000000000, active_military: 600000}
  MID: {name: Mid, capital: {name: M, at: [40, 50]}, population: 8000000,
        gdp: 20000000000, active_military: 40000, democracy: 0.4}
organisations:
  PACT: {name: The Pact, leading: BIG, members: {BIG: {}, MID: {}}}
events:
  riot: {at: 2001-03-01, occurs: conditioned, crisis: {kind: unrest, target: MID}}
"""
CHANGED = WORLD.replace("democracy: 0.4", "democracy: 0.1")
WHAT_IF = "format: 4\nid: child\ntitle: Child\nextends: small.yaml\nstates: {MID: {democracy: 0.1}}\n"


@pytest.fixture(autouse=True)
def measured(tmp_path, monkeypatch):
    """Start with an empty cache beside small.yaml, and return the ids of the scenarios that get measured."""
    ids, measure = [], measurement.measure_reference

    def counted(start, runs, until, *more):
        ids.append(start.scenario.id)
        return measure(start, 3, until, *more)

    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(measurement, "measure_reference", counted)
    monkeypatch.setattr(cache, "usable_folder", lambda name: tmp_path / "cache")
    monkeypatch.setattr(cache, "_memory", type(cache._memory)())
    Path("cache").mkdir()
    write(WORLD)
    return ids


def write(text, name="small.yaml"):
    Path(name).write_text(text, encoding="utf-8")
    return str(Path(name).resolve())


def reference(path="small.yaml", *overrides):
    return build(load(path, overrides)).scenario.reference


def codes(path):
    return [one.fault.key for one in report(path).findings if re.search("reference|conditioned|pass-failed", one.fault.key)]


def test_it_is_measured_once_for_each_change_that_matters(measured):
    assert not codes("small.yaml") and not measured
    first = reference()
    cache._memory.clear()
    assert first.events["riot"] > 0 and reference(write(WORLD.replace("Small", "Tiny"))) == first and len(measured) == 1
    assert reference(write(CHANGED)).fall != first.fall


def test_a_what_if_has_the_reference_of_the_unchanged_scenario(measured):
    assert reference(write(WHAT_IF, "child.yaml")) == reference("small.yaml", "states.MID.democracy=0.1") == reference()
    assert build(load_text(WORLD, overrides=["span.to=2005-01-01"]), crises="drawn").scenario.reference == reference()
    assert measured == ["small"]


def test_another_history_has_its_own():
    own = reference(write(WHAT_IF + "reference: own\n", "child.yaml"))
    assert own == reference("small.yaml", "states.MID.democracy=0.1", "reference=own") != reference()
    later = write(WHAT_IF + "span: {from: 2000-06-01}\n", "child.yaml")
    assert reference(later).since == reference("small.yaml", "span.from=2000-06-01").since == date(2000, 6, 1)


def test_the_record_reaches_to_events_beyond_the_span():
    late = "  late: {at: 2002-06-01, beyond_span: true, occurs: conditioned, crisis: {kind: unrest, target: BIG}}\n"
    assert "late" in reference(write(WORLD + late)).events


def test_a_conditioned_event_that_a_what_if_adds_is_reported():
    added = WHAT_IF + "events: {new: {at: 2001-06-01, occurs: conditioned, crisis: {kind: unrest, target: BIG}}}\n"
    assert codes(write(added, "child.yaml")) == ["bad-conditioned"]
    assert not codes(write(added + "reference: own\n", "child.yaml"))


@pytest.mark.parametrize(
    ("parent", "is_free"), [(WORLD, False), (WORLD + "reference: none", True), (WORLD.replace("format: 4", "format: 3"), True)],
    ids=["measured", "none", "format-3"],
)  # fmt: skip
def test_copies_and_saves_mean_the_same_without_the_parent_or_the_cache(parent, is_free, capsys):
    write(parent)
    child = write(WHAT_IF, "child.yaml")
    start = build(load(child))
    assert (start.scenario.reference is None) == is_free
    resolve_command.command(child)
    for text in (capsys.readouterr().out, flat_scenario(load(child)).decode(), GameStart(Setup(child)).scenario_text.decode()):
        copy = load_text(text)
        assert copy.load_unchanged is None and build(copy).digest == start.digest


def test_a_damaged_or_full_cache_only_costs_time(measured, monkeypatch):
    first = reference()
    for file in Path("cache").iterdir():
        file.write_text(json.dumps({}))
    cache._memory.clear()
    monkeypatch.setattr(cache, "write_checksummed", lambda path, content: False)
    assert reference() == reference() == first and len(measured) == 2


def test_a_written_reference_is_used_until_it_is_stale(measured):
    reference_command.command("small.yaml", Path("written.yaml"), runs=3)
    include = "include: [written.yaml]\n"
    write(WORLD + include)
    start = build(load(child := write(WHAT_IF, "child.yaml")))
    assert build(load_text(flat_scenario(load(child)).decode())).digest == start.digest
    assert not codes(child) and len(measured) == 1
    assert codes(write(CHANGED + include)) == ["stale-reference"]
    with pytest.warns(InputWarning, match="measured again"):
        assert reference() == reference(write(CHANGED, "other.yaml"))


def test_a_file_name_is_no_reference():
    with pytest.raises(ScenarioError, match="a file goes under `include`"):
        load_text(WORLD + "reference: reference.yaml")
