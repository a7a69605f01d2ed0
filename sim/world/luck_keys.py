"""What a scenario works out of luck before any run, in Python's own whole numbers (`sim.world.luck` has the rules)."""

import math
from functools import lru_cache

GOLDEN_STEP = 0x9E3779B97F4A7C15


def part_of_key(who: int) -> int:
    """What `word_of` adds to a common key for one who draws alone."""
    return (GOLDEN_STEP * (who << 32)) % 2**64


def highest_word(probability: float) -> int:
    """A word above which no luck lies below a probability (0 or more); a few words under it may lie no lower either."""
    return min(((math.ceil(probability * 2.0**53) + 1) << 11) | 0x7FF, 2**64 - 1)


@lru_cache(maxsize=10_000)
def number_of(identifier: str) -> int:
    """The stable 32-bit number of an id (FNV-1a, finished by SplitMix). Collisions are refused when a scenario is built."""
    value = 0xCBF29CE484222325
    for byte in identifier.encode():
        value = ((value ^ byte) * 0x100000001B3) & 0xFFFFFFFFFFFFFFFF
    value = ((value ^ (value >> 30)) * 0xBF58476D1CE4E5B9) & 0xFFFFFFFFFFFFFFFF
    value = ((value ^ (value >> 27)) * 0x94D049BB133111EB) & 0xFFFFFFFFFFFFFFFF
    return (value ^ (value >> 31)) & 0xFFFFFFFF
