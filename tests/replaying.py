"""Replay an order log in a plain model."""

from datetime import date

from sim.model import AllianceModel


def replay(start, seed, orders, until=None):
    """Return the model after the orders, on the ordinal day `until` or else at its end."""
    model = AllianceModel(start, rng=seed)
    model.replay(orders)
    model.go_to(date.max if until is None else date.fromordinal(until))
    return model
