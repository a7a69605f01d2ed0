"""Stylised portraits of office holders: flat shapes in tones of one colour, lit from the left, at any size.

A head is a few outlines on a 100 by 100 canvas. Portraits have no eyes and no likeness, because they show a role and never a real
person.
"""

from collections.abc import Sequence
from functools import cache, partial
from typing import NamedTuple

import pygame

from sim.gui.kit.core import Ui
from sim.gui.kit.theme import Colour, mix_colours

Points = Sequence[tuple[float, float]]
FINER, SMALL = 4, 72.0
"""The supersampling factor, and the size up to which faces share one drawing, since the council's rows change their height."""

HEAD = ((32, 38), (33, 52), (38, 63), (46, 70), (52, 71), (60, 65), (66, 54), (68, 40), (64, 25), (50, 18), (36, 25))
SHADE = ((56, 10), (54, 34), (58, 44), (53, 52), (56, 58), (53, 66), (56, 80), (90, 80), (90, 10))
"""What lies to the right of this line is in shadow."""
SHOULDERS = ((0, 106), (4, 90), (20, 80), (38, 76), (50, 80), (62, 76), (80, 80), (96, 90), (100, 106), (50, 112))
NECK = ((41, 58), (61, 58), (62, 78), (52, 86), (40, 78))
CAP = ((24, 23), (20, 12), (38, 3), (64, 3), (82, 12), (78, 23), (50, 20))
SCARF = ((30, 48), (52, 52), (70, 48), (72, 74), (52, 84), (30, 74))


class Tones(NamedTuple):
    """The tones of a portrait, all from one colour."""

    ground: Colour
    shine: Colour
    light: Colour
    middle: Colour
    shade: Colour
    dark: Colour
    cloth: Colour
    cloth_light: Colour
    hair: Colour
    grey: Colour
    white: Colour
    hue: Colour


GOLD: Colour = (240, 200, 96)
INK: Colour = (12, 20, 30)


def tones(hue: Colour) -> Tones:
    """The tones that belong to a colour."""
    ground = mix_colours(INK, hue, 0.34)
    return Tones(
        ground, mix_colours(ground, hue, 0.5), mix_colours((238, 232, 220), hue, 0.24), mix_colours(INK, hue, 0.62),
        mix_colours(INK, hue, 0.48),
        mix_colours(INK, hue, 0.16), mix_colours(INK, hue, 0.22), mix_colours(INK, hue, 0.40), mix_colours((6, 10, 16), hue,
        0.10),
        mix_colours((150, 156, 164), hue, 0.25), mix_colours((244, 244, 240), hue, 0.12), hue,
    )  # fmt: skip


@cache
def rounded(points: tuple[tuple[float, float], ...], steps: int = 8) -> tuple[tuple[float, float], ...]:
    """Return a closed Catmull-Rom spline through the points."""
    found = []
    for place in range(len(points)):
        a, b, c, d = (points[(place + step) % len(points)] for step in (-1, 0, 1, 2))
        for step in range(steps):
            t = step / steps
            found.append(
                tuple(
                    0.5 * (2 * b[k] + (c[k] - a[k]) * t + (2 * a[k] - 5 * b[k] + 4 * c[k] - d[k]) * t * t
                           + (3 * b[k] - a[k] - 3 * c[k] + d[k]) * t**3)
                    for k in (0, 1)
                )
            )  # fmt: skip
    return tuple(found)  # type: ignore[arg-type]


