"""What councils did in the runs of a batch: answers to crises, counts per run, totals and the main findings."""
