"""Fit outlines to the coasts and borders of the shipped atlas.

Two maps never agree on a line. An outline that follows its own coast or border would leave a strip to the former owner here
and take a sliver from a neighbour there. Such land goes to the nearest real claim instead.
"""

from collections.abc import Mapping
from math import sqrt

import numpy as np
import shapely

from sim.scenario.geography.atlas import shipped_atlas
from sim.scenario.geography.outline_shapes import GRID, Shape, foreign_edges, land_of, polygons_of

REACH = 0.3
"""Lines of two maps within this many degrees (about 30 km) are taken as the same line. It is less for small lands."""
NOBODY = ""
"""The claimant of land that stays with its owner."""


def strips_beside(piece: int, outlines: Mapping[str, Shape]) -> dict[str, Shape]:
    """Return the strips that outlines leave along the edge of a piece, with the islands off them, by the nearest outline's id."""
    land, drawn = land_of(piece), shapely.union_all(list(outlines.values()))
    surroundings = drawn.simplify(REACH / 10).buffer(6 * REACH, quad_segs=2)
    near = shapely.MultiPolygon([part for part in polygons_of(land) if surroundings.intersects(part)])
    # Only an outline with corners just inland follows the edge. Any other merely crosses it.
    corners = _corners(drawn)
    edge = near.boundary
    shapely.prepare([near, edge, drawn])
    corners = corners[shapely.contains(near, corners)]
    corners = corners[shapely.dwithin(edge, corners, REACH) & ~shapely.dwithin(edge, corners, 2 * GRID)]
    if len(corners) < 2:
        return {}
    near = _common(near, surroundings)
    taken = _common(near, drawn)
    rest, reach = near.difference(drawn), _reach(taken)
    joined = shapely.MultiPolygon([part for part in polygons_of(rest) if shapely.dwithin(drawn, part, GRID)])
    beyond = joined.difference(drawn.simplify(reach / 10).buffer(reach, quad_segs=2))
    cores = [part for part in polygons_of(beyond) if part.area > reach**2]
    kept = shapely.MultiPolygon(cores).simplify(reach / 10).buffer(1.5 * reach, quad_segs=2)
    strips = [part for part in polygons_of(joined.difference(kept)) if shapely.dwithin(edge, part, GRID)]
    strips = [part for part in strips if shapely.dwithin(part, corners, reach).any() and shapely.dwithin(drawn, part, GRID)]
    if not strips:
        return {}
    shore, remainder = shapely.MultiPolygon(strips), _common(joined, kept)
    islands = [part for part in polygons_of(rest) if part.area < 4 * reach**2 and not shapely.dwithin(drawn, part, GRID)]
    islands = [one for one in islands if (gap := one.distance(shore)) < reach and not shapely.dwithin(remainder, one, gap)]
    return _to_nearest([*strips, *islands], {id: _common(taken, outline) for id, outline in outlines.items()})


def shares_of(piece: int, features: list[tuple[str, Shape]], is_complete: bool) -> dict[str, Shape]:
    """Divide a piece among the features of a published map that meet it.

    Args:
        piece: The index of a shipped piece.
        features: The claimant and shape of each. Where two overlap, the smaller wins, as an enclave does.
        is_complete: Whether the map shows all countries, so that it leaves out lakes and islands only for simplicity.

    Returns:
        The land of each claimant, among which may be `NOBODY`. A single claimant has the whole piece.
    """
    land = free = land_of(piece)
    is_country = "-" not in shipped_atlas().pieces[piece]
    if is_country and land.area < REACH**2:  # coarse maps draw their neighbours over the smallest countries
        features = [(claimant, shape) for claimant, shape in features if shape.area < 10 * REACH**2]
    if len(features) == 1 and features[0][1].contains(land):
        return {features[0][0]: land}
    claims: dict[str, list[Shape]] = {}
    covered: dict[str, float] = {}
    for claimant, shape in sorted(features, key=lambda feature: feature[1].area):
        part, free = _common(free, shape), free.difference(shape)
        covered[claimant] = covered.get(claimant, 0) + part.area
        is_much = part.area > 0.5 * min(shape.area, land.area)
        if real := [one for one in polygons_of(part) if is_much or not _is_sliver(one, shape, piece)]:
            claims.setdefault(claimant, []).extend(real)
    if not claims:
        return {max(covered, key=lambda one: covered[one]) if free.area < land.area / 2 else NOBODY: land}
    if claims.keys() == {NOBODY}:
        return {NOBODY: land}
    seeds = {claimant: shapely.union_all(parts) for claimant, parts in claims.items()}
    is_covered = _is_fringe(free, land, [shape for _, shape in features], is_complete)
    if is_covered and len(seeds) == 1:
        return dict.fromkeys(seeds, land)
    rest = land.difference(shapely.union_all(list(seeds.values())))
    if is_covered:
        gains = _to_nearest(polygons_of(rest), seeds)
    else:
        gains = strips_beside(piece, seeds)
        gains[NOBODY] = rest.difference(shapely.union_all([gain for one, gain in gains.items() if one != NOBODY]))
    return {one: shapely.union_all([seeds.get(one), gains.get(one)], grid_size=GRID) for one in seeds | gains}


