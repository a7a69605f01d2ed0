"""RNG helpers used when building a scenario, in plain Python integers. The generator is in `sim.rules.world.rng`."""

import math
from functools import lru_cache

GOLDEN_STEP = 0x9E3779B97F4A7C15


def part_of_key(who: int) -> int:
    """Return the term that `word_of` adds to a partial key when `whom` is 0."""
    return (GOLDEN_STEP * (who << 32)) % 2**64


def highest_word(probability: float) -> int:
    """Return a 64-bit value above which no draw maps to a uniform number below `probability` (>= 0). It is not tight."""
    return min(((math.ceil(probability * 2.0**53) + 1) << 11) | 0x7FF, 2**64 - 1)


@lru_cache(maxsize=10_000)
def hash_id(identifier: str) -> int:
    """Return the stable 32-bit hash of an id (FNV-1a, then SplitMix). Building a scenario rejects collisions."""
    value = 0xCBF29CE484222325
    for byte in identifier.encode():
        value = ((value ^ byte) * 0x100000001B3) & 0xFFFFFFFFFFFFFFFF
    value = ((value ^ (value >> 30)) * 0xBF58476D1CE4E5B9) & 0xFFFFFFFFFFFFFFFF
    value = ((value ^ (value >> 27)) * 0x94D049BB133111EB) & 0xFFFFFFFFFFFFFFFF
    return (value ^ (value >> 31)) & 0xFFFFFFFF
