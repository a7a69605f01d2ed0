"""Deals between states and the routine business of a council. It combines the decision model with the law."""
