"""Drawing primitives in logical pixels, cached by content, size and scale.

Painting is deferred: `strokes` records the paint calls, and `notes` records the frame's text and boxes for the text dump.
"""

import math
from collections.abc import Callable, Hashable, Iterator, Sequence
from contextlib import contextmanager
from functools import lru_cache
from typing import NamedTuple

import pygame

from sim.gui.kit import fonts, shapes
from sim.gui.kit.boxes import Box
from sim.gui.kit.cache import shared_surface_caches
from sim.gui.kit.strokes import Stroke, around
from sim.gui.kit.theme import Palette, Theme, Tint

Point = tuple[float, float]


CUT = "cut"
"""The state of a text that was shortened with an ellipsis."""


class Note(NamedTuple):
    """A record of a drawn element: id (empty for plain text), kind, box, text and state."""

    id: str
    kind: str
    box: Box
    text: str
    state: str = ""


class Painter:
    """A surface to draw on, with its theme."""

    def __init__(self, surface: pygame.Surface, theme: Theme) -> None:
        self.surface = surface
        self.theme = theme
        self.cache, self.curves = shared_surface_caches()
        self.notes: list[Note] = []
        self.shortened: set[tuple[str, float, str, float]] = set()
        self.clips: list[Box] = []
        self.strokes: list[Stroke] = []
        self.cut = surface.get_rect()
        """The current clip rectangle, in device pixels."""
        self.whole = Box(0.0, 0.0, 0.0, 0.0)
        self.measure()

    def measure(self) -> None:
        """Update the screen size and cache budgets. Called at the start of every frame."""
        self.cache.suit(self.theme.scale)
        self.curves.suit(self.theme.scale)
        wide, high = self.surface.get_size()
        self.whole = Box(0.0, 0.0, wide / self.theme.scale, high / self.theme.scale)
        self.cut = self.surface.get_rect()

    @property
    def colours(self) -> Palette:
        """The named colours."""
        return self.theme.colours

    @property
    def screen(self) -> Box:
        """The whole screen, in logical pixels."""
        return self.whole

    @property
    def visible(self) -> Box:
        """The current clip box."""
        return self.clips[-1] if self.clips else self.whole

    def px(self, length: float) -> int:
        """A logical length in device pixels."""
        return round(length * self.theme.scale)

    def device(self, box: Sequence[float]) -> pygame.Rect:
        """Convert a logical box to device pixels, so that adjacent boxes still share an edge."""
        s, x, y = self.theme.scale, box[0], box[1]
        left, top = round(x * s), round(y * s)
        return pygame.Rect(left, top, round((x + box[2]) * s) - left, round((y + box[3]) * s) - top)

    def stroke(self, area: pygame.Rect, paint: Callable[..., object], *args: Hashable, solid: bool = False) -> None:
        """Record a call `paint(surface, *args)` to make whenever `area` needs repainting."""
        cut = area.clip(self.cut)
        if cut:
            self.strokes.append(Stroke((cut.x, cut.y, cut.w, cut.h), paint, args, solid))

    def blit(
        self,
        image: pygame.Surface,
        at: pygame.Rect | tuple[int, int],
        flags: int = pygame.BLEND_PREMULTIPLIED,
        solid: bool = False,
    ) -> None:
        """Draw a surface at a position in device pixels."""
        corner = (at[0], at[1])
        cut = self.cut.clip(corner, image.get_size())
        if cut:  # inlines `stroke`, because nearly all strokes are blits
            self.strokes.append(Stroke((cut.x, cut.y, cut.w, cut.h), pygame.Surface.blit, (image, corner, None, flags), solid))

    def stamp(self, image: pygame.Surface, x: float, y: float, flags: int = 0) -> None:
        """Draw a surface at a position in logical pixels."""
        s = self.theme.scale
        self.blit(image, (round(x * s), round(y * s)), flags)

    @contextmanager
    def clip(self, box: Box) -> Iterator[None]:
        """Restrict drawing and hit testing to a box."""
        self.clips.append(box.common(self.visible))
        before, self.cut = self.cut, self.cut.clip(self.device(self.clips[-1]))
        try:
            yield
        finally:
            self.cut = before
            self.clips.pop()

    @contextmanager
    def only(self, cut: pygame.Rect) -> Iterator[None]:
        """Replace all enclosing clip boxes with a rectangle in device pixels."""
        before, self.clips, self.cut = (self.clips, self.cut), [], cut
        try:
            yield
        finally:
            self.clips, self.cut = before

    # -- text ---------------------------------------------------------------------------------------------------------
    def text_width(self, text: str, size: float = 14, weight: str = "regular") -> float:
        """Return the width of text in logical pixels."""
        return fonts.width(text, self.theme.text_px(size), weight) / self.theme.scale

    def fitting(self, text: str, size: float, most: float, weight: str = "regular", least: float = 13.0) -> float:
        """The largest size up to `size`, and not below `least`, at which a text is no wider than `most`."""
        while size > least and self.text_width(text, size, weight) > most:
            size -= 1.0
        return size

    def line_height(self, size: float = 14) -> float:
        """Return the layout height of a line in logical pixels, which is its height at 100 % text size."""
        return fonts.font(self.theme.usual_px(size), "regular").get_height() / self.theme.scale

    def growth(self, size: float = 14) -> float:
        """Return how far enlarged text extends above and below its line, in logical pixels."""
        if self.theme.text_factor == 1.0:
            return 0.0
        return (fonts.font(self.theme.text_px(size), "regular").get_height() / self.theme.scale - self.line_height(size)) / 2

    def text(
        self,
        x: float,
        y: float,
        text: str,
        size: float = 14,
        colour: Tint | None = None,
        weight: str = "regular",
        align: str = "left",
        spacing: float = 0.0,
        most: float | None = None,
    ) -> float:
        """Draw one line of text and return its width.

        `y` is the top; `x` is the left edge, centre or right edge, depending on `align`. Text wider than `most` is truncated with
        an ellipsis. Enlarged text keeps its vertical centre, because the surrounding layout does not grow.
        """
        if not text:
            return 0.0
        theme = self.theme
        if theme.text_factor != 1.0:
            y -= self.growth(size)
        tint = colour or theme.colours.text
        key = ("text", text, size, weight, tint, spacing, most, theme.scale, theme.text_factor)
        image = self.cache.get(key, lambda: self.written(text, size, tint, weight, spacing, most))
        s = theme.scale
        wide, high = image.width / s, image.height / s
        left = x if align == "left" else x - wide if align == "right" else x - wide / 2
        area = self.clips[-1] if self.clips else self.whole
        if left >= area.x + area.w or area.x >= left + wide or y >= area.y + area.h or area.y >= y + high:
            return wide
        self.blit(image, (round(left * s), round(y * s)))
        state = CUT if most is not None and (text, size, weight, most) in self.shortened else ""
        self.notes.append(Note("", "text", Box(left, y, wide, high), text, state))
        return wide

    def written(self, text: str, size: float, tint: Tint, weight: str, spacing: float, most: float | None) -> pygame.Surface:
        """Render a line of text to a premultiplied surface."""
        pixels = self.theme.text_px(size)
        apart = self.px(spacing) * len(text)
        shown = text if most is None else fonts.shortened(text, pixels, weight, max(1, self.px(most) - apart))
        if shown != text and most is not None:
            self.shortened.add((text, size, weight, most))
        return fonts.render_text(shown, pixels, weight, (tint[0], tint[1], tint[2]), self.px(spacing)).premul_alpha()

    def middle_text(self, box: Box, text: str, size: float = 14, colour: Tint | None = None, weight: str = "regular") -> None:
        """Draw one line of text centred in a box, truncated to fit."""
        y = box.y + (box.h - self.line_height(size)) / 2
        self.text(box.x + box.w / 2, y, text, size, colour, weight, "middle", most=box.w)

    def paragraph(
        self, box: Box, text: str, size: float = 14, colour: Tint | None = None, weight: str = "regular", lead: float = 3.0
    ) -> float:
        """Draw text wrapped to the width of a box. Return the height used."""
        if not text:
            return 0.0
        pixels, grown = self.theme.text_px(size), self.growth(size)
        y, step = box.y + grown, self.line_height(size) + 2 * grown + lead - 3.0
        for line in fonts.wrapped(text, pixels, weight, max(8, self.px(box.w))):
            self.text(box.x, y, line, size, colour, weight)
            y += step
        return y - grown - box.y

    def paragraph_height(self, width: float, text: str, size: float = 14, weight: str = "regular", lead: float = 3.0) -> float:
        """Return the height that `paragraph` would use."""
        if not text:
            return 0.0
        lines = fonts.wrapped(text, self.theme.text_px(size), weight, max(8, self.px(width)))
        return len(lines) * (self.line_height(size) + 2 * self.growth(size) + lead - 3.0)

    def lines_of(self, text: str, width: float, size: float = 14, weight: str = "regular") -> list[str]:
        """Wrap text to a width and return the lines."""
        return list(fonts.wrapped(text, self.theme.text_px(size), weight, max(8, self.px(width))))

    def lines_within(self, most: int, text: str, width: float, size: float = 14, weight: str = "regular") -> list[str]:
        """Wrap text to at most `most` lines. The last line holds the remainder, for the caller to shrink or truncate."""
        lines = self.lines_of(text, width, size, weight)
        return lines if len(lines) <= most else [*lines[: most - 1], " ".join(lines[most - 1 :])]

    # -- shapes -------------------------------------------------------------------------------------------------------
    def put(self, image: pygame.Surface, x: float, y: float) -> None:
        """Draw a premultiplied surface at a position in logical pixels."""
        self.stamp(image, x, y, pygame.BLEND_PREMULTIPLIED)

    def fill(self, box: Sequence[float], colour: Tint) -> None:
        """Fill a rectangle, blending if the colour has alpha."""
        area = self.device(box)
        if len(colour) == 3 or colour[3] == 255:
            self.stroke(area, pygame.Surface.fill, colour[:3], solid=True)
        else:
            self.stroke(area, shapes.blend_colour, tuple(area), colour)

    def box(self, box: Sequence[float], fill: Tint, radius: float = 6, edge: Tint | None = None, thick: float = 1.0) -> None:
        """Draw a rounded box."""
        area = self.device(box)
        if area.w < 1 or area.h < 1 or not area.colliderect(self.cut):
            return
        r, t = radius * self.theme.scale, max(1.0, thick * self.theme.scale)
        image = self.cache.get(("box", area.size, fill, r, edge, t), lambda: shapes.rounded(area.size, r, fill, edge, t))
        self.blit(image, area)

    def panel(self, box: Sequence[float], radius: float = 8, alpha: int = 255, line: Tint | None = None) -> None:
        """Draw a panel background with a shadow."""
        area, spread = self.device(box), self.px(18)
        c = self.colours
        border = line or c.line
        r = radius * self.theme.scale
        shine = (min(255, border[0] + 13), min(255, border[1] + 13), min(255, border[2] + 13))
        corner = int(r) + 2 * spread + 2
        wide, high = area.w + 2 * spread, area.h + 2 * spread
        small = wide <= 2 * corner + 1 or high <= 2 * corner + 1
        size = area.size if small else (2 * (corner - spread) + 1, 2 * (corner - spread) + 1)
        image = self.cache.get(
            ("panel", size, r, alpha, border, c.panel, spread),
            lambda: shapes.panel(size, r, (*c.panel, alpha), border, shine, spread),
        )
        at = area.inflate(2 * spread, 2 * spread)
        if small:
            self.blit(image, at.topleft)
            return
        edge = 2 + math.ceil(0.3 * r)  # inside this inset the panel is uniform, even at the corners
        middle, tint = area.inflate(-2 * edge, -2 * edge), tuple(image.get_at((corner, corner)))
        for part, place in shapes.rim(corner, at):
            for strip in around(pygame.Rect(place), middle):
                self.stroke(strip, shapes.lay_part, image, part, place)
        if alpha == 255:
            self.stroke(middle, pygame.Surface.fill, tint[:3], solid=True)
        else:
            self.stroke(middle, shapes.lay_premultiplied, tuple(middle), tint)

    def line(self, x1: float, y1: float, x2: float, y2: float, colour: Tint | None = None, thick: float = 1.0) -> None:
        """Draw a line. Horizontal and vertical lines are sharp; others are antialiased."""
        tint = (colour or self.colours.line)[:3]
        wide = max(1, self.px(thick))
        if x1 == x2 or y1 == y2:
            size = (wide, max(1, self.px(abs(y2 - y1)))) if x1 == x2 else (max(1, self.px(abs(x2 - x1))), wide)
            self.stroke(pygame.Rect((self.px(min(x1, x2)), self.px(min(y1, y2))), size), pygame.Surface.fill, tint)
            return
        ends = ((self.px(x1), self.px(y1)), (self.px(x2), self.px(y2)))
        if wide > 1:
            self.stroke(extent(ends, wide), pygame.draw.line, tint, *ends, wide)
        else:
            self.stroke(extent(ends), pygame.draw.aaline, tint, *ends)

    def lines(self, points: Sequence[Point], colour: Tint, thick: float = 1.0) -> None:
        """Draw an antialiased polyline."""
        if len(points) < 2:
            return
        s = self.theme.scale
        is_steep = len(points) == 2 and abs(points[1][1] - points[0][1]) > abs(points[1][0] - points[0][0])
        for extra in range(max(1, self.px(thick))):
            self.run(
                [(x * s + extra - self.px(thick) // 2, y * s) if is_steep else (x * s, y * s + extra) for x, y in points], colour
            )

    def run(self, points: Sequence[Point], colour: Tint, wide: int = 0) -> None:
        """Draw a polyline in device pixels: antialiased if `wide` is 0, otherwise `wide` pixels thick."""
        if wide:
            self.stroke(extent(points, wide), pygame.draw.lines, colour[:3], False, tuple(points), wide)
        else:
            self.stroke(extent(points), shapes.smooth_line, colour[:3], tuple(points))

    def polygon(self, points: Sequence[Point], colour: Tint) -> None:
        """Draw a filled, antialiased polygon, cached by its shape."""
        s = self.theme.scale
        corner, local, size = outline(tuple(points), s)
        if size[0] * size[1] > 4_000_000:
            return
        cache = self.curves if size[0] * size[1] > shapes.LARGE else self.cache
        image = cache.get(("polygon", local, colour), lambda: shapes.polygon(local, size, colour))
        self.blit(image, corner)

    def circle(self, x: float, y: float, radius: float, colour: Tint, thick: float = 0.0) -> None:
        """Draw a disc, or a ring if `thick` is given."""
        r, t = radius * self.theme.scale, thick * self.theme.scale
        image = self.cache.get(("circle", r, colour, t), lambda: shapes.circle(r, colour, t))
        half = image.get_width() / 2
        s = self.theme.scale
        self.blit(image, (round(x * s - half), round(y * s - half)))

    def icon(self, name: str, x: float, y: float, size: float = 16, colour: Tint | None = None, centre: bool = False) -> None:
        """Draw an icon with its top left corner at a point, or centred on it."""
        tint = colour or self.colours.second
        side = self.px(size)
        image = self.cache.get(("icon", name, side, tint), lambda: shapes.icon(name, side, tint).premul_alpha())
        left, top = (x - size / 2, y - size / 2) if centre else (x, y)
        self.put(image, left, top)

    def flag(self, code: str, x: float, y: float, high: float = 13) -> float:
        """Draw a flag from its code (see `flag_code`) and return its width."""
        pixels = self.px(high)
        image = self.cache.get(("flag", code, pixels), lambda: shapes.flag(code, pixels).premul_alpha())
        self.put(image, x, y)
        return image.get_width() / self.theme.scale

    def dotted(self, x: float, y: float, width: float, colour: Tint | None = None) -> None:
        """Draw the dotted underline that marks text with a tooltip."""
        wide, dot = self.px(width), max(1, self.px(1))
        if wide < 1:
            return
        tint = (colour or self.colours.third)[:3]
        image = self.cache.get(("dots", wide, dot, tint), lambda: dots(wide, dot, tint))
        self.put(image, x, y)

    def picture(self, key: object, size: tuple[float, float], draw: Callable[[pygame.Surface], None]) -> pygame.Surface:
        """Return a cached surface of a logical size, rendered once by `draw`. `key` must fully describe its content."""

        def make() -> pygame.Surface:
            surface = pygame.Surface((max(1, self.px(size[0])), max(1, self.px(size[1]))), pygame.SRCALPHA)
            draw(surface)
            return surface

        return self.cache.get(("picture", key, size, self.theme.scale, self.theme.palette_name, self.theme.text_factor), make)


@lru_cache(maxsize=128)
def outline(points: tuple[Point, ...], scale: float) -> tuple[tuple[int, int], tuple[Point, ...], tuple[int, int]]:
    """Return a polygon's top left corner, its points relative to that corner, and its size, in device pixels."""
    across, down = zip(*points, strict=True)
    left, top = math.floor(min(across) * scale) - 1, math.floor(min(down) * scale) - 1
    local = tuple([(round(x * scale - left, 1), round(y * scale - top, 1)) for x, y in points])
    size = (math.ceil(round(max(across) * scale - left, 1)) + 1, math.ceil(round(max(down) * scale - top, 1)) + 1)
    return (left, top), local, size


def overlap(a: Box, b: Box) -> bool:
    """True when two boxes share an area."""
    return a.x < b.x + b.w and b.x < a.x + a.w and a.y < b.y + b.h and b.y < a.y + a.h


def extent(points: Sequence[Point], room: int = 0) -> pygame.Rect:
    """Return the bounding rectangle of a polyline of width `room`."""
    across, along = zip(*points, strict=True)
    left, top = int(min(across)) - 2 - room, int(min(along)) - 2 - room
    return pygame.Rect(left, top, int(max(across)) + 3 + room - left, int(max(along)) + 3 + room - top)


def dots(wide: int, dot: int, colour: Tint) -> pygame.Surface:
    """A row of dots, three dots' width apart."""
    surface = pygame.Surface((wide, dot), pygame.SRCALPHA)
    for x in range(0, wide, dot * 3):
        surface.fill((*colour, 255), (x, 0, dot, dot))
    return surface
