"""Measure the reference of living history: the model's yearly chances in a scenario that follows its record.

Runs of the unchanged scenario differ in votes, memberships and stability, and so in these chances. The reference therefore takes
the low end of that range for recorded events and the high end for quiet years. Ordinary variation then leaves the record as it
is, and only a change beyond it alters history.
"""

import json
import os
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from datetime import date
from functools import partial

import numpy as np

from sim.rules.living_history.reference import FASTER, SLOWER
from sim.rules.vocab import history
from sim.rules.world.layout import Setting
from sim.rules.world.uncertainty import VALUE
from sim.scenario.models.history_entries import ReferenceEntry
from sim.scenario.recorded_changes import changes_of, deeds_of
from sim.scenario.reference.protocols import BuiltScenario
from sim.scenario.reference.record_replay import RecordStart, Replay, Subject, replay_record
from sim.scenario.tables.history import fill_governments, fill_history
from sim.utils.yaml_wrapping import wrap_yaml

RUNS = 60
QUANTILE = 0.05
"""The share of unchanged runs that may lie outside the reference, at either end."""
DIGITS = 3
PARAMETERS = (
    "attack_dispute", "attack_tension", "deterrence_usual_belief", "deterrence_weight", "estrangement_force", "estrangement_war",
    "feud_cap", "full_turn", "habituation_rate", "hold_legitimacy", "hold_stability", "stakes_power_share", "usual_drift",
    "war_dispute",
)  # fmt: skip
"""The parameters that `sim.rules.living_history.reference` adjusts the chances to."""
DECISIVE_HELP = 0.25
"""The median help, as the logarithm of its factor on the odds, from which a recorded end rests on it."""
LEAST_WAR = 0.0005
"""The yearly chance of war below which a pair's deterrence is not stored, because no weight would make it matter."""


def measure_reference(
    start: BuiltScenario, runs: int = RUNS, until: date | None = None, progress: Callable[[int], None] = lambda _done: None
) -> ReferenceEntry:
    """Return the reference of a scenario.

    Args:
        start: The built scenario, with scripted crises. Any reference that it already has is ignored.
        runs: The number of runs, with seeds from 1.
        until: The last day of the record. Defaults to the scenario's last day.
        progress: Receives the number of runs that are done.

    Raises:
        ValueError: If the scenario does not have `history: living`, `until` is outside its span, or a run fails.
    """
    span, names = start.scenario.span, start.names
    until = until or span.last
    if start.scenario.history != "living":
        raise ValueError(f"{start.scenario.id} has no living history: add `history: living` to it")
    if not span.first <= until <= span.last:
        raise ValueError(f"the record cannot end on {until}: choose a day from {span.first} to {span.last}")
    record = _without_reference(start, until)
    replays: list[Replay] = []
    with ThreadPoolExecutor(os.process_cpu_count()) as threads:
        for replay in threads.map(partial(replay_record, record, until=until), range(1, runs + 1)):
            replays.append(replay)
            progress(len(replays))
    others = {
        "turn_if_slower": replay_record(record, 1, until, SLOWER),
        "turn_if_faster": replay_record(record, 1, until, FASTER),
    }
    attacks, at_home = np.stack([one.pairs for one in replays]), np.stack([one.states for one in replays])
    ends = np.stack([one.ends for one in replays])
    fired = ends["fired"].sum(axis=0) > 0
    weighed = sorted({event for one in replays for event in one.events})
    events = {event: np.array([[one.events.get(event, np.nan)] for one in replays]) for event in weighed}
    pairs = {f"{names.states[a]}-{names.states[b]}": (a, b) for a, b in np.argwhere(attacks["force"].any(axis=(0, 3))).tolist()}
    pairs = {key: (a, b) for key, (a, b) in pairs.items() if any(_series(attacks["force"][:, a, b]))}
    event_inputs = {names.events[event]: _inputs(replays, others, event, events[event], QUANTILE) for event in weighed}
    wars, falls, high = attacks["war"], at_home["fall"], 1.0 - QUANTILE
    pair_inputs = {key: _inputs(replays, others, (a, b), wars[:, a, b], high) for key, (a, b) in pairs.items()}
    state_inputs = {state: _inputs(replays, others, (row,), falls[:, row], high) for row, state in enumerate(names.states)}
    regimes = record.space.world.governments["regime"]
    return ReferenceEntry.model_validate({
        "version": history.REFERENCE_VERSION,
        "since": span.first,
        "until": until,
        "regimes": {state: history.REGIMES[regime] for state, regime in zip(names.states, regimes, strict=True)},
        "script": deeds_of(start.setting, names),
        "changes": {name: change for name, change in changes_of(start.setting, names).items() if fired[names.event(name)]},
        "events": {names.events[event]: _rounded(np.nanquantile(events[event], QUANTILE), np.floor) for event in weighed},
        "balances": {
            name: _balance(ends[:, names.event(name)])
            for name, event in start.scenario.events.items()
            if event.occurs != "fixed" and event.crisis is not None and ends["crisis"][:, names.event(name)].any()
        },
        **{risk: {key: _series(attacks[risk][:, a, b]) for key, (a, b) in pairs.items()} for risk in ("force", "war")},
        **{
            risk: {state: _series(at_home[risk][:, row]) for row, state in enumerate(names.states)}
            for risk in ("fall", "rising", "coup")
        },
        "parameters": {name: float(start.setting.parameters[name][VALUE]) for name in PARAMETERS},
        "event_inputs": {name: {key: one for key, (one,) in inputs.items()} for name, inputs in event_inputs.items() if inputs},
        "pair_inputs": {key: inputs for key, inputs in pair_inputs.items() if inputs},
        "state_inputs": {key: inputs for key, inputs in state_inputs.items() if inputs},
    })  # fmt: skip


