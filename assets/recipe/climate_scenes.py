"""`python -m assets.recipe.climate_scenes`: draw the tropical and northern pictures in `assets/scenes/`."""

import math
import random

import pygame

from assets.recipe.scenes import BLACK, FOLDER, TALL, WIDE, Colour, blend, hills, shape, sky

LAMP: Colour = (255, 214, 130)


def palm(surface: pygame.Surface, colour: Colour, x: float, foot: float, height: float, lean: float) -> None:
    """Draw a palm whose crown is `lean` pixels to the right of its foot."""
    trunk = [(x + lean * (step / 10) ** 2, foot - height * step / 10, height * (0.03 - 0.0014 * step)) for step in range(11)]
    shape(surface, colour, *((a - r, b) for a, b, r in trunk), *((a + r, b) for a, b, r in reversed(trunk)))
    for degrees in (-12, 18, 44, 72, 108, 136, 162, 192):
        turn, reach = math.radians(degrees), height * 0.46
        rib = [
            (x + lean + reach * t * math.cos(turn), foot - height - reach * (t * math.sin(turn) - 0.55 * t * t), t)
            for t in (step / 14 for step in range(15))
        ]
        fringe = [(a, b + reach * math.sin(math.pi * t) * (0.17 if place % 2 else 0.08)) for place, (a, b, t) in enumerate(rib)]
        shape(surface, colour, *((a, b) for a, b, _ in rib), *reversed(fringe))


def freighter(surface: pygame.Surface, colour: Colour, x: float, y: float) -> None:
    """Draw a cargo ship with derricks and a red band on its funnel. Its waterline starts at (x, y)."""
    shape(surface, colour, (x - 34, y - 58), (x + 50, y - 44), (x + 430, y - 44), (x + 410, y), (x, y))
    surface.fill(colour, (x + 300, y - 92, 96, 50))
    surface.fill(colour, (x + 344, y - 128, 28, 38))
    surface.fill((200, 66, 54), (x + 344, y - 120, 28, 11))
    for window in range(4):
        surface.fill(LAMP, (x + 310 + 21 * window, y - 82, 10, 8))
    for mast in (90, 210):
        surface.fill(colour, (x + mast, y - 140, 6, 98))
        pygame.draw.lines(surface, colour, True, [(x + mast, y - 50), (x + mast + 66, y - 110), (x + mast + 2, y - 136)], 3)


def canopy(surface: pygame.Surface, colour: Colour, y: float, size: float, seed: int) -> None:
    """Draw a line of tree crowns along the whole width, and fill everything below it."""
    luck = random.Random(seed)
    for x in range(0, WIDE + int(size), int(size * 0.8)):
        pygame.draw.circle(surface, colour, (x, y - size * luck.random()), size * (0.7 + 0.5 * luck.random()))
    surface.fill(colour, (0, y - size / 2, WIDE, TALL))


def bay() -> pygame.Surface:
    """A freighter in a tropical bay at sunset, with palms and a jetty."""
    surface = sky((30, 44, 88), (110, 76, 124), (232, 120, 100), (255, 200, 116), low=540)
    pygame.draw.circle(surface, (255, 234, 170), (520, 506), 58)
    shape(surface, (96, 78, 104), (820, 540), (1040, 430), (1090, 424), (WIDE, 520), (WIDE, 540))
    for row in range(536, TALL):
        surface.fill(blend((52, 156, 156), (14, 56, 76), min(1.0, (row - 536) / 140)), (0, row, WIDE, 1))
    luck = random.Random(4)
    for _ in range(80):
        surface.fill((255, 214, 150), (luck.gauss(490, 70), 540 + 100 * luck.random(), 20 + 60 * luck.random(), 2))
    freighter(surface, (22, 30, 46), 660, 572)
    surface.fill(BLACK, (200, 598, 330, 9))
    for post in range(7):
        surface.fill(BLACK, (230 + 48 * post, 586, 7, 60))
    shape(surface, BLACK, (0, 596), (220, 606), (420, 650), (1020, 654), (1180, 618), (WIDE, 604), (WIDE, TALL), (0, TALL))
    for x, height, lean in ((70, 240, 40), (170, 190, 76), (1290, 230, -54), (1230, 150, -30)):
        palm(surface, BLACK, x, 630, height, lean)
    return surface


