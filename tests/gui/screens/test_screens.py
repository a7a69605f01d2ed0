"""Every panel and flow, by its words and ids: under the dummy driver, through real events."""

import pygame
import pytest
from gui.games import leave_questions, next_day, stage_on
from gui.stage import Stage

from sim.game.diplomacy.available_orders import answer_order
from sim.game.storage import saves
from sim.gui import screenshot
from sim.gui.screens.flow.dialogs import DIALOGS
from sim.gui.screens.flow.game_shortcuts import OPENINGS
from sim.gui.screens.flow.main_menu import OpeningScreen
from sim.gui.screens.inspectors.registry import PANELS
from sim.gui.screens.play.screen import PlayScreen
from sim.gui.screens.watch.screen import WatchScreen

pytestmark = pytest.mark.extended


@pytest.fixture(autouse=True)
def own_home(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))


@pytest.fixture
def stage():
    made = stage_on()
    yield made
    made.app.close()


@pytest.fixture(scope="module")
def calm():
    """One stage for tests that only look."""
    made = stage_on()
    yield made
    made.app.close()


def view_of(stage):
    return stage.app.top.view


def test_start_screen_offers_worlds_states_and_begins(tmp_path):
    stage = Stage(OpeningScreen, size=(1600, 900))
    stage.click("opening.free")
    opening = stage.app.top
    stage.click("opening.world.ballot-2010")
    stage.until(lambda: opening.scenario is not None)
    assert stage.has("From May 2010, a month before"), "a card says what is changed in its world"
    stage.click("opening.world.real-timeline")
    stage.until(lambda: opening.scenario is not None)
    stage.click("opening.seat.RUS")
    stage.click("opening.seat.KAZ")
    assert (opening.seat, opening.beside) == ("KAZ", set()), "who presses a state governs that one, not one more"
    stage.click("opening.shared")
    stage.click("opening.seat.ARM")
    assert stage.has("Begin as Kazakhstan and Armenia")
    stage.click("opening.shared")
    assert opening.beside == set()
    stage.click("opening.begin")
    stage.click("briefing.begin")
    stage.until(lambda: isinstance(stage.app.top, PlayScreen))
    assert stage.app.top.view.seat == "KAZ"
    stage.app.close()


def test_watching_is_a_game_without_people():
    stage = stage_on(seat=None)
    assert stage.has("A simulated history")
    view_of(stage).open("actions")
    stage.step(count=2)
    assert stage.has("You are only watching.")
    stage.app.close()


@pytest.mark.parametrize("panel", sorted(PANELS))
def test_every_panel_draws_and_closes(calm, panel):
    screenshot.open_place(calm.app.top, panel, "")
    calm.step(count=4)
    assert view_of(calm).panel == panel
    assert calm.ui.place_of("panel.close") is not None
    calm.click("panel.close")
    assert view_of(calm).panel == ""


@pytest.mark.parametrize("name", sorted(set(DIALOGS) - {"sure"}))
def test_every_dialog_draws_and_closes_by_escape(calm, name):
    screenshot.open_place(calm.app.top, name, "")
    calm.step(count=3)
    assert view_of(calm).dialog is not None
    calm.key("escape")
    calm.step(count=2)
    assert view_of(calm).dialog is None


@pytest.mark.parametrize("panel,action", [(panel, action) for panel, _, action, _ in OPENINGS])
def test_standing_panels_open_by_their_keys(calm, panel, action):
    calm.key(calm.ui.keymap.key(action))
    assert view_of(calm).panel == panel
    calm.key("escape")
    assert view_of(calm).panel == ""


def appeal(stage, option="peacekeepers"):
    """Go on to the appeal and choose an instrument."""
    for _ in range(3):
        if view_of(stage).schedule.next():
            break
        next_day(stage)
    view = view_of(stage)
    assert view.give(answer_order(view.schedule.decision_of(view.schedule.next()), option))


def test_refused_orders_change_nothing(stage):
    view = view_of(stage)
    appeal(stage)
    for _ in range(4):
        if view.motions():
            break
        next_day(stage)
    motion = view.motion(view.motions()[0])
    digest = view.game.digest()
    assert not view.give(view.game.levers(motion.serial, view.seat)[0].order._replace(value=9999.0))
    assert view.game.digest() == digest
    stage.step(count=2)
    assert any(message.kind == "refusal" for message in view.messages)


def test_disabled_actions_name_article_or_price(stage):
    view = view_of(stage)
    view.open("actions")
    stage.step(count=2)
    stage.click("actions.council.CSTO")
    stage.step(count=2)
    disabled = [note.state for note in stage.ui.notes if note.state.startswith("disabled: ")]
    assert disabled and any("Charter" in state or "costs" in state or "change nothing" in state for state in disabled)


def test_an_amount_is_chosen_and_paid(stage):
    view = view_of(stage)
    action = next(one for one in view.seen.council.actions() if one.order.kind == "budget")
    view.dialog = ("sure", action)
    stage.step(count=2)
    stage.click("sure.do")
    assert view.game.branch.entries[-1]["kind"] == "budget" and view.dialog is None


