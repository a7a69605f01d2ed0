"""The raw results of runs, and what batches and Mesa's collector both count from them."""
