"""`check` reports keys without effect, its remedies end the matter, and it is silent about what is harmless."""

from itertools import groupby
from pathlib import Path

import pytest
import yaml

from sim.authoring.checks.check import report, report_text
from sim.scenario.models.charters import merged

pytestmark = pytest.mark.extended

MINIMAL = (Path(__file__).resolve().parents[2] / "worlds" / "minimal.yaml").read_text(encoding="utf-8")
FOCUS = yaml.safe_load(MINIMAL)["focus"]
LIVING = "{history: living, reference: own}"
BOOKMARK = """
bookmarks:
  start: {day: 2000-01-01, until: 2001-01-01, title: T, line: L, story: S, %s seats: {BET: {line: L, %s
    aims: {calm: {title: Calm, day: 2000-09-01, level: threat, at_most: 56, won: W, lost: L}}}}}
"""
EFFECT = "events: {e: {at: 2001-12-01, do: [{%s}]}}"
GARRISON = "garrisons: {g: {name: G, location: BET, commander: ALF, troops: 100, %s}}"
BUDGET = "budgets: {b: {name: B, payer: ALF, %s}}"


def faults(*changes):
    data = yaml.safe_load(MINIMAL) | {"format": 3}
    for change in changes:
        data = merged(data, yaml.safe_load(change.replace("FOCUS", FOCUS)))
    return [one.fault for one in report_text(yaml.safe_dump(data, sort_keys=False), "world.yaml").findings]


@pytest.mark.parametrize(("key", "change", "remedy"), [
    ("born", "states: {BET: {government: {regime: monarchy, born: 1902}}, ALF: {government: {born: 1950}}}", LIVING),
    ("occurs", "events: {riot: {at: 2001-01-01, occurs: conditioned, crisis: {kind: unrest, target: BET}}}", LIVING),
    ("orientation", LIVING[:-1] + ", states: {BET: {government: {orientation: 1}}}}", "patrons: [ALF, GAM]"),
    ("weight", "organisations: {FOCUS: {members: {ALF: {weight: 5}}}}",
     "organisations: {FOCUS: {charter: {votes: {default: {rule: majority, weighted: true}}}}}"),
    ("weight", "organisations: {FOCUS: {members: {ALF: {weight: 5}}}}",
     "events: {e: {at: 2001-01-01, do: [{amend: {organisation: FOCUS, set: {votes: {aid: {rule: 2/3, weighted: true}}}}}]}}"),
    ("dissent", "organisations: {FOCUS: {charter: {dissent: 1, votes: {use_of_force: unanimity}}}}", None),
    ("treasury", BOOKMARK % ("", "treasury: 20,"), None),
    ("share", BOOKMARK % ("more: false, more_share: 0.5,", ""), None),
    ("recovery", EFFECT % "leader_exit: {state: BET, how: died, recovery: 0.1}",
     EFFECT % "leader_exit: {state: BET, how: died, recovery: 0.1, vacancy: 9}"),
    ("seats", EFFECT % "dissolve: {state: GAM, seats: false}", EFFECT % "dissolve: {state: GAM, seats: false, heir: BET}"),
    ("deduction", GARRISON % "deduction: 2", BUDGET % "contributions: {BET: 3}"),
    ("may_hand_over", BUDGET % "may_hand_over: year > 2000", GARRISON % "pay: 1"),
    ("resentment", "{states: {ALF: {lift: 3}}, supplies: {s: {name: S, from: ALF, lift: 1, resentment: 0.1}}}", None),
], ids=range(13))  # fmt: skip
def test_a_key_without_effect_gets_one_finding_and_its_remedy_none(key, change, remedy):
    (fault,) = faults(change)
    assert fault.key == "stray-key" and fault.path[-1].endswith(key) and "remove it" in fault.suggestion
    assert remedy is None or not faults(change, remedy)


def test_an_organ_cannot_table_motions():
    (fault,) = faults("organisations: {FOCUS: {charter: {organs: {chair: {months: 12, may: [statement, propose]}}}}}")
    assert (fault.key, fault.path[-2:]) == ("stray-key", ("may", 1))


