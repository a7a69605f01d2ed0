"""Translations whose letters the fonts lack are shown in English, with one warning."""

from datetime import date
from pathlib import Path

import pytest
from gui.games import SIX
from gui.stage import Stage

from sim.game.core.objectives import localised_text
from sim.game.session import Game
from sim.gui import i18n
from sim.gui.date_format import format_day
from sim.gui.kit.fonts import can_draw
from sim.gui.screens.flow.game_screen import GameScreen
from sim.utils.input_warnings import showing_input_warnings
from sim.utils.translation import translate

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


def test_the_fonts_have_the_scripts_that_the_manual_names():
    assert all(map(can_draw, "Łódź Қазақстан Ελλάδα Հայաստան საქართველო مجلس ישראל\u00a0\n"))
    assert not any(map(can_draw, "理한भไ"))
