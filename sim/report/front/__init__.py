"""The words for the events of a front."""
