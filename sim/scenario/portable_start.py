"""The initial state of a scenario in a form that can be copied, cached and sent to another process.

`sim.scenario.build.Start` holds the validated scenario and array views that are meaningless in another process. An `Opening` is
pickled as bytes and names, and recreates its views when loaded.
"""

from dataclasses import dataclass, replace
from typing import Any

import numpy as np

from sim.rules.world.buffer import BufferLayout, StateBuffer, laid, over, plan, read_only
from sim.rules.world.layout import Setting
from sim.rules.world.parameters import SETTING
from sim.scenario.models.name_index import Names
from sim.scenario.start import AgentSource, Start


@dataclass(frozen=True, eq=False)
class Opening:
    """The initial world state, static data, names and digest of a scenario.

    It is shared by many models and is therefore read-only.
    """

    space: StateBuffer
    setting: Setting
    setting_buffer: np.ndarray
    names: Names
    digest: str
    agents: AgentSource | None = None

    def world(self, seed: int) -> StateBuffer:
        """Return a new world state for a run with this seed (0 to 2**64 - 1)."""
        fresh = self.space.fork()
        fresh.world.now["seed"] = np.uint64(seed)
        return fresh

    def __reduce__(self) -> tuple[Any, ...]:
        """Pickle as bytes, so that each copy creates its own views."""
        return opening_from_bytes, (
            self.space.content(),
            self.space.drawn,
            self.setting_buffer.tobytes(),
            self.names,
            self.digest,
            self.agents,
        )

    def __repr__(self) -> str:
        """Show the start of the scenario's digest."""
        return f"<Opening of scenario {self.digest[:12]}>"


def opening_of(start: Start) -> Opening:
    """Return the `Opening` of a `Start`, which omits the scenario model."""
    opening = opening_from_buffers(start.space.buffer, start.space.drawn, start.setting_buffer, start.names, start.digest)
    return replace(opening, agents=start.agents)


def opening_from_bytes(
    content: bytes, drawn: BufferLayout, setting_bytes: bytes, names: Names, digest: str, agents: AgentSource | None = None
) -> Opening:
    """Create an `Opening` from copies of its bytes."""
    world, setting = (np.frombuffer(kept, np.uint8).copy() for kept in (content, setting_bytes))
    return replace(opening_from_buffers(world, drawn, setting, names, digest), agents=agents)


def opening_from_buffers(world: np.ndarray, drawn: BufferLayout, setting: np.ndarray, names: Names, digest: str) -> Opening:
    """Create an `Opening` with read-only views of a state buffer and a static data buffer."""
    seen = read_only(setting)
    tables = laid(Setting, seen, plan(SETTING, dict(drawn.sizes)))
    return Opening(over(read_only(world), drawn), tables, seen, names, digest)
