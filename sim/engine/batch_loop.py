"""The inner loop of a batch: simulate many runs in one call.

Each run starts from the same state with its own seed and continues to the last day. Its yearly statistics, rulings, votes and
deployments are written to plain arrays. The ring buffers are drained here, as every caller must drain them.
"""

from collections.abc import Callable

import numpy as np

from sim.compiler import entry, rule
from sim.compiler.ffi import Reals
from sim.compiler.tables import Tables
from sim.engine.day import AT_THE_DAY, OF_NOBODY, TO_BE_DRAINED, begin, simulate_until
from sim.script.readings import readings_now
from sim.vocab import deals, kinds
from sim.world.buffer import StateBuffer
from sim.world.layout import Setting, World
from sim.world.records import record
from sim.world.row_types import WorldRows
from sim.world.tables.deals import DEALS, PROMISES
from sim.world.tables.log import RULINGS, YEAR_SEATS, YEARS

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
            ("offers", "i8"),
            ("deals", "i8"),
            ("promises_broken", "i8"),
        ],
    )
)
VOTE_ROW = np.dtype((np.record, [("choice", "i8"), ("probability", "f8"), ("own_motive", "f8"), ("chosen_by", "i8")]))
DEPLOYMENTS_KEPT = 24
"""Maximum deployments stored per run. Further ones are counted in `lost_deployments`."""
DEALS_KEPT = 96
"""Maximum offers and deals stored per run. Further ones are counted in `lost_deals`."""
DEALS_READ_DAYS = 365
"""Days between two readings of the table of deals, which reuses the rows of finished ones."""


class Harvest(Tables):
    """Result arrays for a chunk of runs: one row per run, per run and year, per ruling, and so on."""

    _fields = ("runs", "years", "seats", "deployments", "rulings", "ruling_runs", "votes", "deals", "promises")
    runs: np.ndarray
    years: np.ndarray
    seats: np.ndarray
    deployments: np.ndarray
    rulings: np.ndarray
    ruling_runs: np.ndarray
    votes: np.ndarray
    deals: np.ndarray
    promises: np.ndarray


Harvest.register(
    {
        "runs": (RUN_ROW, 1),
        "years": (record(YEARS), 2),
        "seats": (record(YEAR_SEATS), 3),
        "deployments": (DEPLOYMENT_ROW, 2),
        "rulings": (record(RULINGS), 1),
        "ruling_runs": (np.dtype("i8"), 1),
        "votes": (VOTE_ROW, 2),
        "deals": (record(DEALS), 2),
        "promises": (record(PROMISES), 3),
    }
)


def harvest(runs: int, years: int, states: int, rulings: int) -> Harvest:
    """Allocate zeroed result arrays for the given numbers of runs, years, states and rulings."""
    return Harvest(
        np.zeros(runs, RUN_ROW),
        np.zeros((runs, years), record(YEARS)),
        np.zeros((runs, years, states), record(YEAR_SEATS)),
        np.zeros((runs, DEPLOYMENTS_KEPT), DEPLOYMENT_ROW),
        np.zeros(rulings, record(RULINGS)),
        np.zeros(rulings, np.int64),
        np.zeros((rulings, states), VOTE_ROW),
        np.zeros((runs, DEALS_KEPT), record(DEALS)),
        np.zeros((runs, DEALS_KEPT, 2), record(PROMISES)),
    )


def with_room(found: Harvest, rulings: int) -> Harvest:
    """Return the result buffers with capacity for `rulings` rulings."""
    more = harvest(1, found.years.shape[1], found.seats.shape[2], rulings)
    filled = found.rulings.shape[0]
    more.rulings[:filled] = found.rulings
    more.ruling_runs[:filled] = found.ruling_runs
    more.votes[:filled] = found.votes
    kept = (found.runs, found.years, found.seats, found.deployments)
    return Harvest(*kept, more.rulings, more.ruling_runs, more.votes, found.deals, found.promises)


@rule
def note_step(row, event):
    """Record an arrival (one event per contingent) or a departure (one event for the whole force) in a deployment row."""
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
    """Record a deployment event in that deployment's result row."""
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
    """Drain the event buffer, storing deployment events and counting deals."""
    now = world.now[0]
    size = world.chronicle.shape[0]
    while now.chronicle_drained < now.chronicle_written:
        event = world.chronicle[now.chronicle_drained % size]
        if event.kind >= kinds.E_MOBILISED and event.kind <= kinds.E_GONE:
            note_deployment(kept, run, event)
        elif event.kind == kinds.E_DEAL:
            run.deals += 1
        elif event.kind == kinds.E_PROMISE_BROKEN:
            run.promises_broken += 1
        now.chronicle_drained += 1


@rule
def drain_rulings(world, harvested, number, filled):
    """Copy new rulings out of their ring buffer. Return the number of filled rows, or -1 if the output is full."""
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
            harvested.votes[filled, state].own_motive = world.ruling_votes[source, state].own_motive
            harvested.votes[filled, state].chosen_by = world.ruling_votes[source, state].chosen_by
        filled += 1
        harvested.runs[number].rulings += 1
        now.rulings_drained += 1
    return filled