def test_an_amendment_is_tabled(stage):
    view = view_of(stage)
    view.dialog = ("amend", "CSTO")
    stage.step(count=2)
    stage.click("amend.search")
    stage.write("notice")
    row = next(
        note.id for note in stage.ui.notes if note.id.startswith("amend.list.") and note.text.startswith("Notice of withdrawal:")
    )
    stage.click(row)
    stage.click("amend.slider")
    assert stage.note("amend.do").state == ""
    stage.click("amend.do")
    assert view.game.branch.entries[-1]["option"] == "table_amendment"
    assert view.motion(view.asked.subject).words.startswith("amendment: withdrawal requires ")


def test_save_load_and_the_same_digest(stage, tmp_path):
    view = view_of(stage)
    appeal(stage)
    digest = view.game.digest()
    stage.key("escape")
    stage.click("menu.save")
    stage.click("save.title")
    stage.key("ctrl+u")
    stage.write("Before the storm")
    stage.click("save.do")
    stage.until(lambda: view.saving is None)
    assert view.dialog is None and (tmp_path / "saves" / "Before-the-storm.article4").exists()
    next_day(stage)
    stage.key("escape")
    stage.click("menu.load")
    mine = next(row for row in range(3) if "Before the storm" in stage.note(f"load.rows.{row}").text)  # beside autosaves
    stage.click(f"load.rows.{mine}")
    stage.click("load.do")
    stage.until(lambda: isinstance(stage.app.top, PlayScreen))
    assert stage.app.top.game is not view.game and saves.load(tmp_path / "saves" / "Before-the-storm.article4").digest() == digest


def test_closing_the_window_keeps_what_was_played_and_nothing_else(stage, tmp_path):
    kept = tmp_path / "saves" / "autosave 1.article4"
    stage.step([pygame.event.Event(pygame.QUIT)])
    assert not stage.app.running and not kept.exists()
    stage.app.running = True
    next_day(stage)
    stage.step([pygame.event.Event(pygame.QUIT)])
    assert not stage.app.running and kept.exists()


def test_a_damaged_save_is_refused_in_words(stage, tmp_path):
    folder = tmp_path / "saves"
    folder.mkdir(exist_ok=True)
    (folder / "broken.article4").write_bytes(b"not a save at all")
    view_of(stage).dialog = ("load", None)
    stage.step(count=3)
    stage.click("load.rows.0")
    assert stage.note("load.do").state.startswith("disabled: ")


def test_rewind_and_a_new_branch(stage):
    view = view_of(stage)
    appeal(stage)
    for _ in range(5):
        next_day(stage)
        leave_questions(view)
    later = view.game.today
    stage.key("b")
    stage.click("history.day")
    stage.write("2022-01-05")
    stage.click("history.go")
    assert str(view.game.today) == "2022-01-05" and view.game.is_past and view.game.today < later
    budget = next(one for one in view.seen.council.actions() if one.order.kind == "budget")
    assert view.give(budget.order)
    stage.step(count=2)
    assert len(view.game.branches) == 2
    stage.click("history.list.0")
    assert view.game.today == later


def test_keys_are_remapped_and_conflicts_shown(stage):
    stage.app.settings.keys = {"speed_1": "z"}  # an action of earlier releases
    view_of(stage).dialog = ("settings", None)
    stage.step(count=2)
    stage.click("settings.tab.2")
    stage.click("settings.key.pause")
    stage.key("z")
    assert stage.app.settings.keys == {"pause": "z", "speed_1": "z"} and not stage.ui.keymap.conflicts()
    stage.click("settings.key.step_day")
    stage.key("z")
    assert stage.note("settings.key.pause").state == "conflict"
    assert stage.has("Conflict: Z is bound to Pause or resume, Next day.")
    stage.click("settings.reset")
    assert stage.app.settings.keys == {}


def test_everything_can_be_reached_by_keyboard(calm):
    view = view_of(calm)
    seen = set()
    for _ in range(300):
        calm.key("tab")
        if calm.ui.focus in seen:
            break
        seen.add(calm.ui.focus)
    for id in (
        "time.back",
        "time.monthly",
        "header.menu",
        "play.gauge.influence",
        "open.history",
        "open.actions",
    ):
        assert id in seen, id
    assert view.panel == ""


@pytest.mark.parametrize("size,scale", [((800, 600), 0.0), ((1024, 768), 1.0), ((1366, 768), 1.0), ((3840, 2160), 2.0)])
def test_windows_small_and_large(size, scale):
    stage = stage_on(size=size, scale=scale)
    for panel in ("history", "state", "organisation"):
        stage.app.top.show(panel)
        stage.step(count=3)
        box = stage.ui.place_of("panel.close")
        assert box is not None and box.right <= stage.ui.screen.w and box.y >= 0
    stage.app.close()


def test_palettes_and_text_sizes_draw(stage):
    from sim.gui.kit.theme import PALETTES

    for palette in PALETTES:
        stage.app.settings.palette = palette
        stage.app.settings.text_factor = 1.3
        stage.app.apply()
        stage.step(count=2)
        assert stage.ui.colours == PALETTES[palette]


def test_any_scenario_can_be_watched_from_its_page():
    stage = Stage(OpeningScreen, size=(1920, 1080))
    stage.click("opening.free")
    stage.until(lambda: stage.ui.place_of("opening.watch") is not None)
    stage.click("opening.watch")
    stage.until(lambda: isinstance(stage.app.top, WatchScreen))
    assert stage.app.top.history.scenario.id == "real-timeline"
    stage.app.close()
