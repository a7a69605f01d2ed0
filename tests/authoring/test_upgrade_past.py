"""`past` loads as part of a card's one guard, and `upgrade` writes it there."""

import json
from pathlib import Path

import pytest
import yaml
from game.cards.card_world import card, write_world

from sim.authoring.upgrade import upgraded, write_all
from sim.scenario.load import examine, load


def guards(path):
    return [part.guard for _, part in load(path).scenario.cards["a"].list_guarded()]


@pytest.mark.parametrize("flow", [True, False, None])
@pytest.mark.parametrize("sort_keys", [True, False])
def test_upgrade_keeps_the_guard(tmp_path, flow, sort_keys):
    past = {"member": True, "left": False, "stayed_away": ["ALF"], "dead": 3, "fight": "held", "answered": {"b": "talk"}}
    old = {"past": past} | card(when="fired(early) or fired(raid)", variants=[{"past": {"sent": ["ALF"]}, "title": "Back"}])
    path = Path(write_world(tmp_path, {"a": old, "b": card()}, format=3))
    path.write_text(yaml.safe_dump(json.loads(path.read_text()), default_flow_style=flow, sort_keys=sort_keys))
    before = guards(path)
    assert before[0].startswith("(fired(early) or fired(raid)) and ") and "not left_alliance(me)" in before[0]
    write_all(upgraded(str(path)))
    assert "past" not in path.read_text()
    assert [sorted(one.split(" and ")) for one in guards(path)] == [sorted(one.split(" and ")) for one in before]


@pytest.mark.parametrize(
    ("change", "guard"),
    [
        ("when: fired(raid)", "fired(raid) and in_alliance(me) and deaths(me) >= 30"),
        ("past: {member: false}", "fired(early) and deaths(me) >= 30 and not in_alliance(me)"),
        ("past: {dead: 0}, when: fired(raid)", "fired(raid) and in_alliance(me)"),
        ("past: null", "fired(early)"),
    ],
)
def test_an_old_mod_changes_only_its_part_of_an_upgraded_guard(tmp_path, change, guard):
    write_world(tmp_path, {"a": card("fired(early) and in_alliance(me) and deaths(me) >= 30")})
    mod = tmp_path / "mod.yaml"
    mod.write_text(f"format: 3\nid: mod\ntitle: Mod\nextends: world.yaml\ncards:\n  a: {{{change}}}\n")
    assert guards(mod)[0] == guard
    write_all(upgraded(str(mod)))
    assert guards(mod)[0] == guard and "past" not in mod.read_text()


def test_format_4_is_told_what_to_write(tmp_path):
    warnings = examine(write_world(tmp_path, {"a": card(past={"lost": True})})).faults
    assert any("`if: defeated(me)`" in str(one.suggestion) for one in warnings)
