"""Parameter sweeps: their designs, their runs, and the influence of each factor."""
