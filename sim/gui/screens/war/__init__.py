"""The scenes of a war: its three questions, and the last vote of a calendar."""
