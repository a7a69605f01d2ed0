"""A mod loads with a warning when a later version of a shipped scenario lacks an id that it names. A typo stays an error."""

import json
import re
from pathlib import Path

import pytest

import sim
from sim.authoring.pack import pack_world
from sim.game.storage.contents import split_content
from sim.game.storage.save_file import read_file
from sim.scenario.load import examine, examine_text, load, load_extension, outlines
from sim.scenario.merging.released_keys import list_missing_paths, load_released_keys, read_record
from sim.scenario.merging.resolve import resolve
from sim.scenario.merging.vanished_entries import collect_keys
from sim.scenario.reader import discovery
from sim.scenario.reader.renamed_keys import KINDS

pytestmark = pytest.mark.extended

SAVE = Path(__file__).parents[1] / "released" / "7c13c6b" / "saves" / "tutorial.article4"
HEAD = "format: 3\nid: mod\ntitle: Mod\nextends: tutorial\n"
NEWS = "do: [{message: {text: News}}]"
ANSWERS = "{a: {title: A, costs: {treasury: 1}, works: {says: So., home: 6}}, b: {title: B, works: {says: So., home: 5}}}"
CARD = (
    "bookmark: first-quarter, seats: [VAL], place: capital, speaker: {office: minister}, title: T, text: T, stake: T, "
    f"leave: {{says: So., home: -3}}, answers: {ANSWERS}"
)
GOAL = "title: G, day: 2000-12-01, won: So., lost: So., condition: base_open(foyle-airfield)"
AIMS = "bookmarks.first-quarter.seats.VAL.aims"
MODS = [
    ("new-boots", "remove: [cards.new-boots]"),
    ("new-boots", "remove: [cards.new-boots.when]"),
    ("new-boots", "cards: {new-boots: {title: Boots at last}}"),
    ("new-boots", "replace: [cards.new-boots.speaker]\ncards: {new-boots: {speaker: {office: minister}}}"),
    ("new-boots", f"replace: [cards.new-boots]\ncards: {{new-boots: {{{CARD}}}}}"),
    (
        "new-boots",
        f"cards: {{x: {{{CARD}, past: {{answered: {{new-boots: army}}}}}}, y: {{{CARD}, past: {{answered: {{x: a}}}}}}}}",
    ),
    ("army", "cards: {new-boots: {answers: {army: {title: To the army}}}}"),
    ("army", f"cards: {{x: {{{CARD}, past: {{answered: {{new-boots: army}}}}}}}}"),
    ("word", f"remove: [{AIMS}.word]"),
    ("word", "bookmarks: {first-quarter: {seats: {VAL: {aims: {word: {title: A word, won: So., weight: 2}}}}}}"),
    ("first-quarter", "bookmarks: {first-quarter: {title: Autumn}}"),
    ("first-quarter", f"cards: {{x: {{{CARD}}}}}"),
    ("Monte Verro", f"cards: {{x: {{{CARD.replace('capital', 'Monte Verro')}}}}}"),
    ("VAL", "bookmarks: {first-quarter: {seats: {VAL: {line: Govern.}}}}\nstates: {VAL: {stability: 0.4}}"),
    ("FOY", "pairs: {BRE-FOY: {affinity: 0.1}}\norganisations: {COMPACT: {members: {FOY: {status: observer}}}}"),
    ("shots", "events: {shots: {title: Gunfire}}"),
    ("shots", f"events: {{echo: {{after: shots, then: {{again: {{{NEWS}}}}}, {NEWS}}}}}"),
    ("islands", "disputes: {islands: {tension: 0.9}}"),
    ("attacked", "expect: {mine: {measure: attacked, at_most: 1}}"),
    ("foyle-airfield", f"events: {{x: {{when: base_open(foyle-airfield), {NEWS}}}, y: {{after: x, {NEWS}}}}}"),
    (
        "foyle-airfield",
        f"bookmarks: {{first-quarter: {{seats: {{COS: {{line: L, aims: {{x: {{{GOAL}}}}}}}}}}}}}",
    ),
]


