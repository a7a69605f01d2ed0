"""Replay a scenario's record once, and read the chances of living history and what the parameters act on in them."""

from dataclasses import replace
from datetime import date
from typing import NamedTuple

import numpy as np

from sim.engine.risks import raise_to_present_chances, read_event_inputs
from sim.engine.run import Run
from sim.scenario.build import Start
from sim.vocab import history, kinds
from sim.world.layout import Setting

STEP = 14
"""Days between two readings of the chances."""

Subject = int | tuple[int, ...]
"""The index of a conditioned event, or the indices of a state or of an attacker and its target."""


class Replay(NamedTuple):
    """The readings of one run. Those of states and pairs have a row for each year, with its highest chances."""

    events: dict[int, float]
    """The chance of each conditioned event that was weighed."""
    pairs: np.ndarray
    states: np.ndarray
    inputs: dict[Subject, np.ndarray]
    """Rows of `reference_inputs`."""
    fired: np.ndarray
    """Whether each scripted event happened."""


def replay_record(start: Start, seed: int, until: date, habituation: float = 1.0) -> Replay:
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
    first_year, end = start.scenario.span.first.year, until.toordinal() + 1
    readings, chances = _empty_readings(setting, until.year - first_year + 1), {}
    is_weighed = (setting.recorded["risk"] != history.NO_RISK) & (setting.recorded["risk"] < history.SUCCESSION)
    dates = np.where(is_weighed, setting.script["at"], 0)
    run = Run(replace(start, setting=setting), seed)
    while run.day < end:
        for event in np.flatnonzero(dates == run.day):
            read_event_inputs(run.space.world, setting, readings, int(event))
        for part in run.live(int(dates[dates > run.day].min(initial=min(end, run.day + STEP)))):
            chances |= dict(part.events[part.events["kind"] == kinds.E_RISK_WEIGHED][["subject", "value"]].tolist())
        if run.fault is not None:
            raise ValueError(f"the run with seed {seed} failed: {run.fault}")
        raise_to_present_chances(run.space.world, setting, readings, date.fromordinal(run.day - 1).year - first_year)
    pairs, states = readings.pair_reference, readings.state_reference
    rows: dict[Subject, np.ndarray] = {event: readings.recorded["inputs"][event : event + 1] for event in chances}
    rows |= {(state,): states["inputs"][state] for state in range(len(states))}
    rows |= {(a, b): pairs["inputs"][a, b] for a, b in np.argwhere(pairs["force"].any(axis=2)).tolist()}
    inputs = {subject: readings.reference_inputs[indices] for subject, indices in rows.items()}
    return Replay(chances, pairs, states, inputs, run.space.world.events["fired"] > 0)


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
