"""The council scene in tests: its limits on words, numbers and type, and the way through a game."""

import re

import numpy as np
import pygame
import pytest
from gui.stage import Stage

from sim.game.turns.questions import PASS
from sim.gui.kit.painter import CUT
from sim.gui.map.render import Picture
from sim.gui.screens.flow.routes import game_screen
from sim.gui.screens.scene import backdrop

MOST_WORDS, MOST_NUMBERS, LEAST_LINE = 160, 16, 18.0
"""A line of type of 14 pixels is 18 high."""
MOST_IN_WAR = 32
"""The numbers on the screen of a fight, where each force and each sender has its own."""
MOST_IN_CAMPAIGN = 200, 24
"""The words and numbers of a campaign's screens. A summit has three proposals, with a forecast and a chance each."""


def assert_readable(stage):
    notes = [note for note in stage.ui.notes if note.kind == "text"]
    text = " ".join(note.text for note in notes)
    is_campaign = stage.ui.place_of("play.gauge.tokens") or stage.ui.place_of("ending.0.0")
    words, numbers = MOST_IN_CAMPAIGN if is_campaign else (MOST_WORDS, MOST_NUMBERS)
    assert len(re.findall(r"[^\W\d_][\w'’-]*", text)) <= words, text
    assert len(re.findall(r"\d+(?:[.,\xa0]\d+)*", text)) <= (MOST_IN_WAR if stage.ui.place_of("war.race.0") else numbers), text
    spoilt = [
        note for note in notes if note.state == CUT or note.box.h < LEAST_LINE or note.box.within(stage.ui.screen) != note.box
    ]
    assert not spoilt, [note.text for note in spoilt]
    cores = [note.box.inset(1.0, 4.0) for note in notes]
    assert not [notes[i].text for i, a in enumerate(cores) for b in cores[:i] if a.common(b).w and a.common(b).h]


def blank_map(view, camera, density):
    size = camera.wide, camera.high
    return Picture(camera, view.ground, pygame.Surface(size), np.zeros(size, np.int16))


@pytest.fixture(autouse=True)
def blank_maps(monkeypatch, tmp_path):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))
    monkeypatch.setattr(backdrop, "render_view", blank_map)


def skip_background_work(monkeypatch):
    """For a test that reads years of questions: write no autosaves, and do not replay the game for its ending's comparison."""
    monkeypatch.setattr("sim.gui.save_slots.autosaved", lambda moment: "")
    monkeypatch.setattr("sim.gui.screens.flow.ending.Ending._compare", lambda ending: None)


def seated(game, is_loaded=False, **settings):
    settings = {"reduced_motion": True, "nightly_orders": False, **settings}
    stage = Stage(lambda app: game_screen(app, game, is_loaded), (1280, 720), **settings)
    return stage, stage.app.stack[0]


def to_the_question(stage, screen, check=assert_readable):
    """Take the seat that is asked and continue through the beats by keyboard. Return them."""
    stage.step()
    if screen.view.handing is not None:
        stage.click("handover.go")
    beats = []
    while stage.app.top is screen and screen.beat < len(screen.round.beats):
        beats.append(screen.round.beats[screen.beat])
        check(stage)
        stage.key("space")
    return beats


def prompts(stage, screen, check=assert_readable):
    """Yield each prompt of a game. One that the caller does not answer is left to ministers."""
    while to_the_question(stage, screen, check) is not None and stage.app.top is screen:
        shown = screen.round
        yield shown.prompt
        if screen.round is shown:
            screen.answer(PASS)


def to_the_kind(stage, screen, kind):
    return next(prompt for prompt in prompts(stage, screen) if prompt.question.kind == kind)
