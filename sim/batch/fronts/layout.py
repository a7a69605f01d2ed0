"""Lay out the fronts that a what-if adds. The result is stored with the batch, so its report needs no scenario."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import product
from typing import Any

import numpy as np

from sim.batch.fronts.outlines import HEIGHT, WIDTH, Frame, is_inside, path_of, rings_by_holder, unwrapped
from sim.report.places import Places
from sim.report.script import WITHOUT_FIGHT
from sim.report.wars.captures import find_place, name_place
from sim.scenario.atlas import Atlas
from sim.scenario.models.battlefields import LANDINGS, Site, attacker_of, capital_coordinates, sites_of
from sim.scenario.models.crises import CrisisEffect
from sim.scenario.models.effects import bodies
from sim.scenario.models.effects.crises import War
from sim.scenario.start import Start
from sim.vocab import kinds, theatre

Data = dict[str, Any]
MOST_FRONTS = 6
"""Limits the size of a summary and of its page."""
WATER = "~"
"""Stands for the holder of the sea. No state can have this id."""
FURTHEST_ENTRY_KM = 300.0
"""How far from a first place the enemy's border or a coast may be for the attack to be drawn from there."""
APART, ARROW = 30.0, 44.0
"""The least distance between two places, and the length of an arrow before it enters the country, in units of the map."""
LETTER = 10.0
"""The width of a letter in a country's name."""


def describe_fronts(start: Start, events: Iterable[str]) -> list[Data]:
    """Return the places and the map of each front that some scripted events may open, up to `MOST_FRONTS`."""
    fronts = [(event, crisis, sites) for event in events for crisis, sites in _linked_fights(start, event)]
    return [_describe(start, *front) for front in fronts[:MOST_FRONTS]]


def _linked_fights(start: Start, event: str) -> Iterator[tuple[CrisisEffect, tuple[Site, ...]]]:
    """Yield an event's crises over linked places, except different ones of one kind and target: the tables mix those."""
    entry = start.scenario.events[event]
    effects = (body.as_crisis() if isinstance(body, War) else body for body in (entry.crisis, *bodies(entry.do)))
    fights: dict[tuple[str, str], list[tuple[CrisisEffect, tuple[Site, ...]]]] = {}
    for crisis in (effect for effect in effects if isinstance(effect, CrisisEffect)):
        if kinds.CRISIS_KINDS.index(crisis.kind) not in WITHOUT_FIGHT:
            fights.setdefault((crisis.kind, crisis.target), []).append((crisis, sites_of(start.scenario, crisis)))
    for (crisis, sites), *others in fights.values():
        if all(other == sites for _, other in others) and any(site.behind >= 0 for site in sites):
            yield crisis, sites


def _describe(start: Start, event: str, crisis: CrisisEffect, sites: Sequence[Site]) -> Data:
    scenario, names, world = start.scenario, start.names, start.space.world
    day = at.toordinal() if (at := scenario.events[event].at) else int(world.now["day"][0])
    atlas, holders = Places(scenario, names, world).land_on(day)
    group = scenario.actors.get(crisis.by or "")
    country, enemy = crisis.country or crisis.target, (group and group.base) or attacker_of(scenario, crisis)
    enemy = None if enemy == country else enemy
    sides, points = np.array([*holders, WATER])[atlas.sides], unwrapped([site.at for site in sites])
    firsts = [index for index, site in enumerate(sites) if site.behind < 0 and site.wanted and enemy]
    entries = {index: _entry(atlas, sides, points[index], country, enemy) for index in firsts}
    frame = Frame(np.array([*points, *(entry for entry in entries.values() if entry is not None)]))
    exact = frame.project(points)
    home = frame.project(unwrapped([capital_coordinates(scenario.states[enemy or country])]))[0]
    positions = _spread(exact, _direction(exact.mean(axis=0) - home))
    rings = rings_by_holder(frame, atlas, holders)
    places = []
    for index, site in enumerate(sites):
        place = find_place(names, site.number, names.event(event), names.state(crisis.target))
        assert place is not None, f"the names of the scenario lack {site.id}"
        places.append({
            "id": site.id, "name": name_place(names, place, day, "en"), "at": _rounded(positions[index]), "behind": site.behind,
            "is_capital": site.kind == "capital", "is_landing": site.kind in LANDINGS and not site.gate,
            "starts_lost": site.status == theatre.LOST, "attacked_from": None,
        })  # fmt: skip
    for index, entry in entries.items():
        crossing = positions[index] if entry is None else frame.project(entry)
        places[index]["attacked_from"] = _rounded(_origin(positions[index], crossing, home, rings, country, enemy))
    drawn = {"km_a_unit": round(frame.km_a_unit, 3), "is_spread": bool((positions != exact).any()), "paths": {}, "countries": []}
    if country in rings:  # an invented state need not be on the map, and other states' borders would then mislead
        taken = np.array([*positions, *filter(None, (place["attacked_from"] for place in places))])
        called = {state: names.words("states", state) for state in rings}
        drawn |= {"paths": _paths(frame, atlas, sides, rings, country, enemy), "countries": [*_labels(rings, called, taken)]}
    return {"event": event, "kind": crisis.kind, "target": crisis.target, "places": places, "map": drawn}


