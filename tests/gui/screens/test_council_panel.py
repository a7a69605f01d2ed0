"""The council panel in words: votes that are cast, the parts of a low panel, and how one comes to it."""

import pytest
from gui.games import game_on, stage_on, under_consensus
from gui.stage import Stage

from sim.game.session import Game
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.hud.map_layer import MapLayer
from sim.gui.screens.voting.council import chance_tip
from sim.gui.screens.voting.council_members import voter_tip


@pytest.fixture(autouse=True)
def own_home(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))


def council(size):
    """A stage at the motion of 6 January 2022, seen by Kazakhstan, and the motion's serial."""
    stage = stage_on("2022-01-06", size=size, reduced_motion=True)
    view = stage.app.top.view
    serial = view.motions()[0]
    view.open("council", serial)
    stage.until(lambda: view.stakes(serial) is not None)
    return stage, serial


def test_the_troops_of_a_motion_are_shown_on_their_way_to_the_mark_of_its_crisis(monkeypatch):
    shown, planned = [], MapLayer.council
    monkeypatch.setattr(MapLayer, "council", lambda *given: shown.append(planned(*given)) or shown[-1])
    stage, _ = council((1600, 900))
    stage.step()
    (mark,) = (one.at for one in shown[-1].crises if "Kazakhstan" in one.title)
    assert {way.goal for way in shown[-1].deployments} == {mark}
    assert mark == pytest.approx((76.9, 43.2), abs=0.5), "Almaty"
    stage.app.close()


def test_a_vote_that_is_cast_is_told_as_cast_and_not_as_a_chance():
    stage, serial = council((1600, 1000))
    view = stage.app.top.view
    assert "cast" not in stage.ui.texts()
    stage.click("council.vote.yes")
    assert "cast" in stage.ui.texts()
    motion = view.motion(serial)
    russia = next(voter for voter in motion.voters if voter.state == "RUS")
    against = russia._replace(chosen="no")
    note = voter_tip(view, against).note
    assert "It has voted: nay. Its motives alone suggested " in note and " aye" in note
    rows = chance_tip(view, motion._replace(voters=(against,))).rows
    assert [(row.label, row.value) for row in rows] == [("Russia", "cast: nay")]
    stage.app.close()


@pytest.mark.parametrize("size, scale", [((720, 450), 0.75), ((1920, 1080), 2.0)])
def test_beside_the_outliner_each_part_is_one_press_away_and_needs_no_scrolling(size, scale):
    game = under_consensus(game_on("2022-01-06"))
    stage = Stage(lambda app: GameScreen(app, game), size=size, scale=scale, reduced_motion=True)
    view = stage.app.top.view
    serial = view.motions()[0]
    stage.app.top.outliner_open = True
    view.open("council", serial)
    stage.until(lambda: view.stakes(serial) is not None)
    assert stage.has("Member") and not stage.has("if it passes")
    stage.click("council.part.follows")
    assert stage.has("if it passes") and not stage.has("‹ against")
    seen = [one.id for one in view.stakes(serial).consequences]
    assert seen and all(stage.ui.place_of(f"council.follows.{serial}.{id}").h > 12 for id in seen)
    stage.click("council.part.moves")
    assert stage.has("chance of passing, %") and stage.has("sovereignty: less … more")
    stage.click("council.part.members")
    assert stage.has("‹ against")
    stage.app.close()


def test_the_dialog_of_a_vote_uses_the_council_s_words():
    stage = stage_on("2022-01-06", size=(1600, 1000), reduced_motion=True)
    view = stage.app.top.view
    view.dialog = ("decision", next(one.serial for one in view.waiting() if one.kind == "vote"))
    stage.step(count=3)
    assert stage.has("CSTO · Peacekeepers for Kazakhstan") and stage.has(
        "Vote against. Under a strict consensus, this blocks the motion."
    )
    stage.app.close()


def among_computers(kind: str):
    """A stage of the tutorial's world on a morning on which Valden owes a decision; the computer looks ahead for the others."""
    governors = dict.fromkeys(("BRE", "COS", "DUN", "ESK"), "look-ahead") | {"VAL": "person"}
    game = Game.start("tutorial", 2, governors)
    while not any(one.kind == kind for one in game.waiting("VAL")):
        game.advance(answers=False)
    return Stage(lambda app: GameScreen(app, game), size=(1600, 1000), reduced_motion=True)


def test_no_chance_is_shown_before_the_members_were_asked(monkeypatch):
    stage = among_computers("vote")
    view = stage.app.top.view
    serial = view.motions()[0]
    stage.app.waits_for_queries = False
    with monkeypatch.context() as silent:
        silent.setattr(view.background, "latest", lambda query, at_once: None)
        view.open("council", serial)
        stage.step(count=3)
        assert stage.has("The members are being sounded out") and stage.has("…") and stage.has("OPEN")
        assert not stage.has("likely ") and not any(note.id.startswith("council.lever.") for note in stage.ui.notes)
    stage.until(lambda: not view.awaited(serial) and not view.forecasting)
    assert stage.has("likely ") and not stage.has("The members are being sounded out")
    assert view.motion(serial) == view.game.motion(serial)
    stage.app.close()


def test_what_an_appeal_may_bring_is_asked_of_the_members_too():
    stage = among_computers("appeal")
    view = stage.app.top.view
    one = next(one for one in view.waiting() if one.kind == "appeal")
    stage.app.waits_for_queries = False
    view.dialog = ("decision", one.serial)
    stage.step()
    stage.until(lambda: not view.background.is_busy)
    assert stage.has(" % granted") and "…" not in stage.ui.texts()
    stage.app.close()
