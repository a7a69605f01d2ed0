"""Compile a scenario's conditions, events and cards to instructions for `sim.rules.script`."""
