"""The numbers of the scenario format."""

FORMAT = 9
"""The current format, which `article4 upgrade` writes."""
FIRST_WITH_NEW_KEYS = 4
"""From this format on, formats differ only in their parameters and in added keys."""
FORMATS_WITH_NEW_KEYS = tuple(range(FIRST_WITH_NEW_KEYS, FORMAT + 1))
FORMATS_WITH_OLD_KEYS = (2, 3)
"""The formats that differ from those only as `sim.scenario.migration.upgrade_keys` describes."""
