"""The chronicle names a town only near the border that is attacked, and words a clause whose value is 0 by its meaning."""

from datetime import date

import pytest

from sim.narration.names import describe_clause
from sim.narration.phrases import ZERO_CLAUSES
from sim.narration.places import Places
from sim.rules.vocab import kinds
from sim.rules.world.law import NUMBER
from sim.scenario.load import load_for_runs


@pytest.mark.extended
def test_a_clash_is_placed_only_near_the_common_border():
    loaded = load_for_runs("real-timeline")
    places, day = Places(loaded.scenario, loaded.names), date(2020, 1, 1).toordinal()
    pairs = (("UZB", "KAZ"), ("KGZ", "CHN"), ("GEO", "AZE"), ("UZB", "AFG"), ("KAZ", "UZB"))
    towns = [places.find_town(kinds.BORDER_CLASH, target, enemy, day) for target, enemy in pairs]
    assert [town and town["en"] for town in towns] == [None, None, None, "Termez", "Shymkent"]


def test_a_clause_of_zero_is_worded_without_the_number():
    names = load_for_runs("tutorial").names
    assert describe_clause(NUMBER["chair_months"], 0.0, names) == "the chair does not rotate"
    assert describe_clause(NUMBER["chair_months"], 24.0, names) == "the chair passes after 24 months"
    for name in ZERO_CLAUSES:
        english, russian = (describe_clause(NUMBER[name], 0.0, names, language) for language in ("en", "ru"))
        assert english != russian and "0" not in english + russian
