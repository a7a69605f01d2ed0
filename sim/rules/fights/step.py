"""One step of any theatre, in a run or a forecast: a day on a front, and otherwise a turn."""

import numpy as np

from sim.rules.compiler import rule
from sim.rules.fights.allied_forces import serve
from sim.rules.fights.front.day import simulate_front_day
from sim.rules.fights.turn import days_of, simulate_turn
from sim.rules.world.row_types import SettingRows, WorldRows


@rule
def simulate_step(world: WorldRows, setting: SettingRows, theatre: int, seed: int | np.uint64) -> None:
    """Simulate what is due in a theatre today. If that ends a turn, date the next one."""
    contest, today, turn = world.theatres[theatre], world.now[0].day, world.theatres[theatre].turn
    if contest.is_front == 1:
        simulate_front_day(world, setting, theatre, seed)
    else:
        simulate_turn(world, setting, theatre, seed)
    if contest.turn > turn:
        serve(world, theatre, float(days_of(turn)))
        contest.next_turn = min(today + days_of(turn), max(today + 1, contest.until))
