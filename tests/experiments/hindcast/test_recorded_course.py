"""`run --as-recorded` prints the course that a scenario's source tells, and the people in it."""

import re

import pytest

from sim.cli import main

pytestmark = pytest.mark.extended


def course(capsys, *arguments):
    assert main(["run", *arguments, "--as-recorded"]) == 0
    return capsys.readouterr().out


def test_siberia_keeps_its_sources_dates_and_names(capsys):
    told = course(capsys, "siberia")
    assert "2010-03-02  Fireworks" in told and re.search(r"(?m)^2011-05-\d\d  Brigades of the organisation relieve", told)
    assert re.search(r"(?m)^2011-09-\d\d  The CSTO appoints Leonel Fernández", told) and "\n2012-" not in told


def test_the_union_deploys_and_ends_with_its_sources_members(capsys):
    told = course(capsys, "preserved-ussr")
    assert len(re.findall(r"sends [\d,]+ troops to", told)) >= 3
    assert "Ending: Russia's Six" in told and "Mikhail Gorbachev" in told
    assert not re.search(r"(Georgia|Azerbaijan) (signs|is a member of) the Collective Security Treaty", told)


def test_a_scenario_that_diverges_at_once_has_no_course(capsys):
    assert main(["run", "preserved-ussr-federation", "--as-recorded"]) == 1
    assert "has no recorded course" in capsys.readouterr().err
