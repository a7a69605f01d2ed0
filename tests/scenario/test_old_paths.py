"""Every option that takes a path into a scenario accepts the paths of older formats."""

import pytest

from sim.experiments.sweep.factors import parse_factors
from sim.scenario.load import load, load_text
from sim.scenario.merging.resolve import resolve
from sim.scenario.migration.format1_law import OLD_KEYS
from sim.utils import deprecation

CHARTER = "organisations.COMPACT.charter"
pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")


@pytest.fixture(autouse=True)
def forget_warnings(monkeypatch):
    monkeypatch.setattr(deprecation, "_warned", set())


def test_why_traces_every_key_of_format_1():
    resolved = resolve("tutorial")
    with pytest.warns(DeprecationWarning, match=f"use `{CHARTER}.days`"):
        assert resolved.why(f"{CHARTER}.consideration_days") == resolved.why(f"{CHARTER}.days")
    assert resolved.why(f"{CHARTER}.council.aid.rule") == resolved.why(f"{CHARTER}.votes.aid")
    assert resolved.why("map.lon0") == resolved.why("map.longitude")
    assert "retired" in resolved.why("parameters.war_attrition")[0].what
    assert all(resolved.why(f"{CHARTER}.{key}")[-1].stands for key in OLD_KEYS)


@pytest.mark.parametrize("given", ["consideration_days", "days"])
@pytest.mark.parametrize("asked", ["consideration_days", "days"])
def test_why_credits_an_override_in_either_format(given, asked):
    last = resolve("tutorial", [f"{CHARTER}.{given}=9"]).why(f"{CHARTER}.{asked}")[-1]
    assert (last.where, last.value, last.stands) == (f"--set {CHARTER}.{given}=9", 9, True)


def test_why_follows_a_path_into_a_list():
    assert resolve("tutorial").why(f"{CHARTER}.ladder.0")[-1].value == "consultation"


def test_set_accepts_the_keys_of_drafts():
    assert load("tutorial", ["map.lon0=12"]).scenario.map.longitude == 12


def test_remove_accepts_an_old_path_in_a_file_of_the_current_format():
    text = f"format: 3\nid: mod\ntitle: Mod\nextends: tutorial\nremove: [{CHARTER}.council.aid, {CHARTER}.leading_cost_share]"
    assert "aid" in load("tutorial").scenario.organisations["COMPACT"].charter.votes
    assert "aid" not in load_text(text).scenario.organisations["COMPACT"].charter.votes


def test_vary_accepts_a_path_and_refuses_a_retired_parameter():
    assert parse_factors(["parameters.vote_habit"]) == parse_factors(["vote_habit"])
    with pytest.raises(ValueError, match="war_attrition is retired"):
        parse_factors(["war_attrition=0..1", "vote_habit"])
