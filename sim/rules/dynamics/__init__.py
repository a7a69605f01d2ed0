"""Processes outside the law: relations, opinion, stability, crises, forces, and the effects of giving or refusing help."""
