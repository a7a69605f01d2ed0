"""What happens when something happens: each kind of event is kept in the log, noted, or stops time."""

from datetime import date
from types import SimpleNamespace

import pytest
from gui.stage import Stage

from sim.game.session import Game
from sim.gui.notification_rules import GROUPS, kinds_with_policy
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.view_state import View
from sim.vocab import kinds


@pytest.fixture(autouse=True)
def own_home(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))


def stage_before_the_shots(**settings) -> Stage:
    """A small world nine days before its first crisis, with no other news."""
    game = Game.start("tutorial", 1, {"VAL": "person"}, overrides=("parameters.routine_business=0",))
    return Stage(lambda app: GameScreen(app, game), size=(1600, 900), **settings)


def test_every_kind_of_event_that_messages_name_exists_once():
    named = [kind for group in GROUPS for kind in group.kinds]
    assert len(named) == len(set(named)) and set(named) <= set(kinds.EVENT_KINDS)
    assert "crisis opened" in kinds_with_policy({}, "pause") and "crisis opened" not in kinds_with_policy(
        {"crisis": "log"}, "pause"
    )
    assert "joined" in kinds_with_policy({}, "note")


def test_messages_follow_the_policy_of_their_kind():
    for policy in ("log", "note", "pause"):
        stage = stage_before_the_shots(policies={"crisis": policy})
        view = stage.app.top.view
        why = view.go(view.game.day + 9)  # the evening of the shots
        stage.step(count=2)
        told = [message.text for message in view.messages if "Foyle" in message.text]
        assert bool(told) == (policy != "log")
        assert (why == "event") == (policy == "pause")
        stage.app.close()


def test_the_policy_is_chosen_in_the_settings():
    stage = stage_before_the_shots()
    stage.app.top.view.dialog = ("settings", None)
    stage.step(count=2)
    stage.click("settings.tab.2")
    stage.click("settings.policy.base")
    stage.click("settings.policy.base.2")
    assert stage.app.settings.policies == {"base": "pause"}
    stage.app.close()


def test_an_averted_war_is_announced():
    stage = Stage(lambda app: GameScreen(app, Game.start("karabakh-settled-1997", 1, {})), size=(1600, 900))
    view = stage.app.top.view
    for day in (date(2020, 9, 26).toordinal(), date(2020, 9, 28).toordinal()):
        while view.game.day < day:
            view.go(day)
    assert any("Averted" in message.text and "Nagorno-Karabakh" in message.text for message in view.messages)
    stage.app.close()


@pytest.mark.parametrize(
    ("kind", "title"), [(kinds.AGGRESSION, "Russia attacks Moldova"), (kinds.BORDER_CLASH, "Russia and Moldova clash")]
)
def test_a_generated_attack_is_titled_with_both_states(kind, title):
    crisis = {"event": -1, "kind": kind, "aggressor": 0, "target": 1}
    snapshot = SimpleNamespace(world=SimpleNamespace(crises=[crisis]))
    reader = SimpleNamespace(snapshot=snapshot, code=("Russia", "Moldova").__getitem__, state_name=str)
    assert View.crisis_title(reader, 0) == title
