"""Forecast beyond the record: replay it to its last day, run freely with many seeds, and count what happens by when."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from datetime import date, timedelta
from typing import NamedTuple

import numpy as np

from sim.experiments.batch.limits import LARGEST_SEED
from sim.experiments.batch.parameter_uncertainty import uncertainty_range
from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.uncertainty import PARAMETERS, draw_of
from sim.scenario.build import Start, build, with_reference
from sim.scenario.load import LoadedScenario, load
from sim.scenario.merging.what_if import is_start_written
from sim.scenario.record.late_start import history_with
from sim.scenario.record.replay_record import as_recorded
from sim.scenario.run_faults import remedy_for_fault
from sim.utils.intervals import share

QUESTIONS = (
    "leaves", "freezes", "returns", "joins", "asks", "helped", "troops", "war_ends", "war", "clash", "rising", "falls",
    "new_leader",
)  # fmt: skip
"""What is forecast, in the order of the results. `docs/reference/result-files.md` defines each."""
OF_MEMBERS = ("leaves", "asks", "helped")
"""The questions that are answered for every member, even if no run has the event."""
OF_MEMBERSHIP = {
    kinds.E_LEFT: "leaves", kinds.E_NOT_RENEWED: "leaves", kinds.E_SUSPENDED: "leaves", kinds.E_EXPELLED: "leaves",
    kinds.E_FROZE: "freezes", kinds.E_UNFROZE: "returns", kinds.E_JOINED: "joins", kinds.E_APPEAL: "asks",
}  # fmt: skip
OF_CRISIS = {kinds.AGGRESSION: "war", kinds.BORDER_CLASH: "clash", kinds.INSURGENCY: "rising"}
COUNTED = (
    *OF_MEMBERSHIP, kinds.E_ANSWERED, kinds.E_ARRIVED, kinds.E_CRISIS_OPENED, kinds.E_CRISIS_ENDED, kinds.E_ESCALATED,
    kinds.E_LEADER, kinds.E_LEADER_LEFT,
)  # fmt: skip
NO_STATE = -1

Subject = tuple[str, int, int]
"""A question, the index of its state, and that of the attacker or `NO_STATE`."""


class ForecastError(ValueError):
    """A forecast cannot be made. The message gives the cause and the remedy."""


class Chance(NamedTuple):
    """The probability that something happens at least once from the forecast's first day to the day `by`."""

    question: str
    """One of `QUESTIONS`."""
    state: str
    attacker: str | None
    """For `war`, `war_ends` and `clash`."""
    by: date
    probability: float
    low: float
    high: float
    """With `low`, the 95 % Monte Carlo interval."""
    parameter_low: float | None
    parameter_high: float | None
    """With `parameter_low`, the central 90 % range over parameter samples; None if none or too few were sampled."""


@dataclass(frozen=True)
class Forecast:
    """The result of `forecast`."""

    origin: Start
    """The state from which every run starts."""
    first_day: date
    """The first simulated day: the day after the record ends."""
    horizons: tuple[date, ...]
    """The end of each year, and the last day."""
    seeds: range
    chances: tuple[Chance, ...]
    """One for each subject and horizon: by question, the likeliest subject first."""


def first_free_day(loaded: LoadedScenario) -> date:
    """Return the day after a scenario's record ends, or its first day if its file has a `start` or no reference."""
    scenario = with_reference(loaded).scenario
    if scenario.reference is None or is_start_written(loaded.written):
        return scenario.first_day
    return max(scenario.span.first, min(scenario.reference.until, date.max - timedelta(days=1)) + timedelta(days=1))