def test_a_calendar_is_told_of_a_misspelt_thing_and_of_lines_that_are_never_said():
    asks = "{water: {thing: reservoir}, camps: {thing: reservoir}, election: {thing: resevoir}, karabakh: {holder: KAZ}}"
    calendar = f"{{asks: {asks}, allies: {{ARM: {{friend: Thank you.}}, KAZ: {{friend: Thank you.}}}}}}"
    findings = report_text(f"format: 4\nid: mod\ntitle: Mod\nextends: kyrgyzstan-2000\ncalendar: {calendar}", "mod.yaml").findings
    assert {one.fault.path[2:]: one.fault.suggestion for one in findings if one.fault.key == "stray-key"} == {
        ("election", "thing"): 'did you mean "reservoir"?',
        ("ARM", "friend"): "remove it, or add an ask with `holder: ARM`",
    }


def test_living_history_of_an_older_format_is_told_that_it_runs_free():
    assert [one.key for one in faults("history: living")] == ["no-reference"]
    assert not faults("{history: living, reference: none}")


def test_either_side_may_write_a_border():
    assert not faults("states: {BET: {neighbours: []}}")


def test_an_empty_text_is_not_offered_language_codes():
    (fault,) = faults("title:")
    assert fault.suggestion == "write the text after the colon"


def test_a_mod_may_name_the_alliance_and_switch_off_what_its_parent_wrote():
    event = "{at: 2012-01-01, title: A parade of the CSTO, do: [{shift: {stability: KGZ, by: 0.1}}]}"
    text = f"format: 3\nid: mod\ntitle: Mod\nextends: real-timeline\nhistory: scripted\nevents: {{parade: {event}}}"
    assert not report_text(text, "mod.yaml").findings


def test_errors_are_grouped_by_file(tmp_path):
    for name in "ab":
        wrong = "{at: soon, do: [{shift: {stability: BET, by: 0.1}}]}"
        unknown = f"{{at: 2001-01-01, do: [{{shift: {{stability: X{name}, by: 0.1}}}}]}}"
        (tmp_path / f"{name}.yaml").write_text(f"events:\n  {name}1: {wrong}\n  {name}2: {unknown}\n  {name}3: {wrong}\n")
    (tmp_path / "scenario.yaml").write_text(MINIMAL + "include: [a.yaml, b.yaml]\n", encoding="utf-8")
    files = [Path(one.fault.place.file).stem for one in report(tmp_path).findings]
    assert [(name, len([*same])) for name, same in groupby(files)] == [("a", 3), ("b", 3)]


def test_a_choice_without_effects_is_reported_unless_a_condition_reads_it():
    choice = "events: {e: {at: 2001-01-01, do: [{choice: {state: BET, title: T, options: {a: {title: A}, b: {title: B}}}}]}}"
    assert [one.key for one in faults(choice)] == ["shift-of-nothing"]
    assert not faults(choice, "endings: {a: {title: A, if: chosen(e) == 'a'}, b: {title: B}}")


def test_an_undated_owner_that_names_nothing_is_reported():
    assert [one.suggestion for one in faults("map: {pieces: {MDA: {owner: BETT}}}")] == ['did you mean "BET"?']


def test_a_scripted_end_without_its_consequence_is_reported_with_the_event_that_brings_it():
    ends = "territory_lost"
    war = f"kind: aggression, target: ALF, by: GAM, until: 2001-02-01, ends: {ends}, places: {{isle: {{kind: town, piece: MDA}}}}"
    world = f"{{states: {{ALF: {{government: {{leader: Bea}}}}}}, events: {{w: {{at: 2001-01-01, crisis: {{{war}}}}}}}}}"
    (fault,) = faults(world)
    trigger, effect = fault.suggestion.split("`")[1::2]
    assert fault.key == "end-without-consequence"
    assert not faults(world.replace(ends, "government_fallen"))  # the model names a successor
    assert not faults(world, f"events: {{after: {{{trigger.replace('on:', repr('on') + ':')}, do: [{effect}]}}}}")


def test_a_conditioned_war_needs_no_risk():
    assert not faults(LIVING, "events: {w: {at: 2001-01-01, occurs: conditioned, do: [{war: {from: GAM, 'on': BET}}]}}")
