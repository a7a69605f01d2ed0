"""A built scenario. It is apart from `sim.scenario.build`, so that a cached one can run without importing the builder."""

from dataclasses import dataclass
from typing import Any, Protocol

import numpy as np

from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario


class AgentSource(Protocol):
    """The user's own agents for some or all states; implemented by `sim.agents.lineup.Lineup`."""

    @property
    def label(self) -> str:
        """The names of their classes."""
        ...

    @property
    def is_reproducible(self) -> bool:
        """Whether they claim that a seed determines their choices."""
        ...

    def attach(self, run: Any) -> Any:
        """Create new agents for a `sim.rules.engine.run.Run`, and return its `Driver`."""
        ...


@dataclass(frozen=True)
class Start:
    """A built scenario on its first day, ready to run with any seed."""

    space: StateBuffer
    setting: Setting
    setting_buffer: np.ndarray
    names: Names
    scenario: Scenario
    digest: str
    """SHA-256 of everything that a run reads (`run_digest`). Display-only data is excluded."""
    agents: AgentSource | None = None
    """The agents that take part in every run. Only the user's own command or call sets them, never a file."""

    def world(self, seed: int) -> StateBuffer:
        """Return a new world state for a run with this seed (0 to 2**64 - 1)."""
        fresh = self.space.fork()
        fresh.world.now[0].seed = np.uint64(seed)
        return fresh
