"""The ways to aggregate a reading, a number that a scenario records for each run. See `sim.rules.script.readings`."""

AT_END, AT_DAY, MEAN, LOWEST, HIGHEST, FIRST, BY_DAY, ALWAYS, ON_ANY_DAY, ON_EVERY_DAY = range(10)
"""How a reading is taken (`setting.asked.way`)."""
WAYS = (
    "at the end", "at a date", "mean", "lowest", "highest", "days until it first holds", "by a date", "always", "on any day",
    "on every day",
)  # fmt: skip
TRUTHS = (FIRST, BY_DAY, ALWAYS)
"""The ways that record whether, or when, a condition holds."""
OVER_WEEKS = (MEAN, LOWEST, HIGHEST, *TRUTHS)
"""The ways that are updated on Mondays."""
OVER_DAYS = (ON_ANY_DAY, ON_EVERY_DAY)
"""The ways that are updated on every day on which anything happens."""
OVER_THE_RUN = (MEAN, LOWEST, HIGHEST, FIRST, *OVER_DAYS)
"""The ways that sum up the days since the run began."""
NOT_YET = -1.0
"""The result of `FIRST` if the condition never held."""
