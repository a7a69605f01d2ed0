"""Per-frame mouse and keyboard input: clicks, drags, typed text, and the focus that Tab and the arrow keys move.

Input is resolved against the previous frame: the last widget drawn is on top, and widgets below a dialog are unreachable.
"""

import math
from typing import NamedTuple

import pygame

from sim.gui.kit.boxes import Box
from sim.gui.kit.keys import command_name, is_command, key_name, place_of
from sim.gui.kit.painter import Painter
from sim.gui.kit.theme import Theme

DOUBLE = 0.35
"""Seconds between two clicks that count as a double click."""
ARROWS = {"left": (-1, 0), "right": (1, 0), "up": (0, -1), "down": (0, 1)}


class Target(NamedTuple):
    """A widget's hit area, as registered in a frame."""

    id: str
    box: Box
    focusable: bool
    level: int
    keeps: str
    whole: Box
    group: str = ""
    default: bool = False


class Key(NamedTuple):
    """An unhandled key press: its shortcut name, its editing command name, and whether it is an auto-repeat."""

    name: str
    command: str
    repeats: bool


class Input(Painter):
    """The pointer and keyboard input since the last frame."""

    def __init__(self, surface: pygame.Surface, theme: Theme) -> None:
        super().__init__(surface, theme)
        self.seen: list[Target] = []
        self.top_level = 0
        self.place = (-1.0, -1.0)
        self.held: str | None = None
        self.held_before: str | None = None
        self.held_at = (0.0, 0.0)
        self.focus: str | None = None
        self.focus_shown = False
        self.clicks: dict[str, str] = {}
        self.pressed_keys: list[Key] = []
        self.held_keys: set[int] = set()
        self.commanding = False  # Ctrl is held; some layouts, such as Russian, still send a letter
        self.letters = ""
        self.composing = self.composing_before = ""
        """The unconfirmed text of an input method, as for Chinese or Japanese, in this frame and in the previous one."""
        self.turned = 0.0
        self.dragged: dict[str, tuple[float, float]] = {}
        self.free_press: list[tuple[int, tuple[float, float]]] = []
        self.instant = 0.0
        self.deaf_until = -1.0
        """Clicks, digits and Enter are ignored until this time, because something opened automatically and they were meant for
        the previous view.
        """
        self._deaf_height = math.inf
        self.last_click = ("", -1.0)
        self.last_press: tuple[str, float, tuple[float, float]] = ("", -1.0, (0.0, 0.0))

    def ignore_input(self, seconds: float, foot: float = math.inf) -> None:
        """For some seconds, ignore digits, Enter, and clicks within `foot` points of the bottom edge (by default, all clicks)."""
        self.deaf_until, self._deaf_height = self.instant + seconds, foot

    def accept_input(self) -> None:
        """Stop ignoring input: the player has opened something on purpose, so the next click is meant for that."""
        self.deaf_until = -1.0

    def listen(self, event: pygame.event.Event) -> None:
        """Process one event."""
        kind = event.type
        if kind in (pygame.MOUSEMOTION, pygame.MOUSEBUTTONDOWN, pygame.MOUSEBUTTONUP):
            before = self.place
            self.place = (event.pos[0] / self.theme.scale, event.pos[1] / self.theme.scale)
            if kind == pygame.MOUSEMOTION:
                self.moved(before)
            elif kind == pygame.MOUSEBUTTONDOWN:
                self.pressed(event.button)
            else:
                self.released(event.button)
        elif kind == pygame.MOUSEWHEEL:
            self.turned += float(getattr(event, "precise_y", event.y))
        elif kind == pygame.TEXTINPUT:
            self.letters += "" if self.commanding else event.text
            self.composing = ""
        elif kind == pygame.TEXTEDITING:
            self.composing = event.text
        elif kind == pygame.KEYDOWN:
            self.commanding = is_command(event.mod)
            self.key_down(event)
        elif kind == pygame.KEYUP:
            self.commanding = False
            self.held_keys.discard(place_of(event))
        elif kind == pygame.WINDOWFOCUSLOST:
            self.held_keys.clear()

    def moved(self, before: tuple[float, float]) -> None:
        """Handle pointer motion by dragging the held widget."""
        if self.held is not None:
            dx, dy = self.dragged.get(self.held, (0.0, 0.0))
            self.dragged[self.held] = (dx + self.place[0] - before[0], dy + self.place[1] - before[1])

    def pressed(self, button: int) -> None:
        """Handle a mouse button press."""
        if self.instant < self.deaf_until and self.screen.h - self.place[1] <= self._deaf_height:
            return
        found = self.under(self.place)
        if button == 1:
            self.held, self.held_at = found, self.place
            target = self.target(found)
            self.focus = found if target is not None and target.focusable else None
            self.focus_shown = False
        elif button == 3 and found is not None:
            self.clicks[found] = "right"
        if found is None:
            self.free_press.append((button, self.place))

    def released(self, button: int) -> None:
        """Handle a mouse button release. It is a click if the press was on the same widget."""
        if button != 1:
            return
        if self.held is not None and self.under(self.place) == self.held and not self.slipped(self.held):
            self.click(self.held)
        self.held = None

    def slipped(self, id: str) -> bool:
        """Return whether a different widget appeared under the still pointer in a double click, making the click unintended."""
        name, when, place = self.last_press
        self.last_press = (id, self.instant, self.place)
        return name != id and place == self.place and self.instant - when <= DOUBLE

    def click(self, id: str) -> None:
        """Record a click or double click."""
        name, when = self.last_click
        double = name == id and self.instant - when <= DOUBLE
        self.clicks[id] = "double" if double else "click"
        self.last_click = ("", -1.0) if double else (id, self.instant)

    def key_down(self, event: pygame.event.Event) -> None:
        """Handle focus keys and Enter, and queue all other keys for the widgets. A held Enter activates only once."""
        name, place = key_name(event), place_of(event)
        repeats = place in self.held_keys
        self.held_keys.add(place)
        target = self.target(self.focus)
        keeps = target.keeps if target is not None else ""
        if name in ("tab", "shift+tab"):
            self.step_focus(-1 if name == "shift+tab" else 1)
        elif name in ARROWS and target is not None and self.focus_shown and "arrows" not in keeps:
            self.reach(target, *ARROWS[name])
        elif name in ("return", "enter") and "text" not in keeps and (pressed := self.default or target) is not None:
            if not repeats and self.instant >= self.deaf_until:
                self.focus_shown = self.focus_shown or pressed is target
                self.clicks[pressed.id] = "click"
        elif not name.isdigit() or self.instant >= self.deaf_until:
            self.pressed_keys.append(Key(name, command_name(event), repeats))

    # -- hit testing and focus --
    def under(self, point: tuple[float, float]) -> str | None:
        """Return the id of the topmost widget at a point in the previous frame, ignoring those below an open dialog."""
        for target in reversed(self.seen):
            if target.level == self.top_level and target.box.contains(point):
                return target.id
        return None

    def target(self, id: str | None) -> Target | None:
        """Return the previous frame's target with this id, if it is on the top level."""
        if id is None:
            return None
        return next((target for target in self.seen if target.id == id and target.level == self.top_level), None)

    @property
    def default(self) -> Target | None:
        """The widget that Enter activates unless the keyboard has focused another. Clicking a widget does not change it."""
        if self.focus is not None and self.focus_shown:
            return None
        return next((target for target in self.seen if target.default and target.level == self.top_level), None)

    def ring(self) -> list[Target]:
        """Return the focusable widgets in drawing order."""
        return [target for target in self.seen if target.focusable and target.level == self.top_level]

    def stops(self) -> list[Target]:
        """Return the Tab stops, with one widget per group: the focused one, or else the first."""
        here = self.target(self.focus)
        stops, groups, known = [], set(), set()
        for target in self.ring():
            if target.id in known or (target.group and target.group in groups):
                continue
            known.add(target.id)
            if target.group:
                groups.add(target.group)
                target = here if here is not None and here.group == target.group else target
            stops.append(target)
        return stops

    def step_focus(self, by: int) -> None:
        """Move the focus to the next or previous Tab stop. A list is one stop; the arrow keys move within it."""
        ring = self.stops()
        if not ring:
            return
        places = [place for place, target in enumerate(ring) if target.id == self.focus]
        place = (places[0] + by) % len(ring) if places else (0 if by > 0 else len(ring) - 1)
        self.focus, self.focus_shown = ring[place].id, True

    def reach(self, start: Target, right: int, down: int) -> None:
        """Move the focus to the nearest widget in a direction."""
        x, y = start.box.centre

        def distance(target: Target) -> float:
            dx, dy = target.box.centre[0] - x, target.box.centre[1] - y
            along, across = dx * right + dy * down, dx * down + dy * right
            return along + 2.5 * abs(across) if along > 1.0 else float("inf")

        best = min(self.ring(), key=distance, default=None)
        if best is not None and distance(best) < float("inf"):
            self.focus, self.focus_shown = best.id, True
