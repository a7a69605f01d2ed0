"""The size of a generated armed rising, and what it can achieve."""

from sim.rules.compiler import rule
from sim.rules.vocab import history, kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import exp, log
from sim.rules.world.rng import L_OUTBREAK, random_uniform
from sim.rules.world.row_types import SettingRows, TheatreRow, WorldRows

SIZE = 3
"""An RNG step of an outbreak."""


@rule
def is_generated_rising(setting: SettingRows, contest: TheatreRow) -> bool:
    """Return True for a rising for power that living history has generated."""
    is_generated = contest.event < 0 and setting.history[0].mode != history.SCRIPTED
    return is_generated and contest.kind == kinds.INSURGENCY and contest.aim == words.POWER


@rule
def rising_scale(world: WorldRows, setting: SettingRows, contest: TheatreRow, target: int) -> float:
    """Return the factor on the fighters of a rising for power that living history has generated; 1 for any other crisis.

    Armed conflicts differ in size by orders of magnitude, and most are small, so the factor's logarithm is uniform. Those in
    democracies kill far fewer (Lacina, Explaining the Severity of Civil Wars, 2006), so a full democracy has only the smallest.
    """
    if not is_generated_rising(setting, contest):
        return 1.0
    u = random_uniform(world.now[0].seed, L_OUTBREAK, contest.occasion, SIZE, 0)
    p = setting.parameters[0]
    u = max(u, (world.states[target].democracy - p.small_risings_from) / (1.0 - p.small_risings_from))
    return exp(u * log(p.smallest_rising))


@rule
def is_too_small_to_rule(world: WorldRows, setting: SettingRows, theatre: int) -> bool:
    """Return True for a rising for power that can beat the troops sent against it, but not the army that stands behind them."""
    state, rebels = world.theatre_sides[theatre, words.HOLDER].state, world.theatre_sides[theatre, words.CHALLENGER]
    if state < 0 or world.theatres[theatre].kind != kinds.INSURGENCY or world.theatres[theatre].aim != words.POWER:
        return False
    return max(rebels.start, rebels.men) < setting.parameters[0].rebels_to_rule * world.states[state].active_military
