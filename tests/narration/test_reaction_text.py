"""An attacker's reaction in words."""

from datetime import date

from sim.narration.crisis_trace import Reaction
from sim.narration.standoffs import Relief


def test_a_count_of_allied_troops_says_how_it_differs_from_the_size_of_a_force():
    for troops in (0.0, 578.0):
        reaction = Reaction(date(2022, 9, 16), 1, "AZE", "ARM", None, Relief(troops, None), {"hold": 1.0}, "hold")
        assert ("local bases" in " ".join(reaction.describe())) == bool(troops)
