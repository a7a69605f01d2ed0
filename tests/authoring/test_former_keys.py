"""Loading and `upgrade` convert a former key alike, and the current format does not accept it."""

import json
from pathlib import Path

import pytest
import yaml
from game.cards.card_world import card, write_world

from sim.authoring.upgrade import upgraded, write_all
from sim.rules.vocab import kinds
from sim.scenario.errors import ScenarioError
from sim.scenario.load import examine, load
from sim.scenario.reader.formats import FORMAT

METERS = {"threat": 50, "home": 50, "trust": 50}
SEAT_KEYS = {"office": "President", "begins": METERS, "drawn_to": METERS, "treasury": 3, "income": 1}


def write_mod(folder, number=3, flow=False, **sections):
    write_world(folder, {"a": card("fired(early) and in_alliance(me)")})
    data = {"format": number, "id": "mod", "title": "Mod", "extends": "world.yaml"} | json.loads(json.dumps(sections))
    (folder / "mod.yaml").write_text(yaml.safe_dump(data, default_flow_style=flow, sort_keys=False))
    return folder / "mod.yaml"


def load_and_upgrade(mod: Path):
    before = load(mod).scenario
    write_all(upgraded(str(mod)))
    assert f"format: {FORMAT}" in mod.read_text() and load(mod).scenario == before
    return before


@pytest.mark.parametrize("flow", [True, False])
@pytest.mark.parametrize("seat", [SEAT_KEYS, {"line": "New."} | SEAT_KEYS, SEAT_KEYS | {"line": "New."}, {"income": 1}])
def test_the_seat_keys_without_effect_are_dropped(tmp_path, seat, flow):
    mod = write_mod(tmp_path, flow=flow, bookmarks={"start": {"heat": 3, "seats": {"BET": seat}}})
    start = load_and_upgrade(mod).bookmarks["start"]
    assert start.seats["BET"].line["en"] == seat.get("line", "Rule.") and start.seats["BET"].aims.keys() == {"g0"}
    assert "difficulty: hard" in mod.read_text() and not any(f"{key}:" in mod.read_text() for key in SEAT_KEYS)


@pytest.mark.parametrize("flow", [True, False])
@pytest.mark.parametrize(
    ("old", "matter", "instrument", "keeps_matter"),
    [
        ({"matter": "aid", "instrument": "material_aid"}, "aid", "material_aid", False),
        ({"instrument": "rapid_reaction_force", "matter": "use_of_force"}, "use_of_force", "rapid_reaction_force", False),
        ({"matter": "statement"}, "statement", "statement", False),
        ({"instrument": "material_aid"}, "statement", "material_aid", True),
        ({"matter": "use_of_force", "instrument": "material_aid"}, "use_of_force", "material_aid", True),
    ],
)
def test_an_old_motion_is_voted_under_the_matter_that_it_named(tmp_path, old, matter, instrument, keeps_matter, flow):
    motion = {"organisation": "PACT", "by": "ALF", "crisis": "uprising"} | old
    mod = write_mod(tmp_path, flow=flow, events={"act": {"at": "2000-03-12", "do": [{"propose": motion}]}})
    (effect,) = load_and_upgrade(mod).events["act"].do
    assert effect.propose.voted_on == (kinds.MATTERS.index(matter), kinds.INSTRUMENTS.index(instrument))
    assert "instrument" not in mod.read_text() and ("matter" in mod.read_text()) == keeps_matter


def test_an_old_mod_may_remove_what_its_parent_no_longer_has(tmp_path):
    mod = write_mod(tmp_path, remove=["cards.a.past", "bookmarks.start.seats.BET.income"])
    assert load(mod).scenario.cards["a"].guard == "fired(early)"
    with pytest.raises(ScenarioError, match=r"(?s)mod.yaml:6:3.*write `past: null`"):
        upgraded(str(mod))


@pytest.mark.parametrize(
    "sections",
    [{"cards": {"a": {"calls": "threat"}}}, {"cards": {"a": {"past": {"lost": True}}}}, {"words": {"talked": "Talks"}},
     {"bookmarks": {"start": {"seats": {"BET": {"income": 1}}}}}],
)  # fmt: skip
def test_the_current_format_refuses_a_former_key_and_upgrade_repairs_it(tmp_path, sections):
    mod = write_mod(tmp_path, FORMAT, **sections)
    (fault,) = (one for one in examine(mod).faults if one.severity == "error")
    assert fault.key == "unknown-key" and "article4 upgrade" in fault.suggestion
    write_all(upgraded(str(mod)))
    assert load(mod).scenario.id == "mod"
