"""Read font files and tell which letters they have, without a window."""

import io
import re
from collections.abc import Iterable
from functools import cache, lru_cache
from pathlib import Path

from sim.utils.asset_paths import asset

FOLDER = "fonts"
ENDINGS = (".ttf", ".otf", ".ttc", ".woff")
OTHER_FORMATS = (".woff2", ".eot", ".fon", ".pfb", ".dfont", ".zip")
SIGNATURES = (b"\0\1\0\0", b"true", b"OTTO", b"ttcf", b"wOFF")
MAX_BYTES, MAX_FONTS = 40_000_000, 12
MAIN, FALLBACK = "IBMPlexSansCondensed-{}.woff", "DejaVuSans.ttf"
COMMON = re.compile("[\0-\u017f\u0400-\u045f\u2010-\u203a\u2116\u2190-\u2193\u2212]")
"""Matches Latin and Cyrillic letters and usual signs, which the shipped fonts are known to have without being read."""


class UnusableFont(ValueError):
    """A font file cannot be used. The arguments are the cause and the remedy."""


class FontFile:
    """A font, held in memory so that its file may be replaced while a game runs."""

    def __init__(self, content: bytes) -> None:
        """Raise UnusableFont if the content is not a scalable font."""
        from fontTools.ttLib import TTFont  # deferred: few scenarios need a font to be read
        from PIL import ImageFont

        damaged = UnusableFont("the file is damaged, or is not a TrueType or OpenType font", "download it again as .ttf or .otf")
        if not content.startswith(SIGNATURES):
            raise damaged
        self.content = content
        try:
            ImageFont.truetype(io.BytesIO(content), 23)  # through FreeType, as the window will
            tables = TTFont(io.BytesIO(content), fontNumber=0, lazy=True)
            tables.setGlyphOrder([".notdef"])  # reading the glyphs' real names is slow
            self._codes = frozenset(tables.getBestCmap() or ())
        except Exception:  # fontTools raises whatever its parsers meet in a damaged table
            raise damaged from None

    def has(self, letter: str) -> bool:
        """Return whether the font has a glyph for a character."""
        return ord(letter) in self._codes


def font_paths(folder: Path) -> list[Path]:
    """Return the font files in or below a folder's `fonts`, regular weights first. Links that leave the folder are left out."""
    files = (file for file in (folder / FOLDER).rglob("[!.]*") if file.suffix.lower() in (*ENDINGS, *OTHER_FORMATS))
    inside = (file for file in files if file.is_file() and file.resolve().is_relative_to(folder.resolve()))
    return sorted(inside, key=lambda file: ("regular" not in file.name.lower(), file))


def read_fonts(folder: Path) -> tuple[dict[Path, FontFile], dict[Path, UnusableFont]]:
    """Return the usable fonts of `font_paths`, and the reason for each of the others."""
    fonts, faults = {}, {}
    for index, path in enumerate(font_paths(folder)):
        try:
            status = path.stat()
            if index >= MAX_FONTS:
                raise UnusableFont(f"there are more than {MAX_FONTS} fonts", "keep only the regular weight of each")
            if path.suffix.lower() not in ENDINGS:
                raise UnusableFont("this format is not supported", f"use a file that ends in {', '.join(ENDINGS)}")
            if status.st_size > MAX_BYTES:
                raise UnusableFont(f"it has more than {MAX_BYTES // 10**6} MB", "use its edition for one language and weight")
            fonts[path] = _read(path.resolve(), status.st_mtime_ns, status.st_size)
        except UnusableFont as error:
            faults[path] = error
        except OSError as error:
            faults[path] = UnusableFont(f"it cannot be read ({error.strerror})", "check its permissions")
    return fonts, faults


@lru_cache(maxsize=2 * MAX_FONTS)
def _read(path: Path, _modified: int, _size: int) -> FontFile:
    _built_in()  # read now, in the loading thread, and not in the first frame that needs both
    return FontFile(path.read_bytes())


@cache
def _built_in() -> tuple[FontFile, ...]:
    return tuple(FontFile(asset(FOLDER, name).read_bytes()) for name in (MAIN.format("Regular"), FALLBACK))


@cache
def is_built_in(letter: str) -> bool:
    """Return whether the shipped fonts have a character, or it needs no glyph."""
    is_invisible = not letter.isprintable() or "\ufe00" <= letter <= "\ufe0f"  # variation selectors
    return bool(COMMON.match(letter)) or is_invisible or any(font.has(letter) for font in _built_in())


def is_drawable(letter: str, fonts: Iterable[FontFile]) -> bool:
    """Return whether the shipped fonts or any of `fonts` have a character."""
    return is_built_in(letter) or any(font.has(letter) for font in fonts)
