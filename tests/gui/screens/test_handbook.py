"""The handbook's glossary uses the names on screen, and takes its numbers from the rules."""

import re

import pytest

from sim.game.session import Game
from sim.gui.app import App
from sim.gui.i18n import choose, translate
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.inspectors.handbook import rule_numbers, translate_glossary
from sim.gui.settings import Settings
from sim.utils.language.translation import languages
from sim.utils.placeholders import PLACEHOLDER

ON_SCREEN = (
    "Threat",
    "Home",
    "Chance of help",
    "Influence",
    "Money",
    "Cohesion",
    "Readiness",
    "Credibility",
    "Opinion",
    "Tension",
    "Ledger",
)
SCALE = {"0", "50"}
"""Points of the meters' scale, which are the only numbers that the text may spell out."""


@pytest.fixture
def app():
    app = App((1280, 720), headless=True, settings=Settings(reduced_motion=True))
    yield app
    app.close()
    choose("en")


def test_the_numbers_are_those_of_the_game_that_is_played(app):
    overrides = ("parameters.influence_regain=60", "parameters.deal_months=7")
    screen = GameScreen(app, Game.start("tutorial", 1, {"VAL": "person"}, overrides=overrides))
    app.push(screen)
    screen.view.open("handbook")
    for search, expected in (("lobbying and deals", "about 5 a month"), ("resents a breach", "usually for 7 months")):
        app.ui.memory["handbook.words"] = search
        app.settle(2)
        assert expected in " ".join(app.ui.texts())
    for language in languages():
        choose(language)
        texts = " ".join(entry.means for entry in translate_glossary({}))
        assert set(PLACEHOLDER.findall(texts)) == set(rule_numbers(screen.view))
        assert set(re.findall(r"\d+", texts)) <= SCALE


@pytest.mark.parametrize("language", languages())
def test_each_quantity_on_screen_has_an_entry_of_the_same_name(language):
    choose(language)
    try:
        assert {translate(name) for name in ON_SCREEN} <= {entry.word for entry in translate_glossary({})}
    finally:
        choose("en")
