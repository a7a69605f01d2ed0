"""Counter-based random number generation: each number is a hash of the seed and an event's identity.

The identity is the kind of event, the occasion and the states involved, so results never depend on the order of draws. Two runs
with the same seed and one changed article use common random numbers for all events that they share.

The hash is the SplitMix64 finaliser (Steele, Lea and Flood, 2014), applied to each part of the key in turn. A single finaliser
over packed counters fails PractRand within 1 GiB; this scheme passed 16 GiB. Its name and version are stored with every result.
"""

import math

import numpy as np

from sim.rules.compiler import entry, rule
from sim.rules.compiler.ffi import Reals, Wholes
from sim.rules.vocab.arithmetic import log
from sim.rules.world.rng_keys import GOLDEN_STEP
from sim.rules.world.rng_keys import hash_id as hash_id

SCHEME = "splitmix64-keyed-1"

LUCK_KINDS = (
    "none",
    "appeal",
    "vote",
    "contribution",
    "consent",
    "escalation",
    "renewal",
    "membership",
    "amendment",
    "lobby",
    "pressure",
    "mediation",
    "dispute",
    "hazard",
    "crisis course",
    "ratification",
    "attendance",
    "leader",
    "coding",
    "rate",
    "script",
    "mandate",
    "drift",
    "dues",
    "recognition",
    "seizure",
    "arrival",
    "instrument",
    "record",
    "opening",
    "outbreak",
    "deal",
    "calendar",
)
(
    L_NONE,
    L_APPEAL,
    L_VOTE,
    L_CONTRIBUTION,
    L_CONSENT,
    L_ESCALATION,
    L_RENEWAL,
    L_MEMBERSHIP,
    L_AMENDMENT,
    L_LOBBY,
    L_PRESSURE,
    L_MEDIATION,
    L_DISPUTE,
    L_HAZARD,
    L_COURSE,
    L_RATIFICATION,
    L_ATTENDANCE,
    L_LEADER,
    L_CODING,
    L_RATE,
    L_SCRIPT,
    L_MANDATE,
    L_DRIFT,
    L_DUES,
    L_RECOGNITION,
    L_SEIZURE,
    L_ARRIVAL,
    L_INSTRUMENT,
    L_RECORD,
    L_OPENING,
    L_OUTBREAK,
    L_DEAL,
    L_CALENDAR,
) = range(33)

FIRST_MIX = np.uint64(0xBF58476D1CE4E5B9)
SECOND_MIX = np.uint64(0x94D049BB133111EB)
GOLDEN = np.uint64(GOLDEN_STEP)
SHIFT_30, SHIFT_27, SHIFT_31, SHIFT_32, SHIFT_11 = (np.uint64(n) for n in (30, 27, 31, 32, 11))


@rule
def splitmix64(z):
    """Apply the SplitMix64 finaliser, a bijection on 64-bit integers."""
    z = (z ^ (z >> SHIFT_30)) * FIRST_MIX
    z = (z ^ (z >> SHIFT_27)) * SECOND_MIX
    return z ^ (z >> SHIFT_31)


@rule
def partial_key(seed, kind, occasion):
    """Return the partial key shared by all events of one kind on one occasion, for use with `uniform_for_key`."""
    key = splitmix64(np.uint64(seed) + GOLDEN)
    key = splitmix64(key + GOLDEN * np.uint64(kind))
    return splitmix64(key + GOLDEN * np.uint64(occasion))


@rule
def bits_for_key(key, who, whom):
    """Return an event's 64 random bits. `who` and `whom` are 32-bit hashes of ids, never array indices."""
    return splitmix64(key + GOLDEN * ((np.uint64(who) << SHIFT_32) | np.uint64(whom)))


@rule
def random_bits(seed, kind, occasion, who, whom):
    """Return an event's 64 random bits, given all parts of its key."""
    return bits_for_key(partial_key(seed, kind, occasion), who, whom)


@rule
def uniform_for_key(key, who, whom):
    """Return a uniform number in (0, 1) for `who` and `whom` under a partial key from `partial_key`."""
    return (np.float64(bits_for_key(key, who, whom) >> SHIFT_11) + 0.5) / 9007199254740992.0


@rule
def random_uniform(seed, kind, occasion, who, whom):
    """Return the uniform number in (0, 1) for an event."""
    return uniform_for_key(partial_key(seed, kind, occasion), who, whom)


@entry
def uniform_for_card(seed: np.uint64, occasion: int) -> float:
    """Return the uniform number for a draw that concerns a card. Cards count as scripted events with no id of their own."""
    return random_uniform(seed, L_SCRIPT, occasion, 0, 1)


@entry
def uniforms_for_cards(seed: np.uint64, occasions: Wholes, draws: Reals) -> None:
    """Write the `uniform_for_card` of each occasion into `draws`."""
    for index in range(occasions.shape[0]):
        draws[index] = uniform_for_card(seed, occasions[index])


@rule
def derive_key(cause, step, attempt):
    """Return the occasion key for one step and attempt of a process whose own key is `cause`."""
    return splitmix64(splitmix64(np.uint64(cause) + GOLDEN * np.uint64(step)) + GOLDEN * np.uint64(attempt))


@rule
def normal(u):
    """Return the standard normal quantile of u in (0, 1), by Acklam's approximation (relative error below 1.2e-9)."""
    if u < 0.02425:
        q = math.sqrt(-2.0 * log(u))
        return _tail(q)
    if u > 0.97575:
        q = math.sqrt(-2.0 * log(1.0 - u))
        return -_tail(q)
    q = u - 0.5
    r = q * q
    top = -3.969683028665376e01
    top = top * r + 2.209460984245205e02
    top = top * r - 2.759285104469687e02
    top = top * r + 1.383577518672690e02
    top = top * r - 3.066479806614716e01
    top = top * r + 2.506628277459239e00
    bottom = -5.447609879822406e01
    bottom = bottom * r + 1.615858368580409e02
    bottom = bottom * r - 1.556989798598866e02
    bottom = bottom * r + 6.680131188771972e01
    bottom = bottom * r - 1.328068155288572e01
    bottom = bottom * r + 1.0
    return q * top / bottom


@rule
def _tail(q):
    top = -7.784894002430293e-03
    top = top * q - 3.223964580411365e-01
    top = top * q - 2.400758277161838e00
    top = top * q - 2.549732539343734e00
    top = top * q + 4.374664141464968e00
    top = top * q + 2.938163982698783e00
    bottom = 7.784695709041462e-03
    bottom = bottom * q + 3.224671290700398e-01
    bottom = bottom * q + 2.445134137142996e00
    bottom = bottom * q + 3.754408661907416e00
    bottom = bottom * q + 1.0
    return top / bottom
