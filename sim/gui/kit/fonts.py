"""Text rendering and measurement, with three weights of one font family and a fallback font.

IBM Plex Sans Condensed covers Latin and Cyrillic and has tabular figures; DejaVu Sans covers Armenian, Georgian, Arabic and
arrows. Other letters come from the fonts that scenarios bring, or else appear as the missing-glyph box.
"""

import io
import re
import unicodedata
from functools import lru_cache

import pygame

from sim.gui.kit.graphemes import clean_line, is_right_to_left, split_graphemes
from sim.gui.kit.theme import Colour
from sim.utils.asset_paths import asset
from sim.utils.language.alphabet import ALPHABET
from sim.utils.language.font_files import FALLBACK, MAIN, FontFile, is_built_in, is_drawable

WEIGHTS = {"regular": "Regular", "medium": "Medium", "bold": "SemiBold"}
NO_LETTER = "\uffff"
SINGLE = re.compile("[ -~°±·×\u0410-\u044f\u0401\u0451–—‘’“”„…→−«»]+")
"""Matches left-to-right text without combining characters, in the Latin and Cyrillic alphabets."""
UNSPACED = re.compile("[\u0e00-\u109f\u1780-\u17ff\u2e80-\u9fff\uf900-\ufaff\uff00-\uffef\U00020000-\U0003ffff]")
"""Matches a letter of a script without spaces between words: Thai to Burmese, Khmer, Chinese and Japanese."""
SHAPED = {
    "ARABIC": "Arab", "BENGALI": "Beng", "DEVANAGARI": "Deva", "GUJARATI": "Gujr", "GURMUKHI": "Guru", "KANNADA": "Knda",
    "KHMER": "Khmr", "LAO": "Laoo", "MALAYALAM": "Mlym", "MONGOLIAN": "Mong", "MYANMAR": "Mymr", "ORIYA": "Orya",
    "SINHALA": "Sinh", "SYRIAC": "Syrc", "TAMIL": "Taml", "TELUGU": "Telu", "THAI": "Thai", "TIBETAN": "Tibt",
}  # fmt: skip
"""The ISO 15924 codes of scripts whose letters are joined or reordered, by the first word of their Unicode names."""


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


@lru_cache(maxsize=64)
def _added_font(file: FontFile, pixels: int, leftward: bool, script: str | None) -> pygame.font.Font:
    found = pygame.font.Font(io.BytesIO(file.content), max(6, round(pixels * 0.95)))
    if script:
        found.set_script(script)
    if leftward:
        found.set_direction(pygame.DIRECTION_RTL)
    return found


def _script(letter: str) -> str | None:
    return SHAPED.get(unicodedata.name(letter, "").partition(" ")[0])


def _added_file(text: str) -> FontFile | None:
    """Return the added font for the first letter of a text that the shipped fonts lack, or None."""
    letter = next((one for one in text if not is_built_in(one)), None) if ALPHABET.fonts else None
    return next((file for file in ALPHABET.fonts if file.has(letter)), None) if letter else None


def forget_measurements() -> None:
    """Clear what was measured before a font was added."""
    for function in (width, shortened, wrapped):
        function.cache_clear()


def font_of(part: str, has: bool, pixels: int, weight: str) -> pygame.font.Font:
    """Return the font for one of the runs returned by `runs`."""
    if not has and (file := _added_file(part)):
        return _added_font(file, pixels, is_right_to_left(part), _script(part[0]))
    return font(pixels, weight) if has else fallback(pixels, is_right_to_left(part))


@lru_cache(maxsize=4096)
def has_glyph(letter: str) -> bool:
    """Return whether the main font has a glyph for a character."""
    if _added_file(letter):
        return False
    plain = font(16, "regular")
    if plain.metrics(letter) != plain.metrics(NO_LETTER):
        return True
    if plain.size(letter)[0] == 0:
        return False
    white = (255, 255, 255)
    images = [pygame.image.tobytes(plain.render(one, True, white), "RGBA") for one in (letter, NO_LETTER)]
    return images[0] != images[1]


def can_draw(letter: str) -> bool:
    """Return whether any font has a character, or it needs no glyph. Unlike `has_glyph`, this needs no window."""
    return is_drawable(letter, ALPHABET.fonts)


def runs(text: str) -> list[tuple[str, bool]]:
    """Split text into (run, uses the main font) pairs. Consecutive right-to-left words stay in one run."""
    text = text.replace("\N{NO-BREAK SPACE}", " ")  # as `clean_line` does; every percentage has one
    if text and ((text.isascii() and text.isprintable()) or (SINGLE.fullmatch(text) and all(map(has_glyph, {*text} - {" "})))):
        return [(text, True)]
    parts: list[tuple[str, bool]] = []
    for letter in split_graphemes(clean_line(text)):
        has = letter == " " or all(has_glyph(character) for character in letter)
        if parts and parts[-1][1] == has and (has or _added_file(letter) is _added_file(parts[-1][0])):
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
    is_joined = is_right_to_left(text) or (spacing and any(map(_script, text)))
    spacing = 0 if is_joined else spacing  # single letters would lose their joins and their order
    pieces = [run for letter in split_graphemes(text) for run in runs(letter)] if spacing else runs(text)
    faces = [(part, font_of(part, has, pixels, weight)) for part, has in pieces]
    images = [face.render(part, True, colour) for part, face in faces if face.size(part)[0] > 0]
    high = font(pixels, weight).get_height()
    is_added = _added_file(text) is not None  # such a font may have much taller lines, which are cropped evenly
    if len(images) == 1 and images[0].get_height() >= high and not is_added:
        return images[0]
    wide = sum(image.get_width() for image in images) + spacing * max(0, len(images) - 1)
    surface = pygame.Surface((max(1, wide), max(1, high)), pygame.SRCALPHA)
    x = 0
    for image in images:
        surface.blit(image, (x, (high - image.get_height()) // 2 if is_added else max(0, (high - image.get_height()) // 2)))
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


def _words(paragraph: str) -> list[tuple[str, str]]:
    """Split text where a line may break, into (space before, word) pairs. Punctuation stays with its letter."""
    words: list[tuple[str, str]] = []
    for word in paragraph.split(" "):
        first, *letters = split_graphemes(word) if UNSPACED.search(word) else [word]
        words.append((" ", first))
        for letter in letters:
            gap, last = words[-1]
            closes = unicodedata.category(letter[0]) in ("Po", "Pe", "Pf", "Lm", "Mn", "Mc")
            opens = unicodedata.category(last[-1]) in ("Ps", "Pi")
            if closes or opens or not UNSPACED.search(last[-1] + letter):
                words[-1] = gap, last + letter
            else:
                words.append(("", letter))
    return words


@lru_cache(maxsize=2048)
def wrapped(text: str, pixels: int, weight: str, most: int) -> tuple[str, ...]:
    """Wrap text to `most` pixels. Overlong words are truncated, and a number stays on the line of its per cent sign."""
    lines: list[str] = []
    for paragraph in text.split("\n"):
        line, used = "", 0
        for gap, word in _words(paragraph.replace(" %", "\u00a0%")):
            trial = f"{line}{gap}{word}" if line else word
            # Unspaced letters are added up, because measuring the line again after each would take several frames.
            used = width(trial, pixels, weight) if gap else used + width(word, pixels, weight)
            if not line or (used <= most and (used < most - 2 * pixels or width(trial, pixels, weight) <= most)):
                line = trial
                continue
            lines.append(line)
            line, used = word, width(word, pixels, weight)
        lines.append(line)
    return tuple(shortened(line, pixels, weight, max(1, most)) for line in lines)