def load_for_forecast(world: str, until: date, overrides: Iterable[str] = ()) -> LoadedScenario:
    """Load a scenario with a span that reaches `until`.

    Raises:
        ScenarioError: The scenario or an override is invalid.
        ForecastError: The scenario has no living history, or `until` is within its record.
    """
    overrides = tuple(overrides)
    loaded = load(world, overrides)
    scenario, first = loaded.scenario, first_free_day(loaded)
    if scenario.history != "living":
        raise ForecastError(
            f"{scenario.id} has no living history, so no wars or changes of government arise after its script ends; "
            "add `history: living` to it, or forecast real-timeline"
        )
    if until < first:
        raise ForecastError(
            f"{until} is in the past of {scenario.id}, whose forecasts begin on {first}; choose that day or a later one, "
            "or use `article4 hindcast` for the recorded years"
        )
    return loaded if until <= scenario.span.last else load(world, (*overrides, f"span.to={until}"))


def forecast(
    world: str,
    loaded: LoadedScenario,
    until: date,
    seeds: range,
    *,
    uncertain: int = 0,
    jobs: int = 1,
    progress: Callable[[int, int], None] = lambda _done, _of: None,
) -> Forecast:
    """Replay a scenario's record, then run it freely once for each seed.

    Args:
        world: The scenario's id or path, by which its record is found.
        loaded: The scenario, from `load_for_forecast`.
        until: The last day to simulate.
        seeds: The seeds of the runs.
        uncertain: What the runs sample from its range (`sim.rules.world.uncertainty`).
        jobs: The number of threads. It does not affect the result.
        progress: Called with the numbers of finished and of all runs.

    Raises:
        ForecastError: There are no seeds, a seed is out of range, or a run fails.
        RecordError: The record is invalid or cannot be replayed.
    """
    if not seeds or seeds[0] < 0 or seeds[-1] > LARGEST_SEED:
        raise ForecastError(f"a forecast needs at least one run, with seeds from 0 to {LARGEST_SEED}")
    first_day = first_free_day(loaded)
    origin = build(loaded, uncertain=uncertain)
    if first_day > loaded.scenario.span.first:
        origin = as_recorded(origin, history_with(world, ()), first_day)
    wars = _wars_under_way(origin)
    days: dict[Subject, np.ndarray] = defaultdict(lambda: np.full(len(seeds), NEVER))
    pool = ThreadPoolExecutor(jobs)
    try:
        for index, firsts in enumerate(pool.map(lambda seed: _first_days(origin, seed, until, wars), seeds)):
            for subject, day in firsts.items():
                days[subject][index] = day
            progress(index + 1, len(seeds))
    finally:
        pool.shutdown(cancel_futures=True)  # after an error or Ctrl-C, do not wait for the remaining runs

    horizons = (*(date(year, 12, 31) for year in range(first_day.year, until.year)), until)
    subjects = sorted(
        {*days, *_standing_subjects(origin, wars)},
        key=lambda subject: (QUESTIONS.index(subject[0]), -np.count_nonzero(days[subject] < NEVER), subject),
    )
    samples = np.array(seeds, np.uint64) if uncertain & PARAMETERS else None
    states = origin.names.states
    chances = tuple(
        Chance(
            question,
            states[state],
            states[attacker] if attacker != NO_STATE else None,
            by,
            *estimate(days[question, state, attacker] <= by.toordinal(), samples),
        )
        for question, state, attacker in subjects
        for by in horizons
    )
    return Forecast(origin, first_day, horizons, seeds, chances)


def estimate(hits: np.ndarray, seeds: np.ndarray | None) -> tuple[float, float, float, float | None, float | None]:
    """Return the share of runs with an event, its 95 % interval, and its range over parameter samples.

    Args:
        hits: Whether each run has the event.
        seeds: The seed of each run if parameters were sampled, otherwise None. Runs that share a sample are correlated, so the
            interval then uses the effective number of runs.
    """
    value, runs, spread = float(hits.mean()), len(hits), None
    if seeds is not None:
        spread = uncertainty_range(seeds, hits)
        sample = np.unique([draw_of(int(seed)) for seed in seeds], return_inverse=True)[1]
        residuals = np.bincount(sample, hits - value)
        if len(residuals) > 1 and 0.0 < value < 1.0:
            variance = float(residuals @ residuals) * len(residuals) / (len(residuals) - 1)
            runs = max(1, round(runs / max(1.0, variance / (runs * value * (1.0 - value)))))
    interval = share(round(value * runs), runs)
    low, high = (None, None) if spread is None else (max(0.0, spread[0]), min(1.0, spread[1]))
    return value, min(interval.low, value), max(interval.high, value), low, high


