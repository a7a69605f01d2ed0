"""The inner loop of a batch: simulate many runs in one call.

Each run starts from the same state with its own seed and continues to the last day. Its yearly statistics, crises, rulings, votes
and deployments are written to plain arrays. The ring buffers are drained here, as every caller must drain them.
"""

from collections.abc import Callable

import numpy as np

from sim.rules.compiler import entry, rule
from sim.rules.compiler.ffi import Reals
from sim.rules.engine.crisis_rows import has_room, is_about_crisis, note_crisis_event, note_open_crises, note_unfinished_crises
from sim.rules.engine.day import AT_THE_DAY, OF_NOBODY, TO_BE_DRAINED, begin, simulate_until
from sim.rules.engine.harvest import Harvest
from sim.rules.judgement.ratification import chance_to_refuse_terms
from sim.rules.judgement.stated_reasons import stated_term
from sim.rules.script.readings import readings_now
from sim.rules.vocab import deals, kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting, World
from sim.rules.world.queries import is_member
from sim.rules.world.row_types import WorldRows
from sim.rules.world.tables.vote_terms import deciding_term

DEALS_READ_DAYS = 365
"""Days between two readings of the table of deals, which reuses the rows of finished ones."""


@rule
def note_step(row, event):
    """Record an arrival, the day of half strength or a departure in a deployment row."""
    if event.kind == kinds.E_RAPID_FORCE_FIRST:
        row.rapid_force = event.value
    elif event.kind == kinds.E_TROOPS_RETURNED:
        row.left, row.gone = event.day, event.day
    elif event.kind == kinds.E_ARRIVED or event.kind == kinds.E_TROOPS_ARRIVED:
        if row.arrived == 0:
            row.arrived = event.day
        row.troops += event.value
    elif event.kind == kinds.E_HALF_STRENGTH:
        row.half_strength = row.decided + int(event.value)
    elif event.kind == kinds.E_LEAVING:
        row.left = event.day
    elif event.kind == kinds.E_GONE:
        row.gone = event.day


@rule
def open_row(kept, senders, run, event):
    """Begin the result row of a force that a council raises, or that a patron sends on its own. A patron has one in a war."""
    for listed in range(run.deployments):
        if kept[listed].serial == event.subject and kept[listed].patron == event.who:
            kept[listed].planned += event.value
            kept[listed].left, kept[listed].gone = 0, 0
            return
    if run.deployments >= kept.shape[0]:
        run.lost_deployments += 1
        return
    row = kept[run.deployments]
    if event.kind == kinds.E_MOBILISED:
        row.organisation, row.instrument, row.host, row.patron = event.organisation, event.detail, event.who, -1
    else:
        row.organisation, row.instrument, row.host, row.patron = -1, kinds.NO_INSTRUMENT, event.whom, event.who
    row.serial, row.decided, row.planned = event.subject, event.day, event.value
    row.crisis, row.event = event.crisis, event.event
    row.arrived, row.half_strength, row.left, row.gone, row.troops, row.rapid_force = 0, 0, 0, 0, 0.0, 0.0
    for state in range(senders.shape[1]):
        senders[run.deployments, state] = 0.0
    run.deployments += 1


@rule
def note_deployment(kept, senders, run, event):
    """Record a deployment event in that deployment's result row. A scenario's own expeditions have none."""
    if event.kind == kinds.E_MOBILISED or (event.kind == kinds.E_TROOPS_SENT and event.organisation >= 0):
        open_row(kept, senders, run, event)
        return
    for listed in range(run.deployments):
        row = kept[listed]
        if row.serial == event.subject and (row.patron < 0 or row.patron == event.who):
            note_step(row, event)
            if event.kind == kinds.E_ARRIVED or event.kind == kinds.E_TROOPS_ARRIVED:
                senders[listed, event.who] += event.value


@rule
def is_about_force(event):
    """Return True for an event of a council's force or of an expedition."""
    is_councils = kinds.E_MOBILISED <= event.kind <= kinds.E_GONE or event.kind == kinds.E_HALF_STRENGTH
    return is_councils or event.kind == kinds.E_RAPID_FORCE_FIRST or kinds.E_TROOPS_SENT <= event.kind <= kinds.E_TROOPS_RETURNED


