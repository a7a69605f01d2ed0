"""The simulation loop, its entry points for batches, forecasts and motions, and compilation of the whole model."""