class PortraitCanvas:
    """A drawing canvas with coordinates from 0 to 100."""

    def __init__(self, side: int) -> None:
        self.side, self.unit = side, side / 100
        self.surface = pygame.Surface((side, side), pygame.SRCALPHA)

    def scaled(self, points: Points) -> list[tuple[float, float]]:
        """Convert canvas coordinates to pixels."""
        return [(x * self.unit, y * self.unit) for x, y in points]

    def flat(self, colour: Colour, *points: tuple[float, float]) -> None:
        """Draw a polygon."""
        pygame.draw.polygon(self.surface, colour, self.scaled(points))

    def soft(self, colour: Colour, points: tuple[tuple[float, float], ...]) -> None:
        """Draw a smooth closed shape through the points."""
        pygame.draw.polygon(self.surface, colour, self.scaled(rounded(points)))

    def disc(self, colour: Colour, x: float, y: float, radius: float, thick: float = 0.0) -> None:
        """Draw a disc or a ring."""
        wide = max(1, round(thick * self.unit)) if thick else 0
        pygame.draw.circle(self.surface, colour, (x * self.unit, y * self.unit), radius * self.unit, wide)

    def inside(self, outline: tuple[tuple[float, float], ...], colour: Colour, *points: tuple[float, float]) -> None:
        """Draw a polygon clipped to a smooth outline."""
        curve = self.scaled(rounded(outline))
        across, down = zip(*curve, strict=True)  # limit the work to the outline's bounding box
        x, y = max(0, int(min(across)) - 1), max(0, int(min(down)) - 1)
        size = (min(self.side, int(max(across)) + 2) - x, min(self.side, int(max(down)) + 2) - y)
        mask, part = (pygame.Surface(size, pygame.SRCALPHA) for _ in range(2))
        pygame.draw.polygon(mask, (255, 255, 255, 255), [(int(px) - x, int(py) - y) for px, py in curve])
        pygame.draw.polygon(part, colour, [(int(px) - x, int(py) - y) for px, py in self.scaled(points)])
        mask.blit(part, (0, 0), special_flags=pygame.BLEND_RGBA_MULT)
        self.surface.blit(mask, (x, y))


def face(s: PortraitCanvas, t: Tones) -> None:
    """The head with its shadow side, sockets, brows, nose and mouth."""
    s.soft(t.light, HEAD)
    s.inside(HEAD, t.middle, *SHADE)
    s.flat(t.shade, (37, 39), (47, 38), (48, 42), (38, 44))
    s.flat(t.dark, (56, 38), (65, 38), (64, 43), (57, 42))
    s.flat(t.hair, (36, 35), (47, 33.5), (47.5, 36), (36, 37.5))
    s.flat(t.hair, (55, 33.5), (66, 35), (66, 37.5), (55, 36))
    s.flat(t.shade, (52, 40), (55, 52), (49, 54.5), (47.5, 53))
    s.flat(t.shade, (45, 60), (52, 59), (58, 60), (52, 62.6))
    s.inside(HEAD, t.shade, (40, 66), (52, 69), (62, 62), (64, 74), (40, 76))


def suit(s: PortraitCanvas, t: Tones) -> None:
    """Shirt, tie and lapels."""
    s.flat(t.white, (39, 77), (52, 106), (65, 77), (52, 84))
    s.flat(mix_colours(t.hue, INK, 0.25), (49, 84), (55, 84), (57, 100), (52, 108), (47, 100))
    s.flat(t.cloth_light, (39, 76), (29, 80), (38, 90), (34, 93), (50, 112), (52, 104))
    s.flat(mix_colours(t.cloth_light, (0, 0, 0), 0.3), (65, 76), (75, 80), (66, 90), (70, 93), (54, 112), (52, 104))


def blouse(s: PortraitCanvas, t: Tones) -> None:
    """An open collar."""
    s.flat(t.white, (38, 78), (52, 104), (66, 78), (52, 86))
    s.flat(t.cloth_light, (38, 77), (30, 82), (46, 106), (52, 104))
    s.flat(mix_colours(t.cloth_light, (0, 0, 0), 0.3), (66, 77), (74, 82), (58, 106), (52, 104))


def uniform(s: PortraitCanvas, t: Tones) -> None:
    """A tunic with tabs and shoulder straps."""
    s.flat(t.cloth_light, (34, 78), (50, 88), (66, 78), (62, 74), (50, 82), (38, 74))
    for side in (-1, 1):
        s.flat(
            mix_colours(t.hue, GOLD, 0.6), (50 + side * 8, 84), (50 + side * 20, 80), (50 + side * 18, 88), (50 + side * 9, 92)
        )
        s.flat(
            mix_colours(t.cloth_light, GOLD, 0.55),
            (50 + side * 26, 80),
            (50 + side * 46, 86),
            (50 + side * 44, 92),
            (50 + side * 25, 86),
        )


