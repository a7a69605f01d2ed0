"""A stored scenario may have the paths of older formats. Options take current ones."""

import pytest

from sim.experiments.sweep.factors import parse_factors
from sim.scenario.load import examine, load, load_text
from sim.scenario.merging.resolve import resolve

CHARTER = "organisations.COMPACT.charter"


def test_why_says_that_a_parameter_is_retired():
    assert "retired" in resolve("tutorial").why("parameters.war_attrition")[0].what


def test_why_credits_an_override():
    last = resolve("tutorial", [f"{CHARTER}.days=9"]).why(f"{CHARTER}.days")[-1]
    assert (last.where, last.value, last.stands) == (f"--set {CHARTER}.days=9", 9, True)


def test_why_follows_a_path_into_a_list():
    assert resolve("tutorial").why(f"{CHARTER}.ladder.0")[-1].value == "consultation"


@pytest.mark.parametrize("text", [f"{CHARTER}.consideration_days=9", "states.VAL.capital.latitude=40"])
def test_set_refuses_an_old_path(text):
    assert [fault.key for fault in examine("tutorial", [text]).faults] == ["unknown-path"]


def test_remove_accepts_an_old_path_in_a_file_of_the_current_format():
    text = f"format: 3\nid: mod\ntitle: Mod\nextends: tutorial\nremove: [{CHARTER}.council.aid, {CHARTER}.leading_cost_share]"
    assert "aid" in load("tutorial").scenario.organisations["COMPACT"].charter.votes
    assert "aid" not in load_text(text).scenario.organisations["COMPACT"].charter.votes


def test_vary_accepts_a_path_and_refuses_a_retired_parameter():
    assert parse_factors(["parameters.vote_habit"]) == parse_factors(["vote_habit"])
    with pytest.raises(ValueError, match="war_attrition is retired"):
        parse_factors(["war_attrition=0..1", "vote_habit"])
