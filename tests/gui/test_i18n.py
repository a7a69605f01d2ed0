"""The texts of the screens pass through gettext, and each language that there is a catalogue for is complete."""

import ast
import re
import warnings
from datetime import date
from pathlib import Path

import pytest
from gui.games import SIX
from gui.stage import Stage

from sim.game.session import Game
from sim.gui import catalogue_update, i18n, screenshot
from sim.gui.handbook_texts import read_glossary, read_paragraphs
from sim.gui.kit.boxes import Box
from sim.gui.kit.widgets import button
from sim.gui.number_format import format_number
from sim.gui.place_names import translated
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.flow.routes import game_screen
from sim.gui.screens.inspectors.registry import PANELS
from sim.narration.choices import scripted_choice
from sim.rules.charter.articles import ARTICLES
from sim.rules.orders.edits import Refusal
from sim.scenario.build import build
from sim.scenario.load import load
from sim.scenario.models.effects import choice_in
from sim.utils.asset_paths import asset
from sim.utils.language import translation
from sim.utils.language.messages import Message
from sim.utils.language.translation import translate

pytestmark = pytest.mark.extended

CATALOGUES = [asset("texts", f"{language}.po") for language in translation.languages()[1:]]
SOURCE = Path(i18n.__file__).parents[1]


@pytest.fixture
def in_russian():
    i18n.choose("ru")
    yield
    i18n.choose("en")


@pytest.mark.parametrize("path", CATALOGUES, ids=lambda path: path.stem)
def test_a_language_has_every_text_that_is_said(path):
    missing = catalogue_update.find_untranslated(path, catalogue_update.collect_messages())
    assert missing == [], "write their words into the catalogue after `python -m sim.gui.i18n`"


@pytest.mark.parametrize("path", CATALOGUES, ids=lambda path: path.stem)
def test_translated_texts_are_filled_in_like_the_english_ones(path):
    with warnings.catch_warnings(action="error"):
        assert len(translation.read_catalogue(path).texts) > 2000


def test_words_fit_their_number(in_russian):
    said = [i18n.translate_plural("{n} year", "{n} years", count) for count in (1, 2, 5, 11, 21, 112, 1.0)]
    assert said == ["1 год", "2 года", "5 лет", "11 лет", "21 год", "112 лет", "1.0 год"]
    i18n.choose("en")
    assert [i18n.translate_plural("{n} year", "{n} years", count) for count in (1, 2, 21)] == ["1 year", "2 years", "21 years"]


def test_what_has_no_words_is_said_in_english(in_russian):
    assert i18n.translate("in {n} parsecs", n=3) == "in 3 parsecs"
    assert i18n.translate("") == ""
    i18n.choose("tlh")
    assert i18n.translate("Council") == "Council"


def test_nothing_is_said_that_the_catalogues_do_not_know(tmp_path, monkeypatch):
    """Texts that reach `translate` by a way that nobody sees in the code are found where the panels are drawn."""
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))
    unknown = set()

    look_up = translation.Language.look_up

    def listening(language, text, context=""):
        if language.is_translated and (context, text) not in language.catalogue.texts:
            unknown.add(text)
        return look_up(language, text, context)

    monkeypatch.setattr(translation.Language, "look_up", listening)
    game = Game.start(SIX, 3, {"ARD": "person"})
    stage = Stage(lambda app: GameScreen(app, game), language="ru")
    for panel in sorted({*PANELS, "council", "crisis"}):
        screenshot.open_place(stage.app.top, panel, "")
        stage.step(count=2)
    stage.app.close()
    i18n.choose("en")
    names = {text for texts_of in game.names.texts.values() for text in texts_of.values()} | set(game.names.organisations)
    english = {text for text in unknown if any(len(word) > 1 and word.isalpha() for word in text.split()) and text not in names}
    assert english == set()


LATIN = re.compile(r"[A-Za-z]{3,}")
SAME = {"Article", "Space", "Enter", "Esc", "Shift", "Tab", "back", "close", "find"}
"""What is written in Latin letters in every language: the name of the game, keys, and buttons that show a picture."""


def test_a_russian_game_says_nothing_in_english(tmp_path, monkeypatch):
    """The month, a card, a call for help, the council: names, dates, motions and refusals too."""
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))
    game = Game.start("real-timeline", 3, {"KAZ": "person"}, bookmark="bloody-january")
    stage = Stage(lambda app: game_screen(app, game), size=(1600, 900), language="ru", reduced_motion=True)
    screen, english = stage.app.top, {}

    def read(where):
        stage.step(count=2)
        found = {text for text in stage.ui.texts() if {*LATIN.findall(text)} - SAME}
        english.update({text: where for text in found})

    read("a card")
    assert game.cabinet.take("the-airport-is-gone", "call") is None
    game.cabinet.close()
    while not screen.view.motions():
        game.advance(game.day + 1, answers=False)
    read("a beat")
    screen.beat = len(screen.round.beats)
    read("the council")
    stage.app.replace(screen := GameScreen(stage.app, game))
    for panel in ("history", "actions", ""):
        screenshot.open_place(screen, panel, "")
        read(panel or "the map")
    stage.app.close()
    i18n.choose("en")
    assert "\n".join(f"{where}: {text}" for text, where in english.items()) == ""


