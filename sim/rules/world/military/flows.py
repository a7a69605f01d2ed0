"""A contingent arrives as a flow: the troops that stand in the host, a stream from home, and one from a station abroad.

A stream brings a lead battalion first, its other ready troops at the rate of its lift, and the rest later.
"""

from sim.rules.compiler import rule
from sim.rules.world.row_types import ContingentRow, FormationRow

Stream = tuple[float, float, float, float, float, float]
"""The fields `lag`, `first`, `standby`, `rate`, `second_rate` and `second_lag` of the troops that come from one place."""
Flow = tuple[float, Stream, float, Stream]
"""The troops that are `present`, the main stream, and the `detached` troops with their stream."""
NO_STREAM = (0.0, 0.0, 0.0, 0.0, 0.0, 0.0)
LONGEST_FLOW = 1 << 16
"""Days. It bounds the search for a flow that never ends."""


@rule
def stream_after(stream: Stream, notice: int, days: int) -> float:
    """Return how many troops a stream could have brought some days after a contingent's first arrival."""
    lag, first, standby, rate, second_rate, second_lag = stream
    open_for = days - lag
    if open_for < 0.0:
        return 0.0
    carried = first + rate * open_for + second_rate * max(0.0, open_for - second_lag)
    return min(carried, max(first, standby) + (rate + second_rate) * max(0.0, open_for - notice))


@rule
def brought_after(flow: Flow, notice: int, days: int) -> float:
    """Return how many troops could have arrived some days after the first, if there were no end to the main stream."""
    present, main, detached, other = flow
    return present + stream_after(main, notice, days) + min(detached, stream_after(other, notice, days))


@rule
def flow_after(row: ContingentRow | FormationRow, days: int) -> float:
    """Return `brought_after` for the flow that is stored in a row."""
    main = float(row.lag), row.first, row.standby, row.rate, row.second_rate, float(row.second_lag)
    other = (
        float(row.detached_lag), row.detached_first, row.detached_standby, row.detached_rate, row.detached_second_rate,
        float(row.detached_second_lag),
    )  # fmt: skip
    return brought_after((row.present, main, row.detached, other), row.notice, days) if days >= 0 else 0.0


@rule
def days_to_bring(troops: float, flow: Flow, notice: int) -> int:
    """Return the days after the first arrival until so many troops are there, to half a soldier."""
    early, late = 0, 1
    while late < LONGEST_FLOW and brought_after(flow, notice, late) < troops - 0.5:
        late *= 2
    while early < late:
        middle = (early + late) // 2
        early, late = (early, middle) if brought_after(flow, notice, middle) >= troops - 0.5 else (middle + 1, late)
    return early


@rule
def store_flow(row: ContingentRow | FormationRow, flow: Flow) -> None:
    """Write a flow into a row."""
    row.present, main, row.detached, other = flow
    row.lag, row.second_lag, row.detached_lag, row.detached_second_lag = int(main[0]), int(main[5]), int(other[0]), int(other[5])
    row.first, row.standby, row.rate, row.second_rate = main[1], main[2], main[3], main[4]
    row.detached_first, row.detached_standby, row.detached_rate, row.detached_second_rate = other[1], other[2], other[3], other[4]


@rule
def clear_flow(row: ContingentRow | FormationRow) -> None:
    """Empty the flow of a row."""
    store_flow(row, (0.0, NO_STREAM, 0.0, NO_STREAM))
    row.notice = 0


@rule
def pool_flow(formation: FormationRow, contingent: ContingentRow) -> None:
    """Add a contingent's flow to that of its formation, before its men. Pooled troops keep the timetable of their larger part."""
    if contingent.troops > formation.men:
        formation.arrives, formation.complete, formation.notice = contingent.arrives, contingent.complete, contingent.notice
        formation.lag, formation.second_lag = contingent.lag, contingent.second_lag
        formation.detached_lag, formation.detached_second_lag = contingent.detached_lag, contingent.detached_second_lag
    formation.present += contingent.present
    formation.first += min(contingent.first, contingent.troops)
    formation.standby += min(contingent.standby, contingent.troops)
    formation.rate, formation.second_rate = formation.rate + contingent.rate, formation.second_rate + contingent.second_rate
    formation.detached += contingent.detached
    formation.detached_first += contingent.detached_first
    formation.detached_standby += contingent.detached_standby
    formation.detached_rate += contingent.detached_rate
    formation.detached_second_rate += contingent.detached_second_rate
