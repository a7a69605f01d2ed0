"""The panels of the map by their words: legend, modes, timeline, ledger, charts."""

from datetime import date

import pytest
from gui.games import stage_on

from sim.gui.map.blocs import members
from sim.gui.map.modes import MODES

pytestmark = pytest.mark.extended


@pytest.fixture(scope="module")
def stage(tmp_path_factory):
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("ARTICLE4_HOME", str(tmp_path_factory.mktemp("home")))
        made = stage_on("2022-01-09", reduced_motion=True)
        made.app.top.ground.wait()
        made.step(count=3)
        made.app.top.ground.waiting = False  # one crisp map is enough: what else is tested here are words
        yield made
        made.app.close()


def words(stage) -> str:
    return stage.ui.dump()


def test_the_map_shows_names_capitals_and_the_crisis(stage):
    assert "KAZAKHSTAN" in words(stage) and "#map.crisis:" in words(stage) and "#map.force:RUS" in words(stage)


@pytest.mark.parametrize("place", range(len(MODES)))
def test_each_key_has_a_mode_with_its_legend(stage, place):
    stage.key(f"f{place + 1}")
    stage.step(count=3)
    reading = stage.app.top.ground.reading(stage.ui)
    texts = stage.ui.texts()
    assert MODES[place].title in texts
    assert all(look.title in texts for look in reading.legend)
    game = stage.app.top.view.game
    others = set(reading.looks) - set(game.names.states)
    assert others == (members(game.scenario.map, "NATO", game.day) - set(game.names.states) if place == 0 else set())
    if place:
        assert reading.values["KAZ"] in texts
    stage.key("f1")


def test_the_legend_tells_statuses_apart_without_colour(stage):
    legend = stage.app.top.ground.reading(stage.ui).legend
    same = [look for look in legend if look.colour == legend[0].colour]
    assert len({look.pattern for look in same}) == len(same)


def test_the_timeline_goes_back_and_forth(stage):
    game = stage.app.top.view.game
    today = game.day
    stage.click("time.back")
    assert game.today == date(2022, 1, 1)
    stage.click("time.latest")
    assert game.day == today
    assert date.fromordinal(today).strftime("%d %B %Y").lstrip("0") in stage.ui.texts()


def test_the_ledger_sorts_and_opens_a_state(stage):
    stage.key("l")
    stage.step(count=2)
    head = next(note.id for note in stage.ui.notes if note.id.startswith("ledger.states.head") and note.text == "GDP")
    stage.click(head)
    rows = [note.text for note in stage.ui.notes if note.id.startswith("ledger.states.") and "head" not in note.id]
    assert rows[:3] == ["United States", "China", "Germany"]
    stage.click("ledger.states.0")
    view = stage.app.top.view
    assert (view.panel, view.shown) == ("state", "USA")
    view.leave()


def test_the_ledger_has_organisations(stage):
    view = stage.app.top.view
    view.open("ledger")
    stage.ui.memory["ledger.tab"] = 1
    stage.step(count=3)
    assert "Collective Security Treaty Organization" in stage.ui.texts()
    stage.ui.memory["ledger.tab"] = 0
    view.leave()


def test_charts_show_states_over_time(stage):
    view = stage.app.top.view
    view.open("charts")
    stage.ui.memory["charts.what"] = 6
    stage.step(count=3)
    assert any(text.startswith("Kazakhstan  ") for text in stage.ui.texts())
    stage.click("charts.KAZ")
    stage.step(count=2)
    assert not any(text.startswith("Kazakhstan  ") for text in stage.ui.texts())
    view.leave()
