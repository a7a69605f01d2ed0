"""Simulate one run of a batch whose states have agents, into the same result arrays as a compiled run."""

import numpy as np

from sim.rules.engine.batch_loop import DEALS_READ_DAYS, clear_run, collect, collect_final, collect_first
from sim.rules.engine.harvest import PER_CRISIS, PER_RULING, Harvest, crises_through, with_room
from sim.rules.engine.run import InitialState, Ruling, Run, undrained
from sim.utils.user_code import AgentError


class CollectedRun(Run):
    """A run whose ring buffers are drained into the result arrays of a batch."""

    def __init__(self, start: InitialState, seed: int, into: Harvest, number: int, filled: int) -> None:
        """Begin the run with the index `number` in `into`, of which `filled` ruling rows are in use."""
        first_day = start.world(seed)
        self.into = with_room(into, PER_CRISIS, crises_through(into, number) + len(first_day.world.crises))
        """The result arrays, which are replaced by larger ones when the rulings or crises need them."""
        self._number, self.filled = number, filled
        clear_run(self.into, number, seed)
        collect_first(first_day.world, self.into, number)
        super().__init__(start, seed)

    def drain(self) -> tuple[np.ndarray, list[Ruling]]:
        """Store the new events and rulings, and return them for the agents."""
        found = undrained(self.space)
        self.into = with_room(self.into, PER_RULING, self.filled + len(found[1]))
        self.into = with_room(self.into, PER_CRISIS, crises_through(self.into, self._number + 1) + len(found[0]))
        self.filled = collect(self.space.world, self.setting, self.into, self._number, self.filled)
        return found

    def complete(self, readings: np.ndarray) -> None:
        """Simulate to the last day and store the results. Raises AgentError."""
        while self.day <= self.last_day and self.fault is None:
            for _ in self.live(min(self.day + DEALS_READ_DAYS, self.last_day + 1)):
                pass
            self.drain()
        collect_final(self.space.world, self.setting, self.into, readings, self._number)


def check_reproducible(start: InitialState, seed: int, digest: str, names: str) -> None:
    """Simulate a seed again, and raise AgentError unless it ends with the same digest."""
    again = Run(start, seed)
    again.finish()
    if again.space.digest() != digest:
        raise AgentError(
            f"{names} gave two different runs for seed {seed}. Draw random numbers from `self.random` or `self.rng`, and keep "
            "data in attributes of the instance, not of the class or module; or set `reproducible = False` in the class"
        )