@rule
def drain_chronicle(world, setting, harvested, number):
    """Drain the event buffer, storing the events of deployments and crises, and counting deals."""
    now, run, kept = world.now[0], harvested.runs[number], harvested.deployments[number]
    size = world.chronicle.shape[0]
    while now.chronicle_drained < now.chronicle_written:
        event = world.chronicle[now.chronicle_drained % size]
        if is_about_force(event):
            note_deployment(kept, harvested.senders[number], run, event)
        elif event.kind == kinds.E_DEAL:
            run.deals += 1
        elif event.kind == kinds.E_PROMISE_BROKEN:
            run.promises_broken += 1
        elif is_about_crisis(event):
            note_crisis_event(world, setting, harvested, number, event)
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
        is_withdrawn = world.rulings[source].verdict == kinds.WITHDRAWN
        for state in range(world.states.shape[0]):
            kept, vote = harvested.votes[filled, state], world.ruling_votes[source, state]
            kept.choice, kept.chosen_by = vote.choice, vote.chosen_by
            kept.probability, kept.own_motive = vote.probability, vote.own_motive
            is_judged = vote.chosen_by == kinds.BY_JUDGEMENT and kinds.YES <= vote.choice <= kinds.ABSTAIN
            is_opposed = is_withdrawn and vote.choice == kinds.NO_CHOICE and vote.utility != 0.0 and vote.probability < 0.5
            kept.reason = deciding_term(vote) if is_judged or is_opposed else -1
            kept.stated = stated_term(world, source, state) if is_judged and world.rulings[source].crisis > 0 else -1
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
def record_statistics(world, harvested, number):
    """Copy the yearly rows and the final status of a finished run into the results."""
    now = world.now[0]
    run = harvested.runs[number]
    run.fault = now.fault
    run.fault_day = now.fault_day
    run.last_day = now.day - 1
    note_unfinished_crises(world, harvested, number)
    for year in range(world.years.shape[0]):
        harvested.years[number, year] = world.years[year]
        for state in range(world.states.shape[0]):
            harvested.seats[number, year, state] = world.year_seats[year, state]


@entry
def collect_first(world: World, harvested: Harvest, number: int) -> None:
    """Begin the results of a run that has yet to advance. Its row must be cleared, and the runs before it finished."""
    run = harvested.runs[number]
    if number > 0:
        run.first_crisis = harvested.runs[number - 1].first_crisis + harvested.runs[number - 1].crises
    note_open_crises(world, harvested, number)


@entry
def collect(world: World, setting: Setting, harvested: Harvest, number: int, filled: int) -> int:
    """Drain a run's deals, events and rulings into the results.

    Return the filled ruling rows, or -1 if they or the rows of crises ran out.
    """
    record_deals(world, harvested, number)
    drain_chronicle(world, setting, harvested, number)
    return drain_rulings(world, harvested, number, filled) if has_room(harvested, number) else -1


@entry
def collect_final(world: World, setting: Setting, harvested: Harvest, readings: Reals, number: int) -> None:
    """Store the statistics and readings of a run that has ended."""
    record_statistics(world, harvested, number)
    focus = world.now[0].focus
    for state in range(world.states.shape[0]):
        seat = world.seats[focus, state]
        has_left = seat.joined < NEVER and seat.since >= world.now[0].counted_from and seat.status != kinds.ENDED
        is_judge = has_left or is_member(world, focus, state)
        harvested.refusals[number, state] = chance_to_refuse_terms(world, setting, focus, state) if is_judge else 0.0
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
        The new number of filled ruling rows, or -1 if they or the rows of crises ran out.
    """
    now, why = world.now[0], TO_BE_DRAINED
    collect_first(world, harvested, number)
    if now.day == now.first_day:
        begin(world, setting)
    while why == TO_BE_DRAINED or (why == AT_THE_DAY and now.day <= now.last_day):
        why = simulate_until(world, setting, min(now.day + DEALS_READ_DAYS, now.last_day + 1), OF_NOBODY)
        filled = collect(world, setting, harvested, number, filled)
        if filled < 0:
            return -1
    collect_final(world, setting, harvested, readings, number)
    return filled


def clear_run(into: Harvest, number: int, seed: int) -> None:
    """Reset the counts of a run, which an earlier attempt at it may have left."""
    into.runs[number] = (seed, *(0,) * (len(into.runs.dtype) - 1))  # type: ignore[arg-type]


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

    If the rows of rulings or crises run out, this returns early without counting the unfinished run. The caller then enlarges
    the arrays and calls again with the returned `first` and `filled`. Nearly all the time is spent in compiled code without the
    GIL, so threads with separate buffers run in parallel.

    Args:
        space: The state buffer to run in.
        start: The initial state, copied into `space` before each run.
        filled: The number of ruling rows of `into` already in use.
        into: Output, the result arrays.
        readings: Output, one row per run (`sim.rules.script.readings`), in the order of `setting.asked`.
        go_on: Called after each run with the number of finished runs. Return False to stop.

    Returns:
        The number of finished runs and the number of filled ruling rows.
    """
    world = space.world
    for place in range(first, seeds.shape[0]):
        np.copyto(space.buffer, start)
        world.now["seed"] = seeds[place]
        clear_run(into, place, seeds[place])
        rows = simulate_run(world, setting, into, readings[place], place, filled)
        if rows < 0:
            return place, filled
        filled = rows
        if not go_on(place + 1):
            return place + 1, filled
    return seeds.shape[0], filled
