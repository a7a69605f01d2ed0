"""Scenarios of format 1 are upgraded in memory and mean the same as after `article4 upgrade`."""

import json

import pytest
import yaml

from sim.authoring.upgrade import upgraded, written
from sim.cli import main
from sim.scenario.errors import ScenarioError
from sim.scenario.load import load, load_text, outlines, without_cards
from sim.scenario.migration.retired import retired_key_warnings
from sim.scenario.reader.strict_yaml import read_text

OLD = """format: 1
id: old
title: An old scenario
span: {from: 2000-01-01, to: 2003-01-01}
focus: PACT
states:
  AAA: {name: A, population: 10000000, gdp: 50000000000, active_military: 50000,
    capital: {name: Aa, latitude: 50, longitude: 40}}
  BBB: {name: B, population: 5000000, gdp: 20000000000, active_military: 20000,
    capital: {name: Bb, latitude: 51, longitude: 42}}
organisations:
  PACT:
    name: The Pact
    members: {AAA: {status: member}, BBB: {status: member}}
    charter:
      consideration_days: 9
      instruments: [statement, material_aid]
      council:
        membership: {rule: unanimity}
events:
  reform:
    title: Reform
    at: 2001-01-01
    do:
      - amend: {organisation: PACT, set: {notice_months: 12}}
"""
CHARTER = OLD[OLD.index("    charter:") : OLD.index("events:")]


def write(path, text):
    path.write_text(text, encoding="utf-8")
    return path


def test_an_old_file_loads_unchanged_and_equals_the_upgraded_file(tmp_path):
    path = write(tmp_path / "old.yaml", OLD)
    scenario = load(path).scenario
    assert path.read_text(encoding="utf-8") == OLD
    charter = scenario.organisations["PACT"].charter
    assert (scenario.format, charter.days, charter.votes["accession"].rule) == (9, 9, "unanimity")
    assert without_cards(path) == scenario
    assert outlines([str(path)])[0].id == "old"
    written(*upgraded(str(path)))
    assert load(path).scenario == scenario


def test_old_text_loads_as_yaml_and_as_json():
    data = yaml.safe_load(OLD.replace("An old", "\N{GRINNING FACE}"))
    assert load_text(json.dumps(data, default=str)).scenario.events == load_text(OLD).scenario.events
    assert load_text(OLD).scenario.events["reform"].do[0].amend.set.exit_months == 12


@pytest.mark.parametrize(("number", "change"), [(1, "notice_months: 2"), (2, "exit_months: 2")])
def test_either_format_extends_an_old_folder_with_included_files(tmp_path, number, change):
    (tmp_path / "base").mkdir()
    head, _, tail = OLD.partition("organisations:")
    write(tmp_path / "base" / "scenario.yaml", f"{head}include: [law.yaml]\n")
    write(tmp_path / "base" / "law.yaml", f"organisations:{tail}")
    text = f"format: {number}\nid: child\ntitle: Child\nextends: base\norganisations: {{PACT: {{charter: {{{change}}}}}}}\n"
    charter = load(write(tmp_path / "child.yaml", text)).scenario.organisations["PACT"].charter
    assert (charter.days, charter.exit_months) == (9, 2)


@pytest.mark.parametrize("charter", ["", "    charter: {}\n", "    charter: {session_month: 12}\n"])
def test_an_unwritten_charter_keeps_the_defaults_of_format_1(charter):
    law = load_text(OLD.replace(CHARTER, charter)).scenario.organisations["PACT"].charter
    assert (law.exit_months, law.peace, law.arrears_years) == (6, True, 2)


def test_a_value_on_the_old_scale_of_a_parameter_is_ignored_with_a_warning():
    loaded = load_text(OLD + "parameters: {freeze_rate: 0.9}\n")
    assert ([warning.key for warning in loaded.warnings], loaded.scenario.parameters) == (["retired-parameter"], {})
    assert "freeze_rate" in load_text(OLD + "parameters: {freeze_rate: 30}\n").scenario.parameters


WITH_RETIRED_KEY = {
    "charter": OLD.replace("      consideration_days: 9\n", "      consideration_days: 9\n      breaches_to_expel: 3\n"),
    "amendment": OLD.replace("notice_months: 12", "notice_months: 12, breaches_to_expel: 3"),
}


@pytest.mark.parametrize("text", WITH_RETIRED_KEY.values(), ids=WITH_RETIRED_KEY)
def test_breaches_to_expel_is_ignored_with_a_warning_at_its_line(text):
    loaded = load_text(text)
    (warning,) = loaded.warnings
    assert warning.key == "retired-parameter" and "breaches_to_expel is retired" in warning.message
    assert text.splitlines()[warning.place.line - 1][warning.place.column - 1 :].startswith("breaches_to_expel")
    assert loaded.scenario == load_text(OLD).scenario


def test_breaches_to_expel_in_an_expectation_is_reported():
    document = read_text("expect: {one: {set: [organisations.PACT.charter.breaches_to_expel=3, focus=PACT]}}", "a.yaml")
    assert [warning.place.column for warning in retired_key_warnings(document)] == [22]


def test_breaches_to_expel_is_reported_for_a_parent_and_by_the_upgrade_that_removes_it(tmp_path, capsys):
    base = write(tmp_path / "base.yaml", WITH_RETIRED_KEY["charter"])
    child = write(tmp_path / "child.yaml", "format: 2\nid: child\ntitle: Child\nextends: base\n")
    assert [(warning.key, warning.place.file) for warning in load(child).warnings] == [("retired-parameter", str(base))]
    assert main(["upgrade", str(base)]) == 0
    assert "breaches_to_expel is retired" in capsys.readouterr().err
    assert load(child).warnings == ()


def test_a_retired_parameter_is_ignored_with_a_warning():
    loaded = load_text(OLD + "parameters: {ally_weight: 2}\n")
    assert [warning.key for warning in loaded.warnings] == ["retired-parameter"] and loaded.scenario.parameters == {}


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("consideration_days", "consideraton_days", 'did you mean "consideration_days"'),
        ("rule: unanimity", "rule: most", "council.membership.rule"),
        ("notice_months: 12", "notice_months: soon", "valid number"),
        ("organisation: PACT, set", "set", 'lacks the key "organisation"'),
        ("at: 2001-01-01", "at: never", "events.reform.at"),
    ],
)
def test_an_error_points_to_the_line_in_the_users_file(old, new, message):
    text = OLD.replace(old, new)
    with pytest.raises(ScenarioError) as raised:
        load_text(text)
    (fault,) = raised.value.faults
    assert message in fault.render()
    assert new in fault.source_line and fault.source_line == text.splitlines()[fault.place.line - 1]
