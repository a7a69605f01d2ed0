"""Format 4 has one word for each thing. Older files mean what they meant, before and after `upgrade`."""

import re
from pathlib import Path

import pytest
import yaml

from sim.authoring.field_descriptions import models
from sim.authoring.upgrade import upgraded, write_all
from sim.cli import main
from sim.scenario.build import build
from sim.scenario.load import examine, load
from sim.scenario.models.introspection import fields_of
from sim.scenario.reader.renamed_keys import KINDS
from sim.utils.yaml_wrapping import WIDTH, wrap_yaml

ROOT = Path(__file__).parents[2]
OLD = """\
format: 3
id: old
title: Old words
span: {from: 2000-01-01, to: 2001-12-31}
focus: PACT
flags: {open: false}
words: {open: The gate}
states:
  ALF:
    name: Alfa
    capital:
      longitude: 30  # east
      name: A
      "latitude": &north 50  # north
    population: 9000000
    gdp: 9000000000
    active_military: 90000
  BET: {name: Beta, capital: {latitude: *north, longitude: 35, name: B}, population: 900000, gdp: 900000000, active_military: 900}
organisations:
  PACT: {name: The Pact, kind: alliance, leading: ALF, members: {ALF: {}, BET: {}},
         charter: {ladder: [statement, aid, force], in_case_of: {attack: force}}}
units: {brigade: {organisation: PACT, owner: ALF, name: Brigade, force: rapid_reaction_force, personnel: 900}}
events:
  riot: {at: 2000-03-01, requires: year > 1999, crisis: {kind: unrest, target: BET}}
measures: {aid: {title: Aid, unit: share, expression: "granted(riot) >= 'material_aid'", when: 2000-06-01, given: fired(riot)}}
expect: {none: {share: fired(riot), at_most: 0, set: ["events.riot.requires=year < 1999"]}}
bookmarks:
  start:
    {day: 2000-01-01, until: 2000-12-31, title: T, line: L, story: S, heat: 3, more: false,
     seats: {BET: {line: L, aims: {calm: {title: T, level: home, at_least: 40, day: 2000-12-01, always: true, won: W, lost: L}}}}}
cards:
  gate:
    bookmark: start
    seats: [BET]
    when: not flag(open)
    calls: home
    place: capital
    speaker: {office: minister, called: The porter}
    title: T
    text: T
    stake: S
    answers:
      a: {title: A, works: &opened {says: A., season: 1, do: [{set: {flag: open, to: true}}]}}
      b: {title: B, act: law, works: *opened}
    leave: {says: C.}
"""
SHIFT = "do: [{shift: {stability: it, by: -0.01}}]"


@pytest.fixture
def old(tmp_path):
    (tmp_path / "old.yaml").write_text(OLD, encoding="utf-8")
    return tmp_path / "old.yaml"


def mod(old, text, number=4):
    path = old.with_name("mod.yaml")
    path.write_text(f"format: {number}\nid: mod\ntitle: M\nextends: old.yaml\n{text}\n", encoding="utf-8")
    return path


def test_the_table_of_renamed_keys_agrees_with_the_schema():
    keys = {model.__name__: fields_of(model).keys() for model in models()}
    assert KINDS.keys() - keys.keys() == {"EffectEntry", "GenericGoal"}
    for name in KINDS.keys() & keys.keys():
        assert {*KINDS[name].renamed.values(), *KINDS[name].below} <= keys[name], name


def test_an_old_file_equals_its_upgrade_which_has_only_new_words_and_all_comments(old):
    before = load(old)
    write_all(upgraded(str(old)))
    after, text = load(old), old.read_text(encoding="utf-8")
    assert after.scenario.model_dump_json() == before.scenario.model_dump_json().replace("'material_aid'", "'aid'")
    assert after.script.instructions == before.script.instructions
    assert "renamed-key" not in {one.key for one in (*before.warnings, *after.warnings)} and not upgraded(str(old))
    assert not re.search("tude|requires|aims|heat|rapid_|material_|when|given|season", text)
    assert "# east" in text and "# north" in text and "difficulty: hard" in text
    assert after.scenario.states["BET"].capital.at == (35, 50) and not after.scenario.cards["gate"].once


def test_an_old_mod_changes_and_removes_parts_of_a_new_parent(old):
    write_all(upgraded(str(old)))
    old.write_text(old.read_text(encoding="utf-8").replace("    once: false\n", ""), encoding="utf-8")
    changes = "states: {BET: {capital: {latitude: 48}}}\ncards: {gate: {when: year > 2000, answers: {a: {act: arms}}}}"
    path = mod(old, f"remove: [events.riot.requires]\n{changes}", 2)
    for _ in range(2):
        scenario = load(path).scenario
        assert scenario.states["BET"].capital.at == (35, 48) and scenario.events["riot"].requires is None
        assert (scenario.cards["gate"].when, scenario.cards["gate"].once) == ("year > 2000", True)
        write_all(upgraded(str(path)))


def test_an_old_key_in_a_new_file_works_with_a_warning_that_upgrade_removes(old):
    path = mod(old, "events: {riot: {requires: year > 2005}}")
    assert load(path).scenario.events["riot"].requires == "year > 2005"
    assert [one.place.line for one in examine(path).faults if one.key == "renamed-key"] == [5]
    write_all(upgraded(str(path)))
    assert "renamed-key" not in {one.key for one in examine(path).faults}


