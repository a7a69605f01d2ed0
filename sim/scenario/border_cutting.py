"""Cut a scenario's own regions out of the shipped atlas.

A region takes only land, and only from the pieces listed under `within`, so a coarse outline follows the atlas's coasts and
borders. The result is an atlas like the shipped one: each stretch of border occurs once, between the pieces on its two sides.
"""

from collections import defaultdict
from collections.abc import Iterator
from functools import lru_cache
from itertools import pairwise
from typing import Any, NamedTuple

import numpy as np
import shapely
from shapely.affinity import translate

from sim.scenario.atlas import SEA, Atlas, shipped_atlas
from sim.scenario.map_lines import Polylines
from sim.scenario.models.maps import Regions

GRID = 1e-4
"""Crossings are rounded to this many degrees (about 10 m), which makes the geometry robust."""
SLIVER = 0.002
"""An overlap of less than this many square degrees (about 15 square km) is taken as imprecise drawing. The first region wins."""
WEST_END = -169.0
"""The longitude at which the atlas is cut."""
Point = tuple[float, float]


class Overlap(NamedTuple):
    """Land that two regions claim, and a point in it."""

    first: str
    second: str
    at: Point


class Cut(NamedTuple):
    """An atlas with a scenario's regions, and what is wrong with them."""

    atlas: Atlas
    overlaps: tuple[Overlap, ...]
    landless: tuple[str, ...]


def invalidity(outline: str) -> str | None:
    """Return why an outline in well-known text is not a valid polygon, or None if it is one."""
    shape = shapely.from_wkt(outline, on_invalid="ignore")
    if shape is None or shape.is_empty or shape.geom_type not in ("Polygon", "MultiPolygon"):
        return "it is not a polygon"
    if not (np.abs(shapely.get_coordinates(shape)) <= (360, 90)).all():
        return "it has a point that is not on Earth"
    reasons = (shapely.is_valid_reason(part) for part in shapely.get_parts(shape) if not part.is_valid)
    return next((reason.lower().replace("[", " at ").removesuffix("]") for reason in reasons), None)


@lru_cache(maxsize=8)
def cut(regions: Regions) -> Cut:
    """Return the shipped atlas with some regions cut out of it. Their outlines must be valid. Raises AtlasError."""
    base = shipped_atlas()
    shapes = [_shape(region.outline) for region in regions]
    extended = [base.place(region.id) for region in regions if region.id in base.pieces]
    lands = _lands_near(base, shapes, extended)
    takes = [
        {piece for piece, land in lands.items() if _is_within(base, piece, region.within) and shape.intersects(land)}
        for region, shape in zip(regions, shapes, strict=True)
    ]
    touched = sorted(set(extended).union(*takes))
    is_redrawn = np.asarray(np.isin(base.sides, touched).any(axis=1))
    old_lines = [shapely.LineString(base.lines.line(int(line))) for line in np.flatnonzero(is_redrawn)]
    edges = shapely.get_parts(shapely.union_all([*old_lines, *(shape.boundary for shape in shapes)], grid_size=GRID))
    added = [region for region in regions if region.id not in base.pieces]
    pieces = (*base.pieces, *(region.id for region in added))

    faces: dict[int, list[Any]] = defaultdict(list)
    claimed: set[str] = set()
    overlaps: dict[tuple[str, str], Overlap] = {}
    for face in shapely.get_parts(shapely.polygonize(edges)):
        inner = face.representative_point()
        piece = next((piece for piece in touched if lands[piece].contains(inner)), None)
        if piece is None:
            continue
        claims = [
            one.id for one, shape, own in zip(regions, shapes, takes, strict=True) if piece in own and shape.contains(inner)
        ]
        claimed.update(claims)
        for other in claims[1:] if face.area > SLIVER else ():
            overlaps.setdefault((claims[0], other), Overlap(claims[0], other, (inner.x, inner.y)))
        faces[pieces.index(claims[0]) if claims else piece].append(face)

    named = base._replace(
        pieces=pieces,
        owners=(*base.owners, *(region.owner for region in added)),
        names=(*base.names, *(region.name for region in added)),
    )
    rings = [(piece, ring) for piece, own in faces.items() for ring in _rings(shapely.coverage_union_all(own))]
    lines = list(_lines(edges, rings, old_lines, base.sides[is_redrawn], touched))
    landless = tuple(region.id for region in regions if region.id not in claimed)
    return Cut(_assembled(named, is_redrawn, touched, lines, rings), tuple(overlaps.values()), landless)


def _is_within(base: Atlas, piece: int, within: tuple[str, ...]) -> bool:
    return not within or base.pieces[piece] in within or base.owners[piece] in within


def _shape(outline: str) -> Any:
    """Return an outline as one shape. What lies west of the atlas's cut is repeated at its eastern end."""
    shape = shapely.union_all(shapely.get_parts(shapely.from_wkt(outline)))
    if shape.bounds[0] < WEST_END:
        shape = shapely.union(shape, translate(shape, 360.0))
    shapely.prepare(shape)
    return shape


