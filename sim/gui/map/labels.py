"""Place country names inside the visible part of their territory, in letter-spaced capitals and without overlaps.

A name gets the largest size at which its rectangle fits the territory. Integral images test all positions at once.
"""

from collections.abc import Callable, Mapping
from typing import NamedTuple

import numpy as np

from sim.gui.map.base_layer import THE_UNION
from sim.gui.map.camera import Camera
from sim.gui.map.render import NOWHERE

SIZES = (44, 38, 33, 28, 24, 21, 18, 16, 14, 13)
"""Font sizes to try, in logical pixels, largest first."""
REPUBLIC_SIZE = 16
"""The largest font size for a member of a union."""
SPACES = (0.75, 0.45, 0.25, 0.10)
"""Letter spacings to try, as fractions of the font size, widest first."""
INSIDE = 0.94
"""Fraction of a name's rectangle that must be inside its territory."""
EDGE = 0.16
"""Fraction of the image on each side that a union's name keeps clear of."""
TINY = 24
"""Search cells below which an invented country has no label."""
CELL = 5
"""Size of a search cell in logical pixels."""
LINE = 1.25
"""Line height as a multiple of the font size."""


class Label(NamedTuple):
    """A name on the map, with its middle on the plane; lengths in logical pixels."""

    state: str
    text: str
    x: float
    y: float
    size: float
    space: float
    wide: float
    high: float
    main: bool
    """True for states of the scenario."""


class ReservedArea(NamedTuple):
    """An area that labels must avoid: a point on the plane and the offsets of a box around it, in logical pixels."""

    x: float
    y: float
    left: float
    top: float
    right: float
    low: float


Measure = Callable[[str, float], float]
"""Width of a text at a size, logical pixels, without extra space between letters."""


class _Field(NamedTuple):
    """The search grid: which cells are occupied, and their size."""

    taken: np.ndarray
    cell: float


