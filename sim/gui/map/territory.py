"""The legal owner and actual controller of each map piece on any day of a scenario, and the scenario's projection."""

from bisect import bisect_right
from collections.abc import Mapping
from datetime import date

import numpy as np

from sim.game.core.snapshot import Snapshot
from sim.gui.map.atlas import Atlas, atlas
from sim.gui.map.projections import EARTH, Projection, projection
from sim.scenario.build_world import AS_DATED
from sim.scenario.models.maps import MapEntry

WIDTH = 9600.0
"""Initial map width in km if the scenario gives no extent."""
WORLDS = ("natural_earth", "equirectangular")


class Territory:
    """The land of a scenario's states."""

    def __init__(self, entry: MapEntry, states: tuple[str, ...], held: Atlas | None = None) -> None:
        """Read a scenario's map settings.

        Territory that events transfer but the atlas lacks exists only in the simulation and is not drawn; `check` reports it.

        Raises:
            ValueError: If `shown_as`, `lands` or `background` names a piece that is not in the atlas.
        """
        self.atlas = held or atlas(entry.regions)
        self.regions, self.states, self.union = entry.regions, states, entry.union
        known = set(self.atlas.pieces) | set(self.atlas.owners)
        behind = [code for told in entry.background.values() for codes in told.accessions.values() for code in codes]
        self.shown_as = {name: state for state, names in entry.shown_as.items() for name in names}
        self.shown_as |= {piece: name for name, land in entry.lands.items() for piece in land.pieces}
        for name in [*self.shown_as, *behind]:
            if name not in known:
                raise ValueError(f"the map has no piece {name!r}; assets/README.md says what there is")
        self.owner = {piece: _steps(one.owner) for piece, one in entry.pieces.items() if one.owner}
        self.control = {piece: _steps(one.control) for piece, one in entry.pieces.items() if one.control}
        self.changes = sorted({day for steps in (*self.owner.values(), *self.control.values()) for day, _ in steps})
        self.kept: dict[int, tuple[tuple[str, ...], tuple[str, ...]]] = {}

    def on(self, day: int) -> tuple[tuple[str, ...], tuple[str, ...]]:
        """Owner and holder of every piece on a day (ordinal)."""
        key = bisect_right(self.changes, day)
        if key not in self.kept:
            recognised = zip(self.atlas.pieces, self.atlas.owners, strict=True)
            owners = tuple(self._owner(piece, owner, day) for piece, owner in recognised)
            held = zip(self.atlas.pieces, owners, strict=True)
            self.kept[key] = (owners, tuple(_now(self.control.get(piece, []), day, owner) for piece, owner in held))
        return self.kept[key]

    def in_run(self, snapshot: Snapshot) -> tuple[tuple[str, ...], tuple[str, ...]]:
        """Return the owner and controller of every piece in a snapshot. The land of a state that has ended is its heir's."""
        owners, holders = self._with_transfers(snapshot)
        heirs = _heirs(snapshot)
        if not heirs:
            return owners, holders
        return tuple(heirs.get(state, state) for state in owners), tuple(heirs.get(state, state) for state in holders)

    def for_markers(self, snapshot: Snapshot) -> tuple[str, ...]:
        """Return the owners within whose land markers are placed: the dated ones, unless states have ended or got their land."""
        owners = self.on(snapshot.day)[0]
        is_redrawn = snapshot.world.now["states_ended"][0] > 0 or not {*_handed_over(snapshot, "owner").values()} <= {"", *owners}
        return self.in_run(snapshot)[0] if is_redrawn else owners

    def _with_transfers(self, snapshot: Snapshot) -> tuple[tuple[str, ...], tuple[str, ...]]:
        """Return the dated owners and controllers, overridden by the transfers of the run."""
        owners, holders = self.on(snapshot.day)
        owned, held = _handed_over(snapshot, "owner"), _handed_over(snapshot, "control")
        if not owned and not held:
            return owners, holders
        pieces = self.atlas.pieces
        lands = zip(pieces, self.atlas.owners, owners, strict=True)
        owners = tuple(owned.get(piece, owned.get(country, owner)) for piece, country, owner in lands)
        lands = zip(pieces, self.atlas.owners, owners, strict=True)
        return owners, tuple(
            held.get(piece, held.get(country, _now(self.control.get(piece, []), snapshot.day, owner)))
            for piece, country, owner in lands
        )

    def _owner(self, piece: str, recognised: str, day: int) -> str:
        """Return the owner of one piece. An entry for the piece overrides an entry for its country."""
        usual = self.shown_as.get(piece, self.shown_as.get(recognised, recognised))
        steps = self.owner.get(piece) or self.owner.get(recognised) or []
        return _now(steps, day, usual)

    def landless(self) -> tuple[str, ...]:
        """States of the scenario that own no piece on any day."""
        days = [*self.changes, 1] if self.changes else [1]
        owned = {owner for day in days for owner in self.on(day)[0]}
        return tuple(state for state in self.states if state not in owned)


def _heirs(snapshot: Snapshot) -> dict[str, str]:
    """Map each state that has ended to the existing state that has its land today (empty for no state)."""
    states, ids, found = snapshot.world.states, snapshot.names.states, {}
    for state in np.flatnonzero(states["ended"]).tolist():
        heir = state
        for _ in ids:  # bounded, because a damaged save may hold a cycle
            heir = int(states["heir"][heir]) if heir >= 0 and states["ended"][heir] else heir
        found[ids[state]] = ids[heir] if heir >= 0 else ""
    return found


def _handed_over(snapshot: Snapshot, claim: str) -> dict[str, str]:
    """Return the pieces whose `owner` or `control` changed in the run, mapped to the state (empty for no state)."""
    rows = zip(snapshot.names.pieces, snapshot.world.pieces[claim].tolist(), strict=False)
    return {piece: snapshot.names.states[state] if state >= 0 else "" for piece, state in rows if state != AS_DATED}


def _steps(written: Mapping[str, str | None]) -> list[tuple[int, str]]:
    """Return sorted (ordinal day, state) pairs, with an empty name for no state."""
    return sorted((_day(moment), name or "") for moment, name in written.items())


def _day(moment: str) -> int:
    """The ordinal of a year or a date."""
    return date(int(moment), 1, 1).toordinal() if len(moment) == 4 else date.fromisoformat(moment).toordinal()


def _now(steps: list[tuple[int, str]], day: int, usual: str) -> str:
    """Return the state in effect on `day`, or `usual` before the first step."""
    past = [name for since, name in steps if since <= day]
    return past[-1] if past else usual


def projection_of(entry: MapEntry) -> Projection:
    """Return a scenario's projection. The default parallels are those of Soviet wall maps, 38 and 66 degrees."""
    if entry.projection in WORLDS:
        return projection(entry.projection, middle=11.0)
    low, high = entry.parallels or (38.0, 66.0)
    return projection("albers", middle=entry.longitude, low=low, high=high)


def first_view(entry: MapEntry) -> tuple[tuple[float, float], float]:
    """Return the initial centre of the view and its width in km (0 for everything)."""
    if entry.extent is None:
        return (entry.longitude, entry.latitude), 0.0 if entry.projection in WORLDS else WIDTH
    west, south, east, north = entry.extent.west, entry.extent.south, entry.extent.east, entry.extent.north
    east += 360.0 if east < west else 0.0
    kind = projection_of(entry)
    x, y = kind.forward(np.array([west, east, west, east]), np.array([south, south, north, north]))
    across = max(float(x.max() - x.min()), float(y.max() - y.min()) * 16 / 9) * EARTH
    return ((west + east) / 2, (south + north) / 2), across