def field(s: PortraitCanvas, t: Tones) -> None:
    """A field shirt."""
    s.flat(t.cloth_light, (36, 78), (50, 92), (66, 78), (60, 75), (50, 84), (42, 75))


def parted(s: PortraitCanvas, t: Tones) -> None:
    """Hair with a parting."""
    s.soft(t.hair, ((31, 40), (28, 26), (38, 13), (54, 10), (68, 18), (71, 40), (67, 36), (64, 27), (52, 25), (40, 22), (35, 30)))


def fringe(s: PortraitCanvas, t: Tones) -> None:
    """Short hair with a fringe."""
    s.soft(t.hair, ((31, 38), (29, 24), (40, 11), (58, 9), (70, 20), (70, 40), (66, 32), (58, 28), (44, 30), (35, 28)))


def glasses(s: PortraitCanvas, t: Tones) -> None:
    """Round glasses and a balding head."""
    s.soft(t.grey, ((31, 44), (29, 34), (33, 26), (35, 34), (34, 44)))
    s.soft(mix_colours(t.grey, (0, 0, 0), 0.4), ((69, 44), (71, 34), (67, 26), (65, 34), (66, 44)))
    for x in (43, 60):
        s.disc(t.hair, x, 41, 7.4, 1.5)
    s.flat(t.hair, (50, 39.4), (53, 39.4), (53, 40.9), (50, 40.9))


def grey(s: PortraitCanvas, t: Tones) -> None:
    """Grey hair over glasses."""
    glasses(s, t)
    s.soft(t.grey, ((31, 42), (28, 30), (34, 18), (40, 16), (36, 28), (34, 40)))
    s.soft(mix_colours(t.grey, (0, 0, 0), 0.35), ((69, 42), (72, 30), (66, 18), (60, 16), (64, 28), (67, 40)))
    s.soft(t.grey, ((34, 20), (44, 13), (58, 13), (66, 20), (56, 17), (44, 17)))


def beard(s: PortraitCanvas, t: Tones) -> None:
    """Dark hair and a beard."""
    s.soft(t.hair, ((31, 38), (29, 24), (40, 12), (58, 10), (70, 20), (71, 40), (66, 30), (52, 24), (38, 28)))
    s.soft(t.hair, ((33, 48), (38, 57), (46, 57), (52, 56), (59, 57), (66, 48), (64, 66), (52, 78), (40, 68)))
    s.flat(t.middle, (46, 60), (52, 59), (58, 60), (52, 62))


def bob(s: PortraitCanvas, t: Tones) -> None:
    """The front of hair that falls to the shoulders."""
    s.soft(t.hair, ((29, 50), (28, 32), (38, 15), (54, 11), (70, 20), (73, 50), (67, 38), (60, 26), (46, 24), (36, 32), (33, 44)))


def tied(s: PortraitCanvas, t: Tones) -> None:
    """The front of hair that is tied back."""
    s.soft(t.hair, ((31, 42), (30, 26), (42, 13), (58, 12), (70, 24), (70, 42), (64, 28), (50, 22), (38, 28)))
    s.soft(t.hair, ((60, 20), (74, 14), (80, 24), (72, 32)))


def peaked_cap(s: PortraitCanvas, t: Tones) -> None:
    """The cap of a general."""
    s.soft(t.cloth_light, CAP)
    s.inside(CAP, mix_colours(t.cloth_light, (0, 0, 0), 0.35), (54, 0), (90, 0), (90, 30), (58, 30))
    s.flat(mix_colours(t.hue, INK, 0.25), (28, 22), (74, 22), (73, 31), (29, 31))
    s.flat(t.hair, (29, 31), (73, 31), (66, 38), (50, 39), (36, 38))
    s.disc(GOLD, 51, 20, 4)
    s.disc(t.cloth, 51, 20, 1.8)


def beret(s: PortraitCanvas, t: Tones) -> None:
    """A beret that hangs to one side."""
    s.soft(mix_colours(t.hue, INK, 0.3), ((28, 30), (26, 18), (42, 8), (62, 8), (84, 18), (82, 28), (70, 26), (50, 25)))
    s.flat(t.hair, (29, 27), (70, 24), (70, 29), (30, 32))
    s.disc(GOLD, 40, 20, 3)


