"""The context of the checks of geography: which values they examine, and how far a point lies from a state on the map.

The map is read only when a value is examined, so a what-if without geography of its own pays nothing for it. A state's land is
all that it has at any time, and drawn regions are not cut out of their neighbours, so distances err on the short side.
"""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from functools import cached_property
from typing import TYPE_CHECKING, Any

from sim.scenario.models.crises import At, CrisisEffect
from sim.scenario.models.effects import EffectEntry, bodies
from sim.scenario.models.effects.choices import Choice
from sim.scenario.models.effects.states import Split
from sim.scenario.models.fronts import CAPITAL_ID, SEA
from sim.scenario.reader.document import KeyPath
from sim.scenario.validation.context import ValidationContext

if TYPE_CHECKING:
    from sim.scenario.geography.map_regions import Borders, Lands

ABROAD = 100.0
"""The km outside its state from which a point is misplaced. The map omits small islands. Set by judgement."""


@dataclass
class GeographyContext(ValidationContext):
    """The state of checking the geography that some of a scenario's files write."""

    is_examined_file: Callable[[str], bool] = field(kw_only=True)
    _pieces_by_state: dict[str, list[int]] = field(default_factory=dict)

    def is_examined(self, *paths: KeyPath) -> bool:
        """Return whether an examined file writes the value at any of some paths."""
        return any(self.is_examined_file(self.written.origin(path)[0].place(()).file) for path in paths)

    def first_examined(self, *paths: KeyPath) -> KeyPath:
        """Return the first of some paths that an examined file writes, where the author can act, or else the first."""
        return next(filter(self.is_examined, paths), paths[0])

    def position_path(self, state: str, town: str) -> KeyPath:
        """Return the path of the position of a town in an axis."""
        key = next((key for key in ("towns", "front_towns") if town in getattr(self.scenario.states[state], key)), None)
        return ("states", state, CAPITAL_ID, "at") if key is None else ("states", state, key, town, "at")

    @cached_property
    def crises(self) -> list[tuple[KeyPath, CrisisEffect]]:
        """The crises to whose places an examined file writes anything, each with the path of its `places`."""
        crises: list[tuple[KeyPath, CrisisEffect]] = []
        for name, event in self.scenario.events.items():
            crises += [(("events", name, "crisis", "places"), event.crisis)] if event.crisis else []
            crises += _crises_in(("events", name, "do"), event.do)
        return [
            (path, crisis)
            for path, crisis in crises
            if self.is_examined(*((*path, place, key) for place in crisis.places or () for key in ("at", "behind")))
        ]

    def is_country(self, code: str) -> bool:
        """Return whether the map has a country. Its border lets distant enemies in, even if the scenario lacks that state."""
        return self._map is None or code in self._map[0].owners

    def encloses(self, state: str, at: At) -> bool:
        """Return whether a point lies in a state's pieces of the shipped map."""
        return self._map is not None and self._map[1].enclose(self._pieces(state), at[1], at[0])

    def km_outside(self, states: Iterable[str], at: At) -> float | None:
        """Return the km from a point to the nearest land of some states, or None if the map does not know where one lies."""
        distances = []
        for state in states:
            if (km := self._km_to_land(state, at)) == 0.0:
                return 0.0
            distances.append(km if self._is_on_map(state) else None)
        return None if None in distances else min(km for km in distances if km is not None)

    def km_from_border(self, state: str, side: str, at: At) -> float | None:
        """Return the km from a point in a state to its border with `side`, or None if the map does not know that border.

        An enemy that is no neighbour may enter anywhere, so the nearest of all borders and coasts counts.
        """
        states = self.scenario.states
        if not self._is_on_map(state):
            return None
        if side == SEA or (side in states and side not in states[state].neighbours and state not in states[side].neighbours):
            return self._km_to_outline(state, at, self._outlines, is_coast=side == SEA)
        # Neighbours that do not touch on the map have an invented border.
        gap = self._km_to_outline(state, at, self._outlines)
        km = self._km_to_land(side, at) if side not in states or self._is_on_map(side) else None
        return km if km is None or self._touch(state, side) else gap

    def _touch(self, first: str, second: str) -> bool:
        """Return whether two states share a border on the shipped map, or may share one that the scenario draws."""
        is_drawn = not self._outlines.keys().isdisjoint(self._ids(first) | self._ids(second))
        lines = [self._map[1].lines_of(self._pieces(state)) for state in (first, second)] if self._map else [set(), set()]
        return is_drawn or bool(lines[0] & lines[1])

    def _is_on_map(self, state: str) -> bool:
        """Return whether a state has land near its capital. An invented state may have none, or borrow a country's code."""
        km = self._km_to_land(state, self.scenario.states[state].capital.at)
        return km is not None and km <= ABROAD

    def _km_to_land(self, state: str, at: At) -> float | None:
        own = [id for id in self._ids(state) if id in self._outlines]
        if self.encloses(state, at) or any(_contains(self._outlines[id], at) for id in own):
            return 0.0
        return self._km_to_outline(state, at, own)

    def _km_to_outline(self, state: str, at: At, regions: Iterable[str], *, is_coast: bool = False) -> float | None:
        """Return the km from a point to the edge of a state's shipped pieces or of some drawn regions, if there is any."""
        distances = [_km_to_edge(self._outlines[id], at) for id in regions]
        if self._map is not None and (lines := self._map[1].lines_of(self._pieces(state), is_coast=is_coast)):
            distances.append(self._map[1].km_to(lines, at))
        return min(distances, default=None)

    def _ids(self, state: str) -> set[str]:
        """Return the ids of the countries, pieces and regions that a state has at any time."""
        entry = self.scenario.map
        ids = {state, *entry.shown_as.get(state, ()), *(piece for split in self._splits for piece in split.pieces.get(state, ()))}
        for id, piece in entry.pieces.items():
            ids |= {id} if state in (*(piece.owner or {}).values(), *(piece.control or {}).values()) else set()
        return ids | {id for id, region in entry.borders.items() if region.owner in ids}

    def _pieces(self, state: str) -> list[int]:
        if state not in self._pieces_by_state:
            ids, pairs = self._ids(state), zip(self._map[0].pieces, self._map[0].owners, strict=True) if self._map else ()
            self._pieces_by_state[state] = [index for index, pair in enumerate(pairs) if not ids.isdisjoint(pair)]
        return self._pieces_by_state[state]

    @cached_property
    def _splits(self) -> list[Split]:
        return [body for event in self.scenario.events.values() for body in bodies(event.do) if isinstance(body, Split)]

    @cached_property
    def _map(self) -> "tuple[Lands, Borders] | None":
        from sim.scenario.geography.map_regions import borders, lands  # deferred: imports NumPy

        held, outlines = lands(), borders()
        return None if held is None or outlines is None else (held, outlines)

    @cached_property
    def _outlines(self) -> dict[str, Any]:
        """The polygons of the regions that the scenario draws, without those that `check_borders` refuses."""
        if not self.scenario.map.borders:
            return {}
        import shapely  # deferred: few scenarios draw borders

        shapes = {id: shapely.from_wkt(one.outline, on_invalid="ignore") for id, one in self.scenario.map.borders.items()}
        return {id: shape for id, shape in shapes.items() if shape is not None and shape.area > 0.0}


def _contains(shape: Any, at: At) -> bool:
    import shapely

    return bool(shapely.contains_xy(shape, *at))


def _km_to_edge(shape: Any, at: At) -> float:
    import shapely

    from sim.scenario.geography.map_regions import km_to_segments, segments_in

    rings = shapely.get_rings(shapely.get_parts(shape))
    return km_to_segments(segments_in([shapely.get_coordinates(ring) for ring in rings]), at)


def _crises_in(path: KeyPath, effects: Iterable[EffectEntry]) -> Iterator[tuple[KeyPath, CrisisEffect]]:
    for index, effect in enumerate(effects):
        body = effect.body()
        if isinstance(body, CrisisEffect):
            yield (*path, index, "crisis", "places"), body
        elif isinstance(body, Choice):
            for name, option in body.options.items():
                yield from _crises_in((*path, index, Choice.key, "options", name, "do"), option.do)
