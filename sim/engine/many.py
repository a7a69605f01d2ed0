"""Many runs in one call: the inner loop of a batch.

Each run starts from the same bytes with its own seed, lives to the last day, and leaves its yearly statistics, its rulings with
every vote, and its deployments in plain arrays. Rings are drained here as any caller must drain them.
"""

from collections.abc import Callable

import numpy as np

from sim.compiler import entry, rule
from sim.compiler.doors import Reals
from sim.compiler.tables import Tables
from sim.engine.day import OF_NOBODY, TO_BE_DRAINED, begin, live_until
from sim.script.readings import readings_now
from sim.words import kinds
from sim.world.buffer import Space
from sim.world.layout import Setting, World
from sim.world.layout_log import RULINGS, YEAR_SEATS, YEARS
from sim.world.records import record

DEPLOYMENT_ROW = np.dtype(
    (
        np.record,
        [
            ("serial", "i8"),
            ("organisation", "i8"),
            ("instrument", "i8"),
            ("host", "i8"),
            ("decided", "i8"),
            ("arrived", "i8"),
            ("left", "i8"),
            ("gone", "i8"),
            ("planned", "f8"),
            ("troops", "f8"),
        ],
    )
)
RUN_ROW = np.dtype(
    (
        np.record,
        [
            ("seed", "u8"),
            ("fault", "i8"),
            ("fault_day", "i8"),
            ("last_day", "i8"),
            ("rulings", "i8"),
            ("deployments", "i8"),
            ("lost_deployments", "i8"),
        ],
    )
)
VOTE_ROW = np.dtype((np.record, [("choice", "i8"), ("probability", "f8")]))
DEPLOYMENTS_KEPT = 24
"""Deployments kept per run; those beyond it are counted in `lost_deployments`."""


class Harvest(Tables):
    """What a chunk of runs leaves: a row a run, a row a run and year, and so on."""

    _fields = ("runs", "years", "seats", "deployments", "rulings", "ruling_runs", "votes")
    runs: np.ndarray
    years: np.ndarray
    seats: np.ndarray
    deployments: np.ndarray
    rulings: np.ndarray
    ruling_runs: np.ndarray
    votes: np.ndarray


Harvest.register(
    {
        "runs": (RUN_ROW, 1),
        "years": (record(YEARS), 2),
        "seats": (record(YEAR_SEATS), 3),
        "deployments": (DEPLOYMENT_ROW, 2),
        "rulings": (record(RULINGS), 1),
        "ruling_runs": (np.dtype("i8"), 1),
        "votes": (VOTE_ROW, 2),
    }
)


def harvest(runs: int, years: int, states: int, rulings: int) -> Harvest:
    """Room for a number of runs and rulings."""
    return Harvest(
        np.zeros(runs, RUN_ROW),
        np.zeros((runs, years), record(YEARS)),
        np.zeros((runs, years, states), record(YEAR_SEATS)),
        np.zeros((runs, DEPLOYMENTS_KEPT), DEPLOYMENT_ROW),
        np.zeros(rulings, record(RULINGS)),
        np.zeros(rulings, np.int64),
        np.zeros((rulings, states), VOTE_ROW),
    )


@rule
def note_step(row, event):
    """Enter an arrival, told for each contingent, or a departure, told for the whole force."""
    if event.kind == kinds.E_ARRIVED:
        if row.arrived == 0:
            row.arrived = event.day
        row.troops += event.value
    elif event.kind == kinds.E_LEAVING or event.kind == kinds.E_GONE:
        if event.kind == kinds.E_LEAVING:
            row.left = event.day
        else:
            row.gone = event.day
        row.troops = max(row.troops, event.value)


@rule
def note_deployment(kept, run, event):
    """Enter an event of a deployment's life into the row of that deployment."""
    if event.kind == kinds.E_MOBILISED:
        if run.deployments < kept.shape[0]:
            row = kept[run.deployments]
            row.serial, row.organisation, row.instrument = event.subject, event.organisation, event.detail
            row.host, row.decided, row.planned = event.who, event.day, event.value
            row.arrived, row.left, row.gone, row.troops = 0, 0, 0, 0.0
            run.deployments += 1
        else:
            run.lost_deployments += 1
        return
    for listed in range(run.deployments):
        row = kept[listed]
        if row.serial == event.subject:
            note_step(row, event)


