"""What the author of a what-if is told: about characters, rulers, event ids, missing mechanisms and a missing `start`."""

import re
from datetime import date
from pathlib import Path

import pytest

from sim.authoring.checks.check import report, report_text
from sim.experiments.comparison.changes import scenario_changes
from sim.narration.effects import effects_in_words
from sim.narration.event_labels import describe_change
from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.scenario.build import build
from sim.scenario.load import examine, examine_text, load_text
from sim.scenario.models.event_search import suggest_event

MINIMAL = (Path(__file__).resolve().parents[2] / "worlds" / "minimal.yaml").read_text(encoding="utf-8")
WORDS = "liberal, loyalist, nationalist or hawk"
NOTHING = "do: [{shift: {stability: BET, by: 0.01}}]"
VELVET = f"velvet_2001: {{at: 2001-04-23, title: {{en: The Velvet Revolution, ru: Бархатная революция}}, {NOTHING}}}"
WORLD = (
    MINIMAL.replace("format: 2", "format: 3\nhistory: living\npatrons: [ALF, GAM]")
    .replace("    democracy: 0.6\n", "    democracy: 0.6\n    government: {leader: Ivan Petrov, regime: personal}\n")
    .partition("events:\n")[0]
    + "reference: {version: 2, since: 2000-01-01, until: 2001-06-30}\n"
    + "events:\n  riots: {at: 2000-09-01, crisis: {kind: unrest, target: BET, until: 2000-09-10}}\n"
    + "  fall: {at: 2001-02-01, if: on_course(BET), do: [{leader: {state: BET, name: Oleg Sidorov}}]}\n"
)


def with_event(event):
    return MINIMAL.replace("events:\n", f"events:\n  {VELVET}\n  told: {{{event}}}\n")


def with_effect(effect):
    return with_event(f"at: 2001-01-01, do: [{{{effect}}}]")


def only_fault(text, *overrides):
    (fault,) = examine_text(text, "mine.yaml", overrides).faults
    assert fault.place is not None
    return fault


@pytest.fixture
def what_if(tmp_path):
    """Write a file that extends a small living world, whose record ends before its span."""
    (tmp_path / "world.yaml").write_text(WORLD, encoding="utf-8")
    (tmp_path / "future.yaml").write_text("format: 9\nextends: world.yaml\ndiverges: 2001-07-01\n", encoding="utf-8")

    def write(lines, parent="world"):
        (tmp_path / "mine.yaml").write_text(f"format: 9\nextends: {parent}.yaml\n{lines}\n", encoding="utf-8")
        return str(tmp_path / "mine.yaml")

    return write


def found(path, key):
    faults = [one.fault for one in report(path).findings]
    assert all(one.severity == "warning" and one.key != "pass-failed" for one in faults), faults
    return [one for one in faults if one.key == key]


@pytest.mark.parametrize(("word", "meant"), [
    ("hardliner", "hawk"), ("reformer", "liberal"), ("Hawk", "hawk"), ("natoinalist", "nationalist"), ("communist", None),
    ("none", None), ("[hawk, liberal]", None), ("3", None), ("{hardness: 1}", None),
])  # fmt: skip
def test_an_unknown_character_gets_its_line_and_the_four_words(word, meant):
    fault = only_fault(with_effect(f"leader: {{state: BET, character: {word}}}"))
    assert fault.place.file == "mine.yaml" and "character" in fault.source_line
    assert re.search("liberal, loyalist, nationalist(,| or) hawk", f"{fault.message} {fault.suggestion}")
    assert meant is None or fault.suggestion.startswith(f'did you mean "{meant}"?')


@pytest.mark.parametrize("text", [
    *map(with_effect, (
        "leader_exit: {state: BET, how: died, character: hawk}", "set: {character: BET, to: hawk}",
        "shift: {character: BET, by: 1}", "set: {hardness: BET, to: 1}", "shift: {loyalty: BET, by: 1}",
        "leader: {state: BET, turn: 1}",
    )),
], ids=range(6))  # fmt: skip
def test_a_character_in_another_place_points_to_the_effects(text):
    hint = only_fault(text).suggestion
    assert WORDS in hint and "`leader: {state: BET, name: NAME, character: hawk}`" in hint
    assert ("`character: {state: BET, to: hawk}` for the ruler in office" in hint) == ("leader_exit" not in text)


