"""The fronts of a batch: their places and maps, and how far the attacker gets."""