@pytest.mark.parametrize("world", ["fourteen-votes", "siberia"])
def test_choices_and_what_they_change_are_told_in_russian(in_russian, world):
    start = build(load(world))
    names, told = translated(start.names), []
    for name, event in start.scenario.events.items():
        if choice_in(event.do) is not None:
            choice = scripted_choice(start.space, start.setting, names, names.event(name), i18n.translate_term)
            told += [choice.title, choice.text, *(part for one in choice.answers for part in (one.title, one.text, *one.effects))]
    assert len(told) > 10 and [text for text in told if LATIN.search(text)] == []


def test_numbers_are_written_as_the_language_has_them():
    before = i18n.chosen["language"]
    try:
        i18n.chosen["language"] = "en"
        assert format_number(12345.6, 1) == "12,345.6"
        i18n.chosen["language"] = "ru"
        assert format_number(12345.6, 1) == "12\u00a0345,6"
    finally:
        i18n.chosen["language"] = before


@pytest.mark.parametrize("path", CATALOGUES, ids=lambda path: path.stem)
def test_the_law_of_the_handbook_has_the_same_clauses_in_every_language(path):
    def find_number(paragraph):
        return re.findall(r"^(?:\d+|PK|RR)\.\d+ ", paragraph)

    for paragraph in (paragraph for article in ARTICLES for paragraph in read_paragraphs(article)):
        assert find_number(paragraph) or not paragraph[0].isdigit(), "a continuation line was taken for a clause"
        assert find_number(translate(paragraph, path.stem, context="law")) == find_number(paragraph)


@pytest.mark.parametrize("path", CATALOGUES, ids=lambda path: path.stem)
def test_the_words_of_the_handbook_are_there_in_every_language(path):
    words = {translate(word, path.stem, context="glossary"): means for word, means in read_glossary().items()}
    assert len(words) == len(read_glossary())
    assert all(translate(means, path.stem, context="glossary").endswith(".") for means in words.values())


def test_troops_in_transit_are_labelled_in_the_current_language():
    game = Game.start("real-timeline", 7, {"KAZ": "person"})
    game.advance(date(2022, 1, 5), answers=False)
    stage = Stage(lambda app: GameScreen(app, game), reduced_motion=True)

    def labels(language):
        i18n.choose(language)
        return [one.detail for one in stage.app.top.ground.seen(stage.ui)[2].deployments]

    english, russian = [], []
    try:
        for _ in range(30):
            game.advance(game.day + 1, answers=False)
            stage.ui.instant += 60
            english += labels("en")
            russian += labels("ru")
    finally:
        i18n.choose("en")
        stage.app.close()
    assert all(any(part in label for label in english) for part in ("of the way · ", "of the way home", "Jan"))
    assert len(russian) == len(english) and [label for label in russian if LATIN.search(label)] == []


def test_the_tooltip_of_a_disabled_widget_is_translated(monkeypatch):
    stage = Stage(lambda app: GameScreen(app, Game.start("tutorial", 1, {"VAL": "person"})), language="ru")
    try:
        monkeypatch.setattr(stage.app.top, "draw", lambda ui: button(ui, "widget", Box(100, 100, 200, 30), "Да", reason="нет"))
        stage.step(count=2)
        stage.hover("widget", "нет", "закрепить")
        assert [text for text in stage.ui.texts() if {*LATIN.findall(text)} - SAME] == []
    finally:
        i18n.choose("en")
        stage.app.close()


def test_a_message_is_translated_by_its_template_and_arguments(in_russian):
    refusal = Refusal("Charter 12", Message("{} has a veto", "Russia"))
    assert refusal.text == "Russia has a veto (Charter 12)"
    assert i18n.translate_term(refusal.text) == "у России есть право вето (Устав 12)"


def test_text_that_only_resembles_a_message_is_left_alone(in_russian):
    assert i18n.translate_term("Trinidad and the Grenadines") == "Trinidad and the Grenadines"
    assert i18n.translate_term(Message("lobby {}", "Tom for Jerry")).endswith("Tom for Jerry")


def test_no_refusal_is_built_from_an_f_string():
    """An f-string loses its template, so the screens could not translate it."""
    nodes = [
        node
        for part in ("orders", "game")
        for path in (SOURCE / part).rglob("*.py")
        for node in ast.walk(ast.parse(path.read_bytes()))
    ]
    calls = [
        node for node in nodes if isinstance(node, ast.Call) and catalogue_update.called_name(node) in ("Refusal", "Message")
    ]
    assert len(calls) > 100
    assert [ast.unparse(call) for call in calls if any(isinstance(part, ast.JoinedStr) for part in call.args)] == []
