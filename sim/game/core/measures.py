"""The layout of the row of quantities sampled monthly in each rollout (`branches.write_measures`)."""

from functools import lru_cache
from typing import NamedTuple

STATE_MEASURES = (
    "stability", "readiness", "influence", "treasury", "legitimacy", "troops_abroad", "reputation", "pressed", "standing",
    "at_hand",
)  # fmt: skip
"""`pressed` is the intensity of the state's worst open crisis, `standing` the members' mean affinity towards it, and `at_hand`
how far its influence and money cover likely needs.
"""
SEAT_MEASURES = ("opinion", "grievance", "status")
"""Fields of each state's membership in the organisation in focus."""
ORGANISATION_MEASURES = ("credibility", "cohesion", "interoperability")
WORLD_MEASURES = ("members", "crises", "tension")


class Measure(NamedTuple):
    """A sampled quantity of a state, its membership, an organisation or the world."""

    column: str
    of: str | None


@lru_cache(maxsize=8)
def places_of(states: tuple[str, ...], organisations: tuple[str, ...]) -> dict[Measure, int]:
    """Return each measure's index in a row. The result is cached and shared, so do not modify it."""
    named = [Measure(name, state) for name in STATE_MEASURES + SEAT_MEASURES for state in states]
    named += [Measure(name, group) for name in ORGANISATION_MEASURES for group in organisations]
    named += [Measure(name, None) for name in WORLD_MEASURES]
    return {measure: place for place, measure in enumerate(named)}
