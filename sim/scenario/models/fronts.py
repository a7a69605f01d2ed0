"""Choose the towns of an invasion that names no places: one or two axes from a border or coast, and where allies land.

A state's `approaches` give the axes. Where it has none that fits, they follow from the positions of its towns. All lengths are
straight lines, and all constants are set by judgement.
"""

import math
import re
from collections.abc import Mapping, Sequence
from functools import lru_cache
from typing import Any, NamedTuple

from sim.rules.vocab import theatre as words
from sim.scenario.models.crises import At
from sim.scenario.models.protocols import StateView

SEA = "sea"
"""The key of `approaches` for a state's coasts."""
CAPITAL_ID = "capital"
"""Stands for the capital in an axis."""
SAME_PLACE = 5.0
"""Points that are fewer km apart are one town."""
REACH = 400.0
"""The km within which an objective is chosen from the first town, and an airfield from the objective."""
DETOUR = 1.3
"""A town is on the way if the way through it is at most this many times as long."""
TOWN_DEPTH, CAPITAL_DEPTH = 50.0, 150.0
"""An unknown border lies halfway to the enemy's nearest town, but at most this many km from a town or from the capital."""
OVERLAND = 0.8
"""An enemy with a coast lands from the sea, unless a land border is nearer than this share of that distance."""


class Town(NamedTuple):
    """A town or capital that may lie on a front."""

    id: str
    name: Mapping[Any, str]
    at: At
    inhabitants: float | None = None
    terrain: str = "flat"
    airfield: bool = False


class Axis(NamedTuple):
    """The ids of some towns from the border inland, and the first one's distance from the border in km."""

    km: float
    towns: tuple[str, ...]


class Front(NamedTuple):
    """The axes of an invasion, the main one first, and the id of the town where allies land."""

    axes: tuple[Axis, ...]
    landing: str


def km_between(first: At, second: At) -> float:
    """Return the distance on a map that is true at the middle latitude, so that no way leads over a pole."""
    east = ((first[0] - second[0] + 180.0) % 360.0 - 180.0) * math.cos(math.radians((first[1] + second[1]) / 2))
    # Rounded to metres, so that the last bit of the system's cosine cannot decide between equally distant towns.
    return int(1000.0 * words.KM_A_DEGREE * math.hypot(east, first[1] - second[1]) + 0.5) / 1000.0


@lru_cache(maxsize=2048)
def _km_to_nearest(at: At, points: tuple[At, ...]) -> float:
    return min(km_between(at, point) for point in points)


def _points_of(state: StateView) -> tuple[At, ...]:
    return (state.capital.longitude, state.capital.latitude), *(town.at for town in state.towns.values())


def capital_ids(name: str, state: StateView) -> tuple[str, ...]:
    """Return the ids of the capital of the state `name`, such as `RUS-capital` and `moscow`."""
    called = "-".join(re.findall(r"\w+", state.capital.name.get("en", "").lower()))
    return f"{name}-capital", *([called] if called else [])


