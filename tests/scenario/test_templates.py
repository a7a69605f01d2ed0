"""What is written short comes out as it would be written by hand, with every part at its place in the files."""

import pytest

from sim.rules.engine.run import Run
from sim.scenario.build import build
from sim.scenario.load import examine_text, load_text
from sim.scenario.merging.resolve import resolve

HEAD = "format: 2\nid: coups\ntitle: Coups\nextends: tutorial\n"
SHORT = (
    HEAD
    + """
groups: {coast: [VAL, COS], compact: [coast, DUN]}
templates:
  coup:
    requires: "stability(it) < hold"
    do: [leader_exit: {state: it, how: ousted}]
    then:
      motion: {title: "A summit on {it}", delay: 4, do: [session: {organisation: COMPACT}]}
      end: {delay: 9, requires: "fired(motion)", do: [message: {text: "It is over for {it}"}]}
events:
  coast-coup:
    {like: coup, with: {it: VAL, hold: 0.6}, at: 2001-03-01, title: "Soldiers take it", do: [shift: {stability: it, by: -0.1}]}
  coast-coup-motion: {delay: 10}
  rain: {for: compact, at: 2001-07-01, do: [shift: {stability: it, by: -0.01}]}
  mourning:
    for: members(COMPACT)
    on: {what: leader_died, state: it}
    requires: "stability(it) > 0.1"
    do: [message: {text: "{it} mourns"}]
"""
)
BY_HAND = HEAD + """
events:
  coast-coup:
    at: 2001-03-01
    title: Soldiers take it
    requires: stability(VAL) < 0.6
    do: [leader_exit: {state: VAL, how: ousted}, shift: {stability: VAL, by: -0.1}]
  coast-coup-motion: {after: coast-coup, title: A summit on Valden, delay: 10, do: [session: {organisation: COMPACT}]}
  coast-coup-end: {after: coast-coup, delay: 9, requires: fired(coast-coup-motion), do: [message: {text: It is over for Valden}]}
""" + "".join(
    f"  rain-{one}: {{at: 2001-07-01, do: [shift: {{stability: {one}, by: -0.01}}]}}\n" for one in ("VAL", "COS", "DUN")
) + "".join(
    f'''  mourning-{one}:
    on: {{what: leader_died, state: {one}}}
    requires: "member({one}, COMPACT) and (stability({one}) > 0.1)"
    do: [message: {{text: {name} mourns}}]
'''
    for one, name in {"BRE": "Brenna", "VAL": "Valden", "COS": "Costerra", "DUN": "Dunmark", "ESK": "Eskaria"}.items()
)  # fmt: skip
SPREAD_OUT = {"title", "like", "with_", "then", "for_"}


def faults(text):
    """What is wrong with a text: the key and the line of each fault."""
    return {(fault.key, fault.place.line) for fault in examine_text(text, "short.yaml").faults}


def test_it_is_as_written_by_hand():
    short, long = load_text(SHORT).scenario, load_text(BY_HAND).scenario
    by_hand, made = ({name: one.model_dump(exclude=SPREAD_OUT) for name, one in world.events.items()} for world in (long, short))
    assert made == by_hand
    assert short.events["coast-coup-motion"].title == long.events["coast-coup-motion"].title
    run = Run(build(load_text(SHORT)), 1)
    run.finish()
    assert run.fault is None


def test_a_seat_for_each_state_of_a_group():
    group = "groups: {coast: [ESK, COS]}\n"
    text = HEAD + group + "organisations: {ASSEMBLY: {members: {coast: {weight: 3.0}, COS: {weight: 2.0}}}}\n"
    members = load_text(text).scenario.organisations["ASSEMBLY"].members
    assert members["ESK"].weight == 1.0, "it has a seat of its own in the tutorial"
    assert members["COS"].weight == 2.0
    club = "CLUB: {name: Club, kind: forum, members: {coast: {weight: 3.0}, COS: {weight: 2.0}}}"
    members = load_text(HEAD + group + f"organisations:\n  {club}\n").scenario.organisations["CLUB"].members
    assert (members["ESK"].weight, members["COS"].weight) == (3.0, 2.0)


