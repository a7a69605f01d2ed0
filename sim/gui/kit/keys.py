"""Key bindings: named actions with configurable keys.

Two actions on one key are a conflict.

A key is written as `space`, `ctrl+s`, `shift+tab` or `f1`, with modifiers in the order ctrl, alt, shift. Character keys are named
by physical position: `l` is the key labelled L on a US keyboard, whatever it types in the player's layout. Shortcuts therefore
work in every layout, and `layout_labels` gives the labels to display.
"""

from collections.abc import Mapping
from functools import cache
from typing import Any, NamedTuple

import pygame


class KeyAction(NamedTuple):
    """An action with its default key. With `repeats`, it repeats while the key is held."""

    name: str
    group: str
    title: str
    key: str
    repeats: bool = False


ACTIONS: tuple[KeyAction, ...] = (
    KeyAction("pause", "Time", "Pause or resume", "space"),
    KeyAction("slower", "Time", "Slower, or a month back on the map", "[", True),
    KeyAction("faster", "Time", "Faster, or a month forward on the map", "]", True),
    KeyAction("step_day", "Time", "Next day", ".", True),
    KeyAction("step_event", "Time", "Next crisis", "n"),
    KeyAction("mode_1", "Map", "Map mode: membership", "f1"),
    KeyAction("mode_2", "Map", "Map mode: threat", "f2"),
    KeyAction("mode_3", "Map", "Map mode: forces", "f3"),
    KeyAction("mode_4", "Map", "Map mode: relations", "f4"),
    KeyAction("mode_5", "Map", "Map mode: opinion", "f5"),
    KeyAction("mode_6", "Map", "Map mode: economy", "f6"),
    KeyAction("pan_left", "Map", "Move left", "a", True),
    KeyAction("pan_right", "Map", "Move right", "d", True),
    KeyAction("pan_up", "Map", "Move up", "w", True),
    KeyAction("pan_down", "Map", "Move down", "s", True),
    KeyAction("zoom_in", "Map", "Zoom in", "=", True),
    KeyAction("zoom_out", "Map", "Zoom out", "-", True),
    KeyAction("home", "Map", "Go to the capital", "home"),
    KeyAction("minimap", "Map", "The full map", "m"),
    KeyAction("council", "Panels", "The next vote", "c"),
    KeyAction("convoys", "Panels", "Convoys", "y"),
    KeyAction("diplomacy", "Panels", "Diplomacy", "p"),
    KeyAction("organisation_panel", "Panels", "Organisation", "u"),
    KeyAction("state", "Panels", "Your state", "v"),
    KeyAction("actions", "Panels", "Government actions", "i"),
    KeyAction("ledger", "Panels", "Ledger of all states", "l"),
    KeyAction("charts", "Panels", "Charts", "g"),
    KeyAction("votes", "Panels", "History", "k"),
    KeyAction("timeline_tree", "Panels", "Timeline branches", "b"),
    KeyAction("handbook", "Panels", "Handbook", "h"),
    KeyAction("search", "Panels", "Search the history", "f"),
    KeyAction("quick_save", "Game", "Quick save", "f11"),
    KeyAction("quick_load", "Game", "Quick load", "f12"),
    KeyAction("menu", "Game", "Close or menu", "escape"),
    KeyAction("full_screen", "Game", "Full screen", "alt+return"),
    KeyAction("hide", "Game", "Hide all panels", "ctrl+f9"),
    KeyAction("pin", "Game", "Pin the tooltip", "left shift"),
)

BY_NAME = {action.name: action for action in ACTIONS}
SECOND_KEYS = {"quick_save": "ctrl+s", "quick_load": "ctrl+l"}
"""Additional keys for actions whose usual key may not reach the game: macOS takes F11 to show the desktop, and laptops
put F11 and F12 behind Fn. The Command key counts as Ctrl."""


PLACES = dict(enumerate("abcdefghijklmnopqrstuvwxyz1234567890", 4)) | dict(
    enumerate(("-", "=", "[", "]", "\\", "#", ";", "'", "`", ",", ".", "/"), 45)
) | {100: "<"}  # fmt: skip
"""The US labels of the character keys, by SDL (USB) scancode.

`#` and `<` exist only on European keyboards, next to Enter and the left Shift.
"""
DIGITS = "1234567890"
"""Digits are on the top row of every keyboard, though shifted on French ones."""
LETTERS = (range(0x21, 0x590), range(0x5D0, 0x6D6), range(0x900, 0x1100), range(0x1E00, 0x2000))
"""Unicode ranges that appear on keys: Latin to Armenian, Hebrew and Arabic, Indic scripts to Georgian, and Vietnamese."""
MODIFIERS = ("ctrl", pygame.KMOD_CTRL | pygame.KMOD_META), ("alt", pygame.KMOD_ALT), ("shift", pygame.KMOD_SHIFT)
SHOWN = {"return": "Enter", "escape": "Esc", "space": "Space", "left shift": "Shift"}


