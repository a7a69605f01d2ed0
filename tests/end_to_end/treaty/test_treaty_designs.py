"""Properties of treaty designs against generated threats, on paired seeds. `docs/treaty.md` names the effects that are exempt."""

import polars as pl
import pytest
from end_to_end.treaty.threats import FRESH, Laboratory, Threat, generate, harms, paired, trial

pytestmark = pytest.mark.extended
LEVERS = {"covers": ["covers all"], "voting": ["ballot"], "force": ["four times", "ready", "forward"]}
NOISE = 3.5
"""Standard errors. Of some 350 comparisons, chance alone takes one beyond it in about one trial of twelve."""


@pytest.fixture(scope="module")
def rows():
    return trial(generate(FRESH), 60)


@pytest.fixture(scope="module")
def means(rows):
    columns = pl.col("lost", "money_spent", "unit_cost", "would_refuse", "days_to_half").mean()
    return {row["design"]: row for row in rows.group_by("design").agg(columns).iter_rows(named=True)}


def test_the_threats_are_many_and_from_four_worlds(rows):
    threats = rows["threat"].unique()
    assert len(threats) >= 30 and len({threat.split()[0] for threat in threats}) == 4


def test_no_lever_lowers_protection_but_by_a_named_effect(rows):
    assert [harm for harm in harms(rows, NOISE) if not harm[3]] == []


@pytest.mark.parametrize(("weaker", "deeper"), [("no force", "shipped"), ("shipped", "four times"), ("shipped", "forward")])
def test_a_force_is_clearly_better_than_none_and_a_larger_or_nearer_one_better_still(rows, weaker, deeper):
    threats = paired(rows, weaker, deeper)
    assert threats["lost"].sum() < -3.0 * (threats["error"] ** 2).sum() ** 0.5


def test_a_readier_or_nearer_force_is_there_sooner(means):
    days = [means[design]["days_to_half"] for design in ("forward", "ready", "unready")]
    assert days == sorted(days) and days[0] + 2.0 < days[1] < days[2] - 2.0


def test_units_cost_more_when_they_are_more_readier_or_abroad(means):
    cost = {design: row["unit_cost"] for design, row in means.items()}
    assert cost["no force"] < cost["unready"] < cost["shipped"] < min(cost["ready"], cost["forward"], cost["four times"] / 2)


def test_no_design_is_best_on_protection_money_and_members_at_once(means):
    best = {min(means, key=lambda design: means[design][score]) for score in ("lost", "money_spent", "would_refuse")}
    assert len(best) == 3
    assert means["shipped"]["would_refuse"] < means["ballot"]["would_refuse"] < means["automatic"]["would_refuse"]


@pytest.mark.parametrize(
    ("lever", "threat", "runs"),
    [
        ("covers", Threat("preserved-ussr", "2010-03-01", "rising", "TJK", None, 4_500), 100),
        ("voting", Threat("preserved-ussr", "1998-03-01", "incursion", "TJK", None, 4_000), 2_500),
        ("force", Threat("real-timeline", "2023-03-01", "invasion", "TJK", "AFG", 30_000), 200),
    ],
)
def test_each_lever_is_the_best_against_some_threat(lever, threat, runs):
    rows = trial([threat], runs, [design for designs in LEVERS.values() for design in designs])
    best = min(LEVERS[lever], key=lambda design: rows.filter(design=design)["lost"].mean())
    for other in (design for name, designs in LEVERS.items() if name != lever for design in designs):
        (change,) = paired(rows, other, best).iter_rows(named=True)
        assert change["lost"] < -2.0 * change["error"], other


def test_a_harmless_amendment_costs_nothing():
    threat = Threat("real-timeline", "2019-03-01", "invasion", "KGZ", "AFG", 25_000)
    laboratory = Laboratory([threat], {"as it is": {"set": {"days": 3}}, "harmless": {"set": {"session_month": 12}}}, {})
    before, after = (laboratory.run(threat, design, 200) for design in laboratory.designs)
    assert before["unit_cost"].mean() == pytest.approx(after["unit_cost"].mean(), rel=1e-3)
    assert after["would_refuse"].mean() == pytest.approx(before["would_refuse"].mean(), abs=0.02)
    assert after["members_lost"].sum() <= before["members_lost"].sum() + 2


@pytest.mark.parametrize(
    ("threat", "deeper"),
    [
        (Threat("siberia", "2016-03-01", "border war", "CUB", "BRA", 166_300), "four times"),
        (Threat("real-timeline", "2023-03-01", "border war", "BLR", "UKR", 89_200), "forward"),
    ],
)
def test_an_invader_that_is_stopped_sooner_keeps_no_strip_for_that(threat, deeper):
    (change,) = paired(trial([threat], 300, ["shipped", deeper]), "shipped", deeper).iter_rows(named=True)
    assert change["lost"] <= 2.5 * change["error"]
