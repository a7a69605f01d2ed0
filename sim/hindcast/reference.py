"""Measure the reference of living history: the model's yearly chances in a scenario that follows its record.

Runs of the unchanged scenario differ in votes, memberships and stability, and so in these chances. The reference therefore takes
the low end of that range for recorded events and the high end for quiet years. Ordinary variation then leaves the record as it
is, and only a change beyond it alters history.
"""

import json
from collections import defaultdict
from dataclasses import replace
from datetime import date

import numpy as np

from sim.engine.risks import raise_to_present_chances
from sim.engine.run import Run
from sim.scenario.build import Start
from sim.scenario.build_history import fill_governments, fill_history
from sim.scenario.models.history_entries import ReferenceEntry
from sim.scenario.recorded_changes import changes_of
from sim.vocab import history, kinds
from sim.world.layout import Setting

RUNS = 60
QUANTILE = 0.05
"""The share of unchanged runs that may lie outside the reference, at either end."""
STEP = 14
"""Days between two readings of the chances."""
DIGITS = 3
MARGIN = 0.15
"""The share by which estrangement may fall or rise before it alters the record. It is steep, and the unchanged runs hardly vary
in it, so without a margin one card could decide a war."""


def measure_reference(start: Start, runs: int = RUNS, until: date | None = None) -> ReferenceEntry:
    """Return the reference of a scenario.

    Args:
        start: The built scenario, with scripted crises. Any reference that it already has is ignored.
        runs: The number of runs, with seeds from 1.
        until: The last day of the record. Defaults to the scenario's last day.

    Raises:
        ValueError: If the scenario does not have `history: living`, `until` is outside its span, or a run fails.
    """
    span, names = start.scenario.span, start.names
    until = until or span.last
    if start.scenario.history != "living":
        raise ValueError(f"{start.scenario.id} has no living history: add `history: living` to it")
    if not span.first <= until <= span.last:
        raise ValueError(f"the record cannot end on {until}: choose a day from {span.first} to {span.last}")
    start = _without_reference(start, until)
    setting, eager = _replaying(start.setting, 1.0 - MARGIN), _replaying(start.setting, 1.0 + MARGIN)
    count, years = len(names.states), until.year - span.first.year + 1
    attacks, at_home = np.zeros((2, runs, years, count, count)), np.zeros((runs, years, count, 3))
    events: dict[str, list[float]] = defaultdict(list)
    fired = np.zeros(len(setting.script), bool)
    for index in range(runs):
        run = Run(replace(start, setting=setting), index + 1)
        while run.day <= until.toordinal():
            for part in run.live(min(until.toordinal() + 1, run.day + STEP)):
                for row in part.events[part.events["kind"] == kinds.E_RISK_WEIGHED]:
                    events[names.events[row["subject"]]].append(float(row["value"]))
            if run.fault is not None:
                raise ValueError(f"the run with seed {index + 1} failed: {run.fault}")
            year = date.fromordinal(run.day - 1).year - span.first.year
            force, war = attacks[:, index, year]
            raise_to_present_chances(run.space.world, eager, force, war, at_home[index, year])
        fired |= run.space.world.events["fired"] > 0
    force, war = np.quantile(attacks, 1.0 - QUANTILE, axis=1)
    home = np.quantile(at_home, 1.0 - QUANTILE, axis=0)
    pairs = {f"{names.states[a]}-{names.states[b]}": (a, b) for a, b in np.argwhere(force.any(axis=0))}
    regimes = start.world(1).world.governments["regime"]
    return ReferenceEntry.model_validate({
        "version": history.REFERENCE_VERSION,
        "since": span.first,
        "until": until,
        "regimes": {state: history.REGIMES[regime] for state, regime in zip(names.states, regimes, strict=True)},
        "changes": {name: change for name, change in changes_of(setting, names).items() if fired[names.event(name)]},
        "events": {name: _rounded(np.quantile(events[name], QUANTILE), np.floor) for name in names.events if name in events},
        "force": {key: _series(force[:, a, b]) for key, (a, b) in pairs.items()},
        "war": {key: _series(war[:, a, b]) for key, (a, b) in pairs.items()},
        **{
            risk: {state: _series(home[:, row, column]) for row, state in enumerate(names.states)}
            for column, risk in enumerate(("fall", "rising", "coup"))
        },
    })  # fmt: skip


def _without_reference(start: Start, until: date) -> Start:
    """Return a scenario as if it had no reference yet, and all of its events up to a day were its record."""
    scenario, space = start.scenario.model_copy(update={"reference": None}), start.space.fork()
    setting = Setting(*(table.copy() for table in start.setting))
    fill_governments(space.world, scenario, start.names)
    fill_history(setting, scenario, start.names)
    setting.history["record_until"] = until.toordinal()
    return replace(start, space=space, setting=setting, scenario=scenario)


def _replaying(setting: Setting, estrangement: float) -> Setting:
    """Return a copy of a setting that replays the record, with the weights of estrangement multiplied by a factor."""
    copy = Setting(*(table.copy() for table in setting))
    copy.history["mode"] = history.REPLAYED
    for weight in ("estrangement_force", "estrangement_war"):
        copy.parameters[weight] *= estrangement
    return copy


def _rounded(chance: float, direction: np.ufunc) -> float:
    """Round to `DIGITS` significant digits in the direction that keeps the record."""
    unit = 10.0 ** (np.floor(np.log10(chance)) - DIGITS + 1) if chance > 0.0 else 1.0
    return min(1.0, float(f"{direction(chance / unit) * unit:.{DIGITS}g}"))


def _series(chances: np.ndarray) -> list[float]:
    return [_rounded(chance, np.ceil) for chance in chances]


def reference_yaml(reference: ReferenceEntry, command: str) -> str:
    """Return a reference as a scenario file. `command` is named in its first comment."""

    def number(value: float) -> str:
        return np.format_float_positional(value, trim="-")

    lines = [f"# Written by `{command}`. Do not edit: run it again after a change of this scenario.", "", "reference:"]
    lines += [f"  version: {reference.version}", f"  since: {reference.since}", f"  until: {reference.until}"]
    lines += ["  regimes: " + json.dumps(reference.regimes), "  changes:" if reference.changes else "  changes: {}"]
    for name, change in reference.changes.items():
        parts = [f"regime: {change.regime}"] * bool(change.regime) + [f"shifts: {number(change.shifts)}"] * bool(change.shifts)
        lines.append(f'    "{name}": {{{", ".join(parts)}}}')
    for section in ("events", "force", "war", "fall", "rising", "coup"):
        entries = getattr(reference, section)
        lines.append(f"  {section}:" if entries else f"  {section}: {{}}")
        for key, value in entries.items():
            text = f"[{', '.join(map(number, value))}]" if isinstance(value, list) else number(value)
            lines.append(f'    "{key}": {text}')
    return "\n".join(lines) + "\n"
