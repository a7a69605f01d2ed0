"""Shared functions for random crises: the rate in this run, the weekly probability, intensity and decay.

A hazard's random number is keyed by its week, so the same seed gives the same crises under another charter unless a rate differs.
"""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import clamp, hazard_probability
from sim.rules.vocab.calendar import YEARS_IN_WEEK
from sim.rules.world.rng import L_HAZARD, L_RATE, random_uniform
from sim.rules.world.row_types import SettingRows, WorldRows

WHO_BEGINS, HOW_HARD = 1, 2
"""RNG steps of a new crisis: which side starts it, and its intensity."""


@rule
def drawn_rate(world: WorldRows, setting: SettingRows, hazard: int) -> float:
    """Return a hazard's annual rate in this run: its best estimate, or a draw from its range under coding uncertainty."""
    row = setting.hazards[hazard]
    now = world.now[0]
    if now.uncertain & 1 == 0:
        return row.rate
    u = random_uniform(now.seed, L_RATE, row.number, 0, 0)
    if u < 0.5:
        return row.low + 2.0 * u * (row.rate - row.low)
    return row.rate + (2.0 * u - 1.0) * (row.high - row.rate)


@rule
def may_come_up(u: float, rate: float) -> bool:
    """Return False if `u` is certainly too high to trigger this annual rate this week. Rate times time bounds the probability."""
    return u < rate * YEARS_IN_WEEK


@rule
def comes_up(u: float, rate: float) -> bool:
    """Return True if `u` triggers an event with this annual rate this week. Most calls skip the exponential."""
    return may_come_up(u, rate) and u < hazard_probability(rate, YEARS_IN_WEEK)


@rule
def is_running(world: WorldRows, kind: int, target: int, dispute: int) -> bool:
    """Return True if the dispute has an open crisis or, when `dispute` is -1, if the target has one of this kind."""
    for crisis in range(world.now[0].crises_used):
        record = world.crises[crisis]
        if record.stage == kinds.CRISIS_OPEN:
            if dispute >= 0 and record.dispute == dispute:
                return True
            if dispute < 0 and record.kind == kind and record.target == target:
                return True
    return False


@rule
def drawn_intensity(world: WorldRows, setting: SettingRows, hazard: int, occasion: int, who: int) -> float:
    """Sample the intensity of a random crisis around the hazard's typical value."""
    u = random_uniform(world.now[0].seed, L_HAZARD, occasion, who, HOW_HARD)
    spread = setting.parameters[0].intensity_spread * (2.0 * u - 1.0)
    return clamp(setting.hazards[hazard].intensity * (1.0 + spread), setting.parameters[0].crisis_over, 1.0)


@rule
def decay_of(setting: SettingRows, kind: int) -> float:
    """Return the weekly decay of a random crisis of this kind, as a share of its intensity."""
    p = setting.parameters[0]
    if kind == kinds.UNREST:
        return p.decay_unrest
    if kind == kinds.INSURGENCY:
        return p.decay_insurgency
    if kind == kinds.TERROR:
        return p.decay_terror
    if kind == kinds.TRAFFICKING:
        return p.decay_trafficking
    if kind == kinds.DISASTER:
        return p.decay_disaster
    return p.decay_attack
