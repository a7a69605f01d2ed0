"""`check` finds texts that name a leader who may have gone, and the keys for leaders and titles load or fail clearly."""

from pathlib import Path

import pytest

from sim.authoring.checks.check import report
from sim.rules.vocab.calendar import NEVER
from sim.scenario.build import build
from sim.scenario.load import load_text

MINIMAL = (Path(__file__).resolve().parents[2] / "worlds" / "minimal.yaml").read_text(encoding="utf-8")
UNGUARDED = "unguarded-leader"
NOTHING = "do: [{shift: {stability: BET, by: 0.01}}]"
CARD = """
bookmarks:
  spring:
    {day: 2000-03-10, until: 2001-03-01, title: Spring, line: It rains., story: It rains.,
     seats: {BET: {line: It is wet., treasury: 3, income: 1,
       aims: {dry: {title: Dry, day: 2000-09-01, level: threat, at_most: 56, won: Dry., lost: Wet.}}}}}
cards:
  dam:
    {bookmark: spring, seats: [BET], place: capital, speaker: {office: commander}, title: The dam, %s
     text: Petrov wants it mended., stake: The valley, leave: {answer: look, says: Seen.},
     answers: {look: {title: Look, act: arms, costs: {}, days: 7, works: {says: Seen., threat: -3}},
       mend: {title: Mend it, act: arms, costs: {influence: 1}, days: 7, works: {says: Mended., threat: -9}}}}
"""


def world(event="", government="leader: {en: Ivan Petrov, ru: Иван Петров}", more=""):
    text = MINIMAL.replace("format: 2", "format: 3\nhistory: living" + ("" if "reference" in more else "\nreference: none"))
    text = text.replace("    democracy: 0.6\n", f"    democracy: 0.6\n    government: {{{government}}}\n")
    return text.replace("events:\n", f"events:\n  told: {{{event}}}\n" if event else "events:\n") + more


def faults(text, tmp_path, key=None):
    path = tmp_path / "world.yaml"
    path.write_text(text, encoding="utf-8")
    found = [one.fault for one in report(path).findings]
    assert key is None or all(one.severity == "warning" and one.key != "pass-failed" for one in found), found
    return [one for one in found if key in (None, one.key)]


def test_a_title_that_names_a_leader_is_reported_with_place_cause_and_remedy(tmp_path):
    (fault,) = faults(world(f"at: 2001-01-01, title: Petrov speaks, {NOTHING}"), tmp_path, UNGUARDED)
    assert fault.message == "events.told.title: it names Ivan Petrov, but BET may have another leader by then"
    assert fault.source_line[fault.place.column - 1 :].startswith("title")
    assert "presumes: recorded_leader(BET)" in fault.suggestion


@pytest.mark.parametrize(("keys", "count"), [
    ("title: Petrov speaks, presumes: recorded_leader(BET), plain_title: The president speaks", 0),
    ("title: Petrov speaks, requires: recorded_leader(BET)", 0),
    ("title: Petrov speaks, requires: leader_days(BET) > 300", 0),
    ("title: Petrov speaks, requires: on_course(BET)", 1),
    ("title: Petrov speaks, requires: recorded_leader(ALF)", 1),
    ("title: Petrov speaks, requires: not recorded_leader(BET)", 1),
    ("title: Petrov speaks, presumes: recorded_leader(BET), plain_title: Petrov is silent", 1),
    ("title: {en: A visit, ru: Визит к Петрову}", 1),
    ("title: Floods in Petrovsk", 0),
])  # fmt: skip
def test_only_a_condition_on_the_leader_guards_a_name(keys, count, tmp_path):
    assert len(faults(world(f"at: 2001-01-01, {keys}, {NOTHING}"), tmp_path, UNGUARDED)) == count


@pytest.mark.parametrize(("title", "count"), [("Oleg Petrov takes over", 0), ("Oleg Petrov follows Ivan Petrov", 1)])
def test_a_title_may_name_the_leader_whom_it_installs_but_not_the_predecessor(title, count, tmp_path):
    event = f"at: 2001-01-01, title: {title}, do: [{{leader: {{state: BET, name: Oleg Petrov}}}}]"
    assert len(faults(world(event), tmp_path, UNGUARDED)) == count


@pytest.mark.parametrize(("title", "count"), [("The floods of May", 0), ("Anna May speaks", 1)])
def test_a_surname_that_is_a_common_word_needs_the_first_name(title, count, tmp_path):
    assert len(faults(world(f"at: 2001-01-01, title: {title}, {NOTHING}", "leader: Anna May"), tmp_path, UNGUARDED)) == count


