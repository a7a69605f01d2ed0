"""The parts of the full map: the map itself, the open matters and the event log."""
