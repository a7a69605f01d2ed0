"""The scenes of a war: its three questions, the last vote of a calendar, and the troops that follow it."""