def test_every_pair_of_a_group_but_those_that_are_named():
    written = "replace: [pairs]\npairs: {coast: {affinity: 0.3}, COS-VAL: {grievance: 0.7}}\n"
    pairs = load_text(HEAD + "groups: {coast: [VAL, COS, DUN]}\n" + written).scenario.pairs
    assert {name: (pair.affinity, pair.grievance) for name, pair in pairs.items()} == {
        "COS-VAL": (0.3, 0.7), "VAL-DUN": (0.3, 0.0), "COS-DUN": (0.3, 0.0),
    }  # fmt: skip


def test_the_years_of_a_pair_are_not_mixed_with_those_of_its_group():
    written = "replace: [pairs]\npairs: {coast: {affinity: {2000: 0.3, 2001: 0.5}}, COS-VAL: {affinity: {2000-11-01: -0.5}}}\n"
    pairs = load_text(HEAD + "groups: {coast: [VAL, COS, DUN]}\n" + written).scenario.pairs
    assert len(pairs["COS-VAL"].affinity) == 1 and len(pairs["VAL-DUN"].affinity) == 2


def test_a_fault_stands_where_its_author_wrote_it():
    wrong = SHORT.replace("how: ousted", "how: oustet").replace("by: -0.1}", "bye: -0.1}")
    lines = wrong.split("\n")
    assert {line for _, line in faults(wrong)} == {
        next(number for number, line in enumerate(lines, 1) if word in line) for word in ("oustet", "bye")
    }


@pytest.mark.parametrize(
    ("old", "new", "key"),
    [
        ("[VAL, COS], compact", "[VAL, COSS], compact", "unknown-name"),
        ("compact: [coast, DUN]", "compact: [coast, compact]", "endless-group"),
        ("compact: [coast, DUN]", "compact: [coast, DUN], ESK: [VAL]", "bad-group"),
        ("like: coup", "like: cuop", "unknown-name"),
        ("for: compact", "for: compakt", "unknown-name"),
        ("members(COMPACT)", "members(COMPAKT)", "unknown-name"),
        ("{delay: 9,", "{delay: 9, like: coup,", "short-within-short"),
    ],
)
def test_a_slip_is_told_at_its_place(old, new, key):
    wrong = SHORT.replace(old, new, 1)
    line = next(number for number, text in enumerate(wrong.split("\n"), 1) if new in text)
    assert (key, line) in faults(wrong)


def test_a_forgotten_word_is_missed():
    other = "  second: {like: coup, with: {it: COS}, at: 2001-04-01}\n"
    wrong = SHORT.replace("  coast-coup-motion:", other + "  coast-coup-motion:")
    (fault,) = [one for one in examine_text(wrong, "short.yaml").faults if one.severity == "error"]
    assert (fault.key, fault.suggestion) == ("word-missing", "add with: {hold: ...}")


def test_a_name_is_filled_in_as_the_language_of_its_text_has_it():
    title = '{en: "Rain on {it}", ru: "Дождь: {it}"}'
    rain = f"rain: {{for: [VAL, COS], at: 2001-07-01, title: {title}, do: [shift: {{stability: it, by: -0.01}}]}}"
    text = f"{HEAD}states: {{VAL: {{name: {{en: Valden, ru: Вальден}}}}}}\nevents:\n  {rain}\n"
    events = load_text(text).scenario.events
    assert events["rain-VAL"].title == {"en": "Rain on Valden", "ru": "Дождь: Вальден"}
    assert events["rain-COS"].title == {"en": "Rain on Costerra", "ru": "Дождь: Костерра"}
    untranslated = load_text(text.replace("{en: Valden, ru: Вальден}", "Georgia")).scenario.events
    assert untranslated["rain-VAL"].title == {"en": "Rain on Georgia", "ru": "Дождь: Грузия"}


def test_who_extends_it_may_change_what_comes_out(tmp_path):
    (tmp_path / "short.yaml").write_text(SHORT, encoding="utf-8")
    child = tmp_path / "child.yaml"
    child.write_text(f"{HEAD.replace('tutorial', 'short.yaml')}events: {{rain-DUN: {{at: 2001-08-01}}}}\n", encoding="utf-8")
    events = resolve(child).data["events"]
    assert events["rain-DUN"]["at"] == "2001-08-01" and events["rain-COS"]["at"] == "2001-07-01"
    assert load_text(resolve(child).text()).scenario.events.keys() == events.keys()
