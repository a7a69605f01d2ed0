"""A scenario's projection and first view: as its `map` says, or else fitted to its states."""

from typing import NamedTuple

import numpy as np

from sim.gui.map.projections import CUT, EARTH, Domain, Projection, in_domain, nearest_turn, projection, unwrapped
from sim.gui.map.territory import Territory
from sim.scenario.models.maps import MapEntry
from sim.scenario.models.schema import Scenario

WIDTH = 9600.0
"""Initial width in km of a conic map that has a centre but no extent."""
PARALLELS = (38.0, 66.0)
"""The standard parallels of such a map, which are those of Soviet wall maps."""
MIDDLE = CUT + 180.0
"""The central meridian of a world map that is cut through the Bering Strait."""
PACIFIC, OFF_CENTRE = 120.0, 45.0
"""A world map is cut opposite its centre if that is written this far from Greenwich, or fitted this far from `MIDDLE`."""
CONIC_SOUTH, CONIC_WIDTH = 20.0, 180.0
"""A conic projection is chosen north of this latitude, for at most this many degrees of longitude."""
REMOTE, REMOTE_ISLET = 45.0, 20.0
"""Degrees from its state's capital beyond which a small territory, or one under a square degree, does not widen the view."""
NEARBY = 15.0
"""Degrees around the alliance within which the capitals of other states are shown too."""
MARGIN, NARROWEST = 1.6, 1500.0
"""The factor by which a fitted view exceeds what it shows, since panels cover the window's edges, and its least width in km."""
ASPECT = 16 / 9


class Framing(NamedTuple):
    """A projection, the longitude and latitude at the centre of the first view, and its width in km (0 for everything)."""

    kind: Projection
    centre: tuple[float, float]
    width: float


def framing_of(scenario: Scenario) -> Framing:
    """Return the projection and the first view of a scenario's map."""
    entry = scenario.map
    if (extent := entry.extent) is not None:
        east = extent.east + (360.0 if extent.east < extent.west else 0.0)
        box = Domain(extent.west, extent.south, east, extent.north)
        kind = _projection_for(entry, box)
        corners = np.array([(x, y) for x in (box.west, box.east) for y in (box.south, box.north)])
        return Framing(kind, _middle(box), _width(_projected(kind, corners, box)))
    longitude, latitude = entry.longitude, entry.latitude
    if longitude is None or latitude is None:
        points = gathered(_subject(scenario))
        box = Domain(*points.min(axis=0).tolist(), *points.max(axis=0).tolist())
        if longitude is None and latitude is None:
            return _fitted(_projection_for(entry, box), points, box)
        longitude = _middle(box)[0] if longitude is None else longitude
        latitude = _middle(box)[1] if latitude is None else latitude
    kind = _projection_for(entry, Domain(longitude, latitude, longitude, latitude))
    return Framing(kind, (longitude, latitude), WIDTH if entry.projection in (None, "albers") else 0.0)


def gathered(points: np.ndarray) -> np.ndarray:
    """Return longitudes and latitudes within the narrowest range of longitude, which may reach beyond the date line."""
    longitudes = unwrapped(points[:, 0])
    ordered = np.sort(longitudes)
    west = ordered[np.argmax(np.diff(ordered, prepend=ordered[-1] - 360.0))]
    return np.column_stack((np.where(longitudes < west, longitudes + 360.0, longitudes), points[:, 1]))


def homeland(scenario: Scenario, state: str, rings: list[np.ndarray]) -> list[np.ndarray]:
    """Return a state's rings without its small overseas territories."""
    capital, sizes = scenario.states[state].capital, [float(np.ptp(ring, axis=0).prod()) for ring in rings]
    home, large = np.array([unwrapped(np.array(capital.longitude)), capital.latitude]), max(sizes, default=0.0) / 10
    reaches = [np.inf if size >= large else REMOTE if size >= 1.0 else REMOTE_ISLET for size in sizes]
    return [ring for ring, reach in zip(rings, reaches, strict=True) if np.abs(ring[0] - home).max() < reach]


