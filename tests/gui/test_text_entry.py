"""Every field in which one can write survives every letter, and what was written stays as it was."""

import re
from pathlib import Path

import pygame
import pytest
from gui.games import game_on
from gui.stage import Stage, presses

import sim.gui
from sim.game.session import Game
from sim.gui.kit import fonts
from sim.gui.kit.graphemes import clean_line, digits, replace_surrogates, split_graphemes
from sim.gui.kit.keys import command_name
from sim.gui.kit.textfield import EditBuffer
from sim.gui.save_slots import file_name, save_folder
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.flow.main_menu import OpeningScreen
from sim.gui.screens.play.screen import PlayScreen

pytestmark = pytest.mark.extended

WRITTEN = {
    "a raised 2": "²",
    "digits of other scripts": "٣४",
    "an accent by itself": "\u0301",
    "accents apart": "e\u0301 и\u0306",
    "emoji": "👍🏽 👨\u200d👩\u200d👧 🇦🇲 ❤\ufe0f",
    "from the right": "שלום עולם",
    "from the right, joined": "سلام دنیا",
    "mixed": "NATO שלום 7",
    "Armenian and Georgian": "Հայաստան საქართველო",
    "Hindi and Thai": "नमस्ते ไทย",
    "East Asian": "日本 한국",
    "wide space": "a\u00a0b\u3000c",
    "signs of files": '/\\:*?"<>|.',
    "nothing that is seen": "\u200b\u202e\u2066",
    "control": "\x00\x07\x1b\n\t",
    "private": "\ue000\U000f0000",
}
"""Letters that have ended programs."""
MIXTURE = "²٣e\u0301👍🏽🇦🇲 שلا ქไ日\u00a0/\u202e\x00\ue000"
FIELDS = {"opening.seed", "save.title", "amend.search", "history.search", "handbook.search", "history.day"}


@pytest.fixture(autouse=True)
def own_home(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))


def test_all_fields_are_known_here():
    source = "".join(path.read_text(encoding="utf-8") for path in Path(sim.gui.__path__[0]).rglob("*.py"))
    assert set(re.findall(r'text_field\(\s*ui,\s*"([^"]+)"', source)) == FIELDS
    assert len(re.findall(r"(?<!def )text_field\(", source)) == len(FIELDS)


@pytest.fixture(scope="module")
def game():
    game = game_on("2022-01-10")
    stage = Stage(lambda app: GameScreen(app, game), size=(1600, 900), reduced_motion=True)
    yield stage
    stage.app.close()


def field(stage, id: str) -> None:
    """Bring a field to the screen and click into it."""
    view = stage.app.top.view
    view.leave()
    view.dialog = {"save.title": ("save", None), "amend.search": ("amend", "CSTO")}.get(id)
    panel = {"history.search": "history", "handbook.search": "handbook", "history.day": "history"}.get(id)
    if panel:
        view.open(panel)
    stage.step(count=3)
    stage.click(id)


@pytest.mark.parametrize("id", sorted(FIELDS - {"opening.seed"}))
def test_every_letter_can_be_written_moved_over_and_taken_away(game, id):
    """All fields are the same text field: one hears each text, the others a mixture."""
    field(game, id)
    for sort, text in WRITTEN.items() if id == "save.title" else [("a mixture", MIXTURE)]:
        game.key("ctrl+u")
        game.write(text)
        assert game.note(id).text in (clean_line(text)[:10], clean_line(text)) or not clean_line(text).strip(), sort
        for key in ("home", "right", "delete", "end", "left", "backspace", "ctrl+a", "backspace"):
            game.key(key)
    game.key("ctrl+u")
    game.app.top.view.dialog = None


@pytest.fixture(scope="module")
def short_game():
    """A game that is quick to save."""
    stage = Stage(lambda app: GameScreen(app, Game.start("tutorial", 1, {"VAL": "person"})), (1280, 720), reduced_motion=True)
    yield stage
    stage.app.close()