def _balance(ends: np.ndarray) -> dict[str, float]:
    """Return the balance of forces of an event, from its rows of `events` in all runs."""
    fought = ends[ends["crisis"] > 0]
    least, median, most = np.quantile(fought["help"], (QUANTILE, 0.5, 1.0 - QUANTILE))
    usual = np.quantile(fought["help"][fought["help"] > 0.0], QUANTILE) if median >= DECISIVE_HELP else 0.0
    help = np.round((least, usual, most), 2).tolist()
    troops = {side: round(float(np.median(fought[side]))) for side in ("defenders", "attackers")}
    return troops | dict(zip(("least_help", "usual_help", "most_help"), help, strict=True))


def _without_reference(start: BuiltScenario, until: date) -> RecordStart:
    """Return a scenario as if it had no reference yet, and all of its events up to a day were its record."""
    scenario, space = start.scenario.model_copy(update={"reference": None}), start.space.fork()
    setting = Setting(*(table.copy() for table in start.setting))
    fill_governments(space.world, scenario, start.names)
    fill_history(setting, scenario, start.names)
    setting.history["record_until"] = until.toordinal()
    return RecordStart(space, setting)


def _inputs(
    replays: list[Replay], others: dict[str, Replay], subject: Subject, chances: np.ndarray, quantile: float
) -> dict[str, list[float]]:
    """Return a subject's inputs that matter, for each year from the run whose chance is nearest to a quantile.

    `chances` is indexed by run and year. `others` are the replays of the first seed with other rates of habituation.
    """
    distances = np.abs(chances - np.nanquantile(chances, quantile, axis=0))
    distances[[subject not in one.inputs for one in replays]] = np.nan
    rows = np.array([replays[run].inputs[subject][year] for year, run in enumerate(np.nanargmin(distances, axis=0))])
    for field, other in others.items():
        if subject in other.inputs and subject in replays[0].inputs:
            rows[field] = other.inputs[subject]["turn"] - replays[0].inputs[subject]["turn"]
    is_event = isinstance(subject, int)
    furthest = rows["turn"] + np.maximum(0.0, np.maximum(rows["turn_if_slower"], rows["turn_if_faster"]))
    has_turned = furthest * rows["resentment"] > 0.0
    is_deterred = (rows["allies_share"] * rows["belief"] > 0.0) & (is_event or chances.max() >= LEAST_WAR)
    matters = dict.fromkeys(("turn", "resentment", *others), has_turned) | dict.fromkeys(("allies_share", "belief"), is_deterred)
    matters |= {"force": np.array(is_event), "power_share": rows["gravity"] > 0.0}
    series = {}
    for field in rows.dtype.names or ():
        values = np.round(rows[field] * matters.get(field, True), 2 * DIGITS if field == "force" else DIGITS) + 0.0
        if values.any():
            series[field] = np.trim_zeros(values, "b").tolist()
    return series


def _rounded(chance: float, direction: np.ufunc) -> float:
    """Round to `DIGITS` significant digits in the direction that keeps the record."""
    unit = 10.0 ** (np.floor(np.log10(chance)) - DIGITS + 1) if chance > 0.0 else 1.0
    return min(1.0, float(f"{direction(chance / unit) * unit:.{DIGITS}g}"))


def _series(chances: np.ndarray) -> list[float]:
    """Return the high end of each year's chances, which are indexed by run and year."""
    return [_rounded(chance, np.ceil) for chance in np.quantile(chances, 1.0 - QUANTILE, axis=0)]


def reference_yaml(reference: ReferenceEntry, command: str) -> str:
    """Return a reference as a scenario file. `command` is named in its first comment."""

    def number(value: float) -> str:
        return np.format_float_positional(value, trim="-")

    def flow(value: float | list | dict) -> str:
        if isinstance(value, dict):
            return "{" + ", ".join(f"{key}: {flow(item)}" for key, item in value.items()) + "}"
        return f"[{', '.join(map(number, value))}]" if isinstance(value, list) else number(value)

    lines = [f"# Written by `{command}`. Do not edit: run it again after a change of this scenario.", "", "reference:"]
    lines += [f"  version: {reference.version}", f"  since: {reference.since}", f"  until: {reference.until}"]
    lines += [f'  fingerprint: "{reference.fingerprint}"'] if reference.fingerprint else []
    lines += ["  regimes: " + json.dumps(reference.regimes), "  changes:" if reference.changes else "  changes: {}"]
    for name, change in reference.changes.items():
        parts = [f"regime: {change.regime}"] * bool(change.regime) + [f"shifts: {number(change.shifts)}"] * bool(change.shifts)
        lines.append(f'    "{name}": {{{", ".join(parts)}}}')
    lines += [] if reference.script is None else ["  script: " + json.dumps(reference.script)]
    lines.append("  balances:" if reference.balances else "  balances: {}")
    lines += [f'    "{name}": {flow(one.model_dump(exclude_defaults=True))}' for name, one in reference.balances.items()]
    chances = ("events", "force", "war", "fall", "rising", "coup")
    for section in (*chances, "parameters", "event_inputs", "pair_inputs", "state_inputs"):
        entries = getattr(reference, section)
        lines.append(f"  {section}:" if entries else f"  {section}: {{}}")
        lines += [f'    "{key}": {flow(value)}' for key, value in entries.items()]
    return wrap_yaml("\n".join(lines) + "\n")
