"""Replication archives: packing results with their scenarios, and verifying them."""
