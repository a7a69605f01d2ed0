"""Lay out the fronts that a what-if adds. The result is stored with the batch, so its report needs no scenario."""

from collections.abc import Iterable, Iterator, Mapping
from itertools import product
from typing import Any

import numpy as np

from sim.experiments.batch.fronts.grounds import Fight, linked_fights, sought_places
from sim.experiments.batch.fronts.outlines import HEIGHT, WIDTH, Frame, is_inside, path_of, rings_by_holder, unwrapped
from sim.narration.front_captures import find_place, name_place
from sim.narration.places import Places
from sim.rules.vocab import theatre
from sim.scenario.geography.atlas import Atlas
from sim.scenario.models.battlefields import capital_coordinates
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario
from sim.scenario.start import Start

Data = dict[str, Any]
Rings = Mapping[str, list[np.ndarray]]
"""The outlines of each state's land."""
MOST_FRONTS = 6
"""Limits the size of a summary and of its page."""
WATER = "~"
"""Stands for the holder of the sea. No state can have this id."""
FURTHEST_ENTRY_KM = 150.0
"""How far beyond the start of its road the enemy's border may be for the attack to be drawn from there."""
TOLERANCE_KM = 20.0
"""The same for a coast or a third state's border, in either direction."""
APART, ARROW = 30.0, 44.0
"""The least distance between two places, and the length of an arrow before it enters the country, in units of the map."""
LETTER = 10.0
"""The width of a letter in a country's name."""


def describe_fronts(start: Start, events: Iterable[str]) -> list[Data]:
    """Return the places and the map of each front that some scripted events may open, up to `MOST_FRONTS`."""
    fights = [fight for event in events for fight in linked_fights(start, event)]
    return [_describe(start, fight) for fight in fights[:MOST_FRONTS]]


def _describe(start: Start, fight: Fight) -> Data:
    scenario, world, rows = start.scenario, start.space.world, fight.places
    day = at.toordinal() if (at := scenario.events[fight.event].at) else int(world.now["day"][0])
    atlas, holders = Places(scenario, start.names, world).land_on(day)
    places, sides = [*_places(start.names, fight, day)], np.array([*holders, WATER])[atlas.sides]
    points = unwrapped(rows[["longitude", "latitude"]].tolist())
    front = {"event": fight.event, "kind": fight.kind, "target": fight.target, "places": places}
    if len(points) > 1 and (points == points[0]).all():
        return front | _diagram(places)
    firsts = [index for index, place in enumerate(places) if place["behind"] < 0 and place["is_sought"]]
    entries = {index: entry for index in firsts if (entry := road_start(scenario, atlas, sides, fight, index)) is not None}
    frame = Frame(np.array([*points, *entries.values()]))
    exact, rings = frame.project(points), rings_by_holder(frame, atlas, holders)
    home = frame.project(unwrapped([capital_coordinates(scenario.states[fight.origin or fight.country])]))[0]
    positions = _spread(exact, _direction(exact.mean(axis=0) - home))
    for place, position in zip(places, positions, strict=True):
        place |= {"at": _rounded(position), "attacked_from": None}
    for index, entry in entries.items():
        crossing = frame.project(entry)
        inland = next(iter(positions[rows["behind"] == index]), 2.0 * crossing - home)
        outward = _direction(crossing - positions[index] + ARROW / 2.0 * _direction(crossing - inland))
        places[index]["attacked_from"] = _rounded(_tail(crossing, outward, rings, fight))
    drawn: Data = {"km_a_unit": round(frame.km_a_unit, 3), "is_spread": bool((positions != exact).any())}
    drawn |= {"paths": {}, "countries": []}
    if fight.country in rings:  # an invented state need not be on the map, and other states' borders would then mislead
        taken = np.array([*positions, *filter(None, (place["attacked_from"] for place in places))])
        called = {state: start.names.words("states", state) for state in rings}
        drawn |= {"paths": _paths(frame, atlas, sides, rings, fight), "countries": [*_labels(rings, called, taken)]}
    return front | {"map": drawn}


def _diagram(places: list[Data]) -> Data:
    """Arrange places that all lie at one point, as those without coordinates do, from left to right along their links."""
    depths = [0] * len(places)
    for _ in places:
        depths = [0 if place["behind"] < 0 else depths[place["behind"]] + 1 for place in places]
    arranged = []
    for index, (place, depth) in enumerate(zip(places, depths, strict=True)):
        x, y = WIDTH * (depth + 1) // (max(depths) + 2), HEIGHT * (index + 1) // (len(places) + 1)
        arranged.append(place | {"at": [x, y], "attacked_from": [20, y] if place["is_sought"] and not depth else None})
    return {"places": arranged, "map": {"km_a_unit": None, "is_spread": True, "paths": {}, "countries": []}}


def _places(names: Names, fight: Fight, day: int) -> Iterator[Data]:
    """Yield the name and the role of each place. Allies land at the first airfield or port that begins behind the line."""
    rows, is_sought = fight.places, sought_places(fight.places)
    is_held = np.where(rows["status"] < 0, (rows["behind"] >= 0) | ~is_sought, rows["status"] == theatre.HELD)
    landings = np.flatnonzero((is_held & (rows["use"] == theatre.LANDING)) | (len(rows) == 1)).tolist()
    for index, row in enumerate(rows):
        place = find_place(names, int(row["number"]), names.event(fight.event), names.state(fight.target))
        assert place is not None, f"the scenario has no place with the number {row['number']}"
        yield {
            "id": place.id,
            "name": name_place(names, place, day, "en"),
            "behind": int(row["behind"]),
            "is_capital": theatre.PLACE_KINDS[row["kind"]] == "capital",
            "is_landing": index in landings[:1],
            "is_sought": bool(is_sought[index]),
            "starts_lost": bool(row["status"] == theatre.LOST),
        }


