"""Translations whose letters the fonts lack are shown in English, with one warning, unless a mod brings a font."""

from datetime import date
from pathlib import Path

import pygame
import pytest
from fontTools.fontBuilder import FontBuilder
from fontTools.pens.ttGlyphPen import TTGlyphPen
from gui.games import SIX
from gui.stage import Stage

from sim.authoring.checks.check import report
from sim.authoring.pack import pack_world
from sim.game.core.objectives import localised_text
from sim.game.session import Game
from sim.game.storage import saves
from sim.gui import i18n
from sim.gui.date_format import format_day
from sim.gui.kit.fonts import can_draw, render_text, width, wrapped
from sim.gui.screens.flow.game_screen import GameScreen
from sim.utils.asset_paths import asset
from sim.utils.input_warnings import showing_input_warnings
from sim.utils.language.alphabet import ALPHABET
from sim.utils.language.font_files import COMMON, FALLBACK, FontFile
from sim.utils.language.translation import translate

CHINESE = """
msgid ""
msgstr "Plural-Forms: nplurals=1; plural=0;"

msgid "Council"
msgstr "理事会"

msgid "Handbook"
msgstr "Shǒucè"

msgid "{n} year"
msgid_plural "{n} years"
msgstr[0] "{n}年"

msgctxt "date"
msgid "{d} {MMMM} {y}"
msgstr "{y}年{MMMM}{d}日"
"""


@pytest.fixture(autouse=True)
def chinese(tmp_path, monkeypatch):
    (tmp_path / "zh.po").write_text(CHINESE, encoding="utf-8")
    monkeypatch.setenv("ARTICLE4_TEXTS", str(tmp_path))
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))
    monkeypatch.setattr(ALPHABET, "fonts", ())
    monkeypatch.setattr(ALPHABET, "_unread", {})
    yield
    i18n.choose("en")


def test_the_window_shows_english_for_what_it_cannot_draw(tmp_path):
    world = Path(SIX).read_text(encoding="utf-8")
    (tmp_path / "six.yaml").write_text(world.replace('en: "Ardia"', "en: Ardia, zh: 阿尔迪亚"), encoding="utf-8")
    warnings = []
    with showing_input_warnings(warnings.append):
        stage = Stage(lambda app: GameScreen(app, Game.start(str(tmp_path / "six.yaml"), 3, {"ARD": "person"})), language="zh")
        try:
            stage.app.top.view.open("handbook")
            stage.step(count=2)
            assert stage.has("Shǒucè") and stage.has("Ardia") and all(map(can_draw, "".join(stage.ui.texts())))
            assert (i18n.translate("Council"), i18n.translate_plural("{n} year", "{n} years", 2)) == ("Council", "2 years")
            assert (i18n.translate_term("Armenia"), format_day(date(2022, 1, 6))) == ("Armenia", "6 January 2022")
            assert [*map(i18n.language_name, ("zh", "ru"))] == ["Chinese", "Русский"]
            assert [localised_text({"en": "Peace", "zh": text}, "", "zh") for text in ("和平", "Hépíng")] == ["Peace", "Hépíng"]
        finally:
            stage.app.close()
    interface, scenario = sorted(warnings)
    assert all(part in interface for part in ("zh.po", "'Council'", "U+7406", "2 more")) and "'Ardia'" in scenario
    assert translate("Council", "zh") == "理事会", "a terminal has its own fonts"


def write_font(path, letters):
    """Write a font in which each letter is a triangle of its own height."""
    glyphs = {}
    for index, name in enumerate([".notdef", *(f"u{ord(letter):X}" for letter in letters)]):
        pen = TTGlyphPen(None)
        pen.moveTo((0, 0))
        pen.lineTo((400, 100 + 120 * index))
        pen.lineTo((800, 0))
        pen.closePath()
        glyphs[name] = pen.glyph()
    builder = FontBuilder(1000)
    builder.setupGlyphOrder([*glyphs])
    builder.setupCharacterMap({ord(letter): f"u{ord(letter):X}" for letter in letters})
    builder.setupGlyf(glyphs)
    builder.setupHorizontalMetrics(dict.fromkeys(glyphs, (1000, 0)))
    builder.setupHorizontalHeader(ascent=900, descent=-200)
    builder.setupNameTable({"familyName": "Triangles", "styleName": "Regular"})
    builder.setupPost()
    path.parent.mkdir(exist_ok=True)
    builder.save(path)


@pytest.fixture
def mod(tmp_path):
    (tmp_path / "mod").mkdir()
    world = Path(SIX).read_text(encoding="utf-8").replace('en: "Ardia"', "en: Ardia, zh: 阿尔迪亚")
    (tmp_path / "mod" / "scenario.yaml").write_text(world, encoding="utf-8")
    return tmp_path / "mod"


def test_check_names_the_letter_that_no_font_has_and_a_damaged_font(mod):
    def warnings():
        return {one.fault.key: one.fault for one in report(mod).findings if one.fault.key in ("missing-letters", "bad-font")}

    assert "'阿'" in warnings()["missing-letters"].message and "zh: 阿" in warnings()["missing-letters"].source_line
    write_font(mod / "fonts" / "a.ttf", "阿尔")
    (mod / "fonts" / "b.TTF").write_bytes((mod / "fonts" / "a.ttf").read_bytes()[:90])
    assert "'迪'" in warnings()["missing-letters"].message and warnings()["bad-font"].place.file.endswith("b.TTF")
    write_font(mod / "fonts" / "b.TTF", "迪亚")
    assert not warnings()


def test_a_save_is_drawn_and_wrapped_in_the_font_of_its_packed_mod(mod, tmp_path):
    saves.save(Game.start(str(mod), 3, {"ARD": "person"}), tmp_path / "game.article4")
    write_font(mod / "fonts" / "a.ttf", "阿尔迪亚。")
    (tmp_path / "scenarios").mkdir()
    pack_world(str(mod), tmp_path / "scenarios" / "mod.article4world")
    (mod / "fonts" / "a.ttf").unlink()
    stage = Stage(lambda app: GameScreen(app, saves.load(tmp_path / "game.article4")), scenario_language="zh")
    try:
        assert stage.has("阿尔迪亚")
        assert len({pygame.image.tobytes(render_text(letter, 24, "bold", (9, 9, 9)), "RGBA") for letter in "阿尔迪亚"}) == 4
        assert wrapped("阿尔迪亚。阿尔迪", 20, "regular", width("阿尔迪亚", 20)) == ("阿尔迪", "亚。阿尔", "迪")
    finally:
        stage.app.close()


def test_the_fonts_have_the_scripts_that_the_manual_names():
    assert all(map(can_draw, "Łódź Қазақстан Ελλάδα Հայաստան საქართველო مجلس ישראל\u00a0\n"))
    common = filter(str.isprintable, COMMON.findall("".join(map(chr, range(0x3000)))))
    assert all(map(FontFile(asset("fonts", FALLBACK).read_bytes()).has, common))
    assert not any(map(can_draw, "理한भไ"))
