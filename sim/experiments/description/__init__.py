"""Describe a scenario and the model for a paper: the ODD protocol, the rules' constants and voting power."""
