"""Scenarios crossed with designs on shared seeds: one table with intervals, and the answer that it gives."""
