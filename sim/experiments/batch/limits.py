"""Size limits of batches and sweeps."""

MOST_RUNS = 5_000_000
"""Beyond this the exact yearly sums (`sim.experiments.batch.yearly_totals`) might not fit their 63 bits."""
MOST_POINTS = 1_000_000
"""The maximum number of points in a sweep."""
LARGEST_SEED = 2**64 - 1
MOST_CELLS = 2_000
"""The maximum number of cells in a grid: its scenarios times its combinations of values."""
