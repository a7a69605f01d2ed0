"""Every parameter acts, and a retired one is gone from the rules."""

import re
from pathlib import Path

import pytest

import sim.rules
from sim.rules.world.parameters import PARAMETERS
from sim.scenario.load import load_text
from sim.scenario.migration.retired import RETIRED_PARAMETERS


def test_a_rule_reads_every_parameter():
    source = " ".join(file.read_text("utf-8") for file in Path(sim.rules.__file__).parent.rglob("*.py"))
    read = set(re.findall(r'\b(?:p\.|parameters\[\w+\]\.|parameters\[")(\w+)', source))
    assert [one.name for one in PARAMETERS if one.name not in read] == []


def test_no_retired_parameter_is_in_the_table():
    assert {one.name for one in PARAMETERS}.isdisjoint(RETIRED_PARAMETERS)


@pytest.mark.parametrize("name", ["boycott_days", "press_days", "own_stability_need", "will_halted"])
def test_a_file_with_a_retired_parameter_loads_with_a_warning(name):
    loaded = load_text(f"{{format: 7, extends: tutorial, parameters: {{{name}: 0.01}}}}", "old.yaml")
    assert [one.key for one in loaded.warnings] == ["retired-parameter"] and name not in loaded.scenario.parameters