def jungle() -> pygame.Surface:
    """A volcano above a rain forest in the morning mist, and a guard post on stilts."""
    surface = sky((22, 54, 66), (62, 116, 112), (176, 190, 140), (246, 220, 150), low=540)
    shape(surface, (92, 132, 120), (380, 560), (620, 440), (716, 366), (764, 370), (860, 444), (1120, 560))
    for puff in range(8):
        pygame.draw.circle(surface, (190, 200, 168), (744 + 20 * puff, 352 - 11 * puff), 10 + 4 * puff)
    for depth, colour in enumerate(((104, 152, 116), (56, 114, 88), (26, 74, 62))):
        for x in range(60 + 130 * depth, WIDE, 410):
            palm(surface, colour, x, 540 + 36 * depth, 90 + 22 * depth, 14 - 12 * depth)
        canopy(surface, colour, 540 + 38 * depth, 20 + 7 * depth, depth)
    for leg in (904, 984):
        surface.fill(BLACK, (leg, 560, 8, 110))
    surface.fill(BLACK, (896, 516, 104, 54))
    shape(surface, BLACK, (868, 520), (1028, 520), (948, 468))
    surface.fill(LAMP, (922, 528, 50, 20))
    canopy(surface, BLACK, 676, 30, 7)
    for x, height, lean in ((90, 270, 50), (1270, 250, -44)):
        palm(surface, BLACK, x, 670, height, lean)
    return surface


def plaza() -> pygame.Surface:
    """Painted houses with arcades, a church and palms around a square in the evening."""
    surface = sky((26, 38, 78), (84, 76, 124), (220, 126, 110), (252, 196, 126), low=540)
    hills(surface, (112, 88, 112), 520, 70, 14, 170)
    walls = ((70, 140, 140), (206, 150, 78), (184, 92, 88), (104, 126, 170))
    for house, x in enumerate((-20, 170, 360, 800, 990, 1180)):
        top = 492 + 18 * (house % 3)
        surface.fill(walls[house % 4], (x, top, 186, 140))
        shape(surface, (104, 50, 48), (x - 8, top), (x + 194, top), (x + 172, top - 26), (x + 14, top - 26))
        for arch in range(4):
            colour = LAMP if (arch + house) % 3 == 0 else (34, 30, 46)
            pygame.draw.rect(surface, colour, (x + 14 + 43 * arch, 556, 29, 70), 0, 0, 14, 14)
    white = (226, 204, 178)
    shape(surface, white, (590, 630), (590, 480), (672, 432), (754, 480), (754, 630))
    for x in (552, 738):
        surface.fill(white, (x, 414, 56, 216))
        shape(surface, (104, 50, 48), (x - 5, 414), (x + 61, 414), (x + 28, 372))
        pygame.draw.rect(surface, (34, 30, 46), (x + 17, 430, 22, 38), 0, 0, 11, 11)
    pygame.draw.rect(surface, (34, 30, 46), (646, 540, 52, 90), 0, 0, 26, 26)
    pygame.draw.circle(surface, LAMP, (672, 496), 14)
    surface.fill(BLACK, (0, 624, WIDE, TALL))
    for x, height, lean in ((130, 240, 20), (430, 200, -18), (930, 210, 22), (1230, 244, -20)):
        palm(surface, BLACK, x, 630, height, lean)
    return surface


def ice() -> pygame.Surface:
    """A freighter among ice floes under the northern lights, with a crane and a snowy quay."""
    surface = sky((8, 16, 36), (18, 40, 68), (48, 88, 112), (150, 170, 176), low=540)
    lights = pygame.Surface((WIDE, TALL), pygame.SRCALPHA)
    for x in range(0, WIDE, 4):
        low = 400 + 34 * math.sin(x / 170) + 12 * math.sin(x / 53)
        for step in range(30):
            lights.fill((110, 230, 170, 90 - 3 * step), (x, low - 6 * step, 4, 6))
    surface.blit(lights, (0, 0))
    hills(surface, (176, 194, 210), 530, 76, 6, 120)
    hills(surface, (112, 138, 164), 540, 34, 9)
    surface.fill((24, 46, 66), (0, 540, WIDE, TALL))
    freighter(surface, (12, 20, 32), 600, 574)
    luck = random.Random(3)
    for _ in range(70):
        x, y, wide = WIDE * luck.random(), 576 + 60 * luck.random(), 30 + 70 * luck.random()
        shape(surface, (190, 208, 220), (x, y + 4), (x + wide * 0.3, y), (x + wide, y + 2), (x + wide * 0.8, y + 9))
    surface.fill(BLACK, (0, 600, 430, TALL))
    surface.fill((214, 224, 234), (0, 594, 436, 8))
    surface.fill(BLACK, (20, 530, 170, 66))
    shape(surface, (214, 224, 234), (8, 532), (202, 532), (170, 504), (40, 504))
    for window in (44, 92, 140):
        surface.fill(LAMP, (window, 550, 22, 16))
    shape(surface, BLACK, (280, 596), (304, 480), (336, 480), (360, 596))
    surface.fill(BLACK, (288, 452, 64, 40))
    pygame.draw.lines(surface, BLACK, False, [(340, 480), (470, 384), (300, 420), (300, 456)], 6)
    surface.fill(BLACK, (468, 384, 3, 110))
    surface.fill(BLACK, (0, 648, WIDE, TALL))
    return surface


def main() -> None:
    """Write all the pictures."""
    for draw in (bay, jungle, plaza, ice):
        pygame.image.save(draw(), str(FOLDER / f"{draw.__name__}.png"))


if __name__ == "__main__":
    main()
