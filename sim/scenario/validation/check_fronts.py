"""Check the links between places, and the towns and approaches of states. All are warnings, because such files once loaded."""

from collections.abc import Iterator, Mapping
from itertools import pairwise

from sim.rules.vocab.theatre import PLACES
from sim.scenario.errors import did_you_mean, quote
from sim.scenario.models.battlefields import IN_THE_CAPITAL, circles_in, positions_of
from sim.scenario.models.crises import At, AxisEntry, CrisisEffect
from sim.scenario.models.fronts import CAPITAL_ID, SAME_PLACE, SEA, Country, capital_ids, km_between
from sim.scenario.reader.document import KeyPath
from sim.scenario.validation.geography_context import GeographyContext

OFF_THE_BORDER = 50.0
"""The km by which the map may put the first town of an axis farther from the border than its `km`. Set by judgement."""
BACKWARDS = 20.0
"""The same for an axis whose last town is nearer to the border than its first by as much."""
LONG_DETOUR = 200.0
"""A town is misplaced if it lengthens the way between its neighbours by this many km, and to more than three times."""
FAR_CAPITAL = 100.0
"""The km from which a link to the capital is unlikely to be meant by leaving out `at`."""


def check_places(review: GeographyContext) -> None:
    """Report places that lie behind each other, and linked places that lack a position and so lie far off at the capital."""
    for path, crisis in review.crises:
        behind = {name: place.behind for name, place in crisis.places.items()}
        for circle in circles_in(behind):
            chain = ", which is behind ".join((*circle[1:], circle[0]))
            message = f"the place {circle[0]} is behind {chain}, so none could be reached; this link is ignored"
            hint = "remove `behind` from the place that the attacker reaches first"
            review.warn("circular-places", (*path, circle[0], "behind"), message, hint)
        for name, other, km in _links_to_the_capital(review, crisis):
            if review.is_examined((*path, name), (*path, other)):
                message = f"{name} has no `at`, so it lies at the capital, and its link with {other} is {km:,.0f} km long"
                hint = "give it `at: [longitude, latitude]`, or give the place behind its `km`"
                review.warn("misplaced", (*path, name), message, hint, at_key=True)


def _links_to_the_capital(review: GeographyContext, crisis: CrisisEffect) -> Iterator[tuple[str, str, float]]:
    """Yield each place whose default position makes a link long, with the link's other end and its length."""
    if (state := review.scenario.states.get(crisis.country or crisis.target)) is None:
        return
    places, capital = crisis.places, state.capital.at
    positions = positions_of(places, capital)
    for name, place in places.items():
        if place.km is None and place.behind in places and (km := km_between(positions[name], positions[place.behind])):
            for end, other in ((name, place.behind), (place.behind, name)):
                is_default = places[end].at is None and positions[end] == capital and places[end].kind not in IN_THE_CAPITAL
                if is_default and km > FAR_CAPITAL:
                    yield end, other, km


def check_front_towns(review: GeographyContext) -> None:
    """Report an entry of `front_towns` whose id is also under `towns`, which takes precedence."""
    for name, state in review.scenario.states.items():
        for town in state.front_towns:
            if town in state.towns and review.is_examined(path := ("states", name, "front_towns", town)):
                message = f"the front town {town} is ignored, because {name} has that id under `towns`"
                review.warn("unused-town", path, message, "move the entry to `towns`", at_key=True)


def check_approaches(review: GeographyContext) -> None:
    """Report the parts of `approaches` that no front can use, and the axes that contradict the map."""
    states = review.scenario.states
    for name, state in states.items():
        towns = dict.fromkeys((CAPITAL_ID, *capital_ids(name, state)), state.capital.at)
        towns |= {id: town.at for id, town in (state.front_towns | state.towns).items()}
        for side, axes in state.approaches.items():
            path = ("states", name, "approaches", side)
            used = {town for axis in axes for town in axis.via}
            if used <= towns.keys() and not review.is_examined(path, *(review.position_path(name, town) for town in used)):
                continue
            if side == name or _is_unknown_side(review, name, side):
                message = f"{quote(side)} is not the id of another state, so no invader of {name} is known to come from there"
                hint = did_you_mean(side, [SEA, *(id for id in states if id != name)])
                _warn(review, path, message, hint or f"write a neighbour's id, or `{SEA}`")
            if side != SEA and len(axes) > 2:
                _warn(review, (*path, 2), f"a front has at most two axes, so the third {_way(path)} is ignored", "remove it")
            before = len(review.faults)
            for number, axis in enumerate(axes):
                _check_ids(review, (*path, number, "via"), axis.via, towns)
                _check_ignored(review, (*path, number, "via"), axis.via, towns)
            if side in states and side != name and len(axes) > 1:
                _check_room(review, path, name, side)
            # The course of an axis is judged once all its towns count.
            for number, axis in enumerate(axes) if len(review.faults) == before and (side == SEA or len(axes) < 3) else ():
                _check_course(review, (*path, number), axis, towns)


def _is_unknown_side(review: GeographyContext, name: str, side: str) -> bool:
    """Return whether a side is a mistake. The flattened copy of a variant keeps the sides of the states that it has removed."""
    states = review.scenario.states
    if side == SEA or side in states or review.is_country(side):
        return False
    neighbours = {id for id, other in states.items() if id in states[name].neighbours or name in other.neighbours}
    is_complete = bool(neighbours) and neighbours <= states[name].approaches.keys()
    return "extends" in review.written.data or not (is_complete and side.isupper())


