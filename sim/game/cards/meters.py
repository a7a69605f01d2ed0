"""The keys of a card game's months and random numbers."""

from collections.abc import Iterable
from datetime import date

import numpy as np

from sim.rules.world.rng import hash_id, uniform_for_card, uniforms_for_cards


def month_of(today: date) -> int:
    """Return the month number of a date: the year times twelve plus the zero-based month."""
    return today.year * 12 + today.month - 1


def unit(seed: int, *about: object) -> float:
    """Return the world's uniform number in (0, 1) for a seed and a key. It is the same in every branch and replay."""
    return float(uniform_for_card(np.uint64(seed), hash_id(" ".join(map(str, about)))))


def draw_for_cards(seed: int, about: str, cards: Iterable[str]) -> list[float]:
    """Return `unit(seed, about, card)` for each card, in one call."""
    occasions = np.array([hash_id(f"{about} {card}") for card in cards], np.int64)
    draws = np.zeros(len(occasions))
    uniforms_for_cards(np.uint64(seed), occasions, draws)
    return draws.tolist()
