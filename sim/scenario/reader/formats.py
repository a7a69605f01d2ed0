"""The numbers of the scenario format."""

FORMAT = 2
"""The oldest format that needs no conversion, and the one that `article4 upgrade` writes."""
NEWEST_FORMAT = 4
"""Formats 3 and 4 only add keys and effects to format 2, so that a file of an earlier one is read as it is."""
