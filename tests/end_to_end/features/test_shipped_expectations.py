"""Every shipped scenario meets its own `expect` entries, with the seeds and the numbers of runs that they name."""

import json

import pytest

from sim.cli import main
from sim.scenario.load import load
from sim.scenario.reader.discovery import shipped


@pytest.mark.parametrize("scenario", shipped())
@pytest.mark.extended(but=["tutorial", "afghan-border-2021"])
def test_its_expectations_hold(scenario, capsys):
    code = main(["check", "--expect", scenario, "--json", "--quiet"])
    results = [json.loads(line) for line in capsys.readouterr().out.splitlines()]
    results = [result for result in results if "expectation" in result]
    assert [result for result in results if not result["holds"]] == [] and code == 0
    assert {result["expectation"] for result in results} == set(load(scenario).scenario.expect)
