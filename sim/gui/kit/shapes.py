"""Render antialiased shapes to new surfaces by 4x supersampling.

Callers cache the results.

pygame's `draw` writes alpha instead of blending and has no antialiased filled polygon. Supersampling a small surface and blitting
it premultiplied gives the right result. Large rounded boxes are assembled from supersampled corners.
"""

import io
from collections.abc import Callable, Sequence
from functools import lru_cache

import pygame
import resvg_py

from sim.gui.kit.fonts import font
from sim.gui.kit.theme import Tint
from sim.scenario.reader.pictures import EMBEDDED, InvalidPicture, content_of
from sim.scenario.reader.svg import rasterised
from sim.utils.asset_paths import asset

FINER = 4
"""Supersampling factor."""
LARGE = 16_000
"""Area in pixels from which a polygon is supersampled only 2x."""
BLURRED = 9
"""The shadow width, in pixels, to which wide shadows are scaled down for blurring."""
FLAT = 12
"""Width-to-height ratio above which a shape counts as flat."""


def full(colour: Tint) -> tuple[int, int, int, int]:
    """Return a colour as RGBA."""
    return (colour[0], colour[1], colour[2], colour[3] if len(colour) > 3 else 255)


def premultiply(colour: Tint) -> tuple[int, int, int, int]:
    """Return a colour premultiplied by its alpha."""
    red, green, blue, alpha = full(colour)
    return (red * alpha // 255, green * alpha // 255, blue * alpha // 255, alpha)


def smooth(size: tuple[int, int], draw: Callable[[pygame.Surface, float], None], finer: int = FINER) -> pygame.Surface:
    """Supersample `draw(surface, factor)` to a surface of `size` device pixels. `draw` must use premultiplied colours
    (`premultiply`)."""
    wide, high = max(1, size[0]), max(1, size[1])
    large = pygame.Surface((wide * finer, high * finer), pygame.SRCALPHA)
    draw(large, finer)
    return pygame.transform.smoothscale(large, (wide, high))


def fill_rounded_box(large: pygame.Surface, radius: float, fill: Tint, edge: Tint | None, thick: float) -> None:
    """Fill a whole surface with a rounded box."""
    area = large.get_rect()
    if edge is not None:
        pygame.draw.rect(large, premultiply(edge), area, border_radius=round(radius))
        area = area.inflate(-2 * round(thick), -2 * round(thick))
        pygame.draw.rect(large, (0, 0, 0, 0), area, border_radius=max(0, round(radius - thick)))
        radius = max(0.0, radius - thick)
    pygame.draw.rect(large, premultiply(fill), area, border_radius=round(radius))


def rounded(size: tuple[int, int], radius: float, fill: Tint, edge: Tint | None = None, thick: float = 1.0) -> pygame.Surface:
    """A rounded box; all lengths in device pixels."""
    wide, high = max(1, size[0]), max(1, size[1])
    radius = min(radius, wide / 2, high / 2)
    corner = int(radius + thick) + 2
    if wide <= 2 * corner + 2 or high <= 2 * corner + 2 or wide * high < 2500:
        return smooth((wide, high), lambda large, k: fill_rounded_box(large, radius * k, fill, edge, thick * k))
    tile = rounded_tile(corner, radius, fill, edge, thick)
    return stretched(tile, corner, (wide, high))


@lru_cache(maxsize=256)
def rounded_tile(corner: int, radius: float, fill: Tint, edge: Tint | None, thick: float) -> pygame.Surface:
    """The smallest rounded box that has all corners and one pixel of each side."""
    side = 2 * corner + 1
    return smooth((side, side), lambda large, k: fill_rounded_box(large, radius * k, fill, edge, thick * k))


def stretched(tile: pygame.Surface, corner: int, size: tuple[int, int]) -> pygame.Surface:
    """Stretch a nine-slice tile to a size, leaving its corners unscaled."""
    wide, high = size
    surface = pygame.Surface(size, pygame.SRCALPHA)
    inner_w, inner_h, far = wide - 2 * corner, high - 2 * corner, corner + 1
    cuts_x = ((0, 0, corner, corner), (corner, corner, 1, inner_w), (far, wide - corner, corner, corner))
    cuts_y = ((0, 0, corner, corner), (corner, corner, 1, inner_h), (far, high - corner, corner, corner))
    for sx, dx, sw, dw in cuts_x:
        for sy, dy, sh, dh in cuts_y:
            part = tile.subsurface((sx, sy, sw, sh))
            surface.blit(part if (sw, sh) == (dw, dh) else pygame.transform.scale(part, (dw, dh)), (dx, dy))
    return surface


def panel(size: tuple[int, int], radius: float, fill: Tint, edge: Tint, shine: Tint, spread: int) -> pygame.Surface:
    """A rounded box with a soft shadow around it, `spread` device pixels wide on every side."""
    wide, high = size
    surface = pygame.Surface((wide + 2 * spread, high + 2 * spread), pygame.SRCALPHA)
    if spread > 1:
        surface = shadow(size, radius, spread)
    box = rounded(size, radius, fill, edge)
    surface.fill((0, 0, 0, 0), (spread + radius, spread + 1, wide - 2 * radius, high - 2))
    surface.blit(box, (spread, spread), special_flags=pygame.BLEND_PREMULTIPLIED)
    pygame.draw.line(surface, full(shine), (spread + radius, spread), (spread + wide - radius, spread))
    return surface


Place = tuple[int, int, int, int]


def rim(corner: int, area: pygame.Rect) -> list[tuple[Place, Place]]:
    """Return the (source, destination) rectangles of the eight border slices of a nine-slice tile.

    Large panels are assembled this way on every paint, because caching a whole panel would take megabytes.
    """
    far, wide, high = corner + 1, area.w - 2 * corner, area.h - 2 * corner
    return [
        ((sx, sy, sw, sh), (area.x + x, area.y + y, w, h))
        for sx, x, sw, w in ((0, 0, corner, corner), (corner, corner, 1, wide), (far, corner + wide, corner, corner))
        for sy, y, sh, h in ((0, 0, corner, corner), (corner, corner, 1, high), (far, corner + high, corner, corner))
        if (sw, sh) != (1, 1)
    ]


def lay_part(surface: pygame.Surface, tile: pygame.Surface, part: Place, place: Place) -> None:
    """Blit a slice of a premultiplied tile to a rectangle, stretching it along any axis on which it is one pixel."""
    x, y, wide, high = part
    seen = surface.get_clip().clip(place)
    left, top = (x if wide == 1 else x + seen.x - place[0]), (y if high == 1 else y + seen.y - place[1])
    image = tile.subsurface((left, top, min(wide, seen.w), min(high, seen.h)))
    if image.get_size() != seen.size:
        image = pygame.transform.scale(image, seen.size)
    surface.blit(image, seen, special_flags=pygame.BLEND_PREMULTIPLIED)


def blend_colour(surface: pygame.Surface, area: pygame.Rect | Place, colour: Tint) -> None:
    """Blend a translucent colour over an area without allocating a surface of that size."""
    lay_premultiplied(surface, area, premultiply(colour))


def lay_premultiplied(surface: pygame.Surface, area: pygame.Rect | Place, colour: Sequence[int]) -> None:
    """Blend a premultiplied colour over an area."""
    rest = 255 - colour[3]
    surface.fill((rest, rest, rest, rest), area, special_flags=pygame.BLEND_RGBA_MULT)
    surface.fill(tuple(colour), area, special_flags=pygame.BLEND_RGBA_ADD)


def shadow(size: tuple[int, int], radius: float, spread: int) -> pygame.Surface:
    """Render a soft shadow in premultiplied black by scaling or stretching a small tile."""
    corner = int(radius) + 2 * spread + 2
    side = 2 * corner + 1
    tile = shadow_tile(side, int(radius), spread)
    whole = (size[0] + 2 * spread, size[1] + 2 * spread)
    if whole[0] <= side or whole[1] <= side:
        return pygame.transform.smoothscale(tile, whole)
    return stretched(tile, corner, whole)


@lru_cache(maxsize=16)
def shadow_tile(side: int, radius: int, spread: int) -> pygame.Surface:
    """Render the shadow tile for a corner radius.

    Wide shadows are blurred at reduced size, which looks the same; blurring at full size would take a whole frame.
    """
    tile = pygame.Surface((side, side), pygame.SRCALPHA)
    pygame.draw.rect(tile, (0, 0, 0, 120), tile.get_rect().inflate(-2 * spread, -2 * spread), border_radius=radius)
    smaller = max(1, spread // BLURRED)
    small = pygame.transform.smoothscale(tile, (-(-side // smaller),) * 2) if smaller > 1 else tile
    blurred = pygame.transform.gaussian_blur(small, max(1, spread // (2 * smaller)))
    return pygame.transform.smoothscale(blurred, (side, side)) if smaller > 1 else blurred


def polygon(points: Sequence[tuple[float, float]], size: tuple[int, int], colour: Tint) -> pygame.Surface:
    """A filled polygon; points in device pixels from the surface's corner."""
    wide, high = size
    if wide * high >= LARGE and wide > FLAT * high:  # a flat curve is never steep, so vertical supersampling is enough
        large = pygame.Surface((wide, 2 * high), pygame.SRCALPHA)
        pygame.draw.polygon(large, premultiply(colour), [(x, 2 * y) for x, y in points])
        return pygame.transform.smoothscale(large, size)

    def draw(large: pygame.Surface, k: float) -> None:
        pygame.draw.polygon(large, premultiply(colour), [(x * k, y * k) for x, y in points])

    return smooth(size, draw, FINER if wide * high < LARGE else 2)


def circle(radius: float, colour: Tint, thick: float = 0.0) -> pygame.Surface:
    """A disc, or a ring of a thickness, in a surface two pixels wider than it."""
    side = int(2 * radius + 3)

    def draw(large: pygame.Surface, k: float) -> None:
        middle = (side * k / 2, side * k / 2)
        pygame.draw.circle(large, premultiply(colour), middle, radius * k, int(thick * k))

    return smooth((side, side), draw)


def icon(name: str, side: int, colour: Tint) -> pygame.Surface:
    """A line icon in one colour, sharp at any size. Raises FileNotFoundError for an unknown name."""
    image = pygame.image.load_sized_svg(str(asset("icons", f"{name}.svg")), (max(1, side), max(1, side))).convert_alpha()
    image.fill((255, 255, 255, 0), special_flags=pygame.BLEND_RGBA_ADD)
    image.fill(full(colour), special_flags=pygame.BLEND_RGBA_MULT)
    return image


def flag(code: str, high: int) -> pygame.Surface:
    """Render a flag from SVG, a data URI or the name of a shipped flag. Otherwise, render a shield with the state's letters."""
    size = (max(1, round(high * 4 / 3)), max(1, high))
    path = asset("flags", f"{code}.svg") if code.replace("-", "").isalnum() and code.islower() else None
    if code.startswith(EMBEDDED):
        large = pygame.image.load(io.BytesIO(content_of(code)))
    elif "<" in code:
        try:
            large = pygame.image.load(io.BytesIO(rasterised(code)))
        except InvalidPicture:
            return shield("", size)
    elif path and path.is_file() and "<use" in (svg := path.read_text("utf-8")):  # SDL omits these parts, such as China's stars
        large = pygame.image.load(io.BytesIO(resvg_py.svg_to_bytes(svg, width=2 * size[0], skip_system_fonts=True)))
    elif path and path.is_file():
        large = pygame.image.load_sized_svg(str(path), (size[0] * 4, size[1] * 4))
    else:
        return shield(code, size)
    image = pygame.Surface(size, pygame.SRCALPHA)
    image.blit(pygame.transform.smoothscale(large.convert(image), size), (0, 0))
    pygame.draw.rect(image, (8, 12, 18), image.get_rect(), 1)
    return image


SHIELD = ((0.14, 0.04), (0.86, 0.04), (0.86, 0.56), (0.5, 0.98), (0.14, 0.56))
"""The outline of a shield, as fractions of its width and height."""


def shield(letters: str, size: tuple[int, int]) -> pygame.Surface:
    """Render a plain shield with a state's first two letters, so that no flag has to be invented."""
    wide, high = size
    image = polygon([(x * wide, y * high) for x, y in SHIELD], size, (86, 100, 116))
    if letters:
        words = font(max(6, round(high * 0.62)), "bold").render(letters[:2].upper(), True, (236, 240, 244))
        image.blit(words, ((wide - words.get_width()) / 2, high * 0.4 - words.get_height() / 2))
    return image


def smooth_line(surface: pygame.Surface, colour: Sequence[int], points: Sequence[tuple[float, float]]) -> None:
    """Draw a thin antialiased line through two or more points.

    Given only two, pygame's `aalines` reads a third from beyond the array, which makes the line ends vary between runs.
    """
    if len(points) == 2:
        pygame.draw.aaline(surface, colour, points[0], points[1])
    else:
        pygame.draw.aalines(surface, colour, False, points)