def _rounded(position: np.ndarray) -> list[int]:
    return [round(float(value)) for value in position]


def _direction(vector: np.ndarray) -> np.ndarray:
    """Return a vector with the length 1. One without a length points east."""
    length = float(np.linalg.norm(vector))
    return vector / length if length > 1e-6 else np.array([1.0, 0.0])


def _entry(atlas: Atlas, sides: np.ndarray, point: np.ndarray, country: str, enemy: str | None) -> np.ndarray | None:
    """Return the nearest point of the border with the enemy, or else of the coast, or None if both are far."""
    frame = Frame(point[np.newaxis])
    for other in (enemy, WATER):
        is_shared = (sides == country).any(axis=1) & (sides == other).any(axis=1)
        border = atlas.lines.points[np.repeat(is_shared, np.diff(atlas.lines.start))]
        km = np.linalg.norm(frame.project(border) - frame.project(point), axis=1) * frame.km_a_unit
        if len(km) and km.min() <= FURTHEST_ENTRY_KM:
            return border[km.argmin()]
    return None


def _origin(
    place: np.ndarray,
    crossing: np.ndarray,
    home: np.ndarray,
    rings: Mapping[str, list[np.ndarray]],
    country: str,
    enemy: str | None,
) -> np.ndarray:
    """Return where the arrow towards a first place begins: beyond the crossing, and if possible on the enemy's land."""
    outward = _direction(crossing - place if (crossing != place).any() else home - place)
    turns = [outward, *(_direction(np.array(step)) for step in product((-2, -1, 0, 1, 2), repeat=2) if any(step))]
    origins = crossing + ARROW * np.array(turns)
    merits = np.array(turns) @ outward + 2.0 * is_inside(origins, rings.get(enemy or WATER, ()))
    return origins[(merits - is_inside(origins, rings.get(country, ()))).round(6).argmax()]


def _spread(positions: np.ndarray, inland: np.ndarray) -> np.ndarray:
    """Move each place that would hide an earlier one to the nearest free position, preferably further inland."""
    steps = np.array([*product(range(-60, 61, 4), repeat=2)], dtype=float)
    steps = steps[np.argsort((np.linalg.norm(steps, axis=1) - 0.3 * steps @ inland).round(6), kind="stable")]
    spread = positions.copy()
    for index in range(1, len(spread)):
        gaps = np.linalg.norm((spread[index] + steps)[:, np.newaxis] - spread[:index], axis=2).min(axis=1)
        spread[index] += steps[np.minimum(gaps, APART).argmax()]
    return spread


def _paths(
    frame: Frame, atlas: Atlas, sides: np.ndarray, rings: Mapping[str, list[np.ndarray]], country: str, enemy: str | None
) -> dict[str, str]:
    """Return the layers of the map from the bottom up."""
    is_border = (sides[:, 0] != sides[:, 1]) & (sides != WATER).all(axis=1)
    return {
        "others": path_of(ring for state, own in rings.items() if state not in (country, enemy) for ring in own),
        "enemy": path_of(rings.get(enemy or WATER, ())),
        "country": path_of(rings[country]),
        "rivers": path_of(line for _, line in frame.visible(atlas.rivers)),
        "lakes": path_of(line for _, line in frame.visible(atlas.lakes)),
        "borders": path_of(line for number, line in frame.visible(atlas.lines) if is_border[number]),
    }


def _labels(rings: Mapping[str, list[np.ndarray]], called: Mapping[str, str], taken: np.ndarray) -> Iterator[Data]:
    """Yield the name of each state that has room for it, at the position furthest from its borders and from the front."""
    grid = np.array([*product(range(0, WIDTH + 1, 14), range(0, HEIGHT + 1, 16))], dtype=float)
    is_free = ((grid > 0) & (grid < (WIDTH, HEIGHT))).all(axis=1) & ((grid[:, 0] > 150) | (grid[:, 1] < HEIGHT - 40))  # the scale
    for point in ((first + second) / 2.0 for first, second in product(taken, repeat=2)):
        is_free &= (np.abs(grid - point) > (36.0, 20.0)).any(axis=1)
    for state, name in called.items():
        if name and (is_own := is_free & is_inside(grid, rings[state])).any():
            scaled = grid / (LETTER * len(name) / 2.0, 14.0)
            room = np.array([np.abs(scaled[~is_own] - point).max(axis=1).min() for point in scaled[is_own]])
            if room.max() >= 1.0:
                yield {"name": name, "at": _rounded(grid[is_own][room.round(6).argmax()])}
