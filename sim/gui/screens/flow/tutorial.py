"""The ten-minute tutorial: a strip below the game with one lesson and one instruction, and a ring around the control to use.

The game is laid out above the strip, so the advice covers nothing. Nothing is locked, and the player can leave at any time.
"""

import math

from sim.game.core.players import PERSON
from sim.game.session import Game
from sim.gui.app import App
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import mix_colours, with_alpha
from sim.gui.kit.widgets import button
from sim.gui.map.marker_layout import shared
from sim.gui.screens.flow.featured_starts import TUTORIAL, tutorial_start
from sim.gui.screens.flow.protocols import TutorialHost
from sim.gui.screens.flow.tutorial_steps import LESSONS, NEXT, Advice, advice
from sim.gui.screens.summit.canvas import PAGE, Canvas
from sim.gui.settings import Settings, save_settings

STATE = "KGZ"
SEED = 4
"""Fixed, so that the manual describes the game that a newcomer sees. The advice does not depend on it."""
HEIGHT, MARGIN, TITLE_WIDTH, BUTTON_WIDTH = 78.0, 22.0, 150.0, 176.0
"""Lengths of the strip, in the page units of a `Canvas`."""
ARROW = 12.0
"""The radius of the arrow beside a marked control."""


def begin() -> Game:
    """Start the tutorial game."""
    return Game.start(TUTORIAL, SEED, {STATE: PERSON}, bookmark=tutorial_start().bookmark)


def resume_tutorial(settings: Settings, game: Game) -> "Tutorial | None":
    """Return a guide for a saved tutorial game, or None if the player left the tutorial or it is another game."""
    is_tutorial = game.setup.scenario == TUTORIAL and game.seats.people == (STATE,)
    return Tutorial() if is_tutorial and not settings.tutorial_done else None


def set_tutorial_done(app: App, is_done: bool) -> None:
    """Store whether saved tutorial games open without advice."""
    app.settings.tutorial_done = is_done
    if not app.headless:
        save_settings(app.settings)


class Tutorial:
    """The tutorial's guide."""

    def __init__(self) -> None:
        self.left = False
        self.advice = Advice(next(iter(LESSONS)), "")
        """The advice that is shown."""
        self.known: list[str] = []
        """The lessons shown so far, in order."""
        self.read: set[str] = set()
        """The lessons without an action that the player has dismissed."""
        self.pointing = ""
        """The control to press next, or "" while there is none."""

    def height(self, ui: Ui) -> float:
        """Return the strip's height in logical pixels."""
        return round(HEIGHT * min(ui.screen.w / PAGE[0], ui.screen.h / PAGE[1]))

    def keys(self, ui: Ui) -> None:
        """Let the key that goes on elsewhere also dismiss a lesson without an action."""
        if self.pointing == NEXT and ui.action("pause"):
            self.read.add(self.advice.lesson)

    def draw(self, ui: Ui, screen: TutorialHost, strip: Box) -> None:
        """Draw the present advice in the strip, and mark what it speaks of."""
        self.advice = now = advice(screen, self.read, self.advice.lesson)
        if now.lesson not in self.known:
            self.known.append(now.lesson)
        with ui.above_all():  # the strip stays in reach below a dialog
            self.draw_strip(Canvas(ui), screen, strip)
            level, boxes = ui.level, {target.id: target.box for target in ui.targets if target.level >= ui.level}
        self.pointing = next((id for id in now.controls if id in boxes), "")
        if (marked := boxes.get(now.subject or self.pointing)) is not None:
            ui.later(lambda: mark(ui, marked, level))

    def draw_strip(self, canvas: Canvas, screen: TutorialHost, strip: Box) -> None:
        """Draw the lesson's title at the left, its text above the instruction, and the buttons at the right."""
        c, now, box = canvas.colours, self.advice, Box(*(length / canvas.unit for length in strip))
        canvas.fill(box, mix_colours(c.bar, c.gold, 0.1))
        canvas.fill(box._replace(h=2), c.gold)
        canvas.ui.block("tutorial", strip)
        inner = box.inset(MARGIN, 7)
        buttons = inner._replace(x=inner.right - BUTTON_WIDTH, w=BUTTON_WIDTH, h=30)
        lesson, title = LESSONS[now.lesson], inner._replace(w=TITLE_WIDTH)
        step = translate("Lesson {n} of {all}", n=[*LESSONS].index(now.lesson) + 1, all=len(LESSONS))
        canvas.text(title._replace(h=20), step, 13, c.second)
        canvas.paragraph(title._replace(y=title.y + 21, h=44), lesson.title(), 17, c.gold, "bold")
        words = Box(title.right + 14, inner.y, buttons.x - title.right - 28, 41)
        canvas.paragraph(words, lesson.text(), 16, c.text)
        canvas.text(words._replace(y=words.bottom + 1, h=24), now.words, 16, c.gold, "medium")
        label, size = f"{translate('Next')} ({canvas.ui.hint('pause')})", round(15 * canvas.unit)
        if NEXT in now.controls and button(canvas.ui, NEXT, canvas.logical(buttons), label, primary=True, size=size):
            self.read.add(now.lesson)
        if canvas.button("tutorial.leave", buttons._replace(y=inner.bottom - 29), translate("Continue without advice")):
            self.left, self.pointing = True, ""
            set_tutorial_done(screen.app, True)


def mark(ui: Ui, target: Box, level: int) -> None:
    """Draw a gold ring around a control on modal level `level`, with an arrow that moves unless motion is reduced."""
    c = ui.colours
    swing = 0.0 if ui.theme.reduced_motion else 3.0 * math.sin(ui.now * 5.0)
    ring = Box(target.x - 4, target.y - 4, target.w + 8, target.h + 8)
    ui.box(ring, (255, 255, 255, 0), 9, c.gold, 2.6)
    ui.box(Box(ring.x - 3, ring.y - 3, ring.w + 6, ring.h + 6), (255, 255, 255, 0), 11, with_alpha(c.gold, 90), 2.0)
    icon, x, y, along, across = arrow_position(ui, ring, level)
    ui.circle(x + along * swing, y + across * swing, ARROW, c.panel)
    ui.icon(icon, x + along * swing, y + across * swing, 18, c.gold, centre=True)


def arrow_position(ui: Ui, ring: Box, level: int) -> tuple[str, float, float, int, int]:
    """Return the arrow's icon, centre and direction of motion, on the side where it covers the least."""
    x, y, off = ring.x + ring.w / 2, ring.y + ring.h / 2, ARROW + 4
    sides = (
        ("arrow-down", x, ring.y - off, 0, 1),
        ("arrow-up", x, ring.bottom + off, 0, 1),
        ("arrow-right", ring.x - off, y, 1, 0),
        ("arrow-left", ring.right + off, y, 1, 0),
    )
    near = ring.inset(-2 * ARROW - 8)
    beside = [found.box for found in ui.targets if found.level >= level and shared(found.box, near) > 0.0]
    others = [box for box in beside if shared(box, ring) < 0.5 * ring.w * ring.h]
    others += [note.box for note in ui.notes if note.kind == "text" and shared(note.box, near) > shared(note.box, ring)]

    def covered(side: tuple[str, float, float, int, int]) -> float:
        arrow = Box(side[1] - ARROW, side[2] - ARROW, 2 * ARROW, 2 * ARROW)
        outside = arrow.w * arrow.h - shared(arrow, ui.screen)
        return outside + sum(shared(arrow, other) for other in others)

    return min(sides, key=covered)


__all__ = ["STATE", "Tutorial", "begin"]
