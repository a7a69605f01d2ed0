"""Words for the decisions in the rounds of a war."""

from sim.rules.vocab import theatre as words
from sim.utils.language.messages import translatable
from sim.utils.language.translation import translate

REASONS = translatable({
    words.TO_WIN: "because it hopes to win", words.TO_HOLD: "to hold what it has taken",
    words.HAS_AIM: "because it has what it came for", words.POOR_ODDS: "because the odds are against it",
    words.TOO_COSTLY: "because victory would cost too much",
})  # fmt: skip


def reason_words(reason: int, language: str) -> str:
    """Return a side's reason for an event of a round as a clause, or "" if it has none."""
    return translate(REASONS[reason], language) if reason in REASONS else ""


def wave_range(announced: float) -> tuple[float, float]:
    """Return the fewest and the most troops that a wave can have, rounded outwards to two digits."""
    step = 10.0 ** max(0, len(str(int(announced))) - 2)
    return max(step, announced // step * step), -(-words.WAVE_RANGE * announced // step) * step


def wave_words(announced: float, language: str) -> str:
    """Return the range of a wave, such as "5,000 to 15,000"."""
    fewest, most = wave_range(announced)
    return translate("{fewest:,.0f} to {most:,.0f}", language, fewest=fewest, most=most)
