"""Lift, airlift and payments follow what is left of an economy."""

import pytest
from resource_world import ARMY, SEA, Run


def gdp(state: str, *changes: str) -> str:
    return ", ".join(f"shift: {{gdp: {state}, by: {change}}}" for change in changes)


@pytest.mark.parametrize(("changes", "share"), [(["-50%"], 0.5), (["-50%", "100%"], 1), (["100%"], 2), (["100%", "-75%"], 0.5)])
def test_lift_and_contributions_follow_the_economy(changes: list[str], share: float) -> None:
    run = Run(SEA + ARMY, gdp("BIG", *changes)).without_ministers().until("2001-02-01")
    assert run["lift(BIG)"] == pytest.approx(4 * min(1, share))  # a boom builds no ships
    assert run["income(union)"] == pytest.approx(80 * share + 20)
    assert (run["stock(cay-fuel)"] == 0) == (run["funded(union)"] < 1) == (share < 1)


def test_an_economy_that_is_set_anew_from_zero_gets_its_lift_back() -> None:
    run = Run(SEA, "set: {gdp: BIG, to: 0}, set: {gdp: BIG, to: 50000000000}").until("2000-02-01")
    assert run["lift(BIG)"] == pytest.approx(4)


def test_a_ruined_economy_flies_fewer_troops_a_day() -> None:
    send = "send_troops: {from: BIG, to: ISL, troops: 5000}"
    usual, ruined = (Run("", before + send).until("2000-01-12").world for before in ("", gdp("BIG", "-80%") + ", "))
    assert 0 < ruined.contingents["rate"].max() == pytest.approx(0.2 * usual.contingents["rate"].max())