@rule
def record_deals(world: WorldRows, harvested: Harvest, number: int) -> None:
    """Copy the present state of the world's deals into the results, each to the row of its number."""
    harvested.runs[number].offers = world.now[0].deals_proposed
    for deal in range(world.now[0].deals_used):
        row = world.deals[deal].number - 1
        if row < harvested.deals.shape[1]:
            harvested.deals[number, row] = world.deals[deal]
            harvested.promises[number, row, deals.GIVE] = world.promises[deal, deals.GIVE]
            harvested.promises[number, row, deals.GET] = world.promises[deal, deals.GET]


@rule
def record_troops_in_transit(world, kept, run):
    """Record the troops of forces still in transit at the end of the run, which no arrival event has reported."""
    for force in range(world.now[0].deployments_used):
        deployment = world.deployments[force]
        for listed in range(run.deployments):
            if deployment.serial > 0 and kept[listed].serial == deployment.serial:
                kept[listed].troops = max(kept[listed].troops, deployment.troops)


@rule
def record_statistics(world, harvested, number):
    """Copy the yearly rows and the final status of a finished run into the results."""
    now = world.now[0]
    run = harvested.runs[number]
    run.fault = now.fault
    run.fault_day = now.fault_day
    run.last_day = now.day - 1
    record_troops_in_transit(world, harvested.deployments[number], run)
    for year in range(world.years.shape[0]):
        harvested.years[number, year] = world.years[year]
        for state in range(world.states.shape[0]):
            harvested.seats[number, year, state] = world.year_seats[year, state]


@entry
def collect(world: World, harvested: Harvest, number: int, filled: int) -> int:
    """Drain a run's deals, events and rulings into the results. Return the filled ruling rows, or -1 if they ran out."""
    record_deals(world, harvested, number)
    drain_chronicle(world, harvested.deployments[number], harvested.runs[number])
    return drain_rulings(world, harvested, number, filled)


@entry
def collect_final(world: World, setting: Setting, harvested: Harvest, readings: Reals, number: int) -> None:
    """Store the statistics and readings of a run that has ended."""
    record_statistics(world, harvested, number)
    readings_now(world, setting, readings)


@entry
def simulate_run(world: World, setting: Setting, harvested: Harvest, readings: Reals, number: int, filled: int) -> int:
    """Simulate a run to its last day and store its results, draining the ring buffers whenever they fill.

    This is a single call because the Python code between calls used to take a sixth of the run time.

    Args:
        readings: Output, the scenario's readings at the end of the run.
        number: The index of this run in `harvested`.
        filled: The number of ruling rows already in use.

    Returns:
        The new number of filled ruling rows, or -1 if they ran out.
    """
    now, why = world.now[0], TO_BE_DRAINED
    if now.day == now.first_day:
        begin(world, setting)
    while why == TO_BE_DRAINED or (why == AT_THE_DAY and now.day <= now.last_day):
        why = simulate_until(world, setting, min(now.day + DEALS_READ_DAYS, now.last_day + 1), OF_NOBODY)
        filled = collect(world, harvested, number, filled)
        if filled < 0:
            return -1
    collect_final(world, setting, harvested, readings, number)
    return filled


def simulate_runs(
    space: StateBuffer,
    start: np.ndarray,
    setting: Setting,
    seeds: np.ndarray,
    first: int,
    filled: int,
    into: Harvest,
    readings: np.ndarray,
    go_on: Callable[[int], bool] = lambda _finished: True,
) -> tuple[int, int]:
    """Simulate the runs for `seeds[first:]` sequentially, reusing one state buffer.

    If the ruling rows run out, this returns early without counting the unfinished run. The caller then enlarges the arrays and
    calls again with the returned `first` and `filled`. Nearly all the time is spent in compiled code without the GIL, so threads
    with separate buffers run in parallel.

    Args:
        space: The state buffer to run in.
        start: The initial state, copied into `space` before each run.
        filled: The number of ruling rows of `into` already in use.
        into: Output, the result arrays.
        readings: Output, one row per run (`sim.script.readings`), in the order of `setting.asked`.
        go_on: Called after each run with the number of finished runs. Return False to stop.

    Returns:
        The number of finished runs and the number of filled ruling rows.
    """
    world = space.world
    for place in range(first, seeds.shape[0]):
        np.copyto(space.buffer, start)
        world.now["seed"] = seeds[place]
        into.runs[place] = (seeds[place], 0, 0, 0, 0, 0, 0, 0, 0, 0)
        rows = simulate_run(world, setting, into, readings[place], place, filled)
        if rows < 0:
            return place, filled
        filled = rows
        if not go_on(place + 1):
            return place + 1, filled
    return seeds.shape[0], filled
