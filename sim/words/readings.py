"""The ways in which a reading is taken: a number that a scenario asks of each run. `sim.script.readings` takes them."""

AT_END, AT_DAY, MEAN, LOWEST, HIGHEST, FIRST, BY_DAY, ALWAYS = range(8)
"""How a reading is taken (`setting.asked.way`)."""
WAYS = ("at the end", "at a date", "mean", "lowest", "highest", "days until it first holds", "by a date", "always")
TRUTHS = (FIRST, BY_DAY, ALWAYS)
"""Those that ask whether, or when, something holds."""
OVER_WEEKS = (MEAN, LOWEST, HIGHEST, *TRUTHS)
"""Those that are taken on Mondays."""
NOT_YET = -1.0
"""What `FIRST` gives where the condition never held."""
