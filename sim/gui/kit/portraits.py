"""Draw cached portraits.

Screens refer to a portrait by a string: the name of a speaker in `assets/portraits/people.yaml`, or a `face_key`.
"""

import pygame

from sim.gui.kit.core import Ui
from sim.gui.kit.portrait_drawing import EXPRESSIONS, Mood, portrait_asset, render_bust, render_portrait
from sim.gui.kit.theme import Colour, mix_colours
from sim.scenario.models.portraits import PortraitEntry

SMALL = 72.0
"""The size up to which a face is a close-up. These sizes share one drawing, since the council's rows change their height."""


def face_key(person: PortraitEntry, mood: Mood = "neutral") -> str:
    """Return the string that fully describes the portrait of a `person` in a `mood`.

    Raises:
        ValueError: The mood is unknown.
    """
    if mood not in EXPRESSIONS:
        raise ValueError(f"unknown mood {mood!r}; use one of {', '.join(EXPRESSIONS)}")
    return f"{mood}:{person.model_dump_json(exclude_defaults=True)}"


def read_face(face: str) -> tuple[PortraitEntry, Mood]:
    """Return the person and mood of a `face_key` or a speaker's name. Raises KeyError if `face` is neither."""
    name, _, features = face.partition(":")
    if name in EXPRESSIONS:
        return PortraitEntry.model_validate_json(features), name
    return PortraitEntry(**portrait_asset("people")["speakers"][face]), "neutral"


def portrait(face: str, hue: Colour, size: int, is_close: bool = False) -> pygame.Surface:
    """Render a `face` with the other arguments of `render_portrait`. Raises KeyError for an unknown speaker."""
    return render_portrait(*read_face(face), hue, size, is_close)


def draw_bust(ui: Ui, face: str, x: float, y: float, size: float) -> None:
    """Draw a person without a background. (`x`, `y`) is the top left corner."""
    side = max(1, ui.px(size))
    ui.put(ui.cache.get(("bust", face, side), lambda: render_bust(*read_face(face), ui.colours.blue, side)), x, y)


def draw_face(ui: Ui, face: str, hue: Colour, x: float, y: float, size: float, flag: str = "") -> None:
    """Draw a portrait with a coloured ring and, optionally, a flag at the shoulder. (`x`, `y`) is the top left corner."""
    side = max(1, ui.px(size))

    def render() -> pygame.Surface:
        if size > SMALL:
            return portrait(face, hue, side)
        shared = ui.cache.get(("close face", face, hue, ui.px(SMALL)), lambda: portrait(face, hue, ui.px(SMALL), True))
        return pygame.transform.smoothscale(shared, (side, side))

    ui.put(ui.cache.get(("face", face, hue, side, size > SMALL), render), x, y)
    ui.circle(x + size / 2, y + size / 2, size / 2, mix_colours(ui.colours.panel, hue, 0.75), 1.6)
    if flag:
        high = max(11.0, size * 0.2)
        ui.flag(flag, x + size * 0.74, y + size - high * 1.05, high)