def _is_sliver(part: Shape, feature: Shape, piece: int) -> bool:
    """Return whether a feature's part of a piece only spills over from the land next door or across a strait."""
    own = polygons_of(feature)
    if shapely.intersects(part, np.array(own)[shapely.area(own) < 2 * part.area]).any():  # an exclave or an island
        return False
    edges = foreign_edges(piece, part, REACH)
    shapely.prepare(edges)
    points = [part.representative_point(), *_corners(part.segmentize(REACH))]
    if shapely.dwithin(edges, points, REACH).all():
        return True
    return part.difference(edges.simplify(REACH / 10).buffer(REACH, quad_segs=2)).area < part.area / 10


def _is_fringe(free: Shape, land: Shape, features: list[Shape], is_complete: bool) -> bool:
    """Return whether the land of a piece that some features leave free is only capes, strips and islets."""
    if free.area > land.area * (0.8 if is_complete else 0.5):
        return False
    reach = 3 * REACH if is_complete else _reach(land)
    for part in polygons_of(free):
        if part.area < reach**2:
            continue
        if is_complete and not (shapely.dwithin(features, part, GRID).any() and shapely.dwithin(land.boundary, part, GRID)):
            continue  # an island or a lake
        if not part.simplify(reach / 10).buffer(-reach / 2).is_empty and not _is_lake(part):
            return False
    return True


def _is_lake(part: Shape) -> bool:
    """Return whether a polygon is mostly water. The atlas counts lakes as land, and other maps do not."""
    lakes = shipped_atlas().lakes
    shapes = shapely.make_valid([shapely.Polygon(lakes.line(lake)) for lake in range(len(lakes.start) - 1)])
    return shapely.area(shapely.intersection(shapes, part)).sum() > part.area / 2


def _corners(shape: Shape) -> np.ndarray:
    return np.asarray(shapely.points(shapely.get_coordinates(shape)))


def _reach(shape: Shape) -> float:
    return min(REACH, sqrt(shape.area) / 6)


def _common(first: Shape, second: Shape) -> Shape:
    return shapely.MultiPolygon(polygons_of(first.intersection(second)))


def _to_nearest(parts: list[Shape], seeds: Mapping[str, Shape]) -> dict[str, Shape]:
    """Give each polygon to the nearest seed, dividing one that touches several. A remote island goes only to a large seed."""
    names, tree = list(seeds), shapely.STRtree(list(seeds.values()))
    gains: dict[str, list[Shape]] = {}
    areas = shapely.area(tree.geometries)
    for part in parts:
        beside = tree.query(part, predicate="dwithin", distance=GRID)
        if not len(beside):
            gaps = shapely.distance(tree.geometries, part.representative_point())
            beside = [np.where((gaps < 2 * REACH) | (areas >= areas.max() / 4), gaps, np.inf).argmin()]
        if len(beside) == 1:
            gains.setdefault(names[beside[0]], []).append(part)
            continue
        for name, cells in _cells(part, {names[index]: seeds[names[index]] for index in sorted(beside)}).items():
            gains.setdefault(name, []).append(_common(part, cells))
    return {name: shapely.union_all(own) for name, own in gains.items()}


def _cells(part: Shape, seeds: Mapping[str, Shape]) -> dict[str, Shape]:
    """Return for each seed the area around a polygon that is nearest to it."""
    owners: dict[tuple[float, ...], str] = {}
    for name, seed in seeds.items():
        edge = seed.boundary.intersection(part.envelope.buffer(REACH)).segmentize(REACH / 10)
        owners |= dict.fromkeys(map(tuple, shapely.get_coordinates(edge).round(3).tolist()), name)
    diagram = shapely.voronoi_polygons(shapely.MultiPoint(list(owners)), extend_to=part.envelope.buffer(1), ordered=True)
    cells, names = shapely.make_valid(shapely.get_parts(diagram)), np.array(list(owners.values()))
    return {name: shapely.union_all(cells[(names == name) & shapely.intersects(part, cells)]) for name in seeds}