def place_labels(
    pieces: np.ndarray, owners: tuple[str, ...], names: Mapping[str, str], main: frozenset[str], camera: Camera,
    density: float, measure: Measure, avoid: tuple["ReservedArea", ...] = (), united: frozenset[str] = frozenset(),
    invented: frozenset[str] = frozenset(),
) -> tuple[Label, ...]:  # fmt: skip
    """Place the country labels for a rendered map.

    `names` is keyed by owner. States in `main` go first and get a label even if it barely fits. No label covers an area in
    `avoid`. The name of `THE_UNION` is written across the states in `united`, whose own names are small.
    Countries in `invented`, which nobody knows by their shape, get a label that overhangs them unless they are tiny.
    """
    step = max(1, round(CELL * density))
    order = {name: number for number, name in enumerate(sorted(set(owners)))}
    lookup = np.array([order[name] for name in owners] + [NOWHERE], np.int16)
    grid = lookup[pieces[step // 2 :: step, step // 2 :: step]]
    field = _Field(np.zeros(grid.shape, bool), step / density)
    for kept in avoid:
        x, y = camera.to_screen(kept.x, kept.y)
        left, top = (max(0, int((place + low * density) / step)) for place, low in ((x, kept.left), (y, kept.top)))
        right, low = (max(0, int((place + high * density) / step) + 1) for place, high in ((x, kept.right), (y, kept.low)))
        field.taken[left:right, top:low] = True
    counts = np.bincount(grid[grid >= 0].ravel(), minlength=len(order))
    seen = [name for name, number in order.items() if counts[number] and names.get(name)]
    seen.sort(key=lambda name: (name not in main, -counts[order[name]]))
    found = []
    parts = [order[name] for name in united if name in order and counts[order[name]]]
    for name in [THE_UNION, *seen] if parts and names.get(THE_UNION) else seen:
        land = _middle_of(np.isin(grid, parts)) if name == THE_UNION else grid == order[name]
        largest = REPUBLIC_SIZE if name in united else SIZES[0]
        is_main = name in main or name == THE_UNION
        overhangs = is_main or (name in invented and counts[order[name]] >= TINY)
        label = _place(field, land, largest, name, names[name].upper(), is_main, overhangs, measure)
        if label is not None:
            x, y = camera.to_plane((label.x + 0.5) * step, (label.y + 0.5) * step)
            found.append(label._replace(x=float(x), y=float(y)))
    return tuple(found)


def _middle_of(land: np.ndarray) -> np.ndarray:
    """Return the land without the image's margin, which is outside the window, or all of it if none would be left."""
    (wide, high), inner = land.shape, np.zeros_like(land)
    inner[int(wide * EDGE) : int(wide * (1 - EDGE)), int(high * EDGE) : int(high * (1 - EDGE))] = True
    return land & inner if (land & inner).any() else land


def _place(
    field: _Field, land: np.ndarray, largest: int, state: str, text: str, main: bool, overhangs: bool, measure: Measure
) -> Label | None:
    """Return the best placement of one label in the cells `land`, or None if there is none."""
    columns, rows = np.flatnonzero(land.any(axis=1)), np.flatnonzero(land.any(axis=0))
    corner = (int(columns[0]), int(rows[0]))
    area = (slice(corner[0], columns[-1] + 1), slice(corner[1], rows[-1] + 1))
    mask = land[area]
    free = ~field.taken[area]
    sums, taken = _integral(mask & free), _integral(~free)
    most = min(largest, max(14.0, (int(mask.sum()) ** 0.5) * field.cell / 9.0)) * (1.0 if main else 0.8)
    for size in (size for size in SIZES if size <= most):
        bare = measure(text, size)
        for space in SPACES:
            wide = bare + (len(text) - 1) * space * size
            place = _fit(sums, taken, mask, wide / field.cell, size * LINE / field.cell)
            if place is None:
                continue
            label = _take(field, corner, place, Label(state, text, 0, 0, size, space * size, wide, size * LINE, main))
            if label is not None:
                return label
    if not overhangs:
        return None
    return _beside(field, corner, mask, Label(state, text, 0, 0, 13, 1.3, measure(text, 13) + 1.3 * (len(text) - 1), 17, main))


def _integral(mask: np.ndarray) -> np.ndarray:
    """Return the integral image (summed-area table) of a mask."""
    sums = np.zeros((mask.shape[0] + 1, mask.shape[1] + 1), np.int32)
    np.cumsum(np.cumsum(mask, axis=0, dtype=np.int32), axis=1, out=sums[1:, 1:])
    return sums


def _window(sums: np.ndarray, wide: int, high: int) -> np.ndarray:
    """Sums over all windows of a size, by their corner."""
    return sums[wide:, high:] - sums[:-wide, high:] - sums[wide:, :-high] + sums[:-wide, :-high]


def _fit(sums: np.ndarray, taken: np.ndarray, mask: np.ndarray, wide: float, high: float) -> tuple[float, float] | None:
    """Return the centre of the best free rectangle inside a mask, preferring its middle. Return None if none fits."""
    w, h = int(np.ceil(wide)) + 1, int(np.ceil(high))
    if w > mask.shape[0] or h > mask.shape[1]:
        return None
    inside = _window(sums, w, h)
    good = (inside >= INSIDE * w * h) & (_window(taken, w, h) == 0)
    if not good.any():
        return None
    x, y = np.nonzero(good)
    middle = np.argwhere(mask).mean(axis=0)
    away = ((x + w / 2 - middle[0]) / mask.shape[0]) ** 2 + ((y + h / 2 - middle[1]) / mask.shape[1]) ** 2
    best = int(np.argmin(away - 0.3 * inside[x, y] / (w * h)))
    return float(x[best] + w / 2 - 0.5), float(y[best] + h / 2 - 0.5)


def _beside(field: _Field, corner: tuple[int, int], mask: np.ndarray, label: Label) -> Label | None:
    """Place a small label over a state that is too small to contain it, unless it would cover another label."""
    if mask.sum() < 3:
        return None
    middle = np.argwhere(mask).mean(axis=0)
    for shift in (0.0, 2.0, -2.0, 4.0, -4.0):
        place = (float(middle[0]), float(middle[1] + shift))
        if _is_free(field, corner, place, label):
            return _take(field, corner, place, label)
    return None


def _rectangle(field: _Field, corner: tuple[int, int], place: tuple[float, float], label: Label) -> tuple[slice, slice] | None:
    """The cells that a name covers; None when it would leave the picture."""
    x, y = corner[0] + place[0] + 0.5, corner[1] + place[1] + 0.5
    half_x, half_y = label.wide / field.cell / 2 + 0.5, label.high / field.cell / 2 + 0.3
    left, right, top, low = int(x - half_x), int(np.ceil(x + half_x)), int(y - half_y), int(np.ceil(y + half_y))
    if left < 0 or top < 0 or right > field.taken.shape[0] or low > field.taken.shape[1]:
        return None
    return slice(left, right), slice(top, low)


def _is_free(field: _Field, corner: tuple[int, int], place: tuple[float, float], label: Label) -> bool:
    """Return whether a label's area is unoccupied."""
    cells = _rectangle(field, corner, place, label)
    return cells is not None and not field.taken[cells].any()


def _take(field: _Field, corner: tuple[int, int], place: tuple[float, float], label: Label) -> Label | None:
    """Reserve a label's area and return the placed label, or None if it is off the image or overlaps another."""
    if not _is_free(field, corner, place, label):
        return None
    field.taken[_rectangle(field, corner, place, label)] = True
    return label._replace(x=corner[0] + place[0], y=corner[1] + place[1])