@pytest.mark.parametrize("text", WRITTEN.values(), ids=WRITTEN)
def test_a_game_is_saved_under_any_name_and_listed(short_game, text):
    game = short_game
    field(game, "save.title")
    game.key("ctrl+u")
    game.write(text)
    game.key("return")
    view = game.app.top.view
    game.until(lambda: view.saving is None)
    assert view.dialog is None and view.messages[-1].kind == "info", view.messages
    view.dialog = ("load", None)
    game.step(count=3)
    assert game.note("load.rows.0").text == clean_line(text).strip() or not clean_line(text).strip()
    game.key("escape")


def test_the_longest_name_of_the_widest_letters_is_one_that_file_systems_take():
    for letter in "aя한\U00010400":
        name = file_name(letter * 80)
        (save_folder() / f".{name}.article4.12345678.part").touch()
    assert file_name("e\u0301te\u0301") == "été" and file_name("\ud800") == "game"


def test_the_seed_takes_digits_alone():
    stage = Stage(lambda app: OpeningScreen(app, world="tutorial"), scale=0.75)
    stage.until(lambda: stage.ui.place_of("opening.options") is not None)
    stage.click("opening.options")
    for text in WRITTEN.values():
        stage.click("opening.seed")
        stage.write(text)
    assert stage.app.top.seed == "347"
    stage.click("options.done")
    stage.click("opening.begin")
    stage.click("briefing.begin")
    stage.until(lambda: isinstance(stage.app.top, PlayScreen))
    assert stage.app.top.view.game.setup.seed == 347
    stage.app.close()


@pytest.mark.parametrize("text", [*WRITTEN.values(), "\ud83d\ude00", "\ud800", "", " "])
def test_any_text_can_be_drawn_and_measured(text):
    pygame.font.init()
    for spacing in (0, 2):
        assert fonts.render_text(text, 20, "regular", (255, 255, 255), spacing).get_height() > 10
    assert fonts.width(text, 20) >= 0 and fonts.width(fonts.shortened(text * 20, 20, "bold", 60), 20, "bold") <= 60
    assert len(fonts.wrapped(f"{text} {text}", 20, "regular", 10)) > 0
    assert "".join(split_graphemes(text)) == text


def test_what_a_reader_takes_for_one_letter_goes_at_once():
    line = EditBuffer("a👨\u200d👩\u200d👧e\u0301🇦🇲🇬🇪👍🏽", 99, False, 100)
    seen = []
    while line.text:
        line.press("backspace")
        seen.append(line.text)
    assert [len(split_graphemes(text)) for text in seen] == [5, 4, 3, 2, 1, 0]


def test_what_is_chosen_is_replaced_and_the_commands_go_by_letter_or_by_place():
    line = EditBuffer("before", 6, True, 100)
    line.put("after")
    assert (line.text, line.caret) == ("after", 5)
    line.press("ctrl+a")
    line.press("left")
    line.put("x")
    assert line.text == "aftexr"
    russian = presses(ord("м"), pygame.KMOD_LCTRL, pygame.KSCAN_V)[0]
    french = presses(ord("a"), pygame.KMOD_LCTRL, pygame.KSCAN_Q)[0]
    assert (command_name(russian), command_name(french)) == ("ctrl+v", "ctrl+a")


def test_a_command_writes_no_letter_under_a_russian_keyboard(game):
    field(game, "history.search")
    game.key("ctrl+u")
    game.write("was")
    down, up = presses(ord("ф"), pygame.KMOD_LCTRL, pygame.KSCAN_A)
    game.step([down, pygame.event.Event(pygame.TEXTINPUT, text="ф"), up])  # so does SDL: no control letter is known for it
    game.write("is")
    assert game.note("history.search").text == "is"
    game.key("ctrl+u")


def test_digits_and_halves_of_letters():
    assert digits("1²٣x") == "13" and replace_surrogates("\ud83d\ude00\ud800") == "😀\ufffd"