def suits_a_cone(box: Domain) -> bool:
    """Return whether a conic projection shows a region well."""
    return box.south > CONIC_SOUTH and box.east - box.west < CONIC_WIDTH


def _subject(scenario: Scenario) -> np.ndarray:
    """Return the points to show: the land of the members and the playable states, and the capitals around them."""
    states = scenario.states
    main = {name for name, seat in scenario.organisations[scenario.focus].members.items() if seat.status == "member"}
    main |= {name for name, state in states.items() if state.playable}
    main |= {name for bookmark in scenario.bookmarks.values() for name in bookmark.seats}
    if len(main) < 2:  # the alliance has yet to be founded
        main = {*states}
    territory = Territory(scenario.map, tuple(states))
    atlas, owners = territory.atlas, territory.on(scenario.span.first.toordinal())[0]
    rings: dict[str, list[np.ndarray]] = {name: [] for name in main}
    for number, piece in enumerate(atlas.ring_piece.tolist()):
        if owners[piece] in rings:
            rings[owners[piece]].append(atlas.lines.points[atlas.rings.line(number)])
    capitals = np.array([(state.capital.longitude, state.capital.latitude) for state in states.values()])
    land = [ring for name in main for ring in homeland(scenario, name, rings[name])]
    points = gathered(np.concatenate([capitals[[name in main for name in states]], *land]))
    low, high = points.min(axis=0) - NEARBY, points.max(axis=0) + NEARBY
    capitals[:, 0] = [nearest_turn(longitude, (low[0] + high[0]) / 2) for longitude in capitals[:, 0]]
    return np.concatenate([points, capitals[((low <= capitals) & (capitals <= high)).all(axis=1)]])


def _projection_for(entry: MapEntry, box: Domain) -> Projection:
    """Return the projection for a region, with whatever the scenario says of it."""
    middle = float(round(_middle(box)[0])) if entry.longitude is None else entry.longitude
    is_conic = suits_a_cone(box) and box.west >= CUT and box.east <= CUT + 360.0  # a cone shows the atlas only once
    name = entry.projection or ("albers" if is_conic or entry.parallels else "natural_earth")
    is_written = entry.projection is not None and entry.longitude is not None
    if name == "albers":
        sixth = (box.north - box.south) / 6
        fitted = PARALLELS if is_written or box.south <= 0.0 else (round(box.south + sixth, 1), round(box.north - sixth, 1))
        low, high = entry.parallels or fitted
        return projection(name, middle=middle, low=low, high=high)
    if abs(middle) < PACIFIC if is_written else abs(middle - MIDDLE) < OFF_CENTRE and box.east <= CUT + 360.0:
        return projection(name, middle=MIDDLE)
    west = (middle - 180.0 - CUT) % 360.0 + CUT
    return projection(name, middle=west + 180.0, west=west)


def _fitted(kind: Projection, points: np.ndarray, box: Domain) -> Framing:
    """Return the view that shows some points, which `box` encloses."""
    plane = _projected(kind, points, box)
    centre = np.array(kind.inverse(*(plane.min(axis=0) + plane.max(axis=0)) / 2))
    longitude, latitude = centre.tolist() if np.isfinite(centre).all() else _middle(box)
    return Framing(kind, (longitude, latitude), max(NARROWEST, MARGIN * _width(plane)))


def _middle(box: Domain) -> tuple[float, float]:
    return (box.west + box.east) / 2, (box.south + box.north) / 2


def _projected(kind: Projection, points: np.ndarray, box: Domain) -> np.ndarray:
    """Return points on the plane, all moved by the turn that brings the middle of their box onto the map."""
    middle = _middle(box)[0]
    return np.column_stack(kind.forward(points[:, 0] + (in_domain(kind, middle) - middle), points[:, 1]))


def _width(plane: np.ndarray) -> float:
    """Return the km across a window that just holds some points of the plane."""
    wide, tall = np.ptp(plane, axis=0).tolist()
    return max(wide, tall * ASPECT) * EARTH
