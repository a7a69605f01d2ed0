"""Batches, comparisons and sweeps from request to result folder. The command line and `sim.lab` both call this package."""