@pytest.fixture
def rename(tmp_path, monkeypatch):
    """Ship the tutorial of 0.2.0, and return a function that gives one of its ids another name, as a later version might."""
    index, blocks = split_content(read_file(SAVE)[1])
    tutorial = json.loads(blocks[index["scenario"]])
    for bookmark in tutorial["bookmarks"].values():  # a shipped scenario has no key without effect
        for seat in bookmark["seats"].values():
            for key in KINDS["SeatStart"].dropped:
                seat.pop(key, None)
    text, folder = json.dumps(tutorial, indent=1, ensure_ascii=False), tmp_path / "shipped"
    folder.mkdir()
    (folder / "tutorial.yaml").write_text(text, "utf-8")
    monkeypatch.setattr(discovery, "scenario_folder", lambda: folder)

    def rename(old):
        later = re.sub(rf"\b{old}(?!\w|-[a-z])", "NEW" if old.isupper() else "renamed", text)
        (folder / "tutorial.yaml").write_text(later, "utf-8")

    return rename


def keys_of(examined):
    return {(fault.severity, fault.key) for fault in examined.faults}


@pytest.mark.parametrize(("id", "body"), MODS)
def test_a_vanished_id_is_a_warning(rename, id, body):
    assert examine_text(HEAD + body).faults == ()
    rename(id)
    later = examine_text(f"{HEAD}{body}\nparameters: {{vote_habit: 0.7}}", "mod.yaml")
    assert keys_of(later) == {("warning", "retired-entry")}, later.faults
    assert {fault.place.file for fault in later.faults} == {"mod.yaml"}
    assert later.scenario.parameters["vote_habit"] == 0.7


@pytest.mark.parametrize(
    ("body", "key"),
    [
        ("remove: [cards.new-boot]", "empty-removal"),
        ("remove: [cards.half-a-town, cards.half-a-town.title]", "empty-removal"),
        ("cards: {new-boots: {title: T}, half-a-twon: {title: T}}", "nothing-to-change"),
        (f"cards: {{new-boots: {{title: T}}, x: {{{CARD}, past: {{answered: {{new-boot: army}}}}}}}}", "unknown-name"),
        ("cards: {new-boots: {title: T}, half-a-town: {titel: T}}", "unknown-key"),
    ],
)
def test_a_typo_stays_an_error(rename, body, key):
    rename("new-boots")
    assert {fault.key for fault in examine_text(HEAD + body).faults if fault.severity == "error"} == {key}


def test_only_the_change_that_needs_the_id_is_ignored(rename):
    rename("foyle-airfield")
    body = "cards: {new-boots: {when: base_open(foyle-airfield)}, half-a-town: {title: Mine}}"
    later = examine_text(HEAD + body)
    assert later.scenario.cards["new-boots"] == load("tutorial").scenario.cards["new-boots"]
    assert later.scenario.cards["half-a-town"].title == {"en": "Mine"}
    assert '"cards.new-boots" is ignored: it needs "foyle-airfield"' in later.faults[0].message


def test_every_way_of_reading_a_mod_survives(rename, tmp_path):
    folder = tmp_path / "mod"
    folder.mkdir()
    change = "cards: {new-boots: {title: Boots at last}}\n"
    (folder / "base.yaml").write_text(f"{HEAD}remove: [cards.new-boots.when, states.VAL.briefing]\n")
    (folder / "scenario.yaml").write_text(f"{HEAD.replace('tutorial', 'base.yaml')}include: [cards.yaml]\n")
    (folder / "cards.yaml").write_text(change)
    packed = pack_world(str(folder), tmp_path / "mod.article4world").file
    rename("new-boots")
    for path in (folder, packed):
        assert [fault.key for fault in examine(path).loaded.warnings] == ["retired-entry"] * 2
    assert "new-boots" not in resolve(folder).data["cards"]
    assert outlines([str(folder)])[0].id == "mod"
    assert len(load_extension("tutorial", folder / "cards.yaml", "Cards").warnings) == 1


def test_no_released_scenario_is_dropped():
    assert len(read_record()) >= 18 and set(read_record()) <= set(discovery.shipped())


@pytest.mark.skipif("dev" in sim.__version__, reason="the record is written for releases")
def test_a_release_has_recorded_its_keys():
    for name in discovery.shipped():
        missing = [*list_missing_paths(collect_keys(name), load_released_keys(name))]
        assert not missing, "run python packaging/record_released_keys.py"
