"""Begin the counts that conditions and readings keep "since the run or game began"."""

import numpy as np

from sim.rules.vocab.readings import OVER_DAYS, OVER_THE_RUN
from sim.rules.world.layout import Setting, World


def begin_counts(world: World, setting: Setting) -> None:
    """Make today the first day that counts. Call it wherever a run or a game begins."""
    world.now["counted_from"] = world.now["day"]
    world.setbacks[...] = 0
    world.main_fight[...] = 0
    world.years[["unit_cost", "deployment_cost", "members_lost"]] = 0
    world.dealings["kept"] = world.dealings["broken"] = 0
    for count in ("asked", "helped"):
        world.seats[f"{count}_before"] += world.seats[count]
        world.seats[count] = 0
    world.places["lost"][world.places["fell_with_government"] == 1] = 0
    world.readings[np.isin(setting.asked["way"], OVER_THE_RUN)] = 0
    world.due_checks["flag"][setting.checks["reading"] >= 0] = 1
    world.now["daily_readings"] = np.isin(setting.asked["way"], OVER_DAYS).sum()
