"""The monthly processes, in order. Called on the first of each month."""

from sim.rules.compiler import rule
from sim.rules.dynamics import disputes, economy, operations, opinion, readiness, relations, stability, trends
from sim.rules.dynamics.decay import MONTH
from sim.rules.vocab.calendar import civil

QUARTER = 3
"""Months between updates of threat perception, and between bills for units."""
SPELL = 6
"""Months between updates of pair time series and outside patrons, which are expensive and change slowly."""


@rule
def monthly(world, setting):
    """Apply the monthly processes for the month that has ended."""
    _, month, _ = civil(world.now[0].day)
    if month == 1:
        trends.yearly(world, setting)
    if month % SPELL == 1:
        trends.pull_pairs(world, setting, min(1.0, setting.parameters[0].affinity_pull * SPELL * MONTH))
        relations.update_outside_patrons(world, setting, SPELL * MONTH)
    if month % QUARTER == 1:
        relations.fear(world, setting)
        economy.pay_for_units(world, setting, QUARTER * MONTH)
    economy.monthly(world, setting)
    relations.fade(world, setting)
    relations.update_cohesion(world, setting)
    opinion.monthly(world, setting)
    stability.monthly(world, setting)
    readiness.monthly(world, setting)
    disputes.cool(world, setting)
    if month == 12:
        operations.seize_drugs(world, setting)
