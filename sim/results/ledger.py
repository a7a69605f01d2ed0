"""Count the chain from appeal to outcome while one run goes on, as a batch does at its end."""

from typing import Any

import numpy as np

from sim.results.counts import CHAIN
from sim.results.raw import PER_DEPLOYMENT, doubled, trimmed
from sim.rules.engine.batch_loop import collect, collect_first
from sim.rules.engine.harvest import PER_CRISIS, PER_RULING, Harvest, crises_through, harvest, with_room
from sim.rules.vocab import kinds, theatre
from sim.rules.world.layout import Setting, World

FIRST_ROWS = 32
COUNTED = frozenset((kinds.E_APPEAL, kinds.E_ARRIVED, kinds.E_HALF_STRENGTH, kinds.E_OUTCOME))
"""The events that can change a count without a decision of a council."""


class Ledger:
    """The results of one run so far."""

    def __init__(self, world: World) -> None:
        """Begin with the crises that are open today."""
        self._found = harvest(world, 1, FIRST_ROWS, FIRST_ROWS + len(world.crises))
        self._rulings, self._counts = 0, dict[str, float]()
        collect_first(world, self._found, 0)

    def __getstate__(self) -> dict[str, Any]:
        """Return the state with plain arrays, since tables cannot be copied."""
        return vars(self) | {"_found": [*self._found]}

    def __setstate__(self, state: dict[str, Any]) -> None:
        """Restore a copy."""
        vars(self).update(state, _found=Harvest(*(table.copy() for table in state["_found"])))

    def note(self, world: World, setting: Setting) -> None:
        """Take the events and decisions that wait in a world's ring buffers, and leave them there."""
        now = world.now
        events, rulings = now["chronicle_drained"].item(0), now["rulings_drained"].item(0)
        told = world.chronicle["kind"].take(range(events, now["chronicle_written"].item(0)), mode="wrap").tolist()
        found = with_room(self._found, PER_RULING, self._rulings + now["rulings_written"].item(0) - rulings)
        found = with_room(found, PER_CRISIS, crises_through(found, 1) + len(told))
        opened = told.count(kinds.E_MOBILISED) + told.count(kinds.E_TROOPS_SENT)
        while found.runs["deployments"].item(0) + opened > found.deployments.shape[1]:
            found = doubled(found, PER_DEPLOYMENT)
        first, self._found = self._rulings, found
        self._rulings = collect(world, setting, found, 0, first)
        now["chronicle_drained"], now["rulings_drained"] = events, rulings
        if not COUNTED.isdisjoint(told) or found.rulings["crisis"][first : self._rulings].any():
            self._counts = {}

    def counts(self, world: World) -> dict[str, float]:
        """Return each of `CHAIN` as it would be if the run ended today."""
        if not self._counts:
            results = trimmed(self._found, 1, self._rulings, np.zeros((1, 0)), world.now["focus"].item(0))
            crises = results.crises.copy()
            fought = world.crises["serial"][(world.crises["serial"] > 0) & (world.crises["theatre"] >= 0)]
            crises["outcome"][np.isin(crises["serial"], fought) & (crises["outcome"] < 0)] = theatre.RUNNING
            self._counts = {name: count(results._replace(crises=crises)).item(0) for name, count in CHAIN.items()}
        return self._counts
