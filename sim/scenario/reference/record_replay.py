"""Replay a scenario's record once, and read the chances of living history and what the parameters act on in them."""

from datetime import date
from typing import NamedTuple

import numpy as np

from sim.rules.engine.day import TO_BE_DRAINED
from sim.rules.engine.risks import raise_to_present_chances, read_event_inputs
from sim.rules.engine.run import Run
from sim.rules.vocab import history, kinds
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting

STEP = 14
"""Days between two readings of the chances."""

Subject = int | tuple[int, ...]
"""The index of a conditioned event, or the indices of a state or of an attacker and its target."""


class RecordStart(NamedTuple):
    """The initial state of a scenario without a reference."""

    space: StateBuffer
    setting: Setting

    def world(self, seed: int) -> StateBuffer:
        """Return a new world state with this seed."""
        fresh = self.space.fork()
        fresh.world.now["seed"] = seed
        return fresh


class Replay(NamedTuple):
    """The readings of one run. Those of states and pairs have a row for each year, with its highest chances."""

    events: dict[int, float]
    """The chance of each conditioned event that was weighed."""
    pairs: np.ndarray
    states: np.ndarray
    inputs: dict[Subject, np.ndarray]
    """Rows of `reference_inputs`."""
    ends: np.ndarray
    """The table `events` on the last day."""


def replay_record(start: RecordStart, seed: int, until: date, habituation: float = 1.0) -> Replay:
    """Run a scenario with all of its recorded events and no others.

    Args:
        start: The built scenario, without a reference.
        seed: The run's seed.
        until: The last day.
        habituation: A factor on `habituation_rate`.

    Raises:
        ValueError: If the run fails.
    """
    setting = Setting(*(table.copy() for table in start.setting))
    setting.history["mode"] = history.REPLAYED
    setting.parameters["habituation_rate"] *= habituation
    first_year, end = int(setting.history["first_year"][0]), until.toordinal() + 1
    readings, chances = _empty_readings(setting, until.year - first_year + 1), {}
    is_weighed = (setting.recorded["risk"] != history.NO_RISK) & (setting.recorded["risk"] < history.SUCCESSION)
    due = sorted(((int(setting.script["at"][event]), event) for event in np.flatnonzero(is_weighed).tolist()), reverse=True)
    run = Run(start._replace(setting=setting), seed)
    run.checkpoint()
    while run.day < end:
        while due and due[-1][0] <= run.day:
            day, event = due.pop()
            if day == run.day:
                read_event_inputs(run.space.world, setting, readings, event)
        stop = min(end, run.day + STEP, due[-1][0] if due else end)
        while run.simulate(stop) == TO_BE_DRAINED:  # draining at every step costs more than the run
            chances |= _drain_chances(run)
        if run.fault is not None:
            raise ValueError(f"the run with seed {seed} failed: {run.fault}")
        raise_to_present_chances(run.space.world, setting, readings, date.fromordinal(run.day - 1).year - first_year)
    chances |= _drain_chances(run)
    pairs, states = readings.pair_reference, readings.state_reference
    rows: dict[Subject, np.ndarray] = {event: readings.recorded["inputs"][event : event + 1] for event in chances}
    rows |= {(state,): states["inputs"][state] for state in range(len(states))}
    rows |= {(a, b): pairs["inputs"][a, b] for a, b in np.argwhere(pairs["force"].any(axis=2)).tolist()}
    inputs = {subject: readings.reference_inputs[indices] for subject, indices in rows.items()}
    return Replay(chances, pairs, states, inputs, run.space.world.events.copy())


def _drain_chances(run: Run) -> dict[int, float]:
    """Drain a run's events, and return the chances of the conditioned events that were weighed."""
    events = run.drain()[0]
    return dict(events[events["kind"] == kinds.E_RISK_WEIGHED][["subject", "value"]].tolist())


def _empty_readings(setting: Setting, years: int) -> Setting:
    """Return a setting with an empty reference, in which every chance has its own row of inputs."""
    own = {
        "recorded": setting.recorded.copy(),
        "pair_reference": np.zeros((*setting.pair_reference.shape[:2], years), setting.pair_reference.dtype),
        "state_reference": np.zeros((len(setting.state_reference), years), setting.state_reference.dtype),
    }
    used = 0
    for table in own.values():
        table["inputs"] = np.arange(used, used + table.size).reshape(table.shape)
        used += table.size
    own["reference_inputs"] = np.zeros(used, setting.reference_inputs.dtype)
    return Setting(*(own.get(name, table) for name, table in zip(setting._fields, setting, strict=True)))
