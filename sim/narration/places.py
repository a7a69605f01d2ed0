"""Choose the town that the chronicle names for a generated crisis: one on its map that the state holds on that day."""

from collections.abc import Iterator
from datetime import date
from functools import cached_property

import numpy as np

from sim.rules.vocab import kinds, theatre
from sim.rules.world.layout import World
from sim.scenario.geography.atlas import Atlas, shipped_atlas
from sim.scenario.geography.land_claims import LandClaims
from sim.scenario.models.battlefields import (
    CAPITAL,
    LAYOUTS,
    OF_CLASHES,
    capital_coordinates,
    default_sites,
    distance_degrees,
    rising_scene,
    scene_in,
)
from sim.scenario.models.capitals import capital_on
from sim.scenario.models.common import Text
from sim.scenario.models.crises import At
from sim.scenario.models.effects import bodies
from sim.scenario.models.effects.states import Split
from sim.scenario.models.fronts import Country
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario
from sim.scenario.tables.world import AS_DATED

NEAR = 100.0 / theatre.KM_A_DEGREE
"""How far from the start of a fight, in degrees of latitude, a town may be for the fight to be "near" it."""
BORDERLAND = 75.0 / theatre.KM_A_DEGREE
"""How far from the border with the enemy a town may be for the enemy to attack there."""
ROUNDING = 0.15
"""Degrees by which a town may miss its land, because its coordinates and the coasts are rounded."""


