"""A wrong value anywhere in the scenario that uses every kind of mapping gets a message, never a crash."""

import json
from copy import deepcopy

import pytest

from docs.generator.reference_examples import EXAMPLE
from sim.scenario.load import examine_text
from sim.scenario.reader.merged_source import MergedSource
from sim.scenario.reader.strict_yaml import read_text

DOCUMENT = read_text(EXAMPLE.read_text(encoding="utf-8"), EXAMPLE.name)


def faults_with(path, value):
    source = MergedSource(deepcopy(DOCUMENT.data))
    source.value(path[:-1])[path[-1]] = value
    return examine_text(json.dumps(source.data)).faults


def test_an_unknown_focus_is_one_error_although_cards_depend_on_it():
    assert [one.key for one in faults_with(("focus",), "pact") if one.severity == "error"] == ["unknown-organisation"]


@pytest.mark.release
@pytest.mark.parametrize("value", ["zzz", [{"a": 1}]], ids=["name", "list"])
def test_no_value_crashes_the_loader(value):
    crashes = {}
    for path in filter(None, DOCUMENT.places):
        try:
            faults_with(path, value)
        except Exception as error:
            crashes[path] = repr(error)
    assert not crashes, str(crashes)
