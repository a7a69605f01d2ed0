"""Simulate one branch of a forecast and record its measures in a single compiled call."""

from typing import Annotated

import numpy as np

from sim.rules.compiler import entry, rule
from sim.rules.compiler.ffi import Reals
from sim.rules.engine.day import OF_NOBODY, TO_BE_DRAINED, simulate_until
from sim.rules.script.readings import readings_now
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import ratio
from sim.rules.world.layout import Setting, World
from sim.rules.world.queries import is_member


@rule
def pressed(world, state):
    """Return the intensity of a state's worst open crisis, from 0 to 1."""
    worst = 0.0
    for crisis in range(world.crises.shape[0]):
        record = world.crises[crisis]
        if record.stage == kinds.CRISIS_OPEN and record.target == state:
            worst = max(worst, record.intensity)
    return worst


@rule
def standing(world, organisation, state):
    """Return the mean affinity of an organisation's other members for a state, from -1 to 1; 0 if there are none."""
    total, others = 0.0, 0
    for member in range(world.states.shape[0]):
        if member != state and is_member(world, organisation, member):
            total += world.pairs[member, state].affinity
            others += 1
    return total / others if others > 0 else 0.0


RESERVE = 25.0
"""Influence points a government holds in reserve: enough for four doubtful votes (parameter `lobby_reserve`)."""
RESERVE_MONEY = 0.0005
"""Adequate money reserve as a share of annual GDP: three months of income (parameter `treasury_share`)."""
INFLUENCE_PART = 0.75
"""Weight of influence in `at_hand`; money has the remaining weight."""
MILLION = 1.0e6


@rule
def at_hand(world, state):
    """Return how adequate a state's reserves of influence and money are, from 0 to 1.

    Each is capped at its reserve level, so that useful spending is not penalised and hoarding is not rewarded. Only running out
    lowers the score.
    """
    record = world.states[state]
    points = min(record.influence / RESERVE, 1.0)
    money = min(ratio(record.treasury * MILLION, RESERVE_MONEY * record.gdp), 1.0)
    return INFLUENCE_PART * points + (1.0 - INFLUENCE_PART) * money


@entry
def note_states(world: World, row: Reals) -> None:
    """Write the measures that objectives use into `row`: `pressed` for all states, then `standing`, then `at_hand`."""
    count = world.states.shape[0]
    for state in range(count):
        row[state] = pressed(world, state)
        row[count + state] = standing(world, world.now[0].focus, state)
        row[2 * count + state] = at_hand(world, state)


@rule
def write_measures(world, row, told):
    """Write today's measures into `row`, in the order of `sim.game.core.measures`, and drain the ring buffers.

    Each drained event increments `told[event kind, state]`. The last column counts events that have no state.
    """
    focus, at = world.now[0].focus, 0
    count, groups = world.states.shape[0], world.organisations.shape[0]
    for state in range(count):
        record, seat = world.states[state], world.seats[focus, state]
        row[at + state] = record.stability
        row[at + count + state] = record.readiness
        row[at + 2 * count + state] = record.influence
        row[at + 3 * count + state] = record.treasury
        row[at + 4 * count + state] = record.legitimacy
        row[at + 5 * count + state] = record.troops_abroad
        row[at + 6 * count + state] = record.reputation
        row[at + 7 * count + state] = pressed(world, state)
        row[at + 8 * count + state] = standing(world, focus, state)
        row[at + 9 * count + state] = at_hand(world, state)
        row[at + 10 * count + state] = seat.opinion
        row[at + 11 * count + state] = seat.grievance
        row[at + 12 * count + state] = float(seat.status)
    at += 13 * count
    for group in range(groups):
        record = world.organisations[group]
        row[at + group] = record.credibility
        row[at + groups + group] = record.cohesion
        row[at + 2 * groups + group] = record.interoperability
    at += 3 * groups
    members, crises, tension = 0.0, 0.0, 0.0
    for state in range(count):
        if is_member(world, focus, state):
            members += 1.0
    for crisis in range(world.crises.shape[0]):
        if world.crises[crisis].stage == kinds.CRISIS_OPEN:
            crises += 1.0
    for dispute in range(world.disputes.shape[0]):
        tension = max(tension, world.disputes[dispute].tension)
    row[at] = members
    row[at + 1] = crises
    row[at + 2] = tension
    now, size = world.now[0], world.chronicle.shape[0]
    while now.chronicle_drained < now.chronicle_written:
        event = world.chronicle[now.chronicle_drained % size]
        told[event.kind, event.who if event.who >= 0 else count] += 1
        now.chronicle_drained += 1
    now.rulings_drained = now.rulings_written


SmallRows = Annotated[np.ndarray, "f4[2]"]
SmallCounts = Annotated[np.ndarray, "i2[2]"]
Days = Annotated[np.ndarray, "i8[1]"]


@entry
def simulate_and_record(world: World, setting: Setting, days: Days, rows: SmallRows, told: SmallCounts, ends: Reals) -> None:
    """Simulate a branch up to the last of `days`, recording the measures at the start of each of those days.

    If the run fails, the branch stays in its state at the failure. The whole branch takes one call, so worker threads rarely need
    the GIL.

    Args:
        days: Day ordinals at which to record.
        rows: Output, one row of measures per entry of `days`.
        told: Output, event counts as in `write_measures`.
        ends: Output, the readings (`sim.rules.script.readings`) at the start of the last day.
    """
    for look in range(days.shape[0]):
        why = TO_BE_DRAINED
        while why == TO_BE_DRAINED:
            why = simulate_until(world, setting, days[look], OF_NOBODY)
            write_measures(world, rows[look], told)
    readings_now(world, setting, ends)
