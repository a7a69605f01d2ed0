"""The legal owner and actual controller of each map piece on any day of a scenario."""

import numpy as np

from sim.game.core.snapshot import Snapshot
from sim.gui.map.atlas import Atlas, atlas
from sim.scenario.geography.land_claims import LandClaims
from sim.scenario.models.maps import MapEntry
from sim.scenario.tables.world import AS_DATED


class Territory(LandClaims):
    """The land of a scenario's states."""

    def __init__(self, entry: MapEntry, states: tuple[str, ...], held: Atlas | None = None) -> None:
        """Read a scenario's map settings.

        Territory that events transfer but the atlas lacks exists only in the simulation and is not drawn; `check` reports it.

        Raises:
            ValueError: If `shown_as`, `lands` or `background` names a piece that is not in the atlas.
        """
        super().__init__(entry, held or atlas(entry.regions))
        self.regions, self.states, self.union = entry.regions, states, entry.union
        self._last: tuple[object, tuple[tuple[str, ...], tuple[str, ...]]] | None = None
        known = set(self.atlas.pieces) | set(self.atlas.owners)
        behind = [code for told in entry.background.values() for codes in told.accessions.values() for code in codes]
        for name in [*self.shown_as, *behind]:
            if name not in known:
                raise ValueError(f"the map has no piece {name!r}; assets/README.md says what there is")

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
        position = snapshot.day, _handed_over(snapshot, "owner"), _handed_over(snapshot, "control")
        if self._last is None or self._last[0] != position:  # most orders move no land, and each redraws the map
            self._last = position, self.after_transfers(*position)
        return self._last[1]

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