def test_a_character_beside_its_place_points_to_it():
    hint = only_fault(MINIMAL.replace("    democracy: 0.6\n", "    democracy: 0.6\n    character: hawk\n")).suggestion
    assert WORDS in hint and "`government: {character: hawk}`" in hint
    assert "inside the effect `leader`" in only_fault(with_effect("leader: {state: BET}, character: hawk")).message


@pytest.mark.parametrize(("condition", "is_dead"), [
    ("hardness(BET) > 0.5 and turn(BET) < 0 and loyalty(BET) < 0 and not on_course(BET)", False),
    ("on_course(ALF) and hardness(BET) > 0.5", False), ("on_course(BET) and hardness(BET) > 0.5", True),
    ("loyalty(BET) < 0 and on_course(BET)", True), ("hardness(BET) > 1", True),
])  # fmt: skip
def test_a_direction_can_differ_from_zero_only_off_course(condition, is_dead):
    text = with_effect("leader: {state: BET, character: hawk}") + f"  later: {{when: {condition}, {NOTHING}}}\n"
    assert [one.fault.key for one in report_text(text, "mine").findings] == ["event-cannot-fire"] * is_dead


def test_a_leader_with_a_character_needs_no_recorded_successor():
    def keys(more):
        text = WORLD.replace("Sidorov", f"Sidorov, regime: democracy, term: 2{more}")
        return {one.fault.key for one in report_text(re.sub("2001-(06-30|12-31)", "2009-12-31", text), "mine").findings}

    assert keys("") - keys(", character: liberal") == {"no-successor"}


def test_a_choice_and_a_list_of_changes_name_the_character():
    effect = "do: [{leader: {state: BET, name: Ivan Novy, character: hawk}}]"
    titled, untitled = (load_text(with_event(f"at: 2001-01-01, {title}{effect}")) for title in ("title: Novy wins, ", ""))
    start, before = build(titled), load_text(with_event(f"at: 2001-01-01, {NOTHING}").replace("  told:", "  # told:")).scenario
    first = int(start.setting.script["effects"][start.names.event("told")])
    assert effects_in_words(start.space, start.setting, start.names, first) == ("a new leader in Beta (a hawk)",)
    assert [scenario_changes(before, one.scenario)[0].text for one in (titled, untitled)] == [
        "Added (2001-01-01): Novy wins (a hawk leads Beta)",
        "Added (2001-01-01): Beta: Ivan Novy, a hawk, takes office",
    ]
    assert describe_change(titled.scenario, "told") == "Novy wins (2001; a hawk leads Beta)"


@pytest.mark.parametrize(("day", "keys", "more", "count"), [
    ("03-01", "", "", 1), ("03-01", ", name: Ivan Novy, regime: party", "", 1), ("03-01", ", how: died", "", 1),
    ("03-01", ", character: loyalist", "", 0), ("03-01", ", how: deposed", "", 0), ("03-01", ", regime: democracy", "", 0),
    ("03-01", "", "{leader_exit: {state: BET, how: ousted}}, ", 0), ("09-05", "", "", 0), ("09-15", "", "", 1),
    ("03-01", "", "{shift: {affinity: [BET, GAM], by: 0.5, lasting: true}}, ", 0),
    ("03-01", "", "{shift: {affinity: [BET, GAM], by: 0.5}}, ", 1),
])  # fmt: skip
def test_a_ruler_who_changes_nothing_is_offered_a_character(day, keys, more, count, what_if):
    path = what_if(f"events: {{new: {{at: 2000-{day}, do: [{more}{{leader: {{state: BET{keys}}}}}]}}}}")
    assert ["`character: hawk`" in one.suggestion for one in found(path, "ruler-without-policy")] == [True] * count


@pytest.mark.parametrize(("keys", "more", "count"), [
    ("do: [{leader: {state: BET, name: Ivan Novy}}]", "", 0), ("do: [{leader_exit: {state: BET, how: died}}]", "", 0),
    ("do: [{cancel: {event: fall}}]", "", 0), (NOTHING, "}\nremove: [events.fall", 0), (NOTHING, ", fall: {if: 'false'}", 0),
    ("do: [{leader: {state: ALF}}]", "", 1), (NOTHING, "", 1),
])  # fmt: skip
def test_a_what_if_may_name_the_ruler_whom_it_replaces_or_keeps(keys, more, count, what_if):
    text = f"events: {{new: {{at: 2000-03-01, title: The fate of Petrov, {keys}}}{more}" + ("]" if "remove" in more else "}")
    assert len(found(what_if(text), "unguarded-leader")) == count


