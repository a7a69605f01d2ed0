"""What effects and conditions may read of a scenario while they are compiled.

The schema is built from the effect classes, so those cannot import `Scenario` or `Names`. They use these protocols instead.
"""

from collections.abc import Mapping, Sequence
from typing import Protocol

from sim.scenario.models.charters import Charter
from sim.scenario.models.clauses import ClauseEntry
from sim.scenario.models.common import Strict, Text
from sim.scenario.models.crises import ActorEntry, AxisEntry, FrontTownEntry, TownEntry


class CapitalView(Protocol):
    """The capital of a state."""

    @property
    def name(self) -> Text: ...
    @property
    def longitude(self) -> float: ...
    @property
    def latitude(self) -> float: ...


class StateView(Protocol):
    """The name and geography of a state."""

    @property
    def name(self) -> Text: ...
    @property
    def capital(self) -> CapitalView: ...
    @property
    def neighbours(self) -> Sequence[str]: ...
    @property
    def towns(self) -> Mapping[str, TownEntry]: ...
    @property
    def front_towns(self) -> Mapping[str, FrontTownEntry]: ...
    @property
    def approaches(self) -> Mapping[str, Sequence[AxisEntry]]: ...


class OrganisationView(Protocol):
    """The name and charter of an organisation."""

    @property
    def name(self) -> Text: ...
    @property
    def charter(self) -> Charter: ...


class EffectView(Protocol):
    """One entry in the `do` list of an event."""

    def key(self) -> str: ...
    def body(self) -> Strict: ...


class EventView(Protocol):
    """The effects of a scripted event."""

    @property
    def do(self) -> Sequence[EffectView]: ...
    @property
    def crisis(self) -> Strict | None: ...


class EndingView(Protocol):
    """The condition of a named ending or fact."""

    @property
    def condition(self) -> str | None: ...


class ScenarioView(Protocol):
    """The part of `sim.scenario.models.schema.Scenario` that compiling needs."""

    @property
    def groups(self) -> Mapping[str, list[str]]:
        """The states of each group."""

    @property
    def focus(self) -> str: ...
    @property
    def flags(self) -> Mapping[str, bool]: ...
    @property
    def variables(self) -> Mapping[str, float]: ...
    @property
    def states(self) -> Mapping[str, StateView]: ...
    @property
    def organisations(self) -> Mapping[str, OrganisationView]: ...
    @property
    def actors(self) -> Mapping[str, ActorEntry]: ...
    @property
    def clauses(self) -> Mapping[str, ClauseEntry]: ...
    @property
    def events(self) -> Mapping[str, EventView]: ...
    @property
    def cards(self) -> Mapping[str, object]: ...
    @property
    def choices(self) -> Mapping[str, str]: ...
    @property
    def endings(self) -> Mapping[str, EndingView]: ...
    @property
    def facts(self) -> Mapping[str, EndingView]: ...
    @property
    def calendar(self) -> Strict | None: ...


class NameIndex(Protocol):
    """The part of `sim.scenario.models.name_index.Names` that maps ids to table indices."""

    @property
    def actors(self) -> tuple[str, ...]: ...
    @property
    def pieces(self) -> tuple[str, ...]: ...
    def knows(self, sort: str, name: str) -> bool: ...
    def place(self, sort: str, name: str | None) -> int: ...
    def state(self, name: str | None) -> int: ...
    def organisation(self, name: str | None) -> int: ...
    def variable(self, name: str | None) -> int: ...
