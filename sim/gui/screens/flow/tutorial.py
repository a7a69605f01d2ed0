"""The ten-minute tutorial: a small card with one piece of advice, and a highlight on the relevant control.

The player can leave it at any time. Nothing is locked: after a different action, the advice adapts to the new situation.
"""

import math

from sim.game.session import Game
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import with_alpha
from sim.gui.kit.widgets import button
from sim.gui.map.marker_layout import shared
from sim.gui.screens.flow.protocols import TutorialHost
from sim.gui.screens.flow.tutorial_steps import BOOKMARK, PIECES, SCENARIO, SEED, STATE, Advice, advice
from sim.gui.settings import Settings, save_settings

WIDE, NARROW = 400.0, 330.0
GAP = 10.0
ARROW = 12.0
"""The radius of the arrow beside a marked control."""
IN_THE_WAY = (
    "event", "count", "decision", "table.month", "table.aims", "operations.places", "operations.coming", "operations.orders",
)  # fmt: skip
"""Ids of the widgets that the advice card avoids."""


def begin() -> Game:
    """Start the tutorial game."""
    return Game.start(SCENARIO, SEED, {STATE: "person"}, bookmark=BOOKMARK)


def is_first_quarter(game: Game) -> bool:
    """Whether a game is the tutorial's."""
    return (game.setup.scenario, game.setup.bookmark) == (SCENARIO, BOOKMARK)


def resume_tutorial(settings: Settings, game: Game) -> "Tutorial | None":
    """Return a guide for a saved tutorial game, or None if the player left the tutorial or it is another game."""
    return Tutorial() if is_first_quarter(game) and not settings.tutorial_done else None


class Tutorial:
    """The tutorial guide, which tracks the advice shown so far."""

    def __init__(self) -> None:
        self.left = False
        self.known: list[str] = []
        """The pieces of advice shown so far, in order. The last is the most recent."""
        self.pointing = ""
        """The control that is marked."""

    # -- a frame ------------------------------------------------------------------------------------------------------
    def draw(self, ui: Ui, screen: TutorialHost, free: Box) -> None:
        """Draw the current advice and highlight its control."""
        self.pointing = ""
        if self.left or screen.view.handing is not None:
            return
        now = advice(screen)
        if now is None:
            return
        if now.piece not in self.known:
            self.known.append(now.piece)
        target = self.target(ui, now.control)
        if screen.view.count is not None or screen.view.dialog is not None:
            with ui.modal():
                self.card(ui, screen, free, now, target)
        else:
            self.card(ui, screen, free, now, target)
        if target is not None:
            level = ui.level
            ui.later(lambda: mark(ui, target, level))

    def target(self, ui: Ui, control: str) -> Box | None:
        """Where the control is, None while it is not on the screen."""
        wanted = (control, "count.all") if control == "count.on" else (control,)
        for found in ui.targets:
            if found.id in wanted and found.level >= ui.level and found.box.w > 4 and found.box.h > 4:
                self.pointing = found.id
                return found.box
        return None

    def leave(self, screen: TutorialHost) -> None:
        """Continue the game without the guide."""
        self.left, screen.view.guided = True, False
        screen.app.settings.tutorial_done = True
        if not screen.app.headless:
            save_settings(screen.app.settings)

    # -- what is drawn ------------------------------------------------------------------------------------------------
    def card(self, ui: Ui, screen: TutorialHost, free: Box, now: Advice, target: Box | None) -> None:
        """Draw the card where it hides neither the control nor what one has to read."""
        c, piece = ui.colours, PIECES[now.piece]
        wide = WIDE if ui.screen.w >= 1200 else NARROW
        text = piece.text() if now.teaches else ""
        told = ui.paragraph_height(wide - 36, text, 15) if text else -8.0
        high = 100 + told + ui.paragraph_height(wide - 64, now.words, 16, "medium")
        others = [box for name in IN_THE_WAY if (box := ui.place_of(name)) is not None]
        others += [target.box.inset(-30) for target in ui.seen if target.id.startswith("operations.map.")]
        box = placed(free, ui.screen, wide, high, target, others)
        ui.panel(box, 10, 255, c.gold)
        ui.block("tutorial", box)
        ui.icon("graduation-cap", box.x + 18, box.y + 13, 20, c.gold)
        ui.text(box.x + 46, box.y + 9, piece.title(), 18, c.text, "bold", most=box.w - 110)
        ui.text(box.right - 18, box.y + 12, f"{len(self.known)} / {len(PIECES)}", 13, c.third, align="right")
        y = box.y + 40
        if text:
            y += ui.paragraph(Box(box.x + 18, y, box.w - 36, 400), text, 15, c.second) + 8
        ui.icon("arrow-right", box.x + 18, y + 3, 16, c.gold)
        ui.paragraph(Box(box.x + 44, y, box.w - 64, 200), now.words, 16, c.text, "medium")
        foot = Box(box.x + 10, box.bottom - 36, 190, 28)
        if button(ui, "tutorial.leave", foot, translate("Continue without advice"), size=13, quiet=True):
            self.leave(screen)


def placed(free: Box, screen: Box, wide: float, high: float, target: Box | None, others: list[Box]) -> Box:
    """Return the candidate position that covers least of the control and, after that, of the other content."""
    wide = min(wide, screen.w - 2 * GAP)
    middle = free.x + (free.w - wide) / 2
    left, right = free.x + GAP, free.right - wide - GAP
    low, top = free.bottom - high - GAP, free.y + GAP
    centre = free.y + (free.h - high) / 2
    places = [(middle, top), (left, centre), (left, low), (right, top), (right, centre), (right, low), (middle, low), (left, top)]

    def hidden(place: tuple[float, float]) -> float:
        box = Box(*place, wide, high)
        over = sum(shared(box, other) for other in others)
        return over + (20.0 * shared(box, target.inset(-24)) + 1e5 * (shared(box, target) > 0) if target is not None else 0.0)

    x, y = min(places, key=hidden)
    return Box(max(GAP, x), max(GAP, y), wide, high)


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
