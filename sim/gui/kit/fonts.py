"""Text rendering and measurement, with three weights of one font family and a fallback font.

IBM Plex Sans Condensed covers Latin and Cyrillic and has tabular figures; DejaVu Sans covers Armenian, Georgian, Arabic and
arrows. Characters missing from both appear as the missing-glyph box, so any text can be drawn.
"""

import re
from functools import cache, lru_cache

import pygame
import pygame.freetype

from sim.gui.kit.graphemes import clean_line, is_right_to_left, split_graphemes
from sim.gui.kit.theme import Colour
from sim.utils.asset_paths import asset

WEIGHTS = {"regular": "Regular", "medium": "Medium", "bold": "SemiBold"}
MAIN, FALLBACK = "IBMPlexSansCondensed-{}.woff", "DejaVuSans.ttf"
NO_LETTER = "\uffff"
SINGLE = re.compile("[ -~°±·×\u0410-\u044f\u0401\u0451–—‘’“”„…→−«»]+")
"""Matches left-to-right text without combining characters, in the Latin and Cyrillic alphabets."""


@lru_cache(maxsize=96)
def font(pixels: int, weight: str) -> pygame.font.Font:
    """Return the main font at a size in device pixels."""
    return pygame.font.Font(str(asset("fonts", MAIN.format(WEIGHTS[weight]))), pixels)


@lru_cache(maxsize=64)
def fallback(pixels: int, leftward: bool = False) -> pygame.font.Font:
    """Return the fallback font, slightly smaller to match the main font. `leftward` selects right-to-left layout."""
    found = pygame.font.Font(str(asset("fonts", FALLBACK)), max(6, round(pixels * 0.9)))
    if leftward:
        found.set_direction(pygame.DIRECTION_RTL)
        found.set_script("Arab")  # enables Arabic letter joining; Hebrew is unaffected
    return found


def font_of(part: str, has: bool, pixels: int, weight: str) -> pygame.font.Font:
    """Return the font for one of the runs returned by `runs`."""
    return font(pixels, weight) if has else fallback(pixels, is_right_to_left(part))


@lru_cache(maxsize=4096)
def has_glyph(letter: str) -> bool:
    """Return whether the main font has a glyph for a character."""
    plain = font(16, "regular")
    if plain.metrics(letter) != plain.metrics(NO_LETTER):
        return True
    if plain.size(letter)[0] == 0:
        return False
    white = (255, 255, 255)
    images = [pygame.image.tobytes(plain.render(one, True, white), "RGBA") for one in (letter, NO_LETTER)]
    return images[0] != images[1]


@cache
def can_draw(letter: str) -> bool:
    """Return whether either font has a character, or it needs no glyph. Unlike `has_glyph`, this needs no window."""
    return not letter.isprintable() or any(face.get_metrics(letter)[0] for face in _open_faces())


@cache
def _open_faces() -> tuple[pygame.freetype.Font, ...]:
    pygame.freetype.init()
    return tuple(pygame.freetype.Font(asset("fonts", name), 16) for name in (MAIN.format(WEIGHTS["regular"]), FALLBACK))


def runs(text: str) -> list[tuple[str, bool]]:
    """Split text into (run, uses the main font) pairs. Consecutive right-to-left words stay in one run."""
    if text and ((text.isascii() and text.isprintable()) or (SINGLE.fullmatch(text) and all(map(has_glyph, {*text} - {" "})))):
        return [(text, True)]
    parts: list[tuple[str, bool]] = []
    for letter in split_graphemes(clean_line(text)):
        has = letter == " " or all(has_glyph(character) for character in letter)
        if parts and parts[-1][1] == has:
            parts[-1] = (parts[-1][0] + letter, has)
        elif not has and len(parts) > 1 and parts[-1][0] == " " and is_right_to_left(letter) and is_right_to_left(parts[-2][0]):
            parts[-2:] = [(parts[-2][0] + " " + letter, has)]
        else:
            parts.append((letter, has))
    return parts


@lru_cache(maxsize=16384)
def width(text: str, pixels: int, weight: str = "regular") -> int:
    """Return the width of text in device pixels."""
    if text.isascii() and text.isprintable():
        return font(pixels, weight).size(text)[0]
    return sum(font_of(part, has, pixels, weight).size(part)[0] for part, has in runs(text))


def caret_x(text: str, place: int, pixels: int, weight: str = "regular") -> int:
    """Return the x offset, in device pixels, of a caret before the character at index `place`."""
    x = 0
    for part, has in runs(text):
        face = font_of(part, has, pixels, weight)
        wide = face.size(part)[0]
        if place <= len(part):
            before = face.size(part[:place])[0]
            return x + (wide - before if is_right_to_left(part) else before)
        place, x = place - len(part), x + wide
    return x


def render_text(text: str, pixels: int, weight: str, colour: Colour, spacing: int = 0) -> pygame.Surface:
    """Render text on a transparent surface, with `spacing` device pixels between letters."""
    spacing = 0 if is_right_to_left(text) else spacing  # single letters would lose their joins and their order
    pieces = [run for letter in split_graphemes(text) for run in runs(letter)] if spacing else runs(text)
    faces = [(part, font_of(part, has, pixels, weight)) for part, has in pieces]
    images = [face.render(part, True, colour) for part, face in faces if face.size(part)[0] > 0]
    high = font(pixels, weight).get_height()
    if len(images) == 1 and images[0].get_height() >= high:
        return images[0]
    wide = sum(image.get_width() for image in images) + spacing * max(0, len(images) - 1)
    surface = pygame.Surface((max(1, wide), max(1, high)), pygame.SRCALPHA)
    x = 0
    for image in images:
        surface.blit(image, (x, max(0, (high - image.get_height()) // 2)))
        x += image.get_width() + spacing
    return surface


@lru_cache(maxsize=4096)
def shortened(text: str, pixels: int, weight: str, most: int) -> str:
    """Return the text, truncated with an ellipsis if it is wider than `most` pixels."""
    if width(text, pixels, weight) <= most:
        return text
    low, high = 0, len(text)
    while low < high:
        middle = (low + high + 1) // 2
        if width(text[:middle].rstrip() + "…", pixels, weight) <= most:
            low = middle
        else:
            high = middle - 1
    return text[:low].rstrip() + "…"


@lru_cache(maxsize=2048)
def wrapped(text: str, pixels: int, weight: str, most: int) -> tuple[str, ...]:
    """Wrap text to `most` pixels. Overlong words are truncated, and a number stays on the line of its per cent sign."""
    lines: list[str] = []
    for paragraph in text.split("\n"):
        line = ""
        for word in paragraph.replace(" %", "\u00a0%").split(" "):
            trial = f"{line} {word}" if line else word
            if not line or width(trial, pixels, weight) <= most:
                line = trial
                continue
            lines.append(line)
            line = word
        lines.append(line)
    return tuple(shortened(line, pixels, weight, max(1, most)) for line in lines)