def _check_ids(review: GeographyContext, path: KeyPath, via: list[str], towns: Mapping[str, At]) -> None:
    """Report the unknown towns of an axis."""
    unknown = [town for town in dict.fromkeys(via) if town not in towns]
    if not unknown:
        return
    state = review.scenario.states[str(path[1])]
    entries = state.front_towns | state.towns
    ids = {called.casefold(): id for id, entry in entries.items() for called in (id, *entry.name.values())}
    if all(town.casefold() in ids for town in unknown):
        hint = f"write ids, not names: `via: [{', '.join(ids[town.casefold()] if town in unknown else town for town in via)}]`"
    else:
        first = next(town for town in unknown if town.casefold() not in ids)
        hint = did_you_mean(first, towns) or f"declare {first} under the state's `front_towns`"
    result = "is ignored" if towns.keys().isdisjoint(via) else "skips them" if unknown[1:] else "skips it"
    message = f"{path[1]} has no town {' or '.join(map(quote, unknown))}, so the axis {_way(path)} {result}"
    _warn(review, (*path, via.index(unknown[0])), message, hint)


def _check_ignored(review: GeographyContext, path: KeyPath, via: list[str], towns: Mapping[str, At]) -> None:
    """Report the towns of an axis that repeat an earlier one, or come after the capital."""
    passed: list[At] = []
    for index, town in ((index, town) for index, town in enumerate(via) if town in towns):
        if any(km_between(at, towns[town]) < SAME_PLACE for at in passed):
            message = f"the axis {_way(path)} skips {town}, which is within {SAME_PLACE:g} km of an earlier town"
            _warn(review, (*path, index), message, "remove it, or correct its `at`")
        elif any(km_between(at, towns[CAPITAL_ID]) < SAME_PLACE for at in passed):
            message = f"the axis {_way(path)} ends at the capital, so {town} is ignored"
            _warn(review, (*path, index), message, "list the towns from the border")
        passed.append(towns[town])


def _check_course(review: GeographyContext, path: KeyPath, axis: AxisEntry, towns: Mapping[str, At]) -> None:
    """Report a far beginning, or else a long detour."""
    name, points = str(path[1]), [towns[town] for town in axis.via]
    positions = [review.position_path(name, town) for town in axis.via]
    if any(fault.path in positions for fault in review.faults):  # a misplaced town explains the rest
        return
    before = len(review.faults)
    _check_beginning(review, path, axis, points)
    legs = [km_between(*pair) for pair in pairwise(points)]
    for index in range(1, len(legs)) if len(review.faults) == before else ():
        way, straight = legs[index - 1] + legs[index], km_between(points[index - 1], points[index + 1])
        if way > max(3.0 * straight, straight + LONG_DETOUR):
            first, town, last = axis.via[index - 1 : index + 2]
            message = f"the way from {first} through {town} to {last} is {way:,.0f} km, but they are {straight:,.0f} km apart"
            where = review.first_examined((*path, "via", index), positions[index], positions[index - 1], positions[index + 1])
            review.warn("misplaced", where, message, "correct the order of the towns, or their `at`")
            return


def _check_beginning(review: GeographyContext, path: KeyPath, axis: AxisEntry, points: list[At]) -> None:
    """Report an axis whose first town is much farther from the border than its `km` says."""
    name, side = str(path[1]), str(path[3])
    first, last = (review.km_from_border(name, side, at) for at in (points[0], points[-1]))
    if first is None or last is None:
        return
    is_backwards = last < first - BACKWARDS and last <= axis.km + OFF_THE_BORDER
    if first > axis.km + (BACKWARDS if is_backwards else OFF_THE_BORDER):
        message = f"the axis {_way(path)} begins at {axis.via[0]}, about {first:,.0f} km from that border, not {axis.km:g} km"
        hint = f"begin with a town near the border, correct the town's `at`, or write `km: {first:.0f}`"
        hint = f"list the towns from the border inland: `via: [{', '.join(reversed(axis.via))}]`" if is_backwards else hint
        where = review.first_examined((*path, "via", 0), review.position_path(name, axis.via[0]))
        review.warn("misplaced" if is_backwards or first > axis.km + LONG_DETOUR else "short-approach", where, message, hint)


def _check_room(review: GeographyContext, path: KeyPath, name: str, side: str) -> None:
    """Report the towns of a second axis for which a fight has no room."""
    country = Country(review.scenario.states, name)
    if review.is_examined(path) and side in country.approaches and (towns := country.crowded_out(side)):
        message = f"a fight has room for {PLACES} places, so the second axis {_way(path)} loses {' and '.join(towns)}"
        _warn(review, (*path, 1), message, "shorten one of the two axes")


def _way(path: KeyPath) -> str:
    return f"from {'the sea' if path[3] == SEA else path[3]} into {path[1]}"


def _warn(review: GeographyContext, path: KeyPath, message: str, hint: str) -> None:
    review.warn("unusable-approach", path, message, hint, at_key=isinstance(path[-1], str))
