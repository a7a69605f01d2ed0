"""A text that YAML cuts at `#`, and a count with a dot between its thousands, are refused. Comments and decimals are not."""

import pytest

from sim.authoring.checks.check import report_text
from sim.scenario.load import examine, examine_text

WORLD = """\
format: 4
id: two
title: Two states
span: {from: 2000-01-01, to: 2001-12-31}
focus: PACT
parameters: {}
states:
  ALF:
    name: Alfa
    capital: {name: A, at: [30, 50]}
    population: 9000000
    gdp: 9000000000
    active_military: 40000
    source: A yearbook
organisations:
  PACT:
    name: The Pact
    members: {ALF: {weight: 1}}
    charter: {ladder: [statement], in_case_of: {otherwise: statement}}
templates:
  drill:
    title: A drill on {topic}
    do: [{exercise: {organisation: PACT, host: ALF, troops: size}}]
events:
  spring:
    like: drill
    at: 2000-03-01
    with:
      topic: water
      size: 2000
    then:
      cuts:
        title: The army shrinks
        do: [{shift: {active_military: ALF, by: -500}}]
"""
CUT, DOTTED = "cut-text", "dotted-thousands"


def marked(warnings):
    """Return the code of each warning, with its line from the caret on."""
    return [
        (warning.key, warning.source_line[warning.place.column - 1 :]) for warning in warnings if warning.key in (CUT, DOTTED)
    ]


@pytest.mark.parametrize(
    ("old", "new", "code", "at"),
    [
        ("Two states", "Problem #1", CUT, "#1"),
        ("Two states", "Two states,\n  problem #2 here", CUT, "#2 here"),
        ("Two states", "Problem\n  #2 here", CUT, "#2 here"),
        ("Two states", "They shout #hashtag", CUT, "#hashtag"),
        ("Two states", "The tag #freedom spreads", CUT, "#freedom spreads"),
        ("Two states", "Two states\nsummary: #1 in the world", CUT, "#1"),
        ("name: Alfa", "name:\n      en: Alfa\n      ru: Альфа #1", CUT, "#1"),
        ("name: Alfa", "name: Alfa #FreeAlfa movement", CUT, "#FreeAlfa"),
        ("A yearbook", "Yearbook #12", CUT, "#12"),
        ("topic: water", "topic: problem #1", CUT, "#1"),
        ("The army shrinks", "Order #227", CUT, "#227"),
        ("40000", "40.000", DOTTED, "40.000"),
        ("40000", "{2000: 500, 2001: {value: 1.234}}", DOTTED, "1.234"),
        ("size: 2000", "size: 2.000", DOTTED, "2.000"),
        ("troops: size", "troops: 1.500", DOTTED, "1.500"),
        ("-500", "-1.500", DOTTED, "-1.500"),
        ("active_military: ALF, by: -500", "treasury: ALF, by: 1.500", DOTTED, "1.500"),
        ("parameters: {}", "parameters: {planned_battalion: 1.000}", DOTTED, "1.000"),
        ("50]}\n    population: 9000000", "&n 50.000]}\n    population: *n", DOTTED, "&n 50.000"),
    ],
)
@pytest.mark.parametrize("line_end", ["\n", "\r\n"])
def test_a_value_that_probably_means_something_else_is_refused_once(old, new, code, at, line_end):
    ((key, rest),) = marked(examine_text(WORLD.replace(old, new).replace("\n", line_end)).refusals)
    assert key == code and rest.startswith(at)


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("name: Alfa", "name: Alfa # the neighbour"),
        ("name: Alfa", "name: Alfa #the neighbour"),
        ("name: Alfa", "name: Alfa #northern neighbour"),
        ("name: Alfa", "name: Alfa   #1992"),
        ("name: Alfa", "name: Alfa\n    #1992"),
        ("Two states", "Two states #TODO"),
        ("Two states", "Two states. #reword later"),
        ("Two states", "'Problem #1' #2"),
        ("Two states", "|\n  Problem #1"),
        ("Two states", "C#1"),
        ("focus: PACT", "focus: PACT #1"),
        ("40000", "40000 #1992"),
        ("size: 2000", "size: 2000 #men"),
        ("at: 2000-03-01", "at: 2000-03-01 #spring"),
        ("[30, 50]", "[30.125, 41.300]"),
        ("weight: 1", "weight: 1.500"),
        ("40000", "40.0"),
        ("active_military: ALF, by: -500", "treasury: ALF, by: 1.125"),
        ("parameters: {}", "variables: {troops: 1.500}"),
    ],
)
def test_ordinary_comments_and_decimals_pass(old, new):
    assert marked(examine_text(WORLD.replace(old, new)).refusals) == []


def test_overrides_are_checked_like_files():
    overrides = ["title=Problem #1", "states.ALF.active_military=40.000", "organisations.PACT.members.ALF.weight=1.500"]
    assert marked(examine_text(WORLD, overrides=overrides).refusals) == [(CUT, "#1"), (DOTTED, "40.000")]


@pytest.mark.parametrize("number", [1, 3])
def test_included_and_inherited_files_of_older_formats_are_checked(tmp_path, number):
    head, _, states = WORLD.partition("organisations:")[0].partition("states:\n")
    organisation = "organisations: {PACT: {name: The Pact, members: {ALF: {}}}}\n"
    (tmp_path / "base.yaml").write_text(f"{head.replace('4', str(number))}include: [states.yaml]\n{organisation}")
    states = states.replace("40000", "40.000").replace("at: [30, 50]", "latitude: 41.300, longitude: 30")
    (tmp_path / "states.yaml").write_text(f"states:\n{states}")
    (tmp_path / "mod.yaml").write_text("format: 3\nid: mod\ntitle: Mod #2\nextends: base.yaml\n")
    assert marked(examine(tmp_path / "mod.yaml", ["id=other"]).refusals) == [(DOTTED, "40.000"), (CUT, "#2")]


def test_check_gives_one_remedy_for_a_misread_population():
    findings = report_text(WORLD.replace("9000000\n", "400.000\n", 1), "two.yaml").findings
    (remedy,) = (finding.fault.suggestion for finding in findings if "400.000" in finding.fault.source_line)
    assert remedy.startswith("write 400000;")
