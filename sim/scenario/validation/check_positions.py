"""Detect points far outside their state, and points and outlines written latitude first, as map websites give them."""

from collections.abc import Iterator, Sequence

from sim.scenario.models.battlefields import attacker_of
from sim.scenario.models.crises import At
from sim.scenario.models.fronts import REACH, km_between
from sim.scenario.models.suggestions import remedy_for_swap
from sim.scenario.reader.document import KeyPath
from sim.scenario.validation.geography_context import ABROAD, GeographyContext

FAR = 1500.0
"""Distance in km from the capital below which a point is not taken for swapped, unless the map says so."""
NEARER = 3.0
"""How many times nearer to the capital the swapped point must be."""
NORTH_POLE = 90.0
"""The maximum latitude in degrees."""


def check_points(review: GeographyContext) -> None:
    """Report towns, bases and places that are far outside their state, and say if they would be near it when swapped."""
    states = review.scenario.states
    for path, at, owners in _points(review):
        owners = [name for name in owners if name in states]
        if not owners or not review.is_examined(path):
            continue
        (east, north), km = at, review.km_outside(owners, at)
        if km is not None and km <= ABROAD:
            continue
        written, swapped = (min(km_between(point, states[name].capital.at) for name in owners) for point in (at, (north, east)))
        is_far = written > FAR and written > NEARER * swapped
        if abs(east) <= NORTH_POLE and (is_far or (km is not None and review.km_outside(owners, (north, east)) == 0.0)):
            capital = "the nearest capital" if path[0] == "bookmarks" else f"the capital of {owners[0]}"
            written = written if path[0] == "bookmarks" else km_between(at, states[owners[0]].capital.at)
            message = f"{north:g} north, {east:g} east is {written:,.0f} km from {capital}, and would be near it if swapped"
            review.warn("swapped-coordinates", path, message, f"longitude comes first: write [{north:g}, {east:g}]")
        elif km is not None and not _may_be_abroad(review, path):
            message = f"{path[-2]}, at {north:g} north, {east:g} east, is about {km:,.0f} km outside {' and '.join(owners)}"
            review.warn("misplaced", path, message, "correct its `at`: longitude, then latitude, negative for west and south")


def _may_be_abroad(review: GeographyContext, path: KeyPath) -> bool:
    """Return whether a point may lie anywhere: a card's place, or that of an expedition, which has its linked places near it."""
    if path[0] != "events":
        return path[0] == "bookmarks"
    places, name = dict(review.crises)[path[:-2]].places, str(path[-2])
    place = places[name]
    linked = [other.at for id, other in places.items() if other.at and (id == place.behind or other.behind == name)]
    return not linked or any(km_between(place.at or at, at) <= REACH for at in linked)


def _points(review: GeographyContext) -> Iterator[tuple[KeyPath, At, Sequence[str]]]:
    """Yield the path of each point, its longitude and latitude, and the states in which it is expected."""
    scenario = review.scenario
    for name, state in scenario.states.items():
        for key, towns in (("towns", state.towns), ("front_towns", state.front_towns)):
            yield from ((("states", name, key, town, "at"), entry.at, [name]) for town, entry in towns.items())
    yield from ((("bases", name, "at"), base.at, [base.host]) for name, base in scenario.bases.items() if base.at)
    for name, bookmark in scenario.bookmarks.items():
        yield from ((("bookmarks", name, "places", place), at, [*scenario.states]) for place, at in bookmark.places.items())
    for path, crisis in review.crises:
        sides = [*filter(None, dict.fromkeys((crisis.country, crisis.target, attacker_of(scenario, crisis))))]
        yield from (((*path, name, "at"), place.at, sides) for name, place in crisis.places.items() if place.at)


def check_capitals(review: GeographyContext) -> None:
    """Report capitals that are outside their state but would be inside it with latitude and longitude swapped."""
    for name, state in review.scenario.states.items():
        path, (east, north) = ("states", name, "capital", "at"), state.capital.at
        if abs(east) > NORTH_POLE or not review.is_examined(path):
            continue
        is_swapped = review.encloses(name, (north, east)) and not review.encloses(name, (east, north))
        if is_swapped and (review.is_country(name) or _is_nearer(review, name, (north, east))):
            message = f"{north:g} north, {east:g} east is not in the territory of {name}, but would be with the two swapped"
            review.warn("swapped-coordinates", path, message, remedy_for_swap(review.written, path, east, north))


def _is_nearer(review: GeographyContext, name: str, at: At) -> bool:
    """Return whether a point is closer to the other capitals than the state's own. An invented capital may be off its land."""
    states = review.scenario.states
    others = [state.capital.at for other, state in states.items() if other != name]
    return sum(km_between(at, other) for other in others) < sum(km_between(states[name].capital.at, other) for other in others)


def check_outlines(review: GeographyContext) -> None:
    """Report a state's own outline that misses its capital, and would enclose it with every point swapped."""
    states = review.scenario.states
    for region in review.scenario.map.regions:
        if region.owner not in states or not review.is_examined(path := ("map", "borders", region.id)):
            continue
        import shapely  # deferred: few scenarios draw borders

        outline, (east, north) = shapely.from_wkt(region.outline, on_invalid="ignore"), states[region.owner].capital.at
        is_inside, would_be = shapely.contains_xy(outline, (east, north), (north, east))
        if would_be and not is_inside:
            message = f"the outline misses the capital of {region.owner}, and would enclose it with its coordinates swapped"
            review.warn("swapped-coordinates", path, message, "write each point as longitude, then latitude")
