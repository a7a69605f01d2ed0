"""Cut a scenario's own regions out of the shipped atlas.

A region takes only land, and only from the pieces listed under `within`, so a coarse outline follows the atlas's coasts and
borders. The result is an atlas like the shipped one: each stretch of border occurs once, between the pieces on its two sides.
"""

from collections import defaultdict
from collections.abc import Iterator
from copy import copy
from functools import lru_cache
from itertools import pairwise
from typing import Any, NamedTuple

import numpy as np
import shapely

from sim.scenario.geography.atlas import SEA, Atlas, shipped_atlas
from sim.scenario.geography.border_fitting import strips_beside
from sim.scenario.geography.map_lines import Polylines
from sim.scenario.geography.outline_shapes import GRID, SLIVER, Shape, land_of, pieces_under, shape_of
from sim.scenario.models.maps import Regions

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


@lru_cache(maxsize=8)
def cut(regions: Regions) -> Cut:
    """Return the shipped atlas with some regions cut out of it. Their outlines must be usable. Raises AtlasError."""
    base = shipped_atlas()
    shapes = [shape_of(region.outline) for region in regions]
    extended = [base.place(region.id) for region in regions if region.id in base.pieces]
    lands = {piece: copy(land_of(piece)) for piece in (*pieces_under(shapes), *extended)}
    shapely.prepare(list(lands.values()))
    takes = [
        {piece for piece, land in lands.items() if _is_within(base, piece, region.within) and shape.intersects(land)}
        for region, shape in zip(regions, shapes, strict=True)
    ]
    touched = sorted(set(extended).union(*takes))
    is_redrawn = np.asarray(np.isin(base.sides, touched).any(axis=1))
    old_lines = [shapely.LineString(base.lines.line(int(line))) for line in np.flatnonzero(is_redrawn)]
    strips = {piece: _strips(piece, regions, shapes, takes) for piece in touched}
    new_lines = shapely.boundary([*shapes, *(strip for own in strips.values() for strip in own.values())])
    edges = shapely.get_parts(shapely.union_all([*old_lines, *new_lines], grid_size=GRID))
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
        claims = claims or [id for id, strip in strips[piece].items() if strip.contains(inner)]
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


def _strips(piece: int, regions: Regions, shapes: list[Shape], takes: list[set[int]]) -> dict[str, Shape]:
    """Return the strips along the edge of a piece that each region gains."""
    outlines = {region.id: shape for region, shape, own in zip(regions, shapes, takes, strict=True) if piece in own}
    return strips_beside(piece, outlines) if outlines else {}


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