def _rounded(position: np.ndarray) -> list[int]:
    return [round(float(value)) for value in position]


def _direction(vector: np.ndarray) -> np.ndarray:
    """Return a vector with the length 1. One without a length points east."""
    length = float(np.linalg.norm(vector))
    return vector / length if length > 1e-6 else np.array([1.0, 0.0])


def road_start(scenario: Scenario, atlas: Atlas, sides: np.ndarray, fight: Fight, index: int) -> np.ndarray | None:
    """Return where the road to a first place begins, or None if nothing tells.

    That is at the enemy's border, or else at the coast or border to which an approach was measured, or else towards its capital.
    """
    point, road_km = unwrapped(fight.places[["longitude", "latitude"]].tolist())[index], float(fight.places["km"][index])
    frame, is_own, nearest = Frame(point[np.newaxis]), (sides == fight.country).any(axis=1), []

    def km_to(others: np.ndarray) -> np.ndarray:
        return (np.linalg.norm(frame.project(others) - frame.project(point), axis=1) * frame.km_a_unit).round(3)

    for other in sorted({*sides[is_own].ravel().tolist()} - {fight.country}):
        border = atlas.lines.points[np.repeat(is_own & (sides == other).any(axis=1), np.diff(atlas.lines.start))]
        km = km_to(border)
        if other == fight.origin and km.min() <= road_km + FURTHEST_ENTRY_KM:
            return border[km.argmin()]
        nearest.append((abs(km.min() - road_km), other, border[km.argmin()]))
    if scenario.states[fight.country].approaches and nearest and min(nearest)[0] <= TOLERANCE_KM:
        return min(nearest)[2]
    if fight.origin is None:
        return None
    home = unwrapped([capital_coordinates(scenario.states[fight.origin])])
    return point + (home[0] - point) * road_km / max(1.0, road_km, km_to(home)[0])


def _tail(crossing: np.ndarray, outward: np.ndarray, rings: Rings, fight: Fight) -> np.ndarray:
    """Return where the arrow towards a first place begins: beyond the crossing, if possible on the enemy's land or at sea."""
    turns = np.array([outward, *(_direction(np.array(step)) for step in product(range(-2, 3), repeat=2) if any(step))])
    merits = turns @ outward
    for (state, outlines), reach in product(rings.items() if fight.country in rings else (), (ARROW / 2.0, ARROW)):
        weight = 1.0 if state == fight.origin else -1.5 if state == fight.country else -0.2
        merits += weight * is_inside(crossing + reach * turns, outlines)
    return crossing + ARROW * turns[merits.round(6).argmax()]


def _spread(positions: np.ndarray, inland: np.ndarray) -> np.ndarray:
    """Move each place that would hide an earlier one to the nearest free position, preferably further inland."""
    steps = np.array([*product(range(-60, 61, 4), repeat=2)], dtype=float)
    steps = steps[np.argsort((np.linalg.norm(steps, axis=1) - 0.3 * steps @ inland).round(6), kind="stable")]
    spread = positions.copy()
    for index in range(1, len(spread)):
        gaps = np.linalg.norm((spread[index] + steps)[:, np.newaxis] - spread[:index], axis=2).min(axis=1)
        spread[index] += steps[np.minimum(gaps, APART).argmax()]
    return spread


def _paths(frame: Frame, atlas: Atlas, sides: np.ndarray, rings: Rings, fight: Fight) -> dict[str, str]:
    """Return the layers of the map from the bottom up."""
    country, enemy = fight.country, fight.origin
    is_border = (sides[:, 0] != sides[:, 1]) & (sides != WATER).all(axis=1)
    return {
        "others": path_of(ring for state, own in rings.items() if state not in (country, enemy) for ring in own),
        "enemy": path_of(rings.get(enemy or WATER, ())),
        "country": path_of(rings[country]),
        "rivers": path_of(line for _, line in frame.visible(atlas.rivers)),
        "lakes": path_of(line for _, line in frame.visible(atlas.lakes)),
        "borders": path_of(line for number, line in frame.visible(atlas.lines) if is_border[number]),
    }


def _labels(rings: Rings, called: Mapping[str, str], taken: np.ndarray) -> Iterator[Data]:
    """Yield the name of each state that has room for it, at the position furthest from its borders and from the front."""
    grid = np.array([*product(range(0, WIDTH + 1, 14), range(0, HEIGHT + 1, 16))], dtype=float)
    is_free = ((grid > 0) & (grid < (WIDTH, HEIGHT))).all(axis=1) & ((grid[:, 0] > 150) | (grid[:, 1] < HEIGHT - 40))  # the scale
    for point in ((first + second) / 2.0 for first, second in product(taken, repeat=2)):
        is_free &= (np.abs(grid - point) > (36.0, 20.0)).any(axis=1)
    for state, name in called.items():
        if name and (is_own := is_free & is_inside(grid, rings[state])).any():
            scaled = grid / (LETTER * len(name) / 2.0, 14.0)
            east, south = scaled[~is_own].T.copy()
            room = np.array([np.maximum(np.abs(east - x), np.abs(south - y)).min() for x, y in scaled[is_own]])
            if room.max() >= 1.0:
                yield {"name": name, "at": _rounded(grid[is_own][room.round(6).argmax()])}