def _lands_near(base: Atlas, shapes: list[Any], more: list[int]) -> dict[int, Any]:
    """Return the area of each piece that has a ring whose bounding box meets one of the shapes, and of the pieces `more`."""
    points, start = base.lines.points[base.rings.points], base.rings.start[:-1]
    boxes = shapely.box(*np.minimum.reduceat(points, start).T, *np.maximum.reduceat(points, start).T)
    near = np.any([shapely.intersects(shape, boxes) for shape in shapes], axis=0)
    lands = {}
    for piece in {*base.ring_piece[near].tolist(), *more}:
        rings = [
            shapely.LinearRing(base.lines.points[base.rings.line(int(one))]) for one in np.flatnonzero(base.ring_piece == piece)
        ]
        lands[piece] = _area(rings)
        shapely.prepare(lands[piece])
    return lands


def _area(rings: list[Any]) -> Any:
    """Return the area that some rings enclose. Only those that meet another are sorted into shells and holes, which is slow."""
    polygons = shapely.polygons(rings)
    first, second = shapely.STRtree(polygons).query(polygons, predicate="intersects")
    meets = np.isin(np.arange(len(rings)), first[first != second])
    nested = shapely.build_area(shapely.union_all(np.array(rings)[meets]))
    return shapely.multipolygons([*polygons[~meets], *shapely.get_parts(nested)])


def _rings(area: Any) -> Iterator[list[Point]]:
    """Yield the rings of an area, each with the area on its left."""
    for polygon in shapely.get_parts(shapely.orient_polygons(area)):
        for ring in (polygon.exterior, *polygon.interiors):
            yield _points(ring)


def _points(line: Any) -> list[Point]:
    return list(map(tuple, shapely.get_coordinates(line).tolist()))


def _lines(
    edges: Any, rings: list[tuple[int, list[Point]]], old_lines: list[Any], old_sides: np.ndarray, touched: list[int]
) -> Iterator[tuple[list[Point], int, int]]:
    """Yield each edge that is a border or a coast, with the pieces on its left and right."""
    left_of = {step: piece for piece, ring in rings for step in pairwise(ring)}
    is_outer = ~np.asarray(np.isin(old_sides, touched).all(axis=1))
    outer_lines = shapely.STRtree([line for line, outer in zip(old_lines, is_outer, strict=True) if outer])
    for edge in edges:
        points = _points(edge)
        left, right = left_of.get((points[0], points[1])), left_of.get((points[1], points[0]))
        if left == right:
            continue
        beyond = SEA
        if left is None or right is None:  # the sea or an untouched piece, as on the old line that this edge was part of
            old = old_sides[is_outer][outer_lines.nearest(edge.interpolate(0.5, normalized=True))]
            beyond = next(int(side) for side in old if side not in touched)
        yield points, beyond if left is None else left, beyond if right is None else right


def _assembled(
    base: Atlas,
    is_redrawn: np.ndarray,
    touched: list[int],
    lines: list[tuple[list[Point], int, int]],
    rings: list[tuple[int, list[Point]]],
) -> Atlas:
    """Return an atlas in which new lines and rings replace those of the touched pieces."""
    courses = [base.lines.line(int(line)) for line in np.flatnonzero(~is_redrawn)] + [np.array(line) for line, _, _ in lines]
    sides = np.array([*base.sides[~is_redrawn].tolist(), *([left, right] for _, left, right in lines)])
    kept = [
        (int(piece), base.lines.points[base.rings.line(ring)])
        for ring, piece in enumerate(base.ring_piece)
        if piece not in touched
    ]
    new = [(piece, np.array(ring), shapely.linearrings(ring).is_ccw) for piece, ring in rings]
    # Of two rings of one size the later is drawn on top, so an enclave must come after the hole that it fills.
    every = [(piece, ring) for piece, ring, is_outer in new if not is_outer] + kept
    every += [(piece, ring) for piece, ring, is_outer in new if is_outer]
    points, corners = np.concatenate(courses), np.concatenate([ring for _, ring in every])
    return base._replace(
        lines=Polylines(points, np.cumsum([0, *map(len, courses)])),
        sides=sides,
        rings=Polylines(_indices(corners, points), np.cumsum([0, *(len(ring) for _, ring in every)])),
        ring_piece=np.array([piece for piece, _ in every]),
    )


def _indices(corners: np.ndarray, points: np.ndarray) -> np.ndarray:
    """Return the index in `points` of each corner. Every corner of a ring is a point of some line."""
    known, wanted = (np.rint(one / GRID).astype(np.int64) @ (1 << 32, 1) for one in (points, corners))
    order = np.argsort(known)
    return order[np.searchsorted(known[order], wanted)]
