"""A frame as strokes: painted only where it is new, it looks as if painted whole."""

import math
import random
from pathlib import Path

import numpy as np
import pygame
import pytest

from sim.gui.kit.painter import Painter
from sim.gui.kit.shapes import blend_colour, smooth_line
from sim.gui.kit.strokes import Sheet, Stroke, changed, paint
from sim.gui.kit.theme import Theme
from sim.gui.map import arcs

SIZE = (200, 150)


def box(x, y, w, h, colour):
    """A plain box; with four numbers the colour is blended."""
    cut = pygame.Rect(x, y, w, h).clip((0, 0, *SIZE))
    if len(colour) == 3:
        return Stroke(tuple(cut), pygame.Surface.fill, (colour,), solid=True)
    return Stroke(tuple(cut), blend_colour, (tuple(cut), colour))


def frame(*sheets):
    return {name: Sheet(strokes) for name, strokes in sheets}


GROUND = [box(0, 0, *SIZE, (9, 15, 23))]


def test_nothing_is_painted_below_what_hides_it():
    panel = [box(32, 32, 128, 64, (1, 2, 3))]
    before = frame(("map", GROUND), ("panel", panel))
    after = frame(("map", [box(0, 0, *SIZE, (50, 60, 70))]), ("panel", panel))
    areas = changed(before, after, SIZE)
    assert areas and not any(area.colliderect((32, 32, 128, 64)) for area in areas)
    assert changed(after, after, SIZE) == []
    assert changed(after, dict(reversed(after.items())), SIZE), "the panel lies below the map now"


def test_only_what_is_new_is_painted():
    rows = [box(0, 20 * row, 100, 18, (row, 0, 0)) for row in range(6)]
    lit = [*rows[:3], box(0, 60, 100, 18, (3, 99, 0)), *rows[4:]]
    (area,) = changed(frame(("list", rows)), frame(("list", lit)), SIZE)
    assert area.contains((0, 60, 100, 18)) and area.h < 40


@pytest.mark.parametrize("seed", range(8))
def test_frame_after_frame_the_screen_is_as_painted_whole(seed):
    luck = random.Random(seed)

    def drawn():
        colour = tuple(luck.randrange(256) for _ in range(luck.choice((3, 4))))
        return box(luck.randrange(180), luck.randrange(130), luck.randrange(1, 150), luck.randrange(1, 120), colour)

    parts = {name: [drawn() for _ in range(5)] for name in "abcd"}
    screen, whole = pygame.Surface(SIZE, 0, 32), pygame.Surface(SIZE, 0, 32)
    before = {}
    for _ in range(40):
        name = luck.choice("abcd")
        strokes = [*parts.get(name, [])]
        luck.shuffle(strokes)
        strokes = luck.choice(([*parts.get(name, []), drawn()], strokes, strokes[:2], []))
        if strokes or luck.random() < 0.5:
            parts[name] = strokes
        else:
            parts.pop(name, None)
        after = frame(("ground", GROUND), *parts.items())
        for area in changed(before, after, SIZE):
            paint(screen, [*after.values()], area)
        paint(whole, [*after.values()], whole.get_rect())
        assert np.array_equal(pygame.surfarray.array3d(screen), pygame.surfarray.array3d(whole))
        before = after


def test_dashes_look_alike_painted_whole_and_in_parts():
    """Where the edge of a part crossed a dash, up to 42 points of a screen looked otherwise."""
    luck = random.Random(3)
    for _ in range(300):
        x, y, way = luck.uniform(20, 160), luck.uniform(20, 110), luck.uniform(0, math.tau)
        painter = Painter(pygame.Surface(SIZE), Theme(0.75))
        arcs._dashes(painter, painter.screen, np.array([(x + far * math.cos(way), y + far * math.sin(way)) for far in (0, 40)]))
        sheet = Sheet([*GROUND, *painter.strokes])
        whole, parts = pygame.Surface(SIZE), pygame.Surface(SIZE)
        paint(whole, [sheet], whole.get_rect())
        for left in range(0, SIZE[0], 16):
            paint(parts, [sheet], pygame.Rect(left, 0, 16, SIZE[1]).clip(parts.get_rect()))
        assert np.array_equal(pygame.surfarray.array3d(whole), pygame.surfarray.array3d(parts))
        for far, is_dash in ((2, True), (9, True), (15, False), (24, True)):
            point = (int(0.75 * (x + far * math.cos(way))), int(0.75 * (y + far * math.sin(way))))
            assert min(point) < 0 or (whole.get_at(point) != whole.get_at((SIZE[0] - 1, SIZE[1] - 1))) == is_dash


def test_a_line_of_two_points_is_never_given_to_what_reads_a_third(monkeypatch):
    """What it read made the test above fail in one process of some."""
    monkeypatch.delattr(pygame.draw, "aalines")
    surface = pygame.Surface(SIZE)
    smooth_line(surface, (255, 255, 255), [(3.0, 4.0), (20.0, 4.0)])
    assert surface.get_at((10, 4))[:3] == (255, 255, 255)
    package = Path(arcs.__file__).parents[1]
    assert [file.name for file in package.rglob("*.py") if "draw.aalines" in file.read_text(encoding="utf-8")] == ["shapes.py"]