class Places:
    """Follows who holds which land in one run."""

    def __init__(self, scenario: Scenario, names: Names, world: World | None = None) -> None:
        """Begin on the scenario's first day, or with the tables `world` of a later one."""
        self.scenario, self.names = scenario, names
        self.transfers: dict[int, dict[str, str]] = {kinds.OWNER: {}, kinds.CONTROL: {}}
        """By claim, the pieces that have changed hands in the run."""
        self.heirs: dict[str, str] = {}
        self.unmapped: list[tuple[str, str]] = []
        """Each state that has split, with a successor whose land the scenario does not give."""
        self.splits: list[Split] = []
        """Those of the latest scripted event."""
        self._distances: dict[At, np.ndarray] = {}
        if world is not None:
            self._catch_up(world)

    def _catch_up(self, world: World) -> None:
        for claim, column in ((kinds.OWNER, "owner"), (kinds.CONTROL, "control")):
            rows = zip(self.names.pieces, world.pieces[column].tolist(), strict=False)
            self.transfers[claim] = {piece: self._id(state) for piece, state in rows if state != AS_DATED}
        for state in np.flatnonzero(world.states["ended"]).tolist():
            self.heirs[self._id(state)] = self._id(int(world.states["heir"][state]))
        for event in np.flatnonzero(world.events["fired"][: len(self.names.events)]).tolist():
            for split in self._splits_of(event):
                self.unmapped += [(split.state, name) for name in split.shares() if name not in split.pieces]

    def follow(self, row: np.record) -> None:
        """Note a row of the chronicle that may move land."""
        if row.kind in (kinds.E_HAPPENED, kinds.E_CHOSEN):
            self.splits = self._splits_of(int(row.subject)) or self.splits
        elif row.kind == kinds.E_LAND:
            self.transfers[int(row.detail)][self.names.pieces[row.subject]] = self._id(row.who)
        elif row.kind == kinds.E_STATE_ENDED:
            self.heirs[self._id(row.who)] = self._id(row.whom)
        elif row.kind == kinds.E_SPLIT:
            state, successor = self._id(row.whom), self._id(row.who)
            pieces = [piece for split in self.splits if split.state == state for piece in split.pieces.get(successor, ())]
            self.transfers[kinds.OWNER] |= dict.fromkeys(pieces, successor)
            held = self.transfers[kinds.CONTROL]
            held |= {piece: successor for piece in pieces if held.get(piece) == state}
            self.unmapped += [] if pieces else [(state, successor)]

    def find_town(self, kind: int, target: str, enemy: str | None, day: int) -> Text | None:
        """Return the name of the town where a generated crisis begins, or None if no town is known to be true.

        Args:
            kind: An index of `kinds.CRISIS_KINDS`.
            target: The id of the state in which it breaks out.
            enemy: The id of the attacking state, if there is one.
            day: Its first day, as an ordinal.
        """
        state, today = self.scenario.states[target], date.fromordinal(day)
        layout = LAYOUTS[theatre.LAYOUT_OF[kind] or OF_CLASHES]  # a crisis without a fight is placed like a clash
        if layout[0].where == CAPITAL:
            capital = capital_on(self.scenario, target, today)
            return capital.name if self._is_held(target, (capital.longitude, capital.latitude), day) else None
        if kind == kinds.AGGRESSION:
            country = Country(self.scenario.states, target)
            towns = [country.towns[id] for axis in country.front(enemy).axes for id in axis.towns]
        else:
            is_rising = enemy is None and theatre.LAYOUT_OF[kind] == theatre.RISING_LAYOUT
            scene = rising_scene(state, day) if is_rising else scene_in(self.scenario.states, target, enemy)
            sites = default_sites(target, state, layout, scene)
            towns = [town for site in sites for town in state.towns.values() if town.at == site.at]
        for town in towns:
            is_true = distance_degrees(town.at, towns[0].at) <= NEAR and self._is_held(target, town.at, day)
            if is_true and (enemy is None or self._is_facing(target, enemy, town.at, day)):
                return self.scenario.map.name_on(dict(town.name), today)
        return None

    def has_lost_land_of(self, state: str, owner: str, day: int) -> bool:
        """Return whether the map has a state occupy land of `owner` on a day, but the run has taken all of it back."""
        claims = self._claims.on(day), self._claims_on(day)
        on_map, in_run = ((owner, state) in zip(owners, holders, strict=True) for owners, holders in claims)
        return on_map and not in_run

    def land_on(self, day: int) -> tuple[Atlas, list[str]]:
        """Return the scenario's atlas, and the id of the state that holds each of its pieces on a day."""
        return self._claims.atlas, self._claims_on(day)[1]

    def _is_held(self, state: str, at: At, day: int) -> bool:
        """Return whether a state holds one of its own towns. Land that the map never gave it cannot have been taken."""
        home = distance_degrees(at, capital_coordinates(self.scenario.states[state]))
        for successor in (successor for parent, successor in self.unmapped if parent == state):
            if any(distance_degrees(at, other) < home for other in self._towns_of(successor)):
                return False  # it may have gone with the successor
        owners, holders = self._claims_on(day)
        first_owners, distances = self._claims.on(self.scenario.span.first.toordinal())[0], self._distances_from(at)
        near = np.flatnonzero(distances <= ROUNDING).tolist()
        own = [piece for piece in near if state in (owners[piece], first_owners[piece], holders[piece])]
        return not own or holders[min(own, key=distances.__getitem__)] == state

    def _is_facing(self, state: str, enemy: str, at: At, day: int) -> bool:
        """Return whether a state's town is near its border with the enemy.

        Where the map gives one of them no land, the enemy's land or else its towns stand for that border.
        """
        holders = self._claims_on(day)[1]
        ours, theirs = ([piece for piece, holder in enumerate(holders) if holder == one] for one in (state, enemy))
        if not theirs:
            return any(distance_degrees(at, other) <= 2.0 * BORDERLAND for other in self._towns_of(enemy))
        if not ours:
            return bool(self._distances_from(at)[theirs].min() <= BORDERLAND)
        x, y, piece = self._corners_around(at)
        near = np.hypot(x * np.cos(np.radians(at[1])), y).round(9) <= BORDERLAND
        corners = (x + 1j * y)[near]
        return bool(np.intersect1d(corners[np.isin(piece[near], ours)], corners[np.isin(piece[near], theirs)]).size)

    def _corners_around(self, at: At) -> tuple[np.ndarray, np.ndarray, np.ndarray]:
        """Return how many degrees east and north of a point each corner of the atlas is, and the piece that it belongs to."""
        atlas = self._claims.atlas
        x, y = (atlas.lines.points[atlas.rings.points] - ((at[0] + 169.0) % 360.0 - 169.0, at[1])).T
        return x, y, np.repeat(atlas.ring_piece, np.diff(atlas.rings.start))

    def _claims_on(self, day: int) -> tuple[list[str], list[str]]:
        """Return the owner and the holder of each piece. The land of a state that has ended is its heir's."""
        owners, holders = map(list, self._claims.after_transfers(day, self.transfers[kinds.OWNER], self.transfers[kinds.CONTROL]))
        for _ in self.heirs:  # an heir may have ended too
            owners, holders = ([self.heirs.get(state, state) for state in claim] for claim in (owners, holders))
        return owners, holders

    @cached_property
    def _claims(self) -> LandClaims:
        if not self.scenario.map.regions:
            return LandClaims(self.scenario.map, shipped_atlas())
        from sim.scenario.geography.border_cutting import cut  # deferred: imports Shapely

        return LandClaims(self.scenario.map, cut(self.scenario.map.regions).atlas)

    def _distances_from(self, at: At) -> np.ndarray:
        """Return each piece's distance from a point in degrees of latitude: 0 inside it, else that of its nearest corner."""
        if at not in self._distances:
            atlas = self._claims.atlas
            (x, y, piece), distances = self._corners_around(at), np.full(len(atlas.pieces), np.inf)
            np.minimum.at(distances, piece, np.hypot(x * np.cos(np.radians(at[1])), y).round(9))
            # A point is inside if a ray from it to the east crosses an odd number of the piece's edges.
            crosses = ((y[:-1] > 0.0) != (y[1:] > 0.0)) & ((x[:-1] * y[1:] > x[1:] * y[:-1]) == (y[1:] > y[:-1]))
            crosses[atlas.rings.start[1:-1] - 1] = False  # no edge joins two rings
            distances[np.bincount(piece[:-1][crosses], minlength=len(distances)) % 2 == 1] = 0.0
            self._distances[at] = distances
        return self._distances[at]

    def _towns_of(self, state: str) -> Iterator[At]:
        yield capital_coordinates(self.scenario.states[state])
        yield from (town.at for town in self.scenario.states[state].towns.values())

    def _splits_of(self, event: int) -> list[Split]:
        entry = self.scenario.events.get(self.names.events[event]) if 0 <= event < len(self.names.events) else None
        return [body for body in bodies(entry.do) if isinstance(body, Split)] if entry is not None else []

    def _id(self, state: int) -> str:
        return self.names.states[state] if state >= 0 else ""
