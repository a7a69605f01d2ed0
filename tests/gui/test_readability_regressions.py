"""What a player met and could not read: each of these was wrong or missing once."""

import pytest
from gui.games import game_on, stage_on
from gui.stage import Stage

from sim.game.session import Game
from sim.game.storage.saves import save
from sim.gui import screenshot
from sim.gui.screens.flow.ending import Ending
from sim.gui.screens.inspectors.organisation import clause_sentence, clause_value
from sim.rules.orders.order import Order
from sim.rules.vocab import kinds

pytestmark = pytest.mark.extended


@pytest.fixture(scope="module")
def stage():
    made = stage_on("2022-01-17", reduced_motion=True, tooltip_delay=0.3)
    made.app.top.ground.wait()
    made.step(count=3)
    yield made
    made.app.close()


def test_the_land_under_a_resting_pointer_is_told(stage):
    stage.point(900, 300, seconds=0.0)
    assert not stage.has("click for more")
    stage.step(seconds=0.4)
    stage.step()
    assert stage.has("click for more") and stage.has("Opinion of the alliance")
    stage.point(910, 300, seconds=0.0)
    stage.step()
    assert not stage.has("click for more"), "it goes when the pointer moves on"


def test_a_force_in_place_stands_on_the_map(stage):
    marks = [note for note in stage.ui.notes if note.id.startswith("map.deployment:")]
    rows = stage.app.top.view.game.snapshot.world.deployments
    (troops,) = rows["troops"][rows["stage"] == kinds.IN_PLACE]
    contingents = stage.app.top.view.game.snapshot.world.contingents[rows["stage"] == kinds.IN_PLACE]
    is_arriving = contingents["complete"][contingents["troops"] > 0].max() > stage.app.top.view.game.day
    assert {note.text for note in marks} == {f"CSTO · {troops:,.0f}" + " · arriving" * bool(is_arriving)}
    stage.click(marks[0].id)
    stage.step(count=2)
    assert stage.ui.place_of("still.back") and stage.has("Kazakhstan")
    stage.key("escape")
    stage.step(count=2)


def test_bases_are_named_where_there_is_room(stage):
    assert stage.has("Kant air base") and stage.has("Incirlik")


def test_a_state_named_in_the_log_is_a_link(stage):
    link = next(note.id for note in stage.ui.notes if note.id.startswith("history.state.") and note.text == "Kazakhstan")
    stage.click(link)
    view = stage.app.top.view
    assert (view.panel, view.shown) == ("state", "KAZ")
    view.leave()
    stage.step(count=2)


def test_keys_stand_beside_what_they_do(stage):
    texts = stage.ui.texts()
    assert all(f"F{place}" in texts for place in range(1, 7))


def test_a_set_of_the_charter_is_named_and_changed_part_by_part(stage):
    view = stage.app.top.view
    clause = next(one for one in view.seen.council.clauses("CSTO") if one.name == "in_case_of.attack.measures")
    assert clause_value(clause) == "7 of 15"
    assert "rapid reaction force" in clause_sentence(view, clause, clause.value)
    view.dialog = ("amend", "CSTO")
    stage.ui.memory["amend.clause"] = clause.clause
    stage.step(count=3)
    stage.click("amend.part.7")
    assert stage.ui.memory["amend.value"] == clause.value - 2**7
    assert "disabled" not in stage.note("amend.do").state
    view.dialog = None
    stage.step(count=2)


def test_the_alternate_histories_are_compared_with_the_record():
    game = Game.start("ballot-2010", 1, {"KAZ": "person"})
    game.advance(game.first_day + 400, answers=False)
    made = Stage(lambda app: Ending(app, game, page="changes"), size=(1600, 900))
    made.app.top.wait()
    made.step(count=3)
    assert made.has("As recorded") and any("Karabakh" in change.topic for change in made.app.top.changes)
    made.app.close()


def test_a_saved_game_is_shown_beside_its_alternatives(tmp_path):
    game = game_on("2010-06-12", "KGZ", 11)
    waiting = next(one for one in game.waiting("KGZ") if one.kind == "appeal")
    assert game.give(Order("KGZ", "appeal", "material_aid", waiting.subject, 0.0, None, str(waiting.organisation))) is None
    game.advance(game.day + 20, answers=False)
    file = save(game, tmp_path / "kgz.article4")
    app = screenshot.render_screen(screenshot.ScreenshotRequest("real-timeline", seat="KGZ", panel="verdict", save=file))
    said = app.ui.texts()
    app.close()
    app = screenshot.render_screen(screenshot.ScreenshotRequest("real-timeline", seat="KGZ", panel="comparison", save=file))
    said += app.ui.texts()
    app.close()
    assert {"Your history", "Without you", "As recorded", "The history so far"} <= set(said)
    with pytest.raises(ValueError, match="not of siberia"):
        screenshot.render_screen(screenshot.ScreenshotRequest("siberia", panel="verdict", save=file))


def test_the_ring_of_tab_goes_round_even_where_the_map_is_drawn_twice(stage):
    stage.key("p")
    stage.step(count=2)
    seen = set()
    for _ in range(40):
        stage.key("tab")
        seen.add(stage.ui.focus)
    assert len(seen) > 20 and any(id.startswith("open.") for id in seen)
    stage.app.top.view.leave()
    stage.step(count=2)


def test_what_the_scenario_has_no_name_for_is_no_news(stage):
    events = stage.app.top.view.game.events
    assert [one for one in events if one.text == "Something happens"], "the record changes numbers without a title"
    assert not [one for one in events if one.text == "Something happens" and not one.is_quiet]
