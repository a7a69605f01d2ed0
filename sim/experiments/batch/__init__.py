"""Batches: many runs of a scenario, simulated in threads, saved in crash-safe shards and summarised with intervals."""
