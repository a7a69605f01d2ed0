"""The legal owner and the actual holder of each piece of the atlas on any day of a scenario."""

from bisect import bisect_right
from collections.abc import Mapping
from datetime import date

from sim.scenario.geography.atlas import Atlas
from sim.scenario.models.maps import MapEntry


class LandClaims:
    """Owners and holders as ids, in the order of the atlas's pieces. "" stands for no state."""

    def __init__(self, entry: MapEntry, atlas: Atlas) -> None:
        """Read a scenario's map settings. `atlas` includes the regions that the scenario draws itself."""
        self.atlas = atlas
        self.shown_as = {name: state for state, names in entry.shown_as.items() for name in names}
        self.shown_as |= {piece: name for name, land in entry.lands.items() for piece in land.pieces}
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

    def after_transfers(
        self, day: int, owned: Mapping[str, str], held: Mapping[str, str]
    ) -> tuple[tuple[str, ...], tuple[str, ...]]:
        """Return the dated owners and controllers, overridden by the pieces that a run has `owned` or `held` otherwise."""
        owners, holders = self.on(day)
        if not owned and not held:
            return owners, holders
        pieces, owned, held = self.atlas.pieces, self._spelled_out(owned), self._spelled_out(held)
        lands = zip(pieces, self.atlas.owners, owners, strict=True)
        owners = tuple(owned.get(piece, owned.get(country, owner)) for piece, country, owner in lands)
        lands = zip(pieces, self.atlas.owners, owners, strict=True)
        return owners, tuple(
            held.get(piece, held.get(country, _now(self.control.get(piece, []), day, owner))) for piece, country, owner in lands
        )

    def _spelled_out(self, transfers: Mapping[str, str]) -> dict[str, str]:
        """Add the pieces that a state is shown as, where its whole country has been transferred to another."""
        parts = {piece: transfers[state] for piece, state in self.shown_as.items() if transfers.get(state, state) != state}
        return parts | dict(transfers)

    def _owner(self, piece: str, recognised: str, day: int) -> str:
        """Return the owner of one piece. An entry for the piece overrides an entry for its country."""
        usual = self.shown_as.get(piece, self.shown_as.get(recognised, recognised))
        steps = self.owner.get(piece) or self.owner.get(recognised) or []
        return _now(steps, day, usual)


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
