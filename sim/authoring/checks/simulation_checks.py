"""The dynamic layer: findings that require simulating the scenario many times.

"Never" and "always" are reported with their confidence: 100 runs without an event are still consistent with one run in thirty
(Wilson interval).
"""

from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import date

import numpy as np

from sim.authoring.checks.exits import FinishedRun
from sim.authoring.checks.lasting_changes import ChangeTracker
from sim.authoring.checks.trial_options import DynamicCheckOptions
from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import DAYS_IN_YEAR
from sim.rules.vocab.number_format import percent
from sim.rules.world.tables.quantities import REGISTER
from sim.scenario.build import Start
from sim.scenario.evaluate import read_out
from sim.scenario.lint.context import LintContext
from sim.scenario.lint.finding import CERTAIN, LIKELY, POSSIBLE, Finding
from sim.scenario.lint.reachability import Reachability, rate_of
from sim.scenario.load import LoadedScenario
from sim.scenario.models.charters import MEASURES
from sim.scenario.models.effects.choices import Choice
from sim.scenario.models.schema import EventEntry
from sim.scenario.reader.merged_source import MergedSource
from sim.scenario.record.late_start import build_at_start
from sim.scenario.run_faults import remedy_for_fault
from sim.utils.intervals import share

LOOKS = 24
"""Number of evenly spaced snapshots per run."""
MANY = 50
"""Minimum number of runs for a "never" finding to count as likely."""
FEW = 12
"""Number of runs that a check without `--runs` spends on a changed membership."""
SURE = 4.0
"""Expected occurrences of a hazard above which "always fires" is not reported; at 4, only one run in fifty has none."""
STUCK = 0.9
"""Minimum share of runs in which a quantity must be stuck to be reported."""
RANGES = {row.name: row.range for row in REGISTER}
OF_STATES = {name: RANGES[name] for name in ("stability", "readiness", "legitimacy")}
OF_ORGANISATIONS = {name: RANGES[name] for name in ("credibility", "cohesion", "interoperability")}
OF_SEATS = {"opinion": RANGES["opinion"]}
"""The quantities that are watched, with their bounds."""


@dataclass
class Sample:
    """The observations collected from the runs."""

    fired: np.ndarray
    granted: np.ndarray
    stuck: dict[tuple[str, str, int], int] = field(default_factory=dict)
    taken: set[tuple[int, int]] = field(default_factory=set)
    """The (event, zero-based option) indices of every choice that was made."""
    faults: list[tuple[int, str, int]] = field(default_factory=list)
    endings: set[str | None] = field(default_factory=set)


def dynamic_findings(loaded: LoadedScenario, trial: DynamicCheckOptions, own: MergedSource | None = None) -> list[Finding]:
    """Simulate a scenario and return the findings of the dynamic layer. `own` is what it writes on top of its parents."""
    view = LintContext(loaded.scenario, loaded.written, overrides=loaded.overrides, own=own)
    changes = ChangeTracker(view)
    sample = sample_runs(build_at_start(loaded), trial, changes)
    changes.report()
    _tell_faults(view, sample)
    _tell_events(view, sample, trial)
    _tell_options(view, sample, trial)
    _tell_endings(view, sample, trial)
    _tell_instruments(view, sample, trial)
    _tell_stuck(view, sample, trial)
    return view.findings


def undone_in_runs(loaded: LoadedScenario, own: MergedSource) -> list[Finding]:
    """Return the findings on those of a scenario's `own` changes that a few runs usually undo."""
    view = LintContext(loaded.scenario, loaded.written, overrides=loaded.overrides, own=own)
    changes = ChangeTracker(view)
    sample_runs(build_at_start(loaded), DynamicCheckOptions(FEW), changes)
    changes.report()
    return view.findings


