"""The numbers of the scenario format."""

FORMAT = 4
"""The current format, which `article4 upgrade` writes."""
FORMATS_WITH_OLD_KEYS = (2, 3)
"""The formats that differ from it only as `sim.scenario.migration.upgrade_keys` describes."""