def jumper(s: PortraitCanvas, t: Tones) -> None:
    """A round-necked jumper."""
    s.soft(t.cloth_light, ((34, 78), (50, 90), (66, 78), (70, 82), (52, 98), (30, 82)))


def cassock(s: PortraitCanvas, t: Tones) -> None:
    """Black cloth, closed to the neck, with a white edge."""
    s.soft(t.hair, SHOULDERS)
    s.flat(t.white, (41, 77), (61, 77), (60, 81), (42, 81))


def headscarf(s: PortraitCanvas, t: Tones) -> None:
    """A scarf with dots that is tied under the chin, with grey hair at its edge."""
    cloth, fold = mix_colours(t.hue, (250, 236, 214), 0.45), mix_colours(t.hue, (60, 50, 44), 0.3)
    s.soft(t.grey, ((34, 38), (36, 26), (50, 21), (64, 26), (68, 38), (60, 31), (50, 28), (41, 31)))
    s.soft(
        cloth,
        ((28, 62), (25, 30), (38, 9), (52, 6), (66, 9), (77, 30), (74, 62), (69, 50), (66, 31), (50, 22), (37, 31), (33, 50)),
    )
    s.soft(cloth, ((29, 56), (38, 67), (46, 72), (53, 73), (62, 68), (73, 56), (68, 76), (54, 83), (38, 78)))
    for x, y in ((32, 30), (40, 16), (52, 12), (64, 16), (71, 30), (30, 46), (72, 46), (36, 70), (66, 70)):
        s.disc(fold, x, y, 1.8)
    s.flat(fold, (48, 78), (57, 78), (63, 94), (53, 86), (42, 94))


def plaits(s: PortraitCanvas, t: Tones) -> None:
    """Hair in two plaits."""
    s.soft(t.hair, ((30, 42), (29, 24), (42, 11), (58, 10), (71, 23), (71, 42), (64, 28), (51, 20), (38, 28)))
    for x in (27, 75):
        for y in (44, 54, 64, 74):
            s.disc(t.hair, x, y, 5.6 - (y - 44) / 16)
        s.disc(mix_colours(t.hue, GOLD, 0.5), x, 80, 3)


def white_moustache(s: PortraitCanvas, t: Tones) -> None:
    """A bald head with white hair at the sides, white brows and a moustache."""
    s.soft(t.white, ((31, 46), (28, 34), (33, 25), (36, 34), (35, 46)))
    s.soft(t.grey, ((69, 46), (72, 34), (67, 25), (64, 34), (65, 46)))
    s.flat(t.white, (35, 34), (47, 32.5), (47.5, 36), (36, 38))
    s.flat(t.grey, (55, 32.5), (66, 34), (66, 38), (55, 36))
    s.soft(t.white, ((40, 60), (46, 55.5), (52, 56.5), (58, 55.5), (65, 60), (58, 61), (52, 59.5), (46, 61)))


def flat_cap(s: PortraitCanvas, t: Tones) -> None:
    """A flat cap over short hair, and stubble."""
    cloth = mix_colours(t.cloth_light, (150, 140, 124), 0.35)
    s.soft(t.hair, ((31, 42), (30, 30), (36, 26), (35, 40)))
    s.soft(t.hair, ((69, 42), (70, 30), (65, 26), (66, 40)))
    s.soft(cloth, ((25, 28), (27, 14), (44, 6), (64, 7), (79, 18), (78, 28), (60, 25), (42, 26)))
    s.soft(mix_colours(cloth, (0, 0, 0), 0.35), ((27, 28), (44, 24), (62, 25), (60, 31), (40, 33), (26, 33)))
    s.inside(HEAD, mix_colours(t.middle, t.light, 0.35), (38, 58), (46, 64), (58, 64), (66, 56), (64, 74), (40, 74))
    s.flat(t.shade, (45, 60), (52, 59), (58, 60), (52, 62.6))