def sample_runs(start: Start, trial: DynamicCheckOptions, changes: ChangeTracker) -> Sample:
    """Simulate every run, taking `LOOKS` snapshots of each, and let `changes` follow it."""
    world = start.space.world
    sample = Sample(np.zeros((trial.runs, len(start.names.events)), bool), np.zeros((trial.runs, len(kinds.INSTRUMENTS)), bool))
    first, last = int(world.now["day"][0]), int(world.now["last_day"][0]) + 1
    days = np.linspace(first, last, LOOKS + 1).astype(int)[1:]
    for number in range(trial.runs):
        run = Run(start, trial.seed + number)
        looks, rows, rulings = [_look(run)], [], []
        for day in days:
            for part in run.live(int(day)):
                rows.append(part.events.tobytes())
                rulings += part.rulings
                _note_grants(part.events, start, sample.granted[number])
                chosen = part.events[part.events["kind"] == kinds.E_CHOSEN]
                sample.taken |= set(zip(chosen["subject"].tolist(), chosen["detail"].tolist(), strict=True))
            looks.append(_look(run))
            if run.fault is not None:
                sample.faults.append((run.seed, run.fault, run.day))
                break
        sample.fired[number] = run.space.world.events["fired"][: sample.fired.shape[1]] > 0
        sample.endings.add(read_out(start, run.space.world).ending)
        changes.follow(FinishedRun(start, run.seed, np.frombuffer(b"".join(rows), world.chronicle.dtype), rulings))
        _note_stuck(looks, sample.stuck)
        trial.progress(number + 1, trial.runs)
    return sample


def _look(run: Run) -> dict[tuple[str, str], np.ndarray]:
    """Return a snapshot of the watched quantities, with NaN for absent states, organisations and memberships."""
    world, found = run.space.world, {}
    for name in OF_STATES:
        found["states", name] = np.where(world.states["present"] == 1, world.states[name], np.nan)
    for name in OF_ORGANISATIONS:
        found["organisations", name] = np.where(world.organisations["present"] == 1, world.organisations[name], np.nan)
    seats = world.seats[int(world.now["focus"][0])]
    found["seats", "opinion"] = np.where(seats["status"] == kinds.MEMBER, seats["opinion"], np.nan)
    return found


def _note_grants(events: np.ndarray, start: Start, granted: np.ndarray) -> None:
    """Mark the instruments that the focus organisation's council adopted."""
    focus = start.names.organisation(start.scenario.focus)
    passed = events[(events["kind"] == kinds.E_PASSED) & (events["organisation"] == focus)]
    details = passed["detail"][(passed["detail"] > 0) & (passed["detail"] < len(granted))]
    granted[details] = True


