"""Compiled queries about living history, for measuring a reference and for scoring the rules on tables."""

from typing import Annotated

import numpy as np

from sim.compiler import entry
from sim.living.attack import assess, assess_allies, attack_chance
from sim.living.coefficients import ESTABLISHED
from sim.living.governments import chance_at_home, establishment, exit_chance, home_log_odds
from sim.vocab import history
from sim.vocab.arithmetic import logistic
from sim.world.disputes import dispute_between
from sim.world.row_types import SettingRows, WorldRows

Chances = Annotated[np.ndarray, "f8[2]"]


@entry
def raise_to_present_chances(world: WorldRows, setting: SettingRows, force: Chances, war: Chances, at_home: Chances) -> None:
    """Raise each entry to today's yearly chance, so that repeated calls collect a year's maximum.

    `force` and `war` are indexed by attacker and target, and `at_home` by state and then fall, rising and coup. Pairs with
    neither a border nor a dispute are left alone.
    """
    for first in range(world.states.shape[0]):
        for column in range(at_home.shape[1]):
            chance = chance_at_home(world, setting, first, history.FALL + column)
            at_home[first, column] = max(at_home[first, column], chance)
        for second in range(world.states.shape[0]):
            dispute = dispute_between(world, first, second)
            if dispute >= 0 or setting.roads[first, second].neighbours == 1:
                assess(world, setting, first, second, dispute)
                assess_allies(world, setting, first, second, dispute, event=-1)
                force[first, second] = max(force[first, second], attack_chance(world.situation[0], setting, history.FORCE))
                war[first, second] = max(war[first, second], attack_chance(world.situation[0], setting, history.WAR))


@entry
def chance_in_situation(world: WorldRows, setting: SettingRows, risk: int) -> float:
    """Return the yearly chance of an attack (`FORCE`, `CLASH` or `WAR`) in `world.situation`, as the caller has filled it."""
    return attack_chance(world.situation[0], setting, risk)


@entry
def chance_for_state(world: WorldRows, state: int, risk: int, year: int, conflict: float) -> float:
    """Return a state's yearly chance of a risk at home, from its rows as the caller has filled them."""
    if risk >= history.SUCCESSION:
        return exit_chance(world.states[state], world.governments[state], risk, world.now[0].day)
    record, government = world.states[state], world.governments[state]
    established = ESTABLISHED * establishment(record, government, year)
    return logistic(home_log_odds(record, government, risk, year, conflict) + established)