def test_both_names_of_a_key_are_one_error(old):
    faults = examine(mod(old, "events: {riot: {requires: year > 1, if: year > 2}}")).faults
    assert [one.key for one in faults if one.severity == "error"] == ["duplicate-key"]


def test_a_group_stands_wherever_states_are_listed(old):
    force = "{force: {organisation: PACT, kind: force, signed_by: %s}}"
    text = "groups: {both: [ALF, BET]}\nstates: {BET: {neighbours: both}}\nevents: {e: {at: 2000-02-01, if: '%s', do: [%s]}}"
    named = load(mod(old, text % ("any(states, stability(it) > 0)", force % "[ALF, BET]")))
    for listed in ("both", "[both]", "[ALF, both]"):
        grouped = load(mod(old, text % ("any(both, stability(it) > 0)", force % listed)))
        assert grouped.script.instructions == named.script.instructions
    assert named.scenario.states["BET"].neighbours == ["ALF"]


@pytest.mark.parametrize(("title", "lines"), [("Oil is cheap", 1), ("Oil is cheap in {it}", 2)])
def test_an_event_for_several_states_has_one_headline_unless_it_names_them(old, capsys, title, lines):
    path = mod(old, f"events: {{glut: {{at: 2000-02-01, for: [ALF, BET], title: '{title}', {SHIFT}}}}}")
    assert main(["run", str(path)]) == 0
    assert capsys.readouterr().out.count("Oil is cheap") == lines


def test_no_line_of_a_shipped_scenario_needs_scrolling_unless_it_is_one_address():
    files = (ROOT / "scenarios").rglob("*.yaml")
    lines = ((file.name, line) for file in files for line in file.read_text(encoding="utf-8").splitlines())
    assert not [(name, line) for name, line in lines if len(line) > WIDTH and " " in line.strip("# ")]


def test_wrapping_keeps_data_anchors_and_comments():
    words, numbers = "word " * 40 + "end", list(range(70))
    text = f"a: {{b: &x '{words}', c: *x, d: [{{e: {words}}}, 1]}}  # why\nf: {numbers}\n"
    wrapped = wrap_yaml(text)
    assert yaml.safe_load(wrapped) == yaml.safe_load(text) and "# why" in wrapped
    assert max(map(len, wrapped.splitlines())) <= WIDTH


def test_upgrade_leaves_a_free_history_free(old):
    path = mod(old, "history: living", 3)
    before = build(load(path)).digest
    write_all(upgraded(str(path)))
    assert build(load(path)).digest == before


GROUP = "groups: {both: [ALF, BET]}\n"


@pytest.mark.parametrize(("short", "long"), [
    ("{shift: {stability: both, by: 0.1}}", "{shift: {stability: ALF, by: 0.1}}, {shift: {stability: BET, by: 0.1}}"),
    ("{shift: {affinity: [both, both], by: 0.1}}", "{shift: {affinity: [ALF, BET], by: 0.1}}"),
    ("{if: flag(open), set: {debt: [BET, both], to: 1}}", "{if: flag(open), set: {debt: [BET, ALF], to: 1}}"),
    ("{poll: {state: both, organisation: PACT}}",
     "{poll: {state: ALF, organisation: PACT}}, {poll: {state: BET, organisation: PACT}}"),
    ("{send_troops: {from: both, of: riot, troops: {ALF: 10%, BET: 50}}}",
     "{send_troops: {from: ALF, of: riot, troops: 10%}}, {send_troops: {from: BET, of: riot, troops: 50}}"),
], ids=range(5))  # fmt: skip
def test_an_effect_on_a_group_is_that_on_each_of_its_states(old, short, long):
    one, other = (load(mod(old, f"{GROUP}events: {{e: {{at: 2000-04-01, do: [{do}]}}}}")) for do in (short, long))
    assert one.script.instructions == other.script.instructions


def test_a_pair_with_a_group_keeps_its_direction_and_yields_to_a_named_pair(old):
    text = "pairs: {both: {affinity: 0.1, grievance: 0.3}, BET-both: {affinity: 0.2, dependence: 0.7}, ALF-BET: {grievance: 0.5}}"
    (pair,) = load(mod(old, GROUP + text)).scenario.pairs.values()
    assert (pair.affinity, pair.dependence_back, pair.grievance) == (0.2, 0.7, 0.5)


@pytest.mark.parametrize(("text", "remedy"), [
    ("events: {riot: {if: stability(both) > 0}}", "any(both"),
    ("events: {riot: {decider: both, occurs: decided}}", "name one of its states"),
    ("events: {riot: {if: place_held(nowhere)}}", "`towns`"),
    ("events: {riot: {do: [{shift: {reputation: ALF, by: 1}}]}}", "no effect changes"),
    ("events: {riot: {do: [{force: {organisation: PACT, kind: force, signed_by: members(PACT)}}]}}", "name the states"),
    ("cards: {gate: {answers: {a: {chance: 60%}}}}", "write 0.6"),
], ids=range(6))  # fmt: skip
def test_a_natural_mistake_gets_a_remedy_that_fits(old, text, remedy):
    (fault,) = (one for one in examine(mod(old, GROUP + text)).faults if one.severity == "error")
    assert remedy in fault.suggestion
