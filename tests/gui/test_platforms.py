"""Differences between systems: video drivers, high-density screens, sound devices and keys that macOS reserves.

Real Wayland and Windows windows are opened by `tests/project/release/check_platforms.sh`.
"""

import os

import pygame
import pytest
from gui.games import stage_on
from gui.stage import Stage, presses

from sim.gui import display
from sim.gui.app import App
from sim.gui.kit.boxes import Box
from sim.gui.kit.keys import KeyMap
from sim.gui.kit.textfield import text_field
from sim.gui.save_slots import list_saves
from sim.gui.settings import Settings
from sim.gui.sound import RATE, Sounds, waves

pytestmark = pytest.mark.extended

ACCELERATION = "SDL_FRAMEBUFFER_ACCELERATION"


@pytest.fixture
def open_app(monkeypatch, tmp_path):
    """Open a window on the dummy driver, which reports the name of another driver."""
    apps = []
    monkeypatch.setattr(os, "environ", os.environ.copy())
    os.environ.pop(ACCELERATION, None)
    os.environ["ARTICLE4_HOME"] = str(tmp_path)
    Stage().app.close()  # selects the dummy driver

    def opener(driver):
        monkeypatch.setattr(pygame.display, "get_driver", lambda: driver)
        apps.append(App((900, 700), settings=Settings(volume=0.0)))
        return apps[-1]

    yield opener
    for app in apps:
        app.close()


@pytest.mark.parametrize(("driver", "expected"), [("x11", "0"), ("wayland", None), ("cocoa", None), ("windows", None)])
def test_acceleration_is_turned_off_only_under_x11(open_app, driver, expected):
    open_app(driver)
    assert os.environ.get(ACCELERATION) == expected


@pytest.mark.parametrize("driver", ["wayland", "cocoa", "windows"])
def test_scaling_drivers_get_one_high_density_window(open_app, monkeypatch, driver):
    requests, window = [], pygame.Window
    monkeypatch.setattr(pygame, "Window", lambda *given, **flags: requests.append(flags) or window(*given, **flags))
    app = open_app(driver)
    for _ in range(2):
        app.turn_full_screen()
        app.frame([], 1.0)
        display.present()
        assert app.ui.surface is display.surface()
    assert [flags["allow_high_dpi"] for flags in requests] == [True]


class OneButton:
    """A screen that counts clicks on a button."""

    clicks = 0

    def draw(self, ui):
        self.clicks += ui.hit("button", Box(600, 400, 20, 20)).clicked

    def close(self):
        pass


@pytest.mark.parametrize("density", [1.25, 2.0])
@pytest.mark.parametrize("chosen_scale", [0.0, 0.75])
def test_a_dense_screen_keeps_the_layout_and_the_mouse_position(open_app, monkeypatch, density, chosen_scale):
    app = open_app("wayland")
    app.settings.scale = chosen_scale
    scale = app.theme().scale
    pixels = pygame.Surface((900 * density, 700 * density))
    monkeypatch.setattr(display, "surface", lambda: pixels)
    app.push(OneButton())
    app.frame([pygame.event.Event(pygame.WINDOWDISPLAYCHANGED)], 1.0)
    assert app.ui.theme.scale == scale * density
    point = (round(610 * scale), round(410 * scale))
    for kind in (pygame.MOUSEBUTTONDOWN, pygame.MOUSEBUTTONUP):
        app.frame([pygame.event.Event(kind, pos=point, button=1)], 5.0)
    assert app.top.clicks == 1


def test_a_sound_keeps_its_length_on_a_device_with_another_format(monkeypatch):
    monkeypatch.setenv("SDL_AUDIODRIVER", "dummy")
    init = pygame.mixer.init

    def stereo_device(rate, size, channels, buffer, allowedchanges=pygame.AUDIO_ALLOW_ANY_CHANGE):
        init(*((48000, size, 2) if allowedchanges else (rate, size, channels)), buffer, allowedchanges=0)

    pygame.mixer.quit()
    monkeypatch.setattr(pygame.mixer, "init", stereo_device)
    sounds = Sounds(1.0)
    sounds.play(["drum"])
    length = sounds.made["drum"].get_length()
    sounds.close()
    assert length == pytest.approx(len(waves("drum")) / RATE, rel=0.01)


@pytest.mark.parametrize(
    ("save", "load", "modifier"),
    [(pygame.K_F11, pygame.K_F12, 0), (pygame.K_s, pygame.K_l, pygame.KMOD_LCTRL), (pygame.K_s, pygame.K_l, pygame.KMOD_LGUI)],
    ids=["function keys", "ctrl", "command"],
)
def test_quick_save_and_quick_load_keys(tmp_path, monkeypatch, save, load, modifier):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))
    stage = stage_on()
    stage.step(presses(save, modifier))
    stage.until(lambda: stage.has("Saved."))
    assert "Quick save" in [one.title for one in list_saves()]
    stage.step(presses(load, modifier))
    assert stage.app.top.view.dialog == ("load", None)
    stage.app.close()


def test_a_key_assigned_by_the_player_wins_over_a_second_key():
    assert KeyMap().second_key("quick_save") == "ctrl+s"
    keymap = KeyMap({"search": "ctrl+s"})
    assert keymap.key("search") == "ctrl+s"
    assert keymap.second_key("quick_save") == "" and not keymap.conflicts()


@pytest.mark.parametrize(("language", "label"), [("en", "Quick save: F11 or Ctrl+S"), ("ru", "F11 или Ctrl+S")])
def test_the_list_of_keys_shows_both(language, label):
    from sim.gui.i18n import choose
    from sim.gui.screens.flow.settings_dialog import key_row

    stage = Stage(language=language)
    stage.app.above.append(lambda ui: key_row(ui, "quick_save", Box(0, 0, 600, 30), {}))
    stage.step()
    choose("en")
    assert label in stage.ui.dump()
    stage.app.close()


def test_text_input_is_on_only_in_a_field_which_shows_what_is_being_composed(open_app, monkeypatch):
    switches, texts = [], ["ab"]
    monkeypatch.setattr(pygame.key, "start_text_input", lambda: switches.append("on"))
    monkeypatch.setattr(pygame.key, "stop_text_input", lambda: switches.append("off"))
    app, box = open_app("x11"), Box(10, 10, 200, 30)

    def draw_field():
        texts.append(text_field(app.ui, "field", box, texts[-1]))

    def frames(*events):
        for given in (events, *[()] * 5):
            app.frame(given, 1.0)

    app.above.append(lambda ui: ui.layers.retain("block", box, None, draw_field))
    frames()
    assert switches == ["off"] and os.environ["SDL_IME_SHOW_UI"] == "1"
    app.ui.focus = "field"
    frames()
    frames(pygame.event.Event(pygame.TEXTEDITING, text="ni", start=0, length=0))
    assert "abni" in app.ui.texts() and texts[-1] == "ab"
    frames(pygame.event.Event(pygame.TEXTINPUT, text="你"))
    assert set(app.ui.texts()) == {"ab你"} and switches == ["off", "on"]
    app.ui.focus = None
    frames()
    assert switches == ["off", "on", "off"]
    app.ui.focus = "field"  # as by a click, with a key pressed before the next frame has turned text input on
    monkeypatch.setattr(pygame.event, "get", lambda: presses(pygame.K_c, letter="c"))
    frames(*display.read_events())
    frames(*display.read_events())
    assert texts[-1] == "ab你c"
