"""One start with many added events, of which each run keeps one. Building a start takes far longer than a run."""

import json
from datetime import date

import numpy as np

from sim.rules.engine.run import Run
from sim.scenario.build import build
from sim.scenario.load import load_text


class Variants:
    def __init__(self, world, events, **keys):
        """`events` maps any key to a day and its effects."""
        entries = {f"x{n}": {"at": day, "do": list(effects)} for n, (day, *effects) in enumerate(events.values())}
        self.start = build(load_text(json.dumps({"format": 8, "extends": world, "events": entries, **keys})))
        self.names = self.start.names
        self.indices = dict(zip(events, map(self.names.event, entries), strict=True))

    def run(self, keys, seed, until, **parameters):
        """Return the world and the chronicle at the start of a day, with only the events of some keys."""
        run = Run(self.start, seed)
        for key, index in self.indices.items():
            run.space.world.events["cancelled"][index] = key not in keys
        before = {name: run.setting.parameters[name][0] for name in parameters}
        try:
            for name, value in parameters.items():
                run.setting.parameters[name][0] = value
            rows = np.concatenate([part.events for part in run.live(date.fromisoformat(until).toordinal())])
        finally:
            for name, value in before.items():
                run.setting.parameters[name][0] = value
        assert run.fault is None
        return run, rows
