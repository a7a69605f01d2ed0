"""Screenshots of the tutorial, which is played by clicking what it highlights."""

import pygame

from sim.gui.app import App
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.flow.tutorial import Tutorial, begin
from sim.gui.screens.flow.tutorial_steps import FORMER_LESSONS, LESSONS
from sim.utils.deprecation import warn_deprecated


def tutorial_step(app: App, wanted: str) -> App:
    """Follow the tutorial's prompts until the advice `wanted` first appears."""
    if wanted.isdecimal() and int(wanted) >= 1:  # the first release numbered its steps, and had more of them
        number, wanted = wanted, [*LESSONS][min(int(wanted), len(LESSONS)) - 1]
        warn_deprecated(f"`--panel tutorial:{number}`", f"use `--panel tutorial:{wanted}`")
    if wanted in FORMER_LESSONS:
        former, wanted = wanted, FORMER_LESSONS[wanted]
        warn_deprecated(f"`--panel tutorial:{former}`", f"use `--panel tutorial:{wanted}`")
    if wanted not in LESSONS:
        raise ValueError(f"the tutorial has no advice {wanted!r}; it has {', '.join(LESSONS)}")
    tutorial = Tutorial()
    screen = GameScreen(app, begin(), tutorial)
    app.push(screen)
    while wanted not in tutorial.known:
        if screen.view.game.is_over:
            raise ValueError(f"the tutorial ended without the advice {wanted!r}; it gave {', '.join(tutorial.known)}")
        follow(app, screen, wanted)
    app.frame([pygame.event.Event(pygame.MOUSEMOTION, pos=(0, 0), rel=(0, 0), buttons=(0, 0, 0))], app.now + 1.0)
    app.settle(2)
    screen.ground.wait()
    app.settle(3)
    return app


def follow(app: App, screen: GameScreen, wanted: str) -> None:
    """Click the widget that the tutorial highlights, or wait briefly if there is none. Do not click once `wanted` is shown."""
    tutorial = screen.tutorial
    app.frame([], app.now + 0.1)
    place = app.ui.place_of(tutorial.pointing) if tutorial is not None and tutorial.pointing else None
    if place is None or (tutorial is not None and wanted in tutorial.known):
        return
    at = tuple(round(one * app.ui.theme.scale) for one in place.centre)
    app.frame([pygame.event.Event(pygame.MOUSEMOTION, pos=at, rel=(0, 0), buttons=(0, 0, 0))], app.now + 0.1)
    for kind in (pygame.MOUSEBUTTONDOWN, pygame.MOUSEBUTTONUP):
        app.frame([pygame.event.Event(kind, pos=at, button=1)], app.now + 0.1)
    app.frame([], app.now + 0.5)
