"""The numbers of the scenario format."""

FORMAT = 5
"""The current format, which `article4 upgrade` writes."""
FIRST_WITH_NEW_KEYS = 4
"""This format differs from the current one only in its parameters."""
FORMATS_WITH_OLD_KEYS = (2, 3)
"""The formats that differ from those only as `sim.scenario.migration.upgrade_keys` describes."""