def long_beard(s: PortraitCanvas, t: Tones) -> None:
    """Long hair and a long grey beard."""
    s.soft(t.grey, ((30, 56), (27, 30), (38, 12), (56, 10), (71, 22), (73, 56), (67, 34), (52, 24), (37, 32)))
    s.soft(t.grey, ((34, 50), (39, 58), (46, 57), (52, 56), (59, 57), (67, 50), (65, 72), (52, 92), (39, 72)))
    s.flat(t.middle, (46, 60), (52, 59), (58, 60), (52, 62))


def masked(s: PortraitCanvas, t: Tones) -> None:
    """A hood and a scarf."""
    s.soft(t.cloth_light, ((28, 46), (26, 24), (40, 10), (60, 9), (75, 24), (74, 46), (66, 34), (36, 34)))
    s.soft(mix_colours(t.hue, INK, 0.35), SCARF)
    s.inside(SCARF, mix_colours(t.hue, INK, 0.6), (54, 40), (90, 40), (90, 90), (58, 90))


OFFICES = {
    "chief of staff": (uniform, peaked_cap),
    "minister": (suit, parted),
    "minister of energy": (blouse, bob),
    "ambassador": (suit, grey),
    "secretary general": (suit, glasses),
    "commander": (field, beret),
    "foreign minister": (suit, beard),
    "envoy": (suit, fringe),
    "president": (blouse, tied),
    "armed": (None, masked),
}
"""The drawing functions for each office's clothes and head."""
PEOPLE = {
    "woman": (jumper, bob),
    "old woman": (jumper, headscarf),
    "girl": (blouse, plaits),
    "man": (jumper, parted),
    "old man": (jumper, white_moustache),
    "young man": (jumper, fringe),
    "worker": (field, flat_cap),
    "priest": (cassock, long_beard),
}
"""Other characters who can speak on a card (`sim.gui.portrait_choice`)."""
LONG_HAIR = (bob, tied)
"""Hair that is seen behind the neck."""


def portrait(office: str, hue: Colour, size: int) -> pygame.Surface:
    """Render the round portrait of an office holder or other character, without antialiasing.

    Raises:
        KeyError: If `office` is in neither `OFFICES` nor `PEOPLE`.
    """
    clothes, top = OFFICES[office] if office in OFFICES else PEOPLE[office]
    s, t = PortraitCanvas(size), tones(hue)
    s.surface.fill(t.ground)
    for ring in range(20, 0, -1):
        s.disc(mix_colours(t.ground, t.shine, 1 - ring / 20), 38, 34, ring * 3.2)
    if top in LONG_HAIR:
        s.soft(t.hair, ((24, 66), (24, 36), (34, 17), (50, 11), (67, 17), (76, 36), (76, 66), (62, 72), (38, 72)))
    s.soft(t.cloth, SHOULDERS)
    s.inside(SHOULDERS, mix_colours(t.cloth, (0, 0, 0), 0.35), (50, 70), (100, 70), (110, 110), (56, 112))
    s.soft(t.shade, NECK)
    if clothes is not None:
        clothes(s, t)
    face(s, t)
    top(s, t)
    disc = pygame.Surface((s.side, s.side), pygame.SRCALPHA)
    pygame.draw.circle(disc, (255, 255, 255, 255), (s.side / 2, s.side / 2), s.side / 2)
    s.surface.blit(disc, (0, 0), special_flags=pygame.BLEND_RGBA_MULT)
    return s.surface.premul_alpha()


def draw_face(ui: Ui, office: str, hue: Colour, x: float, y: float, size: float, flag: str = "") -> None:
    """Draw a portrait with a coloured ring and, optionally, a flag at the shoulder. (`x`, `y`) is the top left corner."""
    side = ui.px(size)

    def reduce() -> pygame.Surface:
        draw = partial(portrait, office, hue, FINER * ui.px(max(size, SMALL)))
        drawing = ui.cache.get(("fine face", office, hue, ui.px(SMALL)), draw) if size <= SMALL else draw()
        return pygame.transform.smoothscale(drawing, (side, side))

    image = ui.cache.get(("face", office, hue, side), reduce)
    ui.put(image, x, y)
    ui.circle(x + size / 2, y + size / 2, size / 2, mix_colours(ui.colours.panel, hue, 0.75), 1.6)
    if flag:
        high = max(11.0, size * 0.2)
        ui.flag(flag, x + size * 0.74, y + size - high * 1.05, high)
