"""Find a pair's dispute, and open those that arise during a run."""

from sim.rules.compiler import rule
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.rng import derive_key
from sim.rules.world.row_types import SettingRows, WorldRows


@rule
def dispute_between(world: WorldRows, first: int, second: int) -> int:
    """Return the index of an open dispute between two states, or -1."""
    today = world.now[0].day
    for dispute in range(world.disputes.shape[0]):
        record = world.disputes[dispute]
        if record.first < 0:  # the free rows come last
            break
        # The sum rarely matches, so the processor predicts this test better than one of either state.
        if record.first + record.second == first + second and (record.first == first or record.first == second):
            if record.since <= today < record.until:
                return dispute
    return -1


@rule
def open_dispute(world: WorldRows, setting: SettingRows, target: int, winner: int) -> None:
    """Create a dispute between two states, if a row is free."""
    for dispute in range(world.disputes.shape[0]):
        record = world.disputes[dispute]
        if record.first < 0:
            ours, theirs = world.states[target].number, world.states[winner].number
            record.number = derive_key(min(ours, theirs), max(ours, theirs), 0)
            record.first, record.second, record.severity = target, winner, setting.parameters[0].mark_severity
            return


@rule
def heat_dispute(world: WorldRows, setting: SettingRows, target: int, winner: int) -> bool:
    """Reopen the disputes between two states, with high tension and an undelimited border. Return False if there are none."""
    found = False
    for dispute in range(world.disputes.shape[0]):
        record = world.disputes[dispute]
        if (record.first == target and record.second == winner) or (record.first == winner and record.second == target):
            record.since, record.until = min(record.since, world.now[0].day), NEVER
            record.delimited = 0
            record.tension = max(record.tension, setting.parameters[0].mark_tension)
            record.usual_tension = max(record.usual_tension, setting.parameters[0].mark_tension)
            found = True
    return found


@rule
def leave_dispute(world: WorldRows, setting: SettingRows, target: int, winner: int) -> None:
    """Ensure an open dispute between two states after a conquest or a violent split."""
    if winner >= 0 and not heat_dispute(world, setting, target, winner):
        open_dispute(world, setting, target, winner)
        heat_dispute(world, setting, target, winner)
