"""The parts of the full map: the map itself, its timeline, the open matters and the event log."""