@rule
def drain_chronicle(world, kept, run):
    """Take all events out of the ring; those of deployments are kept."""
    now = world.now[0]
    size = world.chronicle.shape[0]
    while now.chronicle_drained < now.chronicle_written:
        event = world.chronicle[now.chronicle_drained % size]
        if event.kind >= kinds.E_MOBILISED and event.kind <= kinds.E_GONE:
            note_deployment(kept, run, event)
        now.chronicle_drained += 1


@rule
def drain_rulings(world, harvested, number, filled):
    """Copy new rulings out of their ring; returns how many rows are filled, or -1 when there is no room."""
    now = world.now[0]
    size = world.rulings.shape[0]
    while now.rulings_drained < now.rulings_written:
        if filled >= harvested.rulings.shape[0]:
            return -1
        source = now.rulings_drained % size
        harvested.rulings[filled] = world.rulings[source]
        harvested.ruling_runs[filled] = number
        for state in range(world.states.shape[0]):
            harvested.votes[filled, state].choice = world.ruling_votes[source, state].choice
            harvested.votes[filled, state].probability = world.ruling_votes[source, state].probability
        filled += 1
        harvested.runs[number].rulings += 1
        now.rulings_drained += 1
    return filled


@rule
def keep_travellers(world, kept, run):
    """Enter the troops of forces that are still on their way when the run is over: no arrival has told of them yet."""
    for force in range(world.now[0].deployments_used):
        deployment = world.deployments[force]
        for listed in range(run.deployments):
            if deployment.serial > 0 and kept[listed].serial == deployment.serial:
                kept[listed].troops = max(kept[listed].troops, deployment.troops)


@rule
def keep_statistics(world, harvested, number):
    """Copy the yearly rows of a finished run and how it ended."""
    now = world.now[0]
    run = harvested.runs[number]
    run.fault = now.fault
    run.fault_day = now.fault_day
    run.last_day = now.day - 1
    keep_travellers(world, harvested.deployments[number], run)
    for year in range(world.years.shape[0]):
        harvested.years[number, year] = world.years[year]
        for state in range(world.states.shape[0]):
            harvested.seats[number, year, state] = world.year_seats[year, state]


@entry
def live_run(world: World, setting: Setting, harvested: Harvest, readings: Reals, number: int, filled: int) -> int:
    """Live a run to its last day and keep what it leaves, the rings drained whenever they are full.

    Returns how many ruling rows are filled, or -1 when there is no room for more. One call for all of it, since what Python did
    between two calls took a sixth of a run.
    """
    now, why = world.now[0], TO_BE_DRAINED
    if now.day == now.first_day:
        begin(world, setting)
    while why == TO_BE_DRAINED:
        why = live_until(world, setting, now.last_day + 1, OF_NOBODY)
        drain_chronicle(world, harvested.deployments[number], harvested.runs[number])
        filled = drain_rulings(world, harvested, number, filled)
        if filled < 0:
            return -1
    keep_statistics(world, harvested, number)
    readings_now(world, setting, readings)
    return filled


def live_many(
    space: Space,
    start: np.ndarray,
    setting: Setting,
    seeds: np.ndarray,
    first: int,
    filled: int,
    into: Harvest,
    readings: np.ndarray,
    go_on: Callable[[int], bool] = lambda _finished: True,
) -> tuple[int, int]:
    """Live the runs of `seeds[first:]` one after another in one space. Returns (runs finished, ruling rows filled).

    `readings` gets a row a run: what the scenario asks of it (`sim.script.readings`), in the order of `setting.asked`. `go_on`
    is called after each run with the number of runs finished; no further run is begun when it returns False.

    Comes back early, with the unfinished run untouched in the harvest, when the rows for rulings are full: the caller makes more
    room and calls again with `first` and `filled` as returned. Nearly all the time is spent in compiled code without the
    interpreter lock, so threads with a space each run side by side.
    """
    world = space.world
    for place in range(first, seeds.shape[0]):
        np.copyto(space.buffer, start)
        world.now["seed"] = seeds[place]
        into.runs[place] = (seeds[place], 0, 0, 0, 0, 0, 0)
        rows = live_run(world, setting, into, readings[place], place, filled)
        if rows < 0:
            return place, filled
        filled = rows
        if not go_on(place + 1):
            return place + 1, filled
    return seeds.shape[0], filled
