"""Detect points and outlines written latitude first, as map websites give them, where longitude comes first."""

from collections.abc import Iterator, Sequence
from math import radians

from sim.authoring.checks.context import LintContext
from sim.authoring.checks.map_regions import borders, lands
from sim.authoring.checks.passes.lands import NORTH_POLE, pieces_of
from sim.scenario.reader.document import KeyPath

FAR = 1500.0
"""Distance in km from the capital below which a point is taken as written."""
NEARER = 3.0
"""How many times nearer to the capital the swapped point must be."""


def swapped_points(view: LintContext) -> None:
    """Report towns, bases and places that are far outside their state, and near its capital with the numbers swapped."""
    states = view.scenario.states
    for path, (east, north), owners in _points(view):
        capitals = [(states[name].capital.longitude, states[name].capital.latitude) for name in owners if name in states]
        if not capitals or abs(east) > NORTH_POLE:
            continue
        written = min(_distance((east, north), capital) for capital in capitals)
        is_far = written > FAR and written > NEARER * min(_distance((north, east), capital) for capital in capitals)
        if is_far and not _is_in(view, owners, east, north):
            capital = f"the capital of {owners[0]}" if len(owners) == 1 else "the nearest capital"
            message = f"{north:g} north, {east:g} east is {written:,.0f} km from {capital}, and would be near it if swapped"
            view.tell("swapped-coordinates", path, message, f"longitude comes first: write [{north:g}, {east:g}]")


def _points(view: LintContext) -> Iterator[tuple[KeyPath, Sequence[float], Sequence[str]]]:
    """Yield the path of each point, its longitude and latitude, and the states near which it is expected."""
    scenario = view.scenario
    for name, state in scenario.states.items():
        for key, towns in (("towns", state.towns), ("front_towns", state.front_towns)):
            yield from ((("states", name, key, town, "at"), entry.at, [name]) for town, entry in towns.items())
    yield from ((("bases", name, "at"), base.at, [base.host]) for name, base in scenario.bases.items() if base.at)
    for name, bookmark in scenario.bookmarks.items():
        yield from ((("bookmarks", name, "places", place), at, [*scenario.states]) for place, at in bookmark.places.items())
    for path, crisis in view.of_events:
        if path[-1] == "crisis":
            for name, place in (crisis.get("places") or {}).items():
                if place.get("at"):
                    yield (*path, "places", name, "at"), place["at"], [crisis["target"]]


def _is_in(view: LintContext, states: Sequence[str], east: float, north: float) -> bool:
    """Return whether the shipped map has a point in the territory of one of some states."""
    held, outlines = lands(), borders()
    return held is not None and outlines is not None and outlines.enclose(pieces_of(view, held, states), north, east)


def _distance(first: Sequence[float], second: Sequence[float]) -> float:
    """Return the distance in km between two points, each a longitude and a latitude."""
    from sim.scenario.build import great_circle  # deferred: imports the whole builder

    return great_circle(*map(radians, (first[1], first[0], second[1], second[0])))


def swapped_outlines(view: LintContext) -> None:
    """Report a state's own outline that misses its capital, and would enclose it with every point swapped."""
    states = view.scenario.states
    for region in view.scenario.map.regions:
        if region.owner not in states:
            continue
        import shapely  # deferred: few scenarios draw borders

        outline, capital = shapely.from_wkt(region.outline, on_invalid="ignore"), states[region.owner].capital
        is_inside, would_be = shapely.contains_xy(
            outline, (capital.longitude, capital.latitude), (capital.latitude, capital.longitude)
        )
        if would_be and not is_inside:
            message = f"the outline misses the capital of {region.owner}, and would enclose it with its coordinates swapped"
            view.tell(
                "swapped-coordinates", ("map", "borders", region.id), message, "write each point as longitude, then latitude"
            )