class Country:
    """The towns of one state, and the ways into it."""

    def __init__(self, states: Mapping[str, StateView], name: str) -> None:
        """Read the state with the id `name`. A town at the capital's position describes the capital."""
        self.states, self.name, state = states, name, states[name]
        self.capital = f"{name}-capital"
        seat = Town(self.capital, state.capital.name, (state.capital.longitude, state.capital.latitude), airfield=True)
        self.towns, ids = {self.capital: seat}, dict.fromkeys((CAPITAL_ID, *capital_ids(name, state)), self.capital)
        for id, entry in (*state.towns.items(), *(item for item in state.front_towns.items() if item[0] not in state.towns)):
            ids[id] = self.capital if km_between(entry.at, seat.at) < SAME_PLACE else id
            town = seat if ids[id] == self.capital else Town(id, entry.name, entry.at, airfield=entry.airfield)
            self.towns[town.id] = Town(town.id, town.name, town.at, entry.inhabitants, entry.terrain, town.airfield)
        self.approaches: dict[str, list[Axis]] = {}
        for side, entries in state.approaches.items():
            for way in entries:
                # Loading warns of an unknown town.
                if towns := tuple(ids[id] for id in way.via if id in ids):
                    km = way.km if way.via[0] in ids else way.km + TOWN_DEPTH
                    self.approaches.setdefault(side, []).append(Axis(km, towns))
        self._beyond = {side: _points_of(states[side]) for side in self.approaches if side in states}
        self._fronts: dict[tuple[Axis, ...], Front] = {}

    def front(self, enemy: str | None) -> Front:
        """Return the front against the state `enemy`. An enemy without a state (None) takes the first of the approaches."""
        axes = tuple(self._axes(enemy if enemy != self.name and enemy in self.states else None))
        if axes not in self._fronts:
            self._fronts[axes] = self._fitted(axes)
        return self._fronts[axes]

    def crowded_out(self, enemy: str) -> tuple[str, ...]:
        """Return the towns of the second axis against an enemy for which its front has no room."""
        main, *others = self.front(enemy).axes
        wanted = self._second(self._axes(enemy), main.towns)
        return wanted[sum(len(axis.towns) for axis in others) :]

    def km(self, first: str, second: str) -> float:
        """Return the distance between two towns, given by id."""
        return km_between(self.towns[first].at, self.towns[second].at)

    def _axes(self, enemy: str | None) -> Sequence[Axis]:
        if enemy is None:
            for side, axes in self.approaches.items():
                return axes[: 1 if side == SEA else 2]
            return [self._axis_from(max(self.towns, key=lambda town: self.km(town, self.capital)))]
        if enemy in self.approaches:
            return self.approaches[enemy][:2]
        other = self.states[enemy]
        home = (other.capital.longitude, other.capital.latitude)
        if enemy in self.states[self.name].neighbours or self.name in other.neighbours:
            return self._axes_facing((*_points_of(other), *(town.at for town in other.front_towns.values())))
        if not self.approaches:
            return [self._axis_from(min(self.towns, key=lambda town: km_between(home, self.towns[town].at)))]

        def distance(axis: Axis) -> float:
            return km_between(home, self.towns[axis.towns[0]].at)

        def remoteness(side: str) -> float:
            # A border is long, so the distance to the country beyond it counts as much as that to its first town.
            entry = distance(self.approaches[side][0])
            return entry + (_km_to_nearest(home, self._beyond[side]) if side in self._beyond else entry)

        border = min((side for side in self.approaches if side != SEA), key=remoteness, default=None)
        ways = [] if border is None else [(distance(self.approaches[border][0]), self.approaches[border][:2])]
        if SEA in other.approaches or not other.approaches or not ways:
            ways += [(OVERLAND * distance(axis), [axis]) for axis in self.approaches.get(SEA, ())]
        return min(ways)[1]

    def _axes_facing(self, theirs: tuple[At, ...]) -> list[Axis]:
        """Return the axis from the town nearest to a neighbour's, and a second town if that is nearly as exposed."""
        gaps = {id: _km_to_nearest(town.at, theirs) for id, town in self.towns.items()}
        first, *others = sorted(gaps, key=gaps.__getitem__)
        main = self._axis_from(first, gaps[first])
        limit = min(gaps[first] + 2.0 * TOWN_DEPTH, gaps[main.towns[-1]])
        exposed = [town for town in others if town not in main.towns and gaps[town] < limit and self.km(first, town) <= REACH]
        return [main, *(Axis(main.km + gaps[town] - gaps[first], (town,)) for town in exposed[:1])]

    def _axis_from(self, first: str, gap: float = math.inf) -> Axis:
        """Return the axis from a town, `gap` km from the enemy's nearest, to the capital or else the largest town in reach."""
        depths = {town: self.km(first, town) for town in self.towns}
        goal = self.capital
        if depths[goal] > REACH:
            near = [town for town in depths if depths[town] <= REACH and self.km(town, goal) < depths[goal]]
            goal = max(near, key=lambda town: self.towns[town].inhabitants or 0.0, default=first)
        ways = {town: depths[town] + self.km(town, goal) for town in depths if 0.0 < depths[town] < depths[goal]}
        between = [town for town in ways if ways[town] <= min(DETOUR * depths[goal], depths[town] + depths[goal])]
        stops = sorted(sorted(between, key=ways.__getitem__)[:2], key=depths.__getitem__)
        return Axis(min(gap / 2.0, CAPITAL_DEPTH if first == self.capital else TOWN_DEPTH), (first, *stops, goal))

    def _fitted(self, axes: Sequence[Axis]) -> Front:
        """Cut axes down to the distinct towns for which a fight has room, and choose where allies land."""
        main = self._distinct(axes[0].towns, ())
        main = main[: main.index(self.capital) + 1] if self.capital in main else main
        second = self._second(axes, main)
        goal = landing = main[-1]
        if len(main) < words.PLACES and (len(main) == 1 or not self.towns[goal].airfield):
            fields = [id for id, town in self.towns.items() if town.airfield and self._distinct((id,), (*main, *second))]
            rear = [id for id in fields if self.km(id, goal) <= REACH and self.km(id, main[0]) >= self.km(goal, main[0])]
            landing = min(rear, key=lambda id: self.km(id, goal), default=goal)
        second = second[: words.PLACES - len({*main, landing})]
        return Front(tuple(Axis(axis.km, towns) for axis, towns in zip(axes, (main, second), strict=False) if towns), landing)

    def _second(self, axes: Sequence[Axis], main: Sequence[str]) -> tuple[str, ...]:
        """Return the towns of the second axis up to the main axis or the capital, which ends a war."""
        return self._distinct(axes[1].towns, (*main, self.capital), stop=True) if len(axes) > 1 else ()

    def _distinct(self, towns: Sequence[str], taken: Sequence[str], *, stop: bool = False) -> tuple[str, ...]:
        """Return the towns that lie apart from each other and from `taken`; with `stop`, only up to the first that does not."""
        result: list[str] = []
        for town in towns:
            if all(self.km(town, other) >= SAME_PLACE for other in (*taken, *result)):
                result.append(town)
            elif stop:
                break
        return tuple(result)
