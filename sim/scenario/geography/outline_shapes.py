"""Turn outlines and the pieces of the atlas into valid shapes on the atlas's plane, whose longitudes run from -169 to 191."""

from collections.abc import Iterable
from functools import cache
from typing import Any

import numpy as np
import shapely
from shapely.affinity import translate

from sim.scenario.geography.atlas import SEA, shipped_atlas

GRID = 1e-4
"""Crossings are rounded to this many degrees (about 10 m), which makes the geometry robust."""
SLIVER = 0.002
"""An overlap or a loop of less than this many square degrees (about 15 square km) is taken as imprecise drawing."""
WEST_END = -169.0
"""The longitude at which the atlas is cut."""
Shape = Any
"""A Shapely geometry."""


def invalidity(outline: str) -> str | None:
    """Return why an outline in well-known text cannot be repaired, or None if it is usable."""
    shape = shapely.from_wkt(outline, on_invalid="ignore")
    if shape is None or shape.is_empty or shape.geom_type not in ("Polygon", "MultiPolygon"):
        return "it is not a polygon"
    if not (np.abs(shapely.get_coordinates(shape)) <= (360, 90)).all():
        return "it has a point that is not on Earth"
    return "its points enclose no area" if shape_of(outline).is_empty else None


def self_crossing(outline: str) -> str | None:
    """Describe where a usable outline crosses itself so that its repair is a guess, or return None."""
    for part in _polygons(outline):
        if not part.is_valid and abs(_repaired(part).area - part.area) > max(SLIVER, part.area / 100):
            return shapely.is_valid_reason(part).lower().replace("[", " at ").removesuffix("]")
    return None


def shape_of(outline: str) -> Shape:
    """Return an outline as one valid shape. What lies beyond one end of the atlas is repeated at the other."""
    parts = [part if part.is_valid else _repaired(part) for part in _polygons(outline)]
    repeated = [translate(part, 360.0) for part in parts if part.bounds[0] < WEST_END]
    repeated += [translate(part, -360.0) for part in parts if part.bounds[2] > WEST_END + 360]
    shape = shapely.MultiPolygon(polygons_of([*parts, *repeated]))
    if not shape.is_valid:
        shape = _repaired(shape)
    shapely.prepare(shape)
    return shape


def _repaired(polygon: Shape) -> Shape:
    return shapely.make_valid(polygon, method="structure", keep_collapsed=False)


def _polygons(outline: str) -> list[Shape]:
    """Return the polygons of an outline, each continued across the 180th meridian."""
    found = []
    for part in polygons_of(shapely.from_wkt(outline)):
        shell, *holes = (_unwrapped(shapely.get_coordinates(ring)) for ring in shapely.get_rings(part))
        middle = (shell[:, 0].min() + shell[:, 0].max()) / 2
        for hole in holes:
            hole[:, 0] += 360 * round((middle - hole[:, 0].mean()) / 360)
        found.append(shapely.Polygon(shell, holes))
    return found


def _unwrapped(ring: np.ndarray) -> np.ndarray:
    """Return a ring whose sides between the far east and the far west take the short way. One around a pole is unchanged."""
    east, steps = ring[:, 0], np.diff(ring[:, 0])
    is_far = np.abs(east) >= 90
    is_jump = np.abs(steps) > np.where(is_far[:-1] & is_far[1:], 180, 270)
    turns = np.cumsum([0, *(np.sign(steps) * is_jump)])
    moved = east - 360 * turns
    return ring if turns[-1] or np.ptp(moved) == 0 else np.column_stack([moved, ring[:, 1]])


def polygons_of(shape: Shape) -> list[Shape]:
    """Return the polygons of a shape, without the lines and points that an intersection can leave."""
    parts = shapely.get_parts(shape)
    return list(parts[(shapely.get_dimensions(parts) == 2) & ~shapely.is_empty(parts)])


def pieces_under(shapes: Iterable[Shape]) -> list[int]:
    """Return the shipped pieces whose land meets one of some shapes."""
    tree = shapely.STRtree(list(shapes))
    near = np.unique(shipped_atlas().ring_piece[tree.query(_ring_boxes(), predicate="intersects")[0]])
    return [piece for piece in near.tolist() if len(tree.query(land_of(piece), predicate="intersects"))]


@cache
def _ring_boxes() -> np.ndarray:
    base = shipped_atlas()
    points, start = base.lines.points[base.rings.points], base.rings.start[:-1]
    return np.asarray(shapely.box(*np.minimum.reduceat(points, start).T, *np.maximum.reduceat(points, start).T))


@cache
def land_of(piece: int) -> Shape:
    """Return the area of a shipped piece. It is shared between threads, so it must not be prepared."""
    base = shipped_atlas()
    rings = [shapely.LinearRing(base.lines.points[base.rings.line(int(one))]) for one in np.flatnonzero(base.ring_piece == piece)]
    polygons = shapely.polygons(rings)
    # Sorting rings into shells and holes is slow, so it is done only for those that meet another.
    first, second = shapely.STRtree(polygons).query(polygons, predicate="intersects")
    meets = np.isin(np.arange(len(rings)), first[first != second])
    nested = shapely.build_area(shapely.union_all(np.array(rings)[meets]))
    land = shapely.multipolygons([*polygons[~meets], *shapely.get_parts(nested)])
    return land if shapely.is_valid(land) else _repaired(land)


def foreign_edges(piece: int, near: Shape, distance: float) -> Shape:
    """Return the borders and coasts of all shipped pieces but one, within a distance of a shape's bounding box."""
    tree, box = _line_tree(), near.envelope.buffer(distance).envelope
    lines = tree.query(box)
    is_foreign = ~np.isin(shipped_atlas().sides[lines], (piece, SEA)).all(axis=1)
    return shapely.clip_by_rect(shapely.MultiLineString(list(tree.geometries[lines[is_foreign]])), *box.bounds)


@cache
def _line_tree() -> shapely.STRtree:
    lines = shipped_atlas().lines
    numbers = np.repeat(np.arange(len(lines.start) - 1), np.diff(lines.start))
    return shapely.STRtree(shapely.linestrings(lines.points, indices=numbers))
