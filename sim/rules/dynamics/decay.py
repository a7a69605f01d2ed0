"""Monthly decay factors derived from half-lives."""

from sim.rules.compiler import rule
from sim.rules.vocab.arithmetic import exp

MONTH = 1.0 / 12.0
"""One month in years. Mean reversion at an annual rate (at most 12) covers `rate * MONTH` of the gap each month."""
HALF_IN_A_MONTH = -0.6931471805599453 * MONTH
"""The monthly decay exponent for a half-life of one year: ln(1/2) / 12."""


@rule
def left_after_a_month(half_life):
    """Return the share of a quantity that remains after a month, for a half-life in years (> 0)."""
    return exp(HALF_IN_A_MONTH / half_life)


@rule
def begin(world, setting):
    """Precompute all monthly decay factors, once per run."""
    p, retention = setting.parameters[0], world.retention[0]
    retention.pair_grievance = left_after_a_month(p.pair_grievance_half_life)
    retention.debt = left_after_a_month(p.debt_half_life)
    retention.pressure = left_after_a_month(p.pressure_half_life)
    retention.seat_grievance = left_after_a_month(p.seat_grievance_half_life)
    retention.protest = left_after_a_month(p.protest_half_life)
    retention.engaged = left_after_a_month(p.engaged_half_life)
    retention.skill = left_after_a_month(p.skill_half_life)
    retention.tension = left_after_a_month(p.tension_half_life)
    retention.boldness = left_after_a_month(p.boldness_half_life)
    retention.treasury = left_after_a_month(p.treasury_half_life)
    retention.influence = left_after_a_month(p.influence_half_life)