@pytest.mark.parametrize(("text", "overrides"), [
    (with_effect("cancel: {event: velvet_revolution}"), ()), (with_effect("cancel: {event: Velvet Revolution}"), ()),
    (with_event(f"after: the_revolution, {NOTHING}"), ()), (with_event(f"when: fired(revolution_2001), {NOTHING}"), ()),
    (with_event(f"at: 2001-01-01, {NOTHING}"), ("events.revolution.at=2001-05-01",)),
], ids=range(5))  # fmt: skip
def test_an_unknown_event_is_looked_for_in_the_titles(text, overrides):
    assert only_fault(text, *overrides).suggestion == 'did you mean "velvet_2001" (The Velvet Revolution)?'


@pytest.mark.parametrize("lines", ["remove: [events.revolution]", "events: {revolution: {if: 'false'}}"])
def test_an_inherited_event_is_looked_for_in_the_titles(lines, what_if, tmp_path):
    (tmp_path / "world.yaml").write_text(f"{WORLD}  {VELVET}\n", encoding="utf-8")
    (fault,) = (one for one in examine(what_if(lines)).faults if one.severity == "error")
    assert '"velvet_2001"' in fault.suggestion


def test_an_after_that_is_no_id_is_an_error_and_no_crash(what_if):
    faults = examine(what_if(f"events: {{new: {{after: {{event: old}}, {NOTHING}}}}}")).faults
    assert any(one.severity == "error" for one in faults)


def test_a_misspelt_id_comes_before_a_title_and_one_shared_word_is_no_match():
    events = {"osh": {"title": {"en": "Riots in Osh", "ru": "Беспорядки в Оше"}}, "riot": {}, "war": {"title": ["no text"]}}
    assert suggest_event("riots", events) == 'did you mean "riot"?'
    assert suggest_event("беспорядки", events) == 'did you mean "osh" (Riots in Osh)?'
    assert suggest_event("osh_rioting", events) == 'did you mean "osh" (Riots in Osh)?'
    assert suggest_event("great_bread_riots", events) is suggest_event("", events) is None


@pytest.mark.parametrize("text", [
    *map(with_effect, ("set: {nuclear: BET, to: true}", "shift: {warheads: BET, by: 9}", "nuclear_strike: {state: BET}")),
    with_event(f"when: has_nukes(BET), {NOTHING}"),
    MINIMAL.replace("    democracy: 0.6\n", "    democracy: 0.6\n    nuclear_power: true\n"),
], ids=range(5))  # fmt: skip
def test_nuclear_words_are_told_what_stands_for_them(text):
    assert "a nuclear power is a `great_power`" in only_fault(text).suggestion


@pytest.mark.parametrize("text", [
    with_effect("set: {xyzzy: BET, to: 1}"), with_effect("shift: {xyzzy: BET, by: 1}"), MINIMAL + "xyzzy: 1\n",
    with_event(f"on: {{what: xyzzy}}, {NOTHING}"), with_event(f"on: {{what: 3}}, {NOTHING}"),
], ids=range(5))  # fmt: skip
def test_no_message_lists_dozens_of_words(text):
    fault = only_fault(text)
    assert f"{fault.message} {fault.suggestion}".count(",") <= 16


@pytest.mark.parametrize("effect", [
    "dissolve: {organisation: PACT}", "dissolve: {state: PACT}", "dissolve: PACT", "disband: {organisation: PACT}",
    "abolish: PACT", "dissolve_organisation: {name: PACT}",
])  # fmt: skip
def test_dissolving_an_organisation_is_shown_the_way_that_works(effect):
    event = re.search("`{(.+)}`", only_fault(with_effect(effect)).suggestion)[1]
    assert event == "for: members(PACT), at: 2001-01-01, do: [{leave: {organisation: PACT, state: it}}]"


def test_the_way_to_dissolve_an_organisation_leaves_no_member():
    event = re.search("`{(.+)}`", only_fault(with_effect("dissolve: PACT")).suggestion)[1]
    run = Run(start := build(load_text(with_event(event))), 1)
    list(run.live(date(2001, 1, 3).toordinal()))
    assert not {*run.space.world.seats["status"][start.names.organisation("PACT")].tolist()} & {*kinds.IN}
    assert only_fault(with_effect("abolish: {state: BET}")).suggestion == 'did you mean "dissolve"?'