def members_at(origin: Start) -> list[int]:
    """Return the indices of the members of the organisation in focus, including frozen and leaving ones."""
    world = origin.space.world
    return np.flatnonzero(np.isin(world.seats["status"][int(world.now["focus"][0])], kinds.IN)).tolist()


def _wars_under_way(origin: Start) -> dict[int, Subject]:
    """Return the subject of each war that is open on the first day, by its serial."""
    crises = origin.space.world.crises
    wars = crises[(crises["stage"] == kinds.CRISIS_OPEN) & (crises["kind"] == kinds.AGGRESSION)]
    return {int(war["serial"]): ("war_ends", int(war["target"]), int(war["aggressor"])) for war in wars}


def _standing_subjects(origin: Start, wars: dict[int, Subject]) -> Sequence[Subject]:
    """Return the subjects for which a probability of zero is an answer too."""
    return [*wars.values(), *((question, state, NO_STATE) for question in OF_MEMBERS for state in members_at(origin))]


def _first_days(origin: Start, seed: int, until: date, wars: dict[int, Subject]) -> dict[Subject, int]:
    """Simulate one run and return the first day on which each subject's event happens."""
    run, firsts = Run(origin, seed), dict[Subject, int]()
    focus = int(run.space.world.now["focus"][0])
    falls = {*np.flatnonzero(run.setting.recorded["is_fall"]).tolist()}
    for part in run.live(until.toordinal() + 1):
        rows = part.events[np.isin(part.events["kind"], COUNTED)]
        for day, *row in rows[["day", "kind", "who", "whom", "organisation", "subject", "detail"]].tolist():
            for subject in _subjects_of(*row, focus=focus, wars=wars, falls=falls):
                firsts.setdefault(subject, day)
    if run.fault is not None:
        raise ForecastError(f"the run with seed {seed} failed: {run.fault}; {remedy_for_fault(run.fault)}")
    return firsts


def _subjects_of(
    kind: int, who: int, whom: int, organisation: int, serial: int, detail: int, *,
    focus: int, wars: dict[int, Subject], falls: set[int],
) -> Iterator[Subject]:  # fmt: skip
    """Yield what a row of the chronicle counts as. `falls` has the scripted events that remove a government."""
    if kind in (kinds.E_LEADER, kinds.E_LEADER_LEFT):
        if kind == kinds.E_LEADER:
            yield "new_leader", who, NO_STATE
        if detail in (kinds.OUSTED, kinds.DEPOSED) or serial in falls:
            yield "falls", who, NO_STATE
    elif kind == kinds.E_CRISIS_OPENED:
        if detail in OF_CRISIS:
            yield OF_CRISIS[detail], who, NO_STATE if detail == kinds.INSURGENCY else whom
    elif kind == kinds.E_ESCALATED:
        if detail == kinds.AGGRESSION and serial not in wars:
            yield "war", whom, who
    elif kind == kinds.E_CRISIS_ENDED:
        if serial in wars:
            yield wars[serial]
    elif organisation == focus:
        if kind == kinds.E_ARRIVED:
            yield "troops", whom, NO_STATE
        elif kind != kinds.E_ANSWERED:
            yield OF_MEMBERSHIP[kind], who, NO_STATE
        elif kinds.MATERIAL_AID <= detail <= kinds.COLLECTIVE_DEFENCE:
            yield "helped", who, NO_STATE