def test_the_first_day_and_scripted_history_need_no_guard(tmp_path):
    assert not faults(world(f"at: 2000-01-01, title: Petrov speaks, {NOTHING}"), tmp_path, UNGUARDED)
    later = world(f"at: 2001-01-01, title: Petrov speaks, {NOTHING}")
    assert not faults(later.replace("history: living", "history: scripted"), tmp_path, UNGUARDED)


def test_a_card_that_names_a_leader_needs_a_condition(tmp_path):
    (fault,) = faults(world(more=CARD % ""), tmp_path, UNGUARDED)
    assert fault.message.startswith("cards.dam.text: it names Ivan Petrov")
    assert not faults(world(more=CARD % "when: recorded_leader(BET),"), tmp_path, UNGUARDED)


@pytest.mark.parametrize("keys", ["title: A, plain_title: B", "presumes: recorded_leader(BET)"])
def test_half_of_a_conditional_title_is_reported(keys, tmp_path):
    (fault,) = faults(world(f"at: 2001-01-01, {keys}, {NOTHING}"), tmp_path, "unused-title")
    assert fault.suggestion


@pytest.mark.parametrize(("keys", "count"), [
    ("elections: {next: 2000-06-01, term: 2}", 1),
    ("elections: {next: 2000-06-01}", 0),
    ("elections: {next: 2000-06-01, term: 2, term_limit: 0}", 0),
    ("elections: {next: 2000-06-01, term: 2}, successors: generated", 0),
])  # fmt: skip
def test_a_named_leader_who_would_outstay_the_term_limit_is_reported(keys, count, tmp_path):
    reference = "reference: {version: 2, since: 2000-01-01, until: 2001-12-31, regimes: {BET: democracy}}\n"
    text = world(government=f"leader: Ivan Petrov, {keys}", more=reference).replace("{state: BET, stab", "{state: ALF, stab")
    assert len(faults(text, tmp_path, "no-successor")) == count


@pytest.mark.parametrize(("successors", "is_kept"), [("recorded", True), ("generated", False)])
def test_generated_successors_release_a_named_leader(successors, is_kept):
    start = build(load_text(world(government=f"leader: Ivan Petrov, successors: {successors}")))
    assert (start.space.world.governments["named_until"][start.names.state("BET")] != NEVER) == is_kept


def test_a_plain_title_in_a_template_keeps_the_word_it():
    event = f"for: [BET], at: 2001-01-01, title: A, presumes: recorded_leader(it), plain_title: '{{it}} denies it', {NOTHING}"
    (entry,) = (one for one in load_text(world(event)).scenario.events.values() if one.plain_title)
    assert (entry.presumes, entry.plain_title["en"]) == ("recorded_leader(BET)", "Beta denies it")


@pytest.mark.parametrize(("event", "government", "place"), [
    ("", "elections: {years: 0}", "years"),
    ("", "elections: {term_limit: -1}", "term_limit"),
    ("", "elections: {next: soon}", "next"),
    ("", "successors: invented", "successors"),
    ("at: 2001-01-01, do: [{leader: {state: BET, term: 0}}]", "", "term"),
    (f"at: 2001-01-01, title: A, presumes: recorded_leader(BTE), {NOTHING}", "", "presumes"),
    (f"at: 2001-01-01, title: A, presumes: stability(BET), {NOTHING}", "", "presumes"),
])  # fmt: skip
def test_a_bad_value_gets_one_error_at_its_key(event, government, place, tmp_path):
    (fault,) = faults(world(event, government), tmp_path)
    assert fault.severity == "error" and place in (fault.message if "presumes" not in event else fault.path)


@pytest.mark.parametrize(("keys", "count"), [("term: 2", 1), ("term: 1", 0), ("term: 2, regime: military", 0)])
def test_the_last_scripted_leader_is_held_to_the_term_limit(keys, count, tmp_path):
    event = f"at: 2000-06-01, do: [{{leader: {{state: BET, name: Oleg Sidorov, {keys}}}}}]"
    text = world(event, "elections: {years: 4}", "reference: {version: 2, since: 2000-01-01, until: 2006-12-31}\n")
    text = text.replace("{state: BET, stab", "{state: ALF, stab").replace("2001-12-31", "2006-12-31")
    assert [one.message.split(":")[0] for one in faults(text, tmp_path, "no-successor")] == ["events.told"] * count