def is_command(modifiers: int) -> bool:
    """Return whether the modifiers make a key a command that types nothing: Ctrl without Alt (together they are AltGr)."""
    return bool(modifiers & (pygame.KMOD_CTRL | pygame.KMOD_META)) and not modifiers & (pygame.KMOD_ALT | pygame.KMOD_MODE)


def key_name(event: pygame.event.Event) -> str:
    """Return a key event's name, by position for character keys. Without a scancode (remote desktops), use its letter."""
    return with_modifiers(event, PLACES.get(getattr(event, "scancode", 0)) or pygame.key.name(event.key).lower())


def command_name(event: pygame.event.Event) -> str:
    """Return a key event's name as an editing command, such as `ctrl+v`: by letter if it is Latin, otherwise by position."""
    latin = ord("a") <= event.key <= ord("z")
    return with_modifiers(event, chr(event.key)) if latin else key_name(event)


def with_modifiers(event: pygame.event.Event, name: str) -> str:
    """The name of a key with the modifiers that are held."""
    held = getattr(event, "mod", 0)
    return "+".join([*(word for word, mask in MODIFIERS if held & mask and word not in name), name])


def place_of(event: pygame.event.Event) -> int:
    """Return an id for tracking a held key: its scancode, or its negated key code if it has none."""
    return int(getattr(event, "scancode", 0)) or -int(event.key)


@cache
def layout_labels() -> dict[str, str]:
    """Return the player's key labels that differ from the US labels in `PLACES`.

    Needs an open window.

    The result is cached; call `layout_labels.cache_clear` after a layout change. pygame maps a letter to its scancode when
    indexing the pressed-keys record, so a record in which each entry holds its own index reveals that scancode.
    """
    places: Any = type(pygame.key.get_pressed())
    places = places(range(512))
    found: dict[str, str] = {}
    for letter in (chr(code) for codes in LETTERS for code in codes):
        place = PLACES.get(places[ord(letter)], "")
        if place and place != letter and place not in DIGITS:
            found.setdefault(place, letter)
    return found


def key_label(key: str, own: Mapping[str, str] | None = None) -> str:
    """Return a key's display label, using the layout's labels in `own`."""
    parts: list[str] = []
    name = key
    while (word := name.partition("+")[0]) in ("ctrl", "alt", "shift"):
        parts, name = [*parts, part_label(word)], name[len(word) + 1 :]
    return "+".join([*parts, part_label((own or {}).get(name, name))])


def part_label(part: str) -> str:
    """Return the label of one part of a key combination, capitalised if its script has a single capital for it."""
    if part in SHOWN:
        return SHOWN[part]
    if len(part) == 1:
        return part.title() if len(part.title()) == 1 else part
    return part.upper() if len(part) < 4 else part.capitalize()


class KeyMap:
    """The mapping from actions to keys."""

    def __init__(self, changed: Mapping[str, str] | None = None, own: Mapping[str, str] | None = None) -> None:
        """Combine the default keys with the player's changes, ignoring unknown actions. `own` is the result of
        `layout_labels`."""
        self.keys = {action.name: action.key for action in ACTIONS}
        self.keys.update({name: key for name, key in (changed or {}).items() if name in BY_NAME})
        self.own = dict(own or {})

    def key(self, action: str) -> str:
        """The key of an action."""
        return self.keys.get(action, "")

    def second_key(self, action: str) -> str:
        """Return the additional key of an action, or "" if it has none or the player has assigned that key to an action."""
        key = SECOND_KEYS.get(action, "")
        return key if key and key not in self.keys.values() else ""

    def label(self, key: str) -> str:
        """Return a key's display label for the player's layout."""
        return key_label(key, self.own)

    def conflicts(self) -> dict[str, list[str]]:
        """Return the keys bound to several actions, with those actions."""
        held: dict[str, list[str]] = {}
        for name, key in self.keys.items():
            if key:
                held.setdefault(key, []).append(name)
        return {key: names for key, names in held.items() if len(names) > 1}

    def changed(self) -> dict[str, str]:
        """Return the bindings that differ from the defaults."""
        return {name: key for name, key in self.keys.items() if key != BY_NAME[name].key}