def _note_stuck(looks: list[dict[tuple[str, str], np.ndarray]], stuck: dict[tuple[str, str, int], int]) -> None:
    """Count the quantities that started away from a bound and stayed at it throughout the second half."""
    half = looks[len(looks) // 2 :]
    for (section, name), at_first in looks[0].items():
        low, high = (OF_STATES | OF_ORGANISATIONS | OF_SEATS)[name]
        later = np.array([look[section, name] for look in half])
        for bound in (low, high):
            held = (np.abs(later - bound) < 1e-9).all(axis=0) & (np.abs(at_first - bound) > 1e-9)
            for row in np.flatnonzero(held):
                key = (section, f"{name} {bound:g}", int(row))
                stuck[key] = stuck.get(key, 0) + 1


def _tell_faults(view: LintContext, sample: Sample) -> None:
    """Report failed runs, grouped by error."""
    for fault in dict.fromkeys(text for _, text, _ in sample.faults):
        seeds = [(seed, day) for seed, text, day in sample.faults if text == fault]
        seed, day = seeds[0]
        message = f"{len(seeds)} of the runs failed: {fault} (seed {seed}, on {date.fromordinal(day)})"
        hint = remedy_for_fault(fault)
        view.tell("run-failed", ("capacity",), message, hint, confidence=CERTAIN, severity="error")


def _tell_events(view: LintContext, sample: Sample, trial: DynamicCheckOptions) -> None:
    """Report events that occurred in no run, and conditional events that occurred in every run."""
    never: set[str] = set()
    left_out = Reachability.of(view).left_out
    confidence = LIKELY if trial.runs >= MANY else POSSIBLE
    for index, name in enumerate(view.names.events):
        event = view.scenario.events[name]
        if name in left_out:
            continue
        count, path = int(sample.fired[:, index].sum()), ("events", name)
        if count == 0:
            never.add(name)
            key = "never-decided" if event.occurs == "decided" else "never-fires"
            message = f"happened in none of {trial.runs} runs{_at_most(trial.runs)}"
            if key == "never-decided":
                message += f"; {event.decider} decides on it"
            hint = f"{view.command('explain', name, trial.seed)} shows why"
            because = ("events", event.after) if event.after in never else path
            view.tell(key, path, message, hint, confidence=confidence, about=path, because=because, at_key=True)
        elif count == trial.runs and need_not_happen(event) and not is_nearly_sure(event, view):
            message = f"happened in all {trial.runs} runs, although it is not certain to"
            view.tell("always-fires", path, message, confidence=POSSIBLE, about=path, at_key=True)


def need_not_happen(event: EventEntry) -> bool:
    """Return whether an event depends on chance, a condition, a hook or a decision."""
    return event.when is not None or event.hazard is not None or event.on is not None or event.occurs == "decided"


def is_nearly_sure(event: EventEntry, view: LintContext) -> bool:
    """Return whether an event's hazard rate makes it almost certain to occur within the span."""
    rate, span = rate_of(event), view.scenario.span
    return rate is not None and rate * (span.last - span.first).days / DAYS_IN_YEAR >= SURE


def _at_most(runs: int) -> str:
    """Format the 95% upper bound on the frequency of something seen in none of `runs` runs."""
    return f" (so in at most {percent(share(0, runs).high, 1)} of all, with 95 % confidence)"


def _tell_options(view: LintContext, sample: Sample, trial: DynamicCheckOptions) -> None:
    """Report options that were never chosen. If their event never happened, the finding is folded into that one."""
    for name, number, choice in _choices(view):
        for option, title in enumerate(choice.options):
            if (view.names.event(name), option) not in sample.taken:
                path = ("events", name, "do", number, "choice", "options", title)
                message = f"this option was never chosen in {trial.runs} runs"
                hint = f"{view.command('explain', name, trial.seed)} shows its availability and probability"
                view.tell("option-never-taken", path, message, hint, confidence=POSSIBLE, because=("events", name), at_key=True)


def _choices(view: LintContext) -> Iterator[tuple[str, int, Choice]]:
    """Yield (event id, effect index, choice) for every choice in the scenario."""
    for name, event in view.scenario.events.items():
        for number, effect in enumerate(event.do):
            body = effect.body()
            if isinstance(body, Choice):
                yield name, number, body


def _tell_endings(view: LintContext, sample: Sample, trial: DynamicCheckOptions) -> None:
    """Report endings that no run had."""
    for name in view.scenario.endings:
        if name not in sample.endings:
            path = ("endings", name)
            message = f"none of {trial.runs} runs had this ending{_at_most(trial.runs)}"
            hint = "review its condition and the earlier endings, unless only a player is meant to reach it"
            view.tell("ending-never-seen", path, message, hint, confidence=POSSIBLE, because=path, at_key=True)


def _tell_instruments(view: LintContext, sample: Sample, trial: DynamicCheckOptions) -> None:
    """Report instruments that the focus alliance's council never adopted."""
    focus = view.scenario.focus
    for index, rung in enumerate(view.scenario.organisations[focus].charter.ladder):
        measure = MEASURES.index(rung)
        if not kinds.CONSULTATION < measure <= kinds.COLLECTIVE_DEFENCE:
            continue  # consultation needs no vote, and the other measures are not granted on appeal
        if not sample.granted[:, measure].any():
            path = ("organisations", focus, "charter", "ladder", index)
            message = f"the council agreed on {rung} in none of {trial.runs} runs"
            view.tell("instrument-never-used", path, message, confidence=POSSIBLE, about=path)


def _tell_stuck(view: LintContext, sample: Sample, trial: DynamicCheckOptions) -> None:
    """Report quantities that reach a bound and stay there in nearly all runs."""
    for (section, quantity, place), count in sorted(sample.stuck.items()):
        if count < STUCK * trial.runs:
            continue
        name, bound = quantity.split()
        path = _path_of(view, section, name, place)
        message = f"{name} reaches {bound} and stays there through the second half, in {count} of {trial.runs} runs"
        view.tell("stuck-at-bound", path, message, confidence=LIKELY, at_key=True)


def _path_of(view: LintContext, section: str, name: str, place: int) -> tuple[str, ...]:
    """Return the scenario path of a watched quantity."""
    if section == "seats":
        return ("organisations", view.scenario.focus, "members", view.names.states[place], name)
    return (section, getattr(view.names, section)[place], name)
