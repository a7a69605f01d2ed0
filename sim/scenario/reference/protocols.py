"""What measuring needs from `sim.scenario.build`, which itself needs the result."""

from typing import Protocol

from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario


class BuiltScenario(Protocol):
    """A scenario on its first day; implemented by `sim.scenario.build.Start`."""

    @property
    def space(self) -> StateBuffer:
        """The initial world state."""
        ...

    @property
    def setting(self) -> Setting:
        """The static data."""
        ...

    @property
    def names(self) -> Names:
        """The ids."""
        ...

    @property
    def scenario(self) -> Scenario:
        """The validated scenario."""
        ...

    @property
    def digest(self) -> str:
        """The digest of what a run reads."""
        ...
