"""A stage for tests: an app under the dummy driver, driven by real events, read as text."""

import time

import pygame

from sim.game.review import calendar_review
from sim.game.view import council
from sim.gui.app import App
from sim.gui.kit.core import Ui
from sim.gui.settings import Settings

council.BRANCHES = 8  # a forecast is only drawn here: how true it is, `tests/game` asks
calendar_review.MINISTERS_GAMES = 12

MODIFIERS = {"ctrl": pygame.KMOD_LCTRL, "shift": pygame.KMOD_LSHIFT, "alt": pygame.KMOD_LALT}


def presses(key: int, mod: int = 0, place: int = 0, letter: str = "") -> list[pygame.event.Event]:
    """A key that goes down and comes up again: what it says under the player's layout, and its place on the keyboard."""
    return [pygame.event.Event(kind, key=key, mod=mod, unicode=letter, scancode=place) for kind in (pygame.KEYDOWN, pygame.KEYUP)]


MOST_FRAMES = 500


class Stage:
    """An app whose frames are drawn by hand. Its player is asked at every turn of a fight, unless `nightly_orders` is False."""

    def __init__(self, screen=None, size=(1600, 900), **settings):
        self.app = App(size, headless=True, settings=Settings(**{"nightly_orders": True, **settings}))
        self.now = 10.0
        if screen is not None:
            self.app.push(screen(self.app) if callable(screen) else screen)
        self.step(count=3)

    @property
    def ui(self) -> Ui:
        return self.app.ui

    def frame(self, events=(), seconds=1 / 60):
        """One frame, and no more."""
        self.now += seconds
        self.app.frame(list(events), self.now)

    def step(self, events=(), count=1, seconds=1 / 60):
        """Some frames, and as many more as it takes until all has come up: large things do so piece by piece."""
        for place in range(count):
            self.frame(events if place == 0 else (), seconds)
        for _ in range(MOST_FRAMES):
            if not self.ui.layers.is_coming:
                return
            self.frame()
        raise AssertionError(f"the screen never finishes appearing:\n{self.ui.dump()}")

    def until(self, reached, seconds=900):
        """Draw frames until what a thread beside the screen does has been taken up; the bound only ends a test that hangs."""
        end = time.monotonic() + seconds
        while not reached():
            assert time.monotonic() < end, f"never reached:\n{self.ui.dump()}"
            self.step()
            time.sleep(0.05)  # frames that nobody waits for would slow down the thread that is waited for
        self.step(count=2)

    def key(self, written: str):
        self.now = max(self.now, self.ui.deaf_until)  # as a player who sees what has come up
        *modifiers, name = written.split("+")
        mod = 0
        for word in modifiers:
            mod |= MODIFIERS[word]
        self.step(presses(pygame.key.key_code(name), mod))
        self.step()

    def write(self, text: str):
        self.step([pygame.event.Event(pygame.TEXTINPUT, text=text)])
        self.step()

    def point(self, x, y, seconds=0.6):
        s = self.ui.theme.scale
        self.step([pygame.event.Event(pygame.MOUSEMOTION, pos=(x * s, y * s), rel=(0, 0), buttons=(0, 0, 0))])
        self.step(seconds=seconds)
        self.step()

    def hover(self, id: str, *words: str, seconds=900):
        """Rest the pointer on a widget until its tooltip says all the words; follow it where a forecast moves the page."""
        end = time.monotonic() + seconds
        while not all(map(self.has, words)):
            assert time.monotonic() < end, f"{id} never said {words}:\n{self.ui.dump()}"
            box = self.ui.place_of(id)
            if box is not None:
                self.point(*box.centre)

    def click(self, id: str, button=1):
        box = self.ui.place_of(id)
        assert box is not None and box.w > 0 and box.h > 0, f"{id} is not on the screen:\n{self.ui.dump()}"
        self.click_at(*box.centre, button=button)

    def click_at(self, x, y, button=1):
        s = self.ui.theme.scale
        self.now = max(self.now, self.ui.deaf_until)
        pos = (int(x * s), int(y * s))
        self.step([pygame.event.Event(pygame.MOUSEMOTION, pos=pos, rel=(0, 0), buttons=(0, 0, 0))])
        self.step([pygame.event.Event(pygame.MOUSEBUTTONDOWN, pos=pos, button=button)])
        self.step([pygame.event.Event(pygame.MOUSEBUTTONUP, pos=pos, button=button)])
        self.step(count=2, seconds=0.5)

    def has(self, text: str) -> bool:
        return any(text in said for said in self.ui.texts())

    def note(self, id: str):
        found = [note for note in self.ui.notes if note.id == id]
        assert found, f"{id} is not on the screen:\n{self.ui.dump()}"
        return found[-1]

    def shot(self, path):
        pygame.image.save(self.app.surface, str(path))
