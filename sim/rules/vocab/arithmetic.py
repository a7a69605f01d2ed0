"""Arithmetic that gives bit-identical results on every machine, compiled or in plain Python.

`math.exp` and `math.log` depend on the platform's library, and NumPy's versions differ from it in the last bit, so runs would
diverge. These functions use only `+ - * /`, `sqrt`, `ldexp` and `frexp`, which IEEE 754 specifies exactly. They are accurate to
about one unit in the last place.
"""

import math

from sim.rules.compiler import always_inlined, entry, rarely_called, rule

LN2_HIGH = 6.93147180369123816490e-01
LN2_LOW = 1.90821492927058770002e-10
INVERSE_LN2 = 1.44269504088896338700e00
SQRT_HALF = 0.7071067811865476
LARGEST_EXPONENT = 700.0
SHIFTED = 31
"""Powers of two up to twice this exponent fit an integer."""


@rule
def exp(x):
    """Return e**x for any finite x, with x clamped to +-700."""
    if x > LARGEST_EXPONENT:
        x = LARGEST_EXPONENT
    if x < -LARGEST_EXPONENT:
        x = -LARGEST_EXPONENT
    k = math.floor(x * INVERSE_LN2 + 0.5)
    r = (x - k * LN2_HIGH) - k * LN2_LOW
    r2 = r * r  # the higher terms go in pairs (Estrin's scheme), which the processor computes side by side
    r4 = r2 * r2
    low = (1.0 / 6.0 + r * (1.0 / 24.0)) + r2 * (1.0 / 120.0 + r * (1.0 / 720.0))
    middle = (1.0 / 5040.0 + r * (1.0 / 40320.0)) + r2 * (1.0 / 362880.0 + r * (1.0 / 3628800.0))
    high = (1.0 / 39916800.0 + r * (1.0 / 479001600.0)) + r2 * (1.0 / 6227020800.0)
    term = 1.0 + (r + r2 * (0.5 + r * (low + r4 * (middle + r4 * high))))
    if -SHIFTED < k < SHIFTED:  # exact, like `ldexp`, which is a slow library call
        return term * (float(1 << (int(k) + SHIFTED)) / float(1 << SHIFTED))
    return math.ldexp(term, int(k))


@always_inlined
@rule
def log(x):
    """Return the natural logarithm of x. For x <= 0 return -708.4, the value at the smallest normal number, to avoid NaN."""
    if x < 2.2250738585072014e-308:
        return -708.3964185322641
    if x == 1.0:  # common, as one plus a count
        return 0.0
    mantissa, exponent = math.frexp(x)
    if mantissa < SQRT_HALF:
        mantissa = mantissa * 2.0
        exponent = exponent - 1
    s = (mantissa - 1.0) / (mantissa + 1.0)
    z = s * s
    series = 1.0 / 23.0
    series = series * z + 1.0 / 21.0
    series = series * z + 1.0 / 19.0
    series = series * z + 1.0 / 17.0
    series = series * z + 1.0 / 15.0
    series = series * z + 1.0 / 13.0
    series = series * z + 1.0 / 11.0
    series = series * z + 1.0 / 9.0
    series = series * z + 1.0 / 7.0
    series = series * z + 1.0 / 5.0
    series = series * z + 1.0 / 3.0
    series = series * z + 1.0
    return exponent * LN2_HIGH + (2.0 * s * series + exponent * LN2_LOW)


@entry
def logistic(u: float) -> float:
    """Return 1 / (1 + e**-u), the logit choice probability for net utility u."""
    e = exp(-abs(u))
    return (1.0 if u >= 0.0 else e) / (1.0 + e)


@rule
def clamp(x, low, high):
    """Return x clamped to low..high."""
    if x < low:
        return low
    if x > high:
        return high
    return x


@rule
def share(x):
    """Return x clamped to 0..1."""
    return clamp(x, 0.0, 1.0)


@rule
def ratio(x, y):
    """Return x / y, or 0 if y is 0."""
    if y == 0.0:
        return 0.0
    return x / y


@rule
def square_root(x):
    """Return the square root of a non-negative number."""
    return math.sqrt(x)


@rule
def cosine(x):
    """Return the cosine of x radians in -pi/2..pi/2. The error is at most 0.00003, which suffices for map distances."""
    square = x * x
    return 1.0 - square * (0.5 - square * (1.0 / 24.0 - square * (1.0 / 720.0 - square / 40320.0)))


@rarely_called
@rule
def hazard_probability(rate, years):
    """Return the probability of at least one event in `years` at an annual rate: 1 - exp(-x), with x = rate * years <= 50."""
    x = clamp(rate * years, 0.0, 50.0)
    return 1.0 - exp(-x)
